using System.Net;
using System.Net.Sockets;
using System.Runtime.ExceptionServices;

namespace Mommie.Runtime.Hosting.Loops;

/// <summary>
/// What goes over a socket that an event loop watches. What waits for it on that loop goes on in the same turn.
/// </summary>
/// <remarks>One reads and one writes at a time, on whatever thread: what .NET has between them goes on on others.</remarks>
internal sealed class PolledStream : AsyncStream, IPolled
{
    private readonly EventLoop loop;
    private readonly Poller poller;
    private readonly Socket socket;
    private volatile bool isEnding;
    private readonly int descriptor;
    private readonly Readiness readable;
    private readonly Readiness writable;
    private Action<ReadOnlySpan<byte>>? diverted;
    private ExceptionDispatchInfo? failure;
    private volatile bool isClosed;

    /// <summary>Takes over a socket with which nothing asynchronous was done: .NET would go on watching it.</summary>
    public PolledStream(EventLoop loop, Poller poller, Socket socket)
    {
        (this.loop, this.poller, this.socket) = (loop, poller, socket);
        (readable, writable) = (new(loop), new(loop));
        socket.Blocking = false;
        descriptor = poller.Watch(socket, this);
    }

    /// <summary>Connects a socket.</summary>
    /// <exception cref="SocketException">Nobody listens there.</exception>
    public static async Task<PolledStream> ConnectAsync(
        EventLoop loop,
        Poller poller,
        Socket socket,
        EndPoint address,
        CancellationToken cancellation
    )
    {
        socket.Blocking = false;
        try
        {
            socket.Connect(address);
        }
        catch (SocketException e) when (e.SocketErrorCode is SocketError.WouldBlock or SocketError.InProgress)
        {
            // It is connected, or refused, when it can be written.
        }

        var stream = new PolledStream(loop, poller, socket);
        try
        {
            stream.writable.Clear();
            await stream.writable.WaitAsync(cancellation);
            var error = (SocketError)(int)socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error)!;
            return error == SocketError.Success ? stream : throw new SocketException((int)error);
        }
        catch
        {
            stream.Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    public override void Divert(Action<ReadOnlySpan<byte>> to) => diverted = to;

    /// <inheritdoc/>
    public void Changed(bool hasEnded)
    {
        // The last data and the end can share one edge, so from then on a short read no longer means that nothing is left.
        isEnding |= hasEnded;
        if (diverted is null || isClosed || isEnding || !readable.IsAwaited || !Drain(diverted))
        {
            readable.Set();
        }

        writable.Set();
    }

    /// <inheritdoc/>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (true)
        {
            failure?.Throw();
            ObjectDisposedException.ThrowIf(isClosed, this);
            if (!readable.IsReady)
            {
                await readable.WaitAsync(cancellationToken);
                continue;
            }

            readable.Clear();
            var count = socket.Receive(buffer.Span, SocketFlags.None, out var error);
            if (error == SocketError.WouldBlock)
            {
                continue;
            }

            if (count == buffer.Length || count == 0 || isEnding)
            {
                // Who gets less than there is room for has got everything: more is a change.
                readable.Set();
            }

            return error == SocketError.Success ? count : throw Loss(error);
        }
    }

    /// <inheritdoc/>
    public override async ValueTask WriteAsync(
        ReadOnlyMemory<byte> buffer,
        CancellationToken cancellationToken = default
    )
    {
        while (!buffer.IsEmpty)
        {
            ObjectDisposedException.ThrowIf(isClosed, this);
            writable.Clear();
            var count = socket.Send(buffer.Span, SocketFlags.None, out var error);
            if (error == SocketError.WouldBlock)
            {
                await writable.WaitAsync(cancellationToken);
            }
            else if (error != SocketError.Success)
            {
                throw Loss(error);
            }
            else
            {
                buffer = buffer[count..];
            }
        }
    }

    /// <inheritdoc/>
    protected override void Dispose(bool disposing)
    {
        if (disposing && !isClosed)
        {
            isClosed = true;
            poller.Forget(descriptor, this);
            socket.Dispose();

            // Who waits for it is told of the end when whoever disposes of it has done its work.
            loop.Post(_ => Changed(hasEnded: false), null);
        }

        base.Dispose(disposing);
    }

    // False if the waiting read has to go on: there is more, the stream has ended, or something has failed.
    private bool Drain(Action<ReadOnlySpan<byte>> take)
    {
        try
        {
            var count = socket.Receive(poller.Buffer.AsSpan(), SocketFlags.None, out var error);
            if (error != SocketError.Success)
            {
                return error == SocketError.WouldBlock ? true : throw Loss(error);
            }

            if (count > 0)
            {
                take(poller.Buffer.AsSpan(0, count));
            }

            return count > 0 && count < poller.Buffer.Length;
        }
        catch (Exception e)
        {
            failure = ExceptionDispatchInfo.Capture(e);
            return false;
        }
    }

    private static IOException Loss(SocketError error)
    {
        var cause = new SocketException((int)error);
        return new(cause.Message, cause);
    }
}
