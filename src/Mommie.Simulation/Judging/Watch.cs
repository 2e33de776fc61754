using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>What went wrong in a run.</summary>
/// <param name="Kind">
/// <c>invariant</c>, <c>evaluation</c> (it or a transition's body is undefined), <c>assertion</c>; <c>deployment</c>: a statement does not mean what it
/// means in the program; <c>duty</c>: a node does not do what proofs leave to the runtime.
/// </param>
/// <param name="Name">The INVARIANT; of an assertion or a body, nothing; of a deployment, the code of the obligation that is broken; the duty.</param>
/// <param name="Line">Its line in the program; 0 where that is not known.</param>
/// <param name="Message">What is wrong.</param>
public sealed record Violation(string Kind, string Name, int Line, string Message)
{
    /// <summary>The file of that line, if the program imports it.</summary>
    internal string? File { get; init; }

    /// <summary>How it came to that, where it was not the program's doing.</summary>
    public IReadOnlyList<string> Attack { get; init; } = [];

    /// <summary>Whether steps of the program lead to it, so that it has a trace.</summary>
    internal bool IsOfProgram => Kind is not ("deployment" or "duty");

    /// <summary>Whether it is the same thing, though perhaps of other values.</summary>
    internal bool IsLike(Violation? other) => other is not null && (Kind, Name) == (other.Kind, other.Name);
}

/// <summary>
/// Looks at the INVARIANTs after every firing: at those that read a variable that has changed, or statements like those published.
/// </summary>
internal sealed class Watch : INodeWitness
{
    private readonly SimulatedSystem system;
    private readonly Judge judge;
    private readonly IReadOnlyList<Invariant> invariants;
    private readonly IReadOnlyList<Invariant> ofSteps;
    private readonly bool[] isConcerned;
    private readonly Dictionary<Principal, string> roles = [];
    private readonly DeadlineView deadlines;
    private readonly Dictionary<Principal, int[][]> readers = [];
    private readonly Dictionary<string, int[]> readersOfRecords = [];

    internal Watch(SimulatedSystem system, Judge judge, NodeClocks clocks)
    {
        (this.system, this.judge) = (system, judge);
        deadlines = new(clocks);
        var asked = judge.Invariants.Where(system.IsAsked).ToLookup(i => i.IsAboutSteps || i.Monitor is not null);
        (invariants, ofSteps) = ([.. asked[false]], [.. asked[true]]);
        isConcerned = new bool[invariants.Count];
    }

    /// <summary>What went wrong first; null while nothing did.</summary>
    internal Violation? Violation { get; private set; }

    /// <summary>How many transitions have fired.</summary>
    internal long Firings { get; private set; }

    /// <summary>The transitions that have fired.</summary>
    internal HashSet<(string Role, string Name)> Transitions { get; } = [];

    /// <summary>The first undefined trigger of each transition.</summary>
    internal Dictionary<(string Role, string Name), (Principal Node, UndoneFiring Error)> FailedTriggers { get; } = [];

    /// <summary>Sees everything that this sees.</summary>
    internal INodeWitness? Other { get; set; }

    /// <summary>Takes what honest nodes publish.</summary>
    internal Action<Statement>? Published { get; set; }

    /// <summary>Told the node of each OUTPUT.</summary>
    internal Action<Principal>? Emitted { get; set; }

    /// <summary>Watches an honest node, whose variables have their initial values.</summary>
    internal void Add(INodeCore node)
    {
        judge.Add(node);
        deadlines.Add(node);
        roles[node.Me] = node.Role;
        readers[node.Me] = [.. node.Variables().Select(v => Reading(i => i.Variables, $"{node.Role}.{v.Name}"))];
    }

    /// <summary>Looks at every INVARIANT.</summary>
    internal void LookAtAll()
    {
        Array.Fill(isConcerned, true);
        Look();
    }

    /// <summary>A node is about to be given something. If that is a turn, every DEADLINE that is due before it passes first.</summary>
    internal void Before(Happening happening)
    {
        while (Violation is null && happening.Reading is { } reading && deadlines.Approach(happening.Node, reading))
        {
            LookAtAll();
            TellPassings();
        }
    }

    /// <summary>A node had to stop.</summary>
    internal void Stopped(Exception cause) => Violation ??= new("assertion", "", 0, cause.Message);

    /// <summary>A node does not keep a duty of the runtime.</summary>
    internal void Broken(string duty, string how) => Violation ??= new("duty", duty, 0, $"{duty} is violated: {how}");

