using System.Buffers;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using KeyValueStore;
using KeyValueStore.Protocol;
using Mommie.Runtime;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Benchmarks.Loopback;

/// <summary>
/// What one writes by hand around a state machine: one thread, a connection to each other process, and all that a turn has to
/// say in one piece. Clients share their connections. With a log, what a turn of a replica has taken is on disk before anything leaves.
/// </summary>
internal sealed class DirectMember : IMember
{
    // Microseconds until an order is noticed. Replicas get none while they are measured.
    private const int ClientWait = 20_000;
    private const int ReplicaWait = 500_000;

    private readonly Dictionary<int, Seat> seats = [];
    private readonly Dictionary<int, Wire> wires = [];
    private readonly List<Wire> others = [];
    private readonly List<OpenedStatement> opened = [];
    private readonly Store store = new();
    private readonly IReadOnlyList<string> addresses;
    private readonly PrincipalTable principals;
    private readonly FileStream? log;
    private readonly int me;
    private readonly Thread thread;
    private readonly long began = Stopwatch.GetTimestamp();
    private volatile bool isOpen;
    private volatile bool isEnding;
    private long flushed;
    private long answered;
    private long unanswered;

    public DirectMember(string directory, string name, bool hasLog)
    {
        me = Array.IndexOf(Deployment.Replicas, name) is var index and >= 0 ? index : Deployment.Replicas.Length;
        var mine = me == Deployment.Replicas.Length ? Deployment.Clients : [name];
        var all = mine.Select(own => Open(directory, own)).ToList();
        var setting = Deployment.SettingOf(all[0].Plan);
        var formats = new PbftFormats(setting, store);
        principals = new(setting.Principals);
        addresses = [.. all[0].Plan.Principals.Select(p => p.Address).OfType<string>()];
        foreach (var own in all)
        {
            var self = new Principal(own.Name);
            var seat = new Seat(this, new(own.Plan, new PbftProgram().RecordTypes, own.Name, own.Keys));
            seat.Participant =
                mine.Length > 1 ? new DirectClient(formats, self, seat) : new DirectReplica(formats, self, store, seat);
            seats.Add(NumberOf(self), seat);
        }

        log = hasLog && name != Member.Clients ? new(Path.Combine(directory, name + ".log"), FileMode.CreateNew) : null;
        thread = new(Work) { IsBackground = true, Name = name };
    }

    /// <summary>What a store holds.</summary>
    public static string TextOf(Store store) => ((Entries)store.Snapshot()).Text.Replace('\0', ' ');

    // Nothing asynchronous is done with a socket: .NET would wake threads of its own for each message from then on.
    public Task StartAsync()
    {
        using var listener = new Socket(SocketType.Stream, ProtocolType.Tcp);
        if (me < addresses.Count)
        {
            listener.Bind(IPEndPoint.Parse(addresses[me]));
            listener.Listen();
        }

        for (var i = 0; i < me && i < addresses.Count; i++)
        {
            var socket = Connect(IPEndPoint.Parse(addresses[i]));
            socket.Send([(byte)me]);
            Add(i, socket);
        }

        for (var i = me + 1; i <= addresses.Count; i++)
        {
            var socket = listener.Accept();
            var who = new byte[1];
            socket.Receive(who);
            Add(who[0], socket);
        }

        thread.Start();
        return Task.CompletedTask;
    }

    public void Go() => isOpen = true;

    public async Task<long> StopAsync()
    {
        isOpen = false;
        while (Interlocked.Read(ref unanswered) > 0)
        {
            await Task.Delay(1);
        }

        return Interlocked.Read(ref answered);
    }

    public Task<string> StateAsync() => Task.FromResult(TextOf(store));

    public ValueTask DisposeAsync()
    {
        isEnding = true;
        thread.Join();
        others.ForEach(w => w.Socket.Dispose());
        log?.Dispose();
        return ValueTask.CompletedTask;
    }

    private static NodeDirectory Open(string directory, string name) =>
        NodeDirectory.Open(directory, name, out var opened, out var error) ? opened : throw new SettingException(error);

    private static Socket Connect(EndPoint address)
    {
        while (true)
        {
            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            try
            {
                socket.Connect(address);
                return socket;
            }
            catch (SocketException)
            {
                socket.Dispose();
                Thread.Sleep(50);
            }
        }
    }

    private int NumberOf(Principal principal) =>
        principals.TryGetNumber(principal, out var number)
            ? number
            : throw new InvalidOperationException($"{principal} is not in the plan");

    private void Add(int other, Socket socket)
    {
        var wire = new Wire(socket);
        others.Add(wire);
        foreach (var name in other < addresses.Count ? [Deployment.Replicas[other]] : Deployment.Clients)
        {
            wires.Add(NumberOf(new(name)), wire);
        }
    }

    private void Work()
    {
        var reading = new List<Socket>();
        var writing = new List<Socket>();
        while (!isEnding)
        {
            foreach (var seat in seats.Values)
            {
                seat.Participant.Turn(Stopwatch.GetElapsedTime(began));
            }

            if (log is not null && log.Position > flushed && others.Exists(w => w.HasOutput))
            {
                log.Flush(flushToDisk: true);
                flushed = log.Position;
            }

            others.ForEach(w => w.Flush());
            reading.Clear();
            writing.Clear();
            reading.AddRange(others.Select(w => w.Socket));
            writing.AddRange(others.Where(w => w.HasOutput).Select(w => w.Socket));
            Socket.Select(reading, writing, null, seats.Count > 1 ? ClientWait : ReplicaWait);
            foreach (var wire in others)
            {
                if (reading.Contains(wire.Socket) && !wire.Read(Take))
                {
                    return;
                }
            }
        }
    }

    private void Take(int receiver, ReadOnlyMemory<byte> message)
    {
        var seat = seats[receiver];
        opened.Clear();
        if (seat.Notary.Open(message.Span, null, opened) is { } refusal)
        {
            throw new InvalidOperationException($"a message is refused: {refusal}");
        }

        log?.Write(message.Span);
        foreach (var (statement, cited) in opened)
        {
            seat.Participant.Take(statement, cited);
        }
    }

    private sealed class Seat(DirectMember member, Notary notary) : IPort
    {
        private readonly ArrayBufferWriter<byte> buffer = new();

        public IParticipant Participant { get; set; } = null!;

        public Notary Notary => notary;

        public bool IsOpen => member.isOpen;

        public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
        {
            if (statement.RecordType == Records.Request)
            {
                Interlocked.Increment(ref member.unanswered);
            }

            foreach (var verifier in statement.Verifiers)
            {
                var receiver = member.NumberOf(verifier);
                if (!member.seats.ContainsKey(receiver))
                {
                    buffer.ResetWrittenCount();
                    notary.Seal(statement, citing, verifier, buffer);
                    member.wires[receiver].Write(receiver, buffer.WrittenSpan);
                }
            }
        }

        public void Forget(WireStatement statement) => notary.Forget(statement);

        public void Answer()
        {
            Interlocked.Increment(ref member.answered);
            Interlocked.Decrement(ref member.unanswered);
        }
    }
}
