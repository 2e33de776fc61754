using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>
/// A run of honest nodes made again from what they were given, or from a part of it. Any part is a run, too: what an honest node
/// did not publish does not arrive, and a liar may say at any time what it has said. No turn uses a statement that was published
/// after the turn's clock reading.
/// </summary>
internal sealed class Rerun
{
    private readonly Watch watch;
    private readonly Faults faults;
    private readonly NodeClocks clocks;
    private readonly Dictionary<WireStatement, TimeSpan> published = [];
    private readonly Dictionary<Principal, TimeSpan> reached = [];
    private readonly Dictionary<Principal, INodeCore> nodes = [];

    internal Rerun(SimulatedSystem system, SimulatedRun run, INodeWitness? witness = null)
    {
        (faults, clocks) = (run.Faults, run.Clocks);
        var notes = run.Notes;
        var judge = system.NewJudge(run.Content);
        judge.Share(notes.Preimages);
        judge.Begin(faults.Lying, faults.Stopping);
        if (witness is not null)
        {
            judge.TellCalls(notes);
        }

        watch = new(system, judge, clocks) { Other = witness };
        foreach (var (me, _) in system.Nodes.Where(n => !faults.Lying.Contains(n.Principal)))
        {
            var core = run.Program.Create(
                system.SettingOf(me, run.Content, run.TimedPlan),
                me,
                judge.NewApplication(notes),
                new Host(statement => published.TryAdd(statement, reached.GetValueOrDefault(me)))
            );
            ((NodeCore)core).Witness = watch;
            core.Restartable?.Prepare();
            core.Start(TimeSpan.Zero);
            core.DeadlineClock?.Reading = clocks.Read(me, TimeSpan.Zero);
            nodes[me] = core;
            watch.Add(core);
        }

        watch.LookAtAll();
    }

    /// <summary>What went wrong first; null while nothing did.</summary>
    internal Violation? Violation => watch.Violation;

    /// <summary>Gives nodes what is on the tape until something is wrong.</summary>
    /// <returns>What made a difference to them.</returns>
    internal List<Happening> Run(IReadOnlyList<Happening> tape)
    {
        var useful = new List<Happening>();
        for (var i = 0; Violation is null && i < tape.Count; i++)
        {
            if (CanHappen(tape[i]) && Give(tape[i]))
            {
                useful.Add(tape[i]);
            }
        }

        return useful;
    }

    private bool CanHappen(Happening happening) =>
        happening.Statement is { } statement
            ? faults.Lying.Contains(statement.Issuer) || published.ContainsKey(statement)
            : !(MomentOf(happening) < reached.GetValueOrDefault(happening.Node));

    private bool Give(Happening happening)
    {
        if (MomentOf(happening) is { } moment && moment > reached.GetValueOrDefault(happening.Node))
        {
            reached[happening.Node] = moment;
        }

        watch.Before(happening);
        return happening.Give(nodes[happening.Node], watch);
    }

    // When a statement was first published, or when a node with a DEADLINE has its turn. Null for anything else.
    private TimeSpan? MomentOf(Happening happening) =>
        happening switch
        {
            { Statement: { } statement } => published.GetValueOrDefault(statement),
            { Call: null, Restarts: false } when nodes[happening.Node].DeadlineClock is { } clock => clocks.MomentOf(
                happening.Node,
                happening.Reading ?? clock.Reading
            ),
            _ => null,
        };

    private sealed class Host(Action<WireStatement> published) : INodeHost
    {
        public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing) => published(statement);

        public void Emit(NodeCall output) { }

        public void Retire(WireStatement statement) { }
    }
}
