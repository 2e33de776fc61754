using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Threading.Channels;
using Mommie.Replication.Epochs;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Connections;

namespace Mommie.Replication.Network;

/// <summary>
/// A host's one port. The first bytes of a connection select the node of an epoch or the host's own server; without such a
/// preamble, it is for the first epoch's node. It has a thread, because a node's poller needs sockets that .NET does not watch.
/// </summary>
/// <param name="limits">Bound the connections that have not yet sent their preamble.</param>
/// <param name="serve">Takes over a connection to the host's own server.</param>
/// <param name="hasChain">The answer to a probe.</param>
internal sealed class FrontDoor(HostLimits limits, Action<Socket> serve, Func<bool> hasChain) : IDisposable
{
    /// <summary>The TLS server name of a host that is not yet a member.</summary>
    public const string Standby = "standby";

    private const int PreambleBytes = 8;
    private const int RouteBytes = PreambleBytes + 16;

    private static readonly TimeSpan IdlePoll = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PartialPoll = TimeSpan.FromMilliseconds(10);

    private readonly ConcurrentDictionary<string, Entrance> entrances = new();
    private Socket? listener;
    private volatile bool isClosed;

    public static byte[] ServicePreamble { get; } = [.. "MOMMIE\0s"u8];

    public static byte[] ProbePreamble { get; } = [.. "MOMMIE\0?"u8];

    private static ReadOnlySpan<byte> EpochPreamble => "MOMMIE\0e"u8;

    /// <summary>What the nodes of a later epoch send first.</summary>
    public static byte[] RouteOf(string tag) => [.. EpochPreamble, .. Convert.FromHexString(tag)];

    /// <summary>The connections of a node; the first epoch's tag is empty.</summary>
    public IAcceptor EntranceOf(string tag) => entrances[tag] = new(this, tag, limits.UnauthenticatedConnections);

    /// <exception cref="SocketException">The address is taken, or not one of this machine.</exception>
    public void Open(string address)
    {
        listener = Transport.Listen(address);
        listener.Listen(limits.UnauthenticatedConnections);
        listener.Blocking = false;
        new Thread(Run) { IsBackground = true, Name = "mommie listener" }.Start();
    }

    public void Dispose()
    {
        isClosed = true;
        listener?.Dispose();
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
        List<Socket> ready = [listener!, .. waiting.Where(a => !a.IsPartial).Select(a => a.Socket)];
        Socket.Select(ready, null, null, waiting.Exists(a => a.IsPartial) ? PartialPoll : IdlePoll);
        var (readable, oldest) = (
            ready.ToHashSet(),
            Environment.TickCount64 - (long)limits.HandshakeTime.TotalMilliseconds
        );
        waiting.RemoveAll(arrival =>
            ((arrival.IsPartial || readable.Contains(arrival.Socket)) && TryDispatch(arrival))
            || (arrival.Time < oldest && Drop(arrival.Socket))
        );
        if (!readable.Contains(listener!))
        {
            return;
        }

        var socket = listener!.Accept();
        if (
            waiting.Count >= limits.UnauthenticatedConnections
            || (waiting.Count > 0 && Runtime.Hosting.Loops.Descriptors.IsInReserve(socket))
        )
        {
            Drop(waiting[0].Socket);
            waiting.RemoveAt(0);
        }

        waiting.Add(new(socket, Environment.TickCount64));
    }

    private static bool Drop(Socket socket)
    {
        socket.Dispose();
        return true;
    }

    private bool TryDispatch(Arrival arrival)
    {
        var socket = arrival.Socket;
        Span<byte> bytes = stackalloc byte[RouteBytes];
        var count = socket.Receive(bytes, SocketFlags.Peek, out _);
        var preamble = bytes[..PreambleBytes];
        if (count == 0)
        {
            return Drop(socket);
        }

        if (count < (preamble.SequenceEqual(EpochPreamble) ? RouteBytes : PreambleBytes))
        {
            arrival.IsPartial = true;
            return false;
        }

        socket.Blocking = true;
        if (preamble.SequenceEqual(ServicePreamble))
        {
            socket.Receive(preamble, SocketFlags.None, out _);
            serve(socket);
            return true;
        }

        if (preamble.SequenceEqual(ProbePreamble))
        {
            socket.Receive(preamble, SocketFlags.None, out _);
            socket.Send([hasChain() ? (byte)1 : (byte)0], SocketFlags.None, out _);
            return Drop(socket);
        }

        var tag =
            preamble.SequenceEqual(EpochPreamble) && socket.Receive(bytes, SocketFlags.None, out _) == RouteBytes
                ? Convert.ToHexStringLower(bytes[PreambleBytes..])
                : "";
        return entrances.GetValueOrDefault(tag)?.Offer(socket) == true || Drop(socket);
    }

    private sealed record Arrival(Socket Socket, long Time)
    {
        public bool IsPartial { get; set; }
    }

    private sealed class Entrance(FrontDoor door, string tag, int capacity) : IAcceptor
    {
        private readonly Channel<Socket> sockets = Channel.CreateBounded<Socket>(capacity);

        public bool Offer(Socket socket) => sockets.Writer.TryWrite(socket);

        public async ValueTask<Socket> AcceptAsync(CancellationToken cancellation)
        {
            try
            {
                return await sockets.Reader.ReadAsync(cancellation).ConfigureAwait(false);
            }
            catch (ChannelClosedException e)
            {
                throw new OperationCanceledException("the node has stopped", e);
            }
        }

        public void Dispose()
        {
            door.entrances.TryRemove(KeyValuePair.Create(tag, this));
            sockets.Writer.TryComplete();
            while (sockets.Reader.TryRead(out var socket))
            {
                socket.Dispose();
            }
        }
    }
}
