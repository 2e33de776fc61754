using Mommie.Api;
using Mommie.Core.Model;
using Mommie.Core.Semantics;
using Mommie.Runtime.Nodes;
using Mommie.Testing.Random;
using Coverage = Mommie.Testing.Random.Coverage;
using Timers = System.Collections.Generic.IReadOnlyDictionary<(string Node, string Transition), long>;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>Compares a run of generated nodes with the reference semantics, in both directions.</summary>
internal static class NodeOracle
{
    /// <summary>A delay of more seconds than this may never end.</summary>
    private const long MaxFactor = 9_000_000_000;

    /// <summary>Whether the run is refused because of the program: the order of a FOREACH matters.</summary>
    internal static bool IsOrderDependent(ReplayReport report) =>
        !report.Accepted && report.Diagnostics[^1].Message.Contains("the order of FOREACH matters");

    /// <summary>The first disagreement, or null.</summary>
    internal static string? Compare(
        Modelled model,
        Schedule run,
        ReplayReport report,
        Action<string> count,
        Coverage.Recorder recorder
    )
    {
        if (run.StopCause is { } cause && !NodeCore.HasNoValue(cause))
            return $"internal error: {cause}";
        if (Schedule.IsRefused(report))
        {
            var refusal = report.Diagnostics[^1].Message;
            if (ExcuseOfRefusal(model.Tree, run, refusal) is not { } reason)
                return $"not a run of the program: {refusal}";
            count($"runs excused: {reason}");
            return null;
        }

        if (run.IsRestless && report.Enabled.Count == 0)
            return "does not come to rest";
        var timers = Replays.timers(recorder, model.Tree, run.Trace());
        if (run is { IsRestless: false, Stopped: null } && run.LeftOut(report) is { } left)
        {
            if (Excuse(model.Tree, left, timers[^1]) is not { } excuse)
                return $"rests before {left}";
            count($"runs excused: {excuse}");
        }

        return EarlyTimer(model, run, timers, count) ?? DeadlineOracle.Compare(model, run, count);
    }

    /// <summary>The record types that a node retires.</summary>
    internal static IEnumerable<string> Retired(Tree.Node node) =>
        Walk.nodeStatements(node).Select(s => s.Node).OfType<Tree.StatementNode.Retire>().Select(r => r.Item.Record);

    // A node keeps the retired statements of a type that it tests for absence.
    private static bool IsKept(Tree.Node node, string record)
    {
        var (ofInit, ofTransitions) = Polarity.ofNode(node);
        return ofInit
            .Concat(ofTransitions.SelectMany(looks => looks.Item2))
            .Any(look => look.Pattern.Record == record && !look.Sense.IsPositive);
    }

    private static string? ExcuseOfRefusal(Tree.Program program, Schedule run, string refusal) =>
        refusal.Contains("the range has more than a million members") ? "a range exceeds the checker's limit"
        : CountsRetired(program, refusal) ? "a quorum counts the retired statements that its node keeps"
        : UsesLateCopy(program, run, refusal) ? "a trigger uses a late copy of a retired statement, which is an error"
        : null;

    private static bool UsesLateCopy(Tree.Program program, Schedule run, string refusal) =>
        program.Nodes.Any(node =>
            node.Transitions.Any(t =>
                run.Repeated.Any(copy =>
                    refusal.Contains($" {copy.Node}: {t.Name},")
                    && t.When.Any(p => Mommie.Core.Model.Views.matches(copy.Record, p))
                    && Retired(node).Contains(copy.Record)
                )
            )
        );

    private static bool CountsRetired(Tree.Program program, string refusal) =>
        program.Nodes.Any(node =>
            node.Transitions.Where(t => refusal.Contains($": {t.Name} is not enabled"))
                .SelectMany(t => t.When)
                .Where(p => p.Issuer.IsAtLeast || p.Issuer.IsExactlyMany)
                .SelectMany(Mommie.Core.Model.Views.typesOf)
                .Any(record => Retired(node).Contains(record) && IsKept(node, record))
        );

    // The documented reasons why a node holds less than the replay assumes. `instance` is as in `r1: Execute(n = 1)`.
    private static string? Excuse(Tree.Program program, string instance, Timers timers)
    {
        var (node, transition) = program
            .Nodes.SelectMany(n => n.Transitions.Select(t => (n, t)))
            .Single(pair => instance.Contains($": {pair.t.Name}("));
        var timer = (instance[..instance.IndexOf(':')], transition.Name);
        if (
            transition.Delay?.Value.Times is not null
            && timers.TryGetValue(timer, out var factor)
            && (factor == Replays.undefined || factor > MaxFactor)
        )
            return "a delay is undefined, or longer than the clock's range";
        if (transition.Recurrence.IsPerMessage && program.Faults.Any(f => f.Kind.IsByzantine))
            return "a lie stays available after a node has taken it";
        var retired = Retired(node).ToList();
        if (Reads.known(Reads.atNode(node, Walk.triggerExprs(transition))).Intersect(retired).Any())
            return "a KNOWN may find a retired statement";
        return RetireCheck
            .recitable(program.Nodes)
            .Intersect(retired)
            .Intersect(transition.When.SelectMany(Mommie.Core.Model.Views.typesOf))
            .Any()
            ? "a trigger may use a retired statement that was cited"
            : null;
    }

    private static string? EarlyTimer(Modelled model, Schedule run, IReadOnlyList<Timers> timers, Action<string> count)
    {
        // A trace shows a message only when it is taken, so it does not say when its timer began. LinkTests covers that.
        var delays = model
            .Tree.Nodes.SelectMany(node => node.Transitions)
            .Where(t => t.Passes is null && !t.Recurrence.IsPerMessage)
            .ToLookup(t => t.Name, t => t.Delay?.Value);
        foreach (var (index, step) in run.Steps.Index())
        {
            if (delays[step.Transition ?? ""].FirstOrDefault() is not { } delay)
                continue;
            count(delay.Times is null ? "delayed firings" : "delayed firings with a factor");
            if (!IsDue(run.Steps, timers, index, model.Setting.Durations[delay.Duration]))
                return $"fires early: {step.Transition} at step {index + 1}";
        }

        return null;
    }

    // The transition must have been enabled ever since some step, for that step's factor.
    private static bool IsDue(
        IReadOnlyList<TraceStep> steps,
        IReadOnlyList<Timers> timers,
        int firing,
        TimeSpan duration
    )
    {
        var (node, time, transition) = steps[firing];
        for (var i = firing - 1; i >= 0; i--)
        {
            if (steps[i].Node != node)
                continue;
            if (!timers[i + 1].TryGetValue((node.Name, transition!), out var factor))
                return false;
            if ((time - steps[i].Time) / duration >= factor)
                return true;
        }

        return false;
    }
}
