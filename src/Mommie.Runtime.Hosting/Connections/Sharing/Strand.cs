using Mommie.Runtime.Hosting.Loops;

namespace Mommie.Runtime.Hosting.Connections.Sharing;

/// <summary>The connection of one principal on a trunk.</summary>
/// <remarks>It is written on the event loop, and read on whatever thread: what .NET has between them goes on on others.</remarks>
internal sealed class Strand(Trunk trunk, EventLoop loop, int number, HostLimits limits) : AsyncStream
{
    /// <summary>The most bytes that travel in one piece, so that a long frame does not hold up the others.</summary>
    public const int LargestPiece = 1 << 15;

    private const int KeptSize = 1 << 16;

    private readonly Readiness readable = new(loop);
    private readonly Lock reading = new();
    private byte[] unread = [];
    private int start;
    private int count;
    private volatile bool isEnded;
    private Action<ReadOnlySpan<byte>>? sink;

    /// <summary>Pushes unread and future bytes to a sink on the event loop. Reads then only report the end of the stream.</summary>
    public override void Divert(Action<ReadOnlySpan<byte>> to)
    {
        var early = new byte[count];
        Take(early);
        sink = to;
        to(early);
    }

    /// <summary>Opens no more streams on this trunk. Its headers are unauthenticated, and a corrupted one can block new streams.</summary>
    public void AbandonTrunk() => trunk.IsAbandoned = true;

    /// <summary>Whose it is has been proved: strangers do not hold the trunk open.</summary>
    public void Prove() => trunk.Proved?.Invoke();

    /// <summary>Takes what has come for it.</summary>
    public void Receive(ReadOnlySpan<byte> bytes)
    {
        if (sink is not null)
        {
            sink(bytes);
            return;
        }

        if (!TryKeep(bytes))
        {
            // Nobody reads it.
            Dispose();
        }

        readable.Set();
    }

    /// <summary>The other end has ended it, or the trunk is over.</summary>
    public void End()
    {
        isEnded = true;
        readable.Set();
    }

    /// <inheritdoc/>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (true)
        {
            readable.Clear();
            var isOver = isEnded;
            var read = Take(buffer.Span);
            if (read > 0 || isOver || buffer.IsEmpty)
            {
                return read;
            }

            await readable.WaitAsync(cancellationToken);
        }
    }

    /// <inheritdoc/>
    public override async ValueTask WriteAsync(
        ReadOnlyMemory<byte> buffer,
        CancellationToken cancellationToken = default
    )
    {
        for (var rest = buffer; !rest.IsEmpty; rest = rest[Math.Min(LargestPiece, rest.Length)..])
        {
            if (isEnded)
            {
                throw new IOException("the other end has closed the connection");
            }

            await trunk.SendAsync(number, rest.Span[..Math.Min(LargestPiece, rest.Length)]);
        }
    }

    /// <inheritdoc/>
    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            trunk.Leave(number);
            End();
        }

        base.Dispose(disposing);
    }

    private bool TryKeep(ReadOnlySpan<byte> bytes)
    {
        using var only = reading.EnterScope();
        if (count + bytes.Length > limits.ConnectionBytes + LargestPiece)
        {
            return false;
        }

        if (start > 0 && start + count + bytes.Length > unread.Length)
        {
            unread.AsSpan(start, count).CopyTo(unread);
            start = 0;
        }

        if (count + bytes.Length > unread.Length)
        {
            Array.Resize(ref unread, Math.Max(count + bytes.Length, 2 * unread.Length));
        }

        bytes.CopyTo(unread.AsSpan(start + count));
        count += bytes.Length;
        return true;
    }

    private int Take(Span<byte> buffer)
    {
        using var only = reading.EnterScope();
        var read = Math.Min(count, buffer.Length);
        unread.AsSpan(start, read).CopyTo(buffer);
        count -= read;
        start = count == 0 ? 0 : start + read;
        if (count == 0 && unread.Length > KeptSize)
        {
            unread = [];
        }

        return read;
    }
}
