using System.Net.Sockets;

namespace Mommie.Runtime.Hosting.Connections;

/// <summary>The source of a node's inbound connections. Nothing asynchronous has been done with its sockets.</summary>
internal interface IAcceptor : IDisposable
{
    /// <returns>A <see cref="Socket"/>, or a simulation's <see cref="Stream"/>.</returns>
    ValueTask<IDisposable> AcceptAsync(CancellationToken cancellation);
}

/// <summary>A listening socket that one node owns.</summary>
internal sealed class SocketAcceptor : IAcceptor
{
    private readonly Socket socket;

    public SocketAcceptor(Socket socket, int backlog)
    {
        this.socket = socket;
        socket.Listen(backlog);
    }

    public async ValueTask<IDisposable> AcceptAsync(CancellationToken cancellation) =>
        await socket.AcceptAsync(cancellation);

    public void Dispose() => socket.Dispose();
}
