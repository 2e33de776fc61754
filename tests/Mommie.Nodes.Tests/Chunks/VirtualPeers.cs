using System.Buffers.Binary;
using System.Text;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Hosting.Chunks.Storage;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Chunks;

/// <summary>A frame between two peers.</summary>
internal sealed record Frame(string From, string To, FrameKind Kind, byte[] Content);

/// <summary>Nodes on one thread in virtual time, with every frame in the test's hands.</summary>
internal sealed class VirtualPeers : ILoop, INetwork, IDisposable
{
    private static readonly TimeSpan Latency = TimeSpan.FromMilliseconds(1);

    private readonly PriorityQueue<Action, (TimeSpan, long)> events = new();
    private readonly Dictionary<string, Node> nodes = [];
    private readonly KeySet keys;
    private long order;

    /// <summary>Starts nodes of <see cref="Mirror"/>.</summary>
    public VirtualPeers(string names, HostLimits? limits = null)
        : this(Mirror.PlanFor(names.Split(' ').ToDictionary(name => name, _ => 1)), Mirror.Program, limits)
    {
        foreach (var name in names.Split(' '))
            Start(name, Mirror.NewApplication());
    }

    /// <summary>Starts no node yet.</summary>
    public VirtualPeers(Plan plan, NodeProgram program, HostLimits? limits = null) =>
        (Plan, Program, Limits, keys) = (plan, program, limits ?? new(), KeySet.Create(plan));

    /// <summary>The plan of the nodes that start from now on.</summary>
    public Plan Plan { get; set; }

    /// <summary>The limits of the nodes and links that start from now on.</summary>
    public HostLimits Limits { get; set; }

    /// <summary>The code of the nodes that start from now on.</summary>
    public NodeProgram Program { get; set; }

    public TimeSpan Now { get; private set; }

    /// <summary>The time that only the clock of DEADLINEs has counted.</summary>
    public TimeSpan Suspended { get; set; }

    public IEnumerable<Principal> Servers => [];

    /// <summary>What has arrived.</summary>
    public List<Frame> Frames { get; } = [];

    public List<(string Node, NodeCall Call)> Outputs { get; } = [];

    /// <summary>Why links were closed.</summary>
    public List<string> Closures { get; } = [];

    /// <summary>Alters a frame, or drops it by returning null.</summary>
    public Func<Frame, Frame?> Tamper { get; set; } = frame => frame;

    /// <summary>Whether the nodes that start from now on have call slots, for <see cref="TryCall"/>.</summary>
    public bool HasBackpressure { get; set; }

    /// <summary>The evidence quota with which the notaries are made from now on.</summary>
    public long EvidenceBytes { get; set; } = Notary.DefaultEvidenceBytes;

    /// <summary>Is shared by the nodes that start from now on, as if they were in one process.</summary>
    public PageHandoff? Handoff { get; set; }

    public Node this[string name] => nodes[name];

    /// <summary>Starts a node, in place of one that has stopped.</summary>
    public void Start(
        string name,
        object? application = null,
        IStatementLog? log = null,
        HostLimits? limits = null,
        IPackDirectory? packs = null
    )
    {
        limits ??= Limits;
        var setup = new NodeSetup
        {
            Plan = Plan,
            Program = Program,
            Self = new(name),
            Notary = new Notary(Plan, Program.RecordTypes, name, keys.Of(name), EvidenceBytes, limits.CacheEntries),
            Application = application,
            Limits = limits,
            Log = log,
            Packs = packs,
            DeadlineClock = () => Now + Suspended,
        }.WithContent();
        setup.Content?.Handoff = Handoff;
        setup.Notary.Attestations?.TicketKey = new(Encoding.UTF8.GetBytes(name));
        nodes.GetValueOrDefault(name)?.Release();
        nodes[name] = new(setup, this, (_, _) => this)
        {
            Output = output => Outputs.Add((name, output)),
            Slots = HasBackpressure ? new(limits.WaitingCalls) : null,
        };
        nodes[name].Start();
    }

    /// <summary>Links two nodes.</summary>
    /// <returns>The second one's end.</returns>
    public Link Connect(string one, string other)
    {
        var (near, far) = (new VirtualLink(this, one, other), new VirtualLink(this, other, one));
        (near.Other, far.Other) = (far, near);
        nodes[one].Connected(near);
        nodes[other].Connected(far);
        return far;
    }

    public void Call(string name, string text)
    {
        var call = nodes[name].Parse(text, out var error);
        Assert.True(call is not null, error);
        Assert.Null(nodes[name].Call(call));
    }

    /// <summary>Makes a call if it gets a slot.</summary>
    public bool TryCall(string name, string text)
    {
        var hasSlot = nodes[name].Slots!.TryTake(text.Split(' ')[0]);
        if (hasSlot)
            Call(name, text);
        return hasSlot;
    }

    public void Run(int milliseconds)
    {
        var end = Now + TimeSpan.FromMilliseconds(milliseconds);
        while (events.TryPeek(out _, out var next) && next.Item1 <= end)
        {
            Now = next.Item1;
            events.Dequeue()();
        }

        Now = end;
        Assert.All(nodes.Values, node => Assert.Null(node.Ended.Exception));
    }

    public long Bytes(FrameKind kind) => Frames.Where(f => f.Kind == kind).Sum(f => (long)f.Content.Length);

    /// <summary>The ids of the notes that a node has taken in.</summary>
    public long[] Notes(string name) => [.. Outputs.Where(o => o.Node == name).Select(o => (long)o.Call.Arguments[0])];

    public string? StateOf(string name) => nodes[name].Status().ApplicationState;

    public void Ready(ILoopMember member)
    {
        if (!member.IsReady)
        {
            member.IsReady = true;
            At(Now, () =>
            {
                member.IsReady = false;
                member.Turn();
            });
        }
    }

    public void At(TimeSpan due, Action action) => events.Enqueue(action, (due > Now ? due : Now, order++));

    public bool Authenticates(Principal other) => false;

    public void Open() { }

    public void Close() { }

    public void Dispose()
    {
        foreach (var node in nodes.Values)
        {
            node.Stop();
            node.Release();
        }
    }

    private sealed class VirtualLink(VirtualPeers peers, string me, string other)
        : Link(peers, new(new(other), default, false), peers.Limits)
    {
        private readonly Node owner = peers[me];

        public VirtualLink Other { get; set; } = null!;

        public override void Flush()
        {
            if (Output.Count > 0 && Closed is null)
            {
                var (wasFull, bytes) = (!HasRoom, Swap(new()).Written);
                peers.At(peers.Now + Latency, () => Other.Arrive(bytes, wasFull ? Drained : null));
            }
        }

        protected override void End()
        {
            peers.Closures.Add(Closed!);
            peers.At(peers.Now, () => owner.Disconnected(this));
            peers.At(peers.Now + Latency, () => Other.Close("the other end has closed"));
        }

        private void Arrive(ReadOnlyMemory<byte> bytes, Action? drained)
        {
            while (!bytes.IsEmpty)
            {
                var end = sizeof(int) + BinaryPrimitives.ReadInt32LittleEndian(bytes.Span);
                if (peers.Tamper(new(other, me, (FrameKind)bytes.Span[4], bytes[5..end].ToArray())) is { } frame)
                {
                    peers.Frames.Add(frame);
                    Take(
                        [.. BitConverter.GetBytes(frame.Content.Length + 1), (byte)frame.Kind, .. frame.Content],
                        owner
                    );
                }

                bytes = bytes[end..];
            }

            drained?.Invoke();
        }
    }
}
