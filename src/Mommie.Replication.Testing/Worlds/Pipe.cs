using System.Text;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Testing.Worlds;

/// <summary>A stream without a position, whose writes never wait.</summary>
internal abstract class UnseekableStream : Stream
{
    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        Write(buffer.Span);
        return default;
    }

    public override void Flush() { }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();
}

/// <summary>One end of a simulated connection.</summary>
internal sealed class Pipe(World world, SimulatedProcess owner) : UnseekableStream
{
    // How long the peers of a machine without power take to notice.
    private static readonly TimeSpan KeepAliveTime = TimeSpan.FromSeconds(12);

    // What is on its way to this end. An empty segment ends the stream.
    private readonly Queue<(TimeSpan Due, byte[] Bytes)> underway = new();
    private readonly Queue<byte[]> arrived = new();
    private Pipe other = null!;
    private Action<Stream, byte[]>? accept;
    private TaskCompletionSource? reader;
    private byte[]? head;
    private TimeSpan lastDue;
    private int taken;
    private bool hasEnded;

    public SimulatedProcess Owner => owner;

    public bool IsClosed { get; private set; }

    private bool IsHeld =>
        world.Network.IsCut(other.Owner.Machine, owner.Machine)
        || (
            world.Network.DeadRoute is { } route
            && head.AsSpan().StartsWith(route)
            && (world.Network.DeadRouteTarget ?? owner.Machine) == owner.Machine
        );

    /// <summary>The server's end is accepted with its first segment.</summary>
    public static (Pipe Near, Pipe Far) Pair(
        World world,
        SimulatedProcess client,
        SimulatedProcess server,
        Action<Stream, byte[]> accept
    )
    {
        var (near, far) = (new Pipe(world, client), new Pipe(world, server) { accept = accept });
        (near.other, far.other) = (far, near);
        client.Own(near);
        server.Own(far);
        return (near, far);
    }

    public static void WriteText(Stream stream, string text) =>
        stream.Write([(byte)text.Length, .. Encoding.ASCII.GetBytes(text)]);

    public static async Task<string> ReadTextAsync(Stream stream, CancellationToken cancellation)
    {
        var bytes = new byte[1];
        await stream.FillAsync(bytes, cancellation);
        bytes = new byte[bytes[0]];
        await stream.FillAsync(bytes, cancellation);
        return Encoding.ASCII.GetString(bytes);
    }

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        ObjectDisposedException.ThrowIf(IsClosed, this);
        if (!buffer.IsEmpty && !owner.IsDead && !hasEnded && world.CheckThread())
        {
            var bytes = buffer.ToArray();
            other.head = head ??= bytes;
            world.NoteBytes(bytes);
            other.Expect(bytes, world.Network.Latency());
        }
    }

    /// <summary>Takes what has arrived, without waiting.</summary>
    public override int Read(Span<byte> buffer)
    {
        if (!arrived.TryPeek(out var segment))
        {
            return 0;
        }

        var count = Math.Min(buffer.Length, segment.Length - taken);
        segment.AsSpan(taken, count).CopyTo(buffer);
        taken += count;
        if (taken == segment.Length)
        {
            taken = 0;
            arrived.Dequeue();
        }

        return count;
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (arrived.Count == 0 && !hasEnded && !IsClosed)
        {
            await (reader = new()).Task.WaitAsync(cancellationToken);
        }

        ObjectDisposedException.ThrowIf(IsClosed, this);
        return Read(buffer.Span);
    }

    /// <summary>Ends the connection at both ends, and loses what is on its way.</summary>
    public void Reset()
    {
        foreach (var end in new[] { this, other })
        {
            end.underway.Clear();
            end.hasEnded = true;
            world.Scheduler.After(default, end.Deliver);
        }
    }

    public void Deliver()
    {
        while (!IsHeld && underway.TryPeek(out var next) && next.Due <= world.Now)
        {
            underway.Dequeue();
            hasEnded |= next.Bytes.Length == 0;
            if (!hasEnded && !IsClosed)
            {
                arrived.Enqueue(next.Bytes);
            }
        }

        if (accept is { } accepting && arrived.Count > 0)
        {
            accept = null;
            owner.Dispatch(() => accepting(this, head!));
        }
        else if (arrived.Count > 0 || hasEnded || IsClosed)
        {
            reader?.TrySetResult();
        }
    }

    protected override void Dispose(bool disposing)
    {
        if (!IsClosed)
        {
            IsClosed = true;
            other.Expect([], owner.HasLostPower ? KeepAliveTime : world.Network.Latency());
            world.Scheduler.After(default, Deliver);
        }

        base.Dispose(disposing);
    }

    private void Expect(byte[] bytes, TimeSpan latency)
    {
        lastDue = world.Now + latency > lastDue ? world.Now + latency : lastDue;
        underway.Enqueue((lastDue, bytes));
        world.Scheduler.At(lastDue, Deliver);
    }
}
