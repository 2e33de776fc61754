using System.Buffers.Binary;
using System.Net.Sockets;
using System.Security.Authentication;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Network;

/// <summary>A request or its answer.</summary>
internal readonly record struct Frame(int Id, byte Code, byte[] Payload);

/// <summary>Frames over a stream: the payload's length, an id, a code and the payload. One reader, and any number of writers.</summary>
internal sealed class FrameStream(Stream stream) : IDisposable
{
    private const int HeaderBytes = (2 * sizeof(int)) + 1;

    private readonly byte[] header = new byte[HeaderBytes];
    private readonly SemaphoreSlim writing = new(1);

    /// <summary>Whether an exception means only that a connection failed, or that its other end misbehaved.</summary>
    public static bool IsLoss(Exception e) =>
        e
            is IOException
                or SocketException
                or AuthenticationException
                or InvalidDataException
                or ObjectDisposedException
                or TimeoutException
                or OperationCanceledException
                or NotSupportedException;

    /// <summary>The stream of what a <see cref="FrontDoor"/> has accepted.</summary>
    public static Stream StreamOf(IDisposable connection)
    {
        if (connection is not Socket socket)
        {
            return (Stream)connection;
        }

        Configure(socket);
        return new NetworkStream(socket, ownsSocket: true);
    }

    public static void Configure(Socket socket)
    {
        socket.NoDelay = true;
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 10);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 2);
    }

    /// <param name="limit">The largest payload; asked once the header has arrived.</param>
    /// <param name="cancellation">Ends the stream's use.</param>
    /// <param name="reserve">Waits until there is room for a payload of that size.</param>
    public async Task<Frame> ReadAsync(Func<int> limit, CancellationToken cancellation, Func<int, Task>? reserve = null)
    {
        await stream.FillAsync(header, cancellation).NoContext();
        var length = BinaryPrimitives.ReadInt32LittleEndian(header);
        if (length < 0 || length > limit())
        {
            throw new InvalidDataException($"a message takes {length} bytes, and the limit is {limit()}");
        }

        await (reserve?.Invoke(length) ?? Task.CompletedTask).NoContext();
        var payload = GC.AllocateUninitializedArray<byte>(length);
        await stream.FillAsync(payload, cancellation).NoContext();
        return new(BinaryPrimitives.ReadInt32LittleEndian(header.AsSpan(sizeof(int))), header[^1], payload);
    }

    /// <summary>Copies the payload before it returns. Cancellation never leaves a part of a frame.</summary>
    public async Task WriteAsync(int id, byte code, ReadOnlyMemory<byte> payload, CancellationToken cancellation)
    {
        var frame = GC.AllocateUninitializedArray<byte>(HeaderBytes + payload.Length);
        BinaryPrimitives.WriteInt32LittleEndian(frame, payload.Length);
        BinaryPrimitives.WriteInt32LittleEndian(frame.AsSpan(sizeof(int)), id);
        frame[HeaderBytes - 1] = code;
        payload.CopyTo(frame.AsMemory(HeaderBytes));
        await writing.EnterAsync(cancellation).NoContext();
        try
        {
            await stream.WriteAsync(frame, CancellationToken.None).NoContext();
        }
        finally
        {
            writing.Release();
        }
    }

    public void Dispose() => stream.Dispose();
}
