using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Threading.Channels;
using Mommie.Replication.Epochs;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Network;

/// <summary>
/// A host's one port. The first bytes of a connection select the node of an epoch or the host's own server; without such a
/// preamble, it is for the first epoch's node.
/// </summary>
/// <param name="limits">Bound the connections that have not yet sent their preamble.</param>
/// <param name="serve">Takes over a connection to the host's own server.</param>
internal sealed class FrontDoor(HostLimits limits, Action<IDisposable> serve) : IDisposable
{
    /// <summary>The TLS server name of a host that is not yet a member.</summary>
    public const string Standby = "standby";

    public const int RouteBytes = PreambleBytes + 16;

    private const int PreambleBytes = 8;

    private readonly ConcurrentDictionary<string, Entrance> entrances = new();
    private IDisposable? listener;

    public static byte[] ServicePreamble { get; } = [.. "MOMMIE\0s"u8];

    private static ReadOnlySpan<byte> EpochPreamble => "MOMMIE\0e"u8;

    /// <summary>What the nodes of a later epoch send first.</summary>
    public static byte[] RouteOf(string tag) => [.. EpochPreamble, .. Convert.FromHexString(tag)];

    /// <summary>The connections of a node; the first epoch's tag is empty.</summary>
    public IAcceptor EntranceOf(string tag) => entrances[tag] = new(this, tag, limits.UnauthenticatedConnections);

    /// <exception cref="SocketException">The address is taken, or not one of this machine.</exception>
    public void Open(string address) =>
        listener = Simulated.Process?.Listen(address, (stream, head) => Dispatch(stream, stream, head))
            ?? new SocketListener(address, this, limits);

    /// <summary>Whether the first bytes of a connection suffice for <see cref="Dispatch"/>.</summary>
    public static bool IsComplete(ReadOnlySpan<byte> head) =>
        head.Length >= (head.StartsWith(EpochPreamble) ? RouteBytes : PreambleBytes);

    /// <summary>Passes a connection on without its preamble, or closes it.</summary>
    /// <param name="connection">A socket, or a simulation's stream.</param>
    /// <param name="stream">Reads and writes it synchronously.</param>
    /// <param name="head">Its first bytes, which are still unread.</param>
    public void Dispatch(IDisposable connection, Stream stream, ReadOnlySpan<byte> head)
    {
        var (isForEpoch, isForHost) = (head.StartsWith(EpochPreamble), head.StartsWith(ServicePreamble));
        stream.ReadExactly(
            stackalloc byte[
                isForEpoch ? RouteBytes
                : isForHost ? PreambleBytes
                : 0
            ]
        );
        var tag = isForEpoch ? Convert.ToHexStringLower(head[PreambleBytes..RouteBytes]) : "";
        if (isForHost)
        {
            serve(connection);
        }
        else if (entrances.GetValueOrDefault(tag)?.Offer(connection) != true)
        {
            connection.Dispose();
        }
    }

    public void Dispose() => listener?.Dispose();

    private sealed class Entrance(FrontDoor door, string tag, int capacity) : IAcceptor
    {
        private readonly Channel<IDisposable> sockets = Channel.CreateBounded<IDisposable>(capacity);

        public bool Offer(IDisposable socket) => sockets.Writer.TryWrite(socket);

        public async ValueTask<IDisposable> AcceptAsync(CancellationToken cancellation)
        {
            try
            {
                return await sockets.Reader.ReadAsync(cancellation).NoContext();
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
