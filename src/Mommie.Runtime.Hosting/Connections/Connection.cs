using System.Buffers;
using Mommie.Runtime.Hosting.Connections.Security;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Hosting.Loops;

namespace Mommie.Runtime.Hosting.Connections;

/// <summary>
/// A link over a stream. All of it runs on the event loop. It reads on whatever happens to its own output, so two ends that
/// both have much to say never wait for each other.
/// </summary>
internal sealed class Connection(EventLoop loop, Peer peer, Stream stream, HostLimits limits) : Link(loop, peer, limits)
{
    private const int ReadSize = 1 << 14;
    private const int BurstSize = 1 << 18;

    private readonly SegmentMac? outgoing = peer.Session?.Keys is { } keys ? new(keys.Send) : null;
    private readonly ArrayBufferWriter<byte> segments = new();
    private FrameBuffer sending = new();
    private byte[]? announced;
    private bool isSending;

    /// <summary>Supplies the watermark that precedes what is sent, if any does.</summary>
    public RollbackGuard? Guard { private get; init; }

    /// <summary>Reads until the connection is closed, at one end or the other.</summary>
    public async Task ReadAsync(IFrameReceiver receiver)
    {
        using var incoming = Peer.Session?.Keys is { } keys ? new SegmentMac(keys.Receive) : null;
        var frames = new Reassembler(bytes => Take(bytes, receiver));
        var input = incoming is null ? frames : new(bytes => Verify(bytes, incoming, frames));
        var buffer = new byte[ReadSize];
        try
        {
            (stream as AsyncStream)?.Divert(input.Feed);
            while (Closed is null)
            {
                var reading = stream.ReadAsync(buffer);
                if (reading.IsCompleted)
                {
                    // More is there already: others have their turn first.
                    await Task.Yield();
                }

                var read = await reading;
                if (read == 0)
                {
                    Close("the other end has closed the connection");
                    break;
                }

                input.Feed(buffer.AsSpan(0, read));
                if (read == buffer.Length && read < BurstSize)
                {
                    buffer = new byte[2 * read];
                }
            }
        }
        catch (Exception e) when (IsLoss(e))
        {
            Close(e.Message);
        }
    }

    /// <inheritdoc/>
    public override void Flush()
    {
        if (!isSending && Output.Count > 0 && Closed is null)
        {
            _ = SendAsync();
        }
    }

    /// <summary>Whether an exception says that a connection was lost, and nothing else.</summary>
    public static bool IsLoss(Exception e) =>
        e
            is IOException
                or OperationCanceledException
                or ObjectDisposedException
                or System.Net.Sockets.SocketException
                or System.Security.Authentication.AuthenticationException;

    /// <inheritdoc/>
    protected override void End()
    {
        stream.Dispose();
        outgoing?.Dispose();
    }

    // Nothing is parsed before it is authenticated, so corruption never counts as an invalid statement.
    private int Verify(ReadOnlySpan<byte> bytes, SegmentMac incoming, Reassembler frames)
    {
        var rest = bytes;
        while (Closed is null)
        {
            switch (incoming.Open(ref rest, out var payload))
            {
                case OperationStatus.Done:
                    frames.Feed(payload);
                    break;
                case OperationStatus.NeedMoreData:
                    return bytes.Length - rest.Length;
                default:
                    Close("a frame failed authentication; unacknowledged statements will be retransmitted");
                    break;
            }
        }

        return bytes.Length;
    }

    private void AnnounceWatermark()
    {
        if (Guard?.Current is { } watermark && watermark != announced)
        {
            announced = watermark;
            Output.Prepend(FrameKind.Watermark, watermark);
        }
    }

    private ReadOnlyMemory<byte> Seal(ReadOnlyMemory<byte> bytes)
    {
        if (outgoing is null)
        {
            return bytes;
        }

        segments.ResetWrittenCount();
        outgoing.Seal(bytes.Span, segments);
        return segments.WrittenMemory;
    }

    private async Task SendAsync()
    {
        isSending = true;
        try
        {
            while (Output.Count > 0 && Closed is null)
            {
                var wasFull = !HasRoom;
                AnnounceWatermark();
                sending = Swap(sending);
                for (var at = 0; at < sending.Count && Closed is null; at += BurstSize)
                {
                    await stream.WriteAsync(Seal(sending.Written.Slice(at, Math.Min(BurstSize, sending.Count - at))));
                }

                sending.Clear();
                if (wasFull)
                {
                    Drained?.Invoke();
                }
            }
        }
        catch (Exception e)
        {
            Close(e.Message);
        }
        finally
        {
            isSending = false;
        }
    }
}
