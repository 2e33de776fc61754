using System.Buffers;
using Mommie.Modules.Tests.Logs;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;

namespace Mommie.Nodes.Tests.Durability;

/// <summary>
/// A node with a log on a disk that is slower than the node: what it says leaves when the disk is done. It notes what it was and
/// what had left at each flush.
/// </summary>
internal sealed class LoggedNode : INodeCore, INodeHost
{
    private readonly DurableCore core;
    private readonly INodeHost? host;
    private readonly Messages messages = new();
    private readonly Random random;
    private readonly List<(byte[] Disk, string State)> begun = [];
    private readonly MemoryDisk disk;
    private Action? pending;
    private TimeSpan time;

    /// <param name="me">The principal.</param>
    /// <param name="make">Makes its core.</param>
    /// <param name="host">What takes its effects; null where nobody does.</param>
    /// <param name="before">The disk of an earlier start, with the messages that its log names.</param>
    internal LoggedNode(
        Principal me,
        Func<INodeHost, INodeCore> make,
        INodeHost? host,
        (byte[] Disk, Messages Messages)? before = null
    )
    {
        this.host = host;
        random = new(me.Name.Length);
        messages = before?.Messages ?? messages;
        disk = before is { } earlier ? new(earlier.Disk) : new();
        var setup = new NodeSetup
        {
            Plan = NoPlan,
            Program = new Made(make),
            Self = me,
            Notary = messages,
            DeadlineClock = () => time,
        };
        var owner = new LogOwner("", "", "", me.Name);
        if (!StatementLog.Open(disk, owner, before is null, out var log, out var error, Write))
            throw new LogException(error);
        core = new(setup, log, this, Written)
        {
            Delivered = _ => { },
            Recalled = (_, message) =>
            {
                var (statement, cited) = messages[message];
                core!.Deliver(statement, cited);
            },
        };
    }

    public Principal Me => core.Me;

    public string Role => core.Role;

    public TimeSpan? NextDeadline => core.NextDeadline;

    public IReadOnlyList<NodeCall> WaitingCalls => core.WaitingCalls;

    public NodeCounters Counters => core.Counters;

    /// <summary>What left the node, in its order.</summary>
    internal List<string> Left { get; } = [];

    /// <summary>For each flush: what was on disk afterwards, how the node was when it began, and how much had left when it was over.</summary>
    internal List<(byte[] Disk, string State, int Left)> Flushes { get; } = [];

    /// <summary>What its log names.</summary>
    internal Messages Known => messages;

    /// <summary>Variables, the application, and calls that wait.</summary>
    internal string State =>
        string.Join(", ", core.Variables().Select(v => $"{v.Name} = {v.Value}"))
        + $"; {core.ApplicationState()}; {string.Join(", ", core.WaitingCalls)}; {core.Counters.Firings}, {core.Counters.Held}";

    public void Start(TimeSpan now) => core.Start(now);

    public Intake Deliver(WireStatement statement, bool cited)
    {
        var intake = core.Deliver(statement, cited);
        if (intake == Intake.Held)
            core.Took(null, messages.Add(statement, cited));
        return intake;
    }

    public void Call(NodeCall call) => core.Call(call);

    public bool Drop(string input) => core.Drop(input);

    public void Advance(TimeSpan now) => core.Advance(time = now);

    public bool Run()
    {
        var more = core.Run();
        core.Write();
        if (random.Next(3) > 0)
            Finish();
        return more;
    }

    /// <summary>The disk is done with everything.</summary>
    internal void Finish()
    {
        while (pending is { } write)
        {
            pending = null;
            write();
        }
    }

    public NodeCall? Parse(string text, out string? error) => core.Parse(text, out error);

    public NodeCall Example(string input, long number) => core.Example(input, number);

    public IReadOnlyList<(string Name, string Value)> Variables() => core.Variables();

    public string? ApplicationState() => core.ApplicationState();

    public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
    {
        Left.Add("publishes " + Text(statement) + string.Concat(citing.Select(c => " citing " + Text(c))));
        host?.Publish(statement, citing);
    }

    public void Emit(NodeCall output)
    {
        Left.Add("tells " + output);
        host?.Emit(output);
    }

    public void Retire(WireStatement statement)
    {
        Left.Add("retires " + Text(statement));
        host?.Retire(statement);
    }

    private static Plan NoPlan { get; } =
        new()
        {
            Format = 1,
            Program = "",
            ProgramHash = "",
            Deployment = "",
            DeploymentHash = "",
            Epoch = "",
            Verdict = "proved",
            Principals = [],
            Roles = [],
            Constants = new Dictionary<string, string>(),
            Timeouts = new Dictionary<string, long>(),
            Channels = [],
            Authentication = [],
            NonRepudiation = [],
        };

    private static string Text(WireStatement s) =>
        $"[{s.Issuer}, {string.Join(' ', s.Verifiers)}, {s.Auditors}] {s.RecordType} {Convert.ToHexString(s.Record.Span)}";

    private Task Write(Action action)
    {
        var done = new TaskCompletionSource();
        var state = State;
        pending = () =>
        {
            action();
            begun.Add((disk.Flushed, state));
            done.SetResult();
        };
        return done.Task;
    }

    private void Written(Exception? failure)
    {
        if (failure is not null)
            throw failure;
        var (flushed, state) = begun[^1];
        Flushes.Add((flushed, state, Left.Count));
        core.Write();
    }

    private sealed class Made(Func<INodeHost, INodeCore> make) : NodeProgram
    {
        public override int CodeVersion => SupportedCodeVersion;

        public override string Name => "";

        public override string Hash => "";

        public override IReadOnlyList<string> RecordTypes => [];

        public override IReadOnlyList<NodeRole> Roles => [];

        public override INodeCore Create(NodeSetting setting, Principal me, object? application, INodeHost host) =>
            make(host);
    }

    /// <summary>Statements without tokens; a message is the number of one.</summary>
    internal sealed class Messages : INotary
    {
        private readonly List<OpenedStatement> all = [];

        internal OpenedStatement this[byte[] message] => all[BitConverter.ToInt32(message)];

        internal byte[] Add(WireStatement statement, bool cited)
        {
            all.Add(new(statement, cited));
            return BitConverter.GetBytes(all.Count - 1);
        }

        public string? Open(ReadOnlySpan<byte> message, Principal? channel, ICollection<OpenedStatement> opened) =>
            throw new NotSupportedException();

        public void Seal(
            WireStatement statement,
            IReadOnlyList<WireStatement> citing,
            Principal receiver,
            IBufferWriter<byte> message
        ) => throw new NotSupportedException();

        public void Seal(IReadOnlyList<Sealing> batch, Principal receiver, IBufferWriter<byte> message) =>
            throw new NotSupportedException();

        public ReadOnlySpan<byte> TextOf(WireStatement statement) => throw new NotSupportedException();

        public void Forget(WireStatement statement) { }

        public void Identify(ReadOnlySpan<byte> challenge, Principal receiver, IBufferWriter<byte> proof) =>
            throw new NotSupportedException();

        public bool Recognise(ReadOnlySpan<byte> challenge, Principal sender, ReadOnlySpan<byte> proof) =>
            throw new NotSupportedException();
    }
}
