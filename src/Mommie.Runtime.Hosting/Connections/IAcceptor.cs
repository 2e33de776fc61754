using System.Net.Sockets;

namespace Mommie.Runtime.Hosting.Connections;

/// <summary>The source of a node's inbound connections. Nothing asynchronous has been done with its sockets.</summary>
internal interface IAcceptor : IDisposable
{
    ValueTask<Socket> AcceptAsync(CancellationToken cancellation);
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

    public ValueTask<Socket> AcceptAsync(CancellationToken cancellation) => socket.AcceptAsync(cancellation);

    public void Dispose() => socket.Dispose();
}