    /// <inheritdoc/>
    public void Fired(NodeFiring firing)
    {
        // The run ends with what is wrong, whatever the node does in the rest of its turn.
        if (Violation is not null)
        {
            return;
        }

        Firings++;
        Transitions.Add((roles[firing.Node], firing.Transition));
        judge.Stepped(firing, isRestart: false);
        var variables = readers[firing.Node];
        for (var i = 0; i < variables.Length; i++)
        {
            if (variables[i].Length > 0 && !IsSame(firing.Before[i].Value, firing.After[i].Value))
            {
                Concern(variables[i]);
            }
        }

        if (deadlines.WasSet(firing.Node))
        {
            Array.Fill(isConcerned, true);
        }

        foreach (var statement in firing.Published)
        {
            judge.Add(statement);
            Published?.Invoke(statement);
            var record = statement.Record.RecordName;
            if (!readersOfRecords.TryGetValue(record, out var reading))
            {
                readersOfRecords[record] = reading = Reading(i => i.Records, record);
            }

            Concern(reading);
        }

        for (var i = 0; i < firing.Outputs.Count; i++)
        {
            Emitted?.Invoke(firing.Node);
        }

        Look();
        LookAt(firing, monitor => monitor.Take(roles[firing.Node], firing));
        // Last, so that it can tell what INVARIANTs asked the application.
        Other?.Fired(firing);
        TellPassings();
    }

    /// <inheritdoc/>
    public void Held(Principal node, Statement statement)
    {
        if (Violation is null)
        {
            Other?.Held(node, statement);
        }
    }

    /// <inheritdoc/>
    public void Called(Principal node, NodeCall call) => Other?.Called(node, call);

    /// <inheritdoc/>
    public void Dropped(Principal node, string input) => Other?.Dropped(node, input);

    void INodeWitness.RolledBack(Principal node, UndoneFiring firing)
    {
        if (system.StopsAtErrors)
        {
            var message = $"{firing.Transition} at {node} evaluates an undefined expression ({firing.Cause})";
            Violation ??= new("evaluation", "", firing.Line, message) { File = firing.File };
        }
    }

    // This is no certain violation: a node may evaluate the parts of a trigger earlier than the semantics does.
    void INodeWitness.TriggerFailed(Principal node, UndoneFiring firing) =>
        FailedTriggers.TryAdd((roles.GetValueOrDefault(node, ""), firing.Transition), (node, firing));

    void INodeWitness.Restarted(NodeFiring step)
    {
        if (Violation is null)
        {
            judge.Stepped(step, isRestart: true);
            LookAtAll();
            LookAt(step, monitor => monitor.Restarted(step.Node));
            Other?.Restarted(step);
            TellPassings();
        }
    }

    // A trace must end in the state that was judged, so it gets the steps in which overdue deadlines pass, as far as that matters.
    private void TellPassings()
    {
        if (Violation is not { } found || invariants.FirstOrDefault(i => i.Name == found.Name) is not { } violated)
        {
            return;
        }

        using var steps = deadlines.ShowAsSteps().GetEnumerator();
        while (deadlines.IsAnyDue && !found.IsLike(Look(violated)) && steps.MoveNext())
        {
            Other?.Fired(steps.Current);
        }

        deadlines.Hide();
    }

    private void Look()
    {
        deadlines.Show();
        for (var i = 0; i < isConcerned.Length; i++)
        {
            if (isConcerned[i])
            {
                isConcerned[i] = false;
                Violation ??= Look(invariants[i]);
            }
        }

        deadlines.Hide();
    }

    /// <summary>Judges a step by the claims about steps that it concerns, and by the monitors.</summary>
    private void LookAt(NodeFiring step, Action<HistoryMonitor> tell)
    {
        foreach (var claim in ofSteps)
        {
            if (claim.Monitor is { } monitor)
            {
                Violation ??= Look(claim, () => tell(monitor));
                if (monitor.HasGivenUp)
                {
                    system.GiveUp(claim);
                }
            }
            else if (
                judge.IsWatchedRestart(claim)
                || judge.HasPublished(claim.Records)
                || step.Before.Zip(step.After).Any(v => Changes(claim, v))
            )
            {
                Violation ??= Look(claim);
            }
        }

        bool Changes(Invariant claim, ((string Name, object Value) Before, (string Name, object Value) After) v) =>
            claim.Variables.Contains($"{roles[step.Node]}.{v.Before.Name}") && !Equals(v.Before.Value, v.After.Value);
    }

    private static Violation? Look(Invariant invariant, Action? prepare = null)
    {
        try
        {
            prepare?.Invoke();
            var cause = invariant.Monitor?.Objection is { } objection ? $"is violated: {objection}" : "is false";
            return invariant.Holds?.Invoke() == false ? Found("invariant", cause) : null;
        }
        catch (Exception e) when (e is SpecificationException or ArithmeticException)
        {
            return Found("evaluation", $"is undefined: {e.Message}");
        }

        Violation Found(string kind, string what) =>
            new(kind, invariant.Name, invariant.Line.Number, $"INVARIANT {invariant.Name} {what}")
            {
                File = invariant.Line.File,
            };
    }

    private int[] Reading(Func<Invariant, IReadOnlyList<string>> what, string name) =>
        [.. invariants.Index().Where(i => what(i.Item).Contains(name)).Select(i => i.Index)];

    private void Concern(int[] invariants)
    {
        foreach (var invariant in invariants)
        {
            isConcerned[invariant] = true;
        }
    }

    /// <summary>Whether a variable has not changed. Collections are not gone through: a new one counts as changed.</summary>
    internal static bool IsSame(object before, object after) =>
        ReferenceEquals(before, after) || (before is ValueType && before.Equals(after));
}
