using System.Net.Sockets;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Network;

/// <summary>
/// Accepts sockets, and gives each to a <see cref="FrontDoor"/> once its preamble has arrived. It has a thread, because a node's
/// poller needs sockets that .NET does not watch.
/// </summary>
internal sealed class SocketListener : IDisposable
{
    private static readonly TimeSpan IdlePoll = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PartialPoll = TimeSpan.FromMilliseconds(10);

    private readonly FrontDoor door;
    private readonly HostLimits limits;
    private readonly Socket listener;
    private volatile bool isClosed;

    /// <exception cref="SocketException">The address is taken, or not one of this machine.</exception>
    public SocketListener(string address, FrontDoor door, HostLimits limits)
    {
        (this.door, this.limits, listener) = (door, limits, Transport.Listen(address));
        listener.Listen(limits.UnauthenticatedConnections);
        listener.Blocking = false;
        new Thread(Run) { IsBackground = true, Name = "mommie listener" }.Start();
    }

    public void Dispose()
    {
        isClosed = true;
        listener.Dispose();
    }

    private void Run()
    {
        var waiting = new List<Arrival>();
        while (!isClosed)
        {
            try
            {
                Poll(waiting);
            }
            catch (Exception e) when (e is SocketException or ObjectDisposedException)
            {
                // Out of file descriptors, or closed.
                Thread.Sleep(isClosed ? TimeSpan.Zero : 10 * PartialPoll);
            }
        }

        waiting.ForEach(arrival => arrival.Socket.Dispose());
    }

    // A socket with part of a preamble stays readable, so it is polled by time.
    private void Poll(List<Arrival> waiting)
    {
        List<Socket> ready = [listener, .. waiting.Where(a => !a.IsPartial).Select(a => a.Socket)];
        Socket.Select(ready, null, null, waiting.Exists(a => a.IsPartial) ? PartialPoll : IdlePoll);
        var (readable, oldest) = (ready.ToHashSet(), Clock.Milliseconds - (long)limits.HandshakeTime.TotalMilliseconds);
        waiting.RemoveAll(arrival =>
            ((arrival.IsPartial || readable.Contains(arrival.Socket)) && TryDispatch(arrival))
            || (arrival.Time < oldest && Drop(arrival.Socket))
        );
        if (!readable.Contains(listener))
        {
            return;
        }

        var socket = listener.Accept();
        if (
            waiting.Count >= limits.UnauthenticatedConnections
            || (waiting.Count > 0 && Runtime.Hosting.Loops.Descriptors.IsInReserve(socket))
        )
        {
            Drop(waiting[0].Socket);
            waiting.RemoveAt(0);
        }

        waiting.Add(new(socket, Clock.Milliseconds));
    }

    private static bool Drop(Socket socket)
    {
        socket.Dispose();
        return true;
    }

    private bool TryDispatch(Arrival arrival)
    {
        var socket = arrival.Socket;
        Span<byte> bytes = stackalloc byte[FrontDoor.RouteBytes];
        var head = bytes[..socket.Receive(bytes, SocketFlags.Peek, out _)];
        arrival.IsPartial = !head.IsEmpty && !FrontDoor.IsComplete(head);
        if (head.IsEmpty || arrival.IsPartial)
        {
            return head.IsEmpty && Drop(socket);
        }

        try
        {
            socket.Blocking = true;
            using var stream = new NetworkStream(socket, ownsSocket: false);
            door.Dispatch(socket, stream, head);
            return true;
        }
        catch (IOException)
        {
            return Drop(socket);
        }
    }

    private sealed record Arrival(Socket Socket, long Time)
    {
        public bool IsPartial { get; set; }
    }
}
