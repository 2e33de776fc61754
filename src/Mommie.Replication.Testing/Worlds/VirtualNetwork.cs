using System.Net.Sockets;
using Mommie.Runtime.Modules.Platform;
using Mommie.Simulation;

namespace Mommie.Replication.Testing.Worlds;

/// <summary>Connections as TCP makes them: bytes arrive in order, and a partition holds them back.</summary>
internal sealed class VirtualNetwork(World world, Dice dice)
{
    private static readonly TimeSpan Retransmission = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan Quickest = TimeSpan.FromMicroseconds(50);
    private static readonly TimeSpan LongestSpike = TimeSpan.FromSeconds(3);

    private readonly TimeSpan slowest = dice.Between(4 * Quickest, TimeSpan.FromMilliseconds(5));
    private readonly Dictionary<string, Listener> listeners = [];
    private readonly List<Pipe> pipes = [];

    /// <summary>The directions in which nothing arrives, by the machines' names.</summary>
    public HashSet<(string From, string To)> Cuts { get; } = [];

    /// <summary>Nothing arrives on connections that began with these bytes.</summary>
    public byte[]? DeadRoute { get; set; }

    /// <summary>Limits <see cref="DeadRoute"/> to what arrives at this machine.</summary>
    public Machine? DeadRouteTarget { get; set; }

    /// <summary>The share of writes that are delayed by up to seconds.</summary>
    public double Spikes { get; set; }

    public TimeSpan Latency() =>
        dice.Between(Quickest, slowest) + (dice.Chance(Spikes) ? dice.Between(slowest, LongestSpike) : default);

    public bool IsCut(Machine from, Machine to) => Cuts.Count > 0 && Cuts.Contains((from.Name, to.Name));

    /// <summary>Delivers what the cuts that have ended held back.</summary>
    public void Retransmit() =>
        Open().ForEach(pipe => world.Scheduler.After(Retransmission * dice.Share(), pipe.Deliver));

    /// <summary>Resets some of a machine's connections.</summary>
    public void Reset(Machine machine) =>
        Open().FindAll(pipe => pipe.Owner.Machine == machine && dice.Chance(0.5)).ForEach(pipe => pipe.Reset());

    public IDisposable Listen(SimulatedProcess process, string address, Action<Stream, byte[]> accept)
    {
        var listener = listeners.GetValueOrDefault(address) is { IsOpen: true }
            ? throw new SocketException((int)SocketError.AddressAlreadyInUse)
            : listeners[address] = new(process, accept);
        process.Own(listener);
        return listener;
    }

    public async Task<Stream> ConnectAsync(SimulatedProcess process, string address, CancellationToken cancellation)
    {
        await Clock.DelayAsync(Latency(), cancellation);
        while (
            listeners.GetValueOrDefault(address)?.Process is { } server
            && (IsCut(process.Machine, server.Machine) || IsCut(server.Machine, process.Machine) || server.HasLostPower)
        )
        {
            await Clock.DelayAsync(Retransmission, cancellation);
        }

        if (listeners.GetValueOrDefault(address) is not { IsOpen: true } listener)
        {
            throw new SocketException((int)SocketError.ConnectionRefused);
        }

        var (near, far) = Pipe.Pair(world, process, listener.Process, listener.Accept);
        pipes.AddRange(near, far);
        return near;
    }

    private List<Pipe> Open()
    {
        pipes.RemoveAll(pipe => pipe.IsClosed);
        return pipes;
    }

    private sealed class Listener(SimulatedProcess process, Action<Stream, byte[]> accept) : IDisposable
    {
        private bool isClosed;

        public SimulatedProcess Process => process;

        public bool IsOpen => !isClosed && !process.IsDead;

        public void Accept(Stream stream, byte[] head)
        {
            if (IsOpen)
            {
                accept(stream, head);
            }
            else
            {
                stream.Dispose();
            }
        }

        public void Dispose() => isClosed = true;
    }
}
