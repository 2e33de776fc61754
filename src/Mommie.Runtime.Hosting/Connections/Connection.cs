using Mommie.Runtime.Hosting.Connections.Sharing;
using Mommie.Runtime.Hosting.Loops;

namespace Mommie.Runtime.Hosting.Connections;

/// <summary>
/// A link over a stream. All of it runs on the event loop. It reads on whatever happens to its own output, so two ends that
/// both have much to say never wait for each other.
/// </summary>
internal sealed class Connection(EventLoop loop, Peer peer, Stream stream, HostLimits limits) : Link(loop, peer, limits)
{
    private const int ReadSize = 1 << 14;
    private const int KeptSize = 1 << 20;

    private FrameBuffer sending = new();
    private bool isSending;

    /// <summary>Reads until the connection is closed, at one end or the other.</summary>
    public async Task ReadAsync(IFrameReceiver receiver)
    {
        var bytes = new byte[ReadSize];
        var count = 0;
        try
        {
            while (Closed is null)
            {
                var reading = stream.ReadAsync(bytes.AsMemory(count));
                if (reading.IsCompleted)
                {
                    // More is there already: others have their turn first.
                    await Task.Yield();
                }
                else if (count == 0 && stream is Strand strand)
                {
                    strand.Taker = piece => Take(piece, receiver);
                }

                var read = await reading;
                if (read == 0)
                {
                    Close("the other end has closed the connection");
                    break;
                }

                count += read;
                var taken = Take(bytes.AsSpan(0, count), receiver);
                count -= taken;
                var rest = bytes.AsSpan(taken, count);
                if (count == bytes.Length)
                {
                    // A frame is longer than what there is room for, and it goes on growing as long as it comes.
                    Array.Resize(ref bytes, 2 * count);
                }
                else if (count == 0 && bytes.Length > KeptSize)
                {
                    bytes = new byte[ReadSize];
                }
                else
                {
                    rest.CopyTo(bytes);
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
    }

    private async Task SendAsync()
    {
        isSending = true;
        try
        {
            while (Output.Count > 0 && Closed is null)
            {
                var wasFull = !HasRoom;
                sending = Swap(sending);
                await stream.WriteAsync(sending.Written);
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
