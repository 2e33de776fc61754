using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Snapshots;

/// <summary>
/// A live core that saves a snapshot at every n-th quiescent point. Twins get the same inputs and must have the same effects:
/// the cores loaded from the last two snapshots, and one that ran from the start and only calls Rebuild, as a replay does.
/// </summary>
internal sealed class TwinnedCore : INodeCore
{
    private readonly Func<INodeHost, INodeCore> create;
    private readonly int period;
    private readonly Twin live;
    private readonly Twin replayed;
    private readonly Queue<Twin> loaded = new();
    private int rests;

    internal TwinnedCore(Func<INodeHost, INodeCore> create, INodeHost host, int period)
    {
        (this.create, this.period) = (create, period);
        live = new(create, host);
        replayed = new(create, null);
    }

    public Principal Me => live.Core.Me;

    public string Role => live.Core.Role;

    public TimeSpan? NextDeadline => Agreed(core => core.NextDeadline);

    public IReadOnlyList<NodeCall> WaitingCalls => live.Core.WaitingCalls;

    public NodeCounters Counters => live.Core.Counters;

    private IEnumerable<Twin> Twins => loaded.Prepend(replayed);

    public void Start(TimeSpan now) => Each(core => core.Start(now));

    public Intake Deliver(WireStatement statement, bool cited) => Agreed(core => core.Deliver(statement, cited));

    public void Call(NodeCall call) => Each(core => core.Call(call));

    public NodeCall? Parse(string text, out string? error) => live.Core.Parse(text, out error);

    public NodeCall Example(string input, long number) => live.Core.Example(input, number);

    public bool Drop(string input) => Agreed(core => core.Drop(input));

    public void Advance(TimeSpan now) => Each(core => core.Advance(now));

    public IReadOnlyList<(string Name, string Value)> Variables() => live.Core.Variables();

    public string? ApplicationState() => live.Core.ApplicationState();

    public bool Run()
    {
        var hasMore = Agreed(core => core.Run());
        var effects = live.TakeEffects();
        Assert.All(Twins, twin => Assert.Equal(effects, twin.TakeEffects()));
        if (!hasMore && ++rests % period == 0)
            TakeSnapshot();
        return hasMore;
    }

    private void TakeSnapshot()
    {
        var before = Describe(live.Core);
        var snapshot = live.Core.SaveSnapshot();
        replayed.Core.Rebuild();
        Assert.All(loaded, twin => Assert.Equal(snapshot, twin.Core.SaveSnapshot()));
        var fresh = new Twin(create, null);
        fresh.Core.LoadSnapshot(snapshot);
        loaded.Enqueue(fresh);
        if (loaded.Count > 2)
            loaded.Dequeue();
        Assert.Equal(before, Agreed(Describe));
        Assert.All(Twins.Append(live), twin => Assert.Empty(twin.TakeEffects()));
    }

    private static string Describe(INodeCore core) =>
        string.Join(
            '\n',
            string.Join(';', core.Variables()),
            string.Join(';', core.WaitingCalls),
            string.Join(';', core.HeldStatements.Select(Twin.Describe)),
            core.ApplicationState(),
            core.Counters with
            {
                LastUndone = null,
            }
        );

    private void Each(Action<INodeCore> act)
    {
        foreach (var twin in Twins.Prepend(live))
            act(twin.Core);
    }

    private T Agreed<T>(Func<INodeCore, T> ask)
    {
        var answer = ask(live.Core);
        Assert.All(Twins, twin => Assert.Equal(answer, ask(twin.Core)));
        return answer;
    }

    // Only the live core has a host and a witness.
    private sealed class Twin : INodeHost
    {
        private readonly INodeHost? host;
        private List<string> effects = [];

        internal Twin(Func<INodeHost, INodeCore> create, INodeHost? host)
        {
            this.host = host;
            Core = create(this);
            if (host is null)
                ((NodeCore)Core).Witness = null;
        }

        internal INodeCore Core { get; }

        internal static string Describe(WireStatement s) =>
            $"[{s.Issuer}, {s.Verifiers}, {s.Auditors}] {s.RecordType} {Convert.ToHexString(s.Record.Span)}";

        internal List<string> TakeEffects() => Interlocked.Exchange(ref effects, []);

        public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
        {
            effects.Add($"publish {string.Join(", ", citing.Prepend(statement).Select(Describe))}");
            host?.Publish(statement, citing);
        }

        public void Emit(NodeCall output)
        {
            effects.Add($"emit {Core.DecodeOutput(Core.EncodeOutput(output).Span)}");
            Assert.Equal($"emit {output}", effects[^1]);
            host?.Emit(output);
        }

        public void Retire(WireStatement statement)
        {
            effects.Add($"retire {Describe(statement)}");
            host?.Retire(statement);
        }
    }
}
