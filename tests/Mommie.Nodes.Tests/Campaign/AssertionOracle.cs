using System.Reflection;
using Mommie.Core.Model;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>
/// Treats the firings of a run that the reference semantics accepts as hand-written bodies. The assertions must accept each,
/// and reject it with any one effect missing or with bindings for which the transition is disabled.
/// </summary>
internal sealed class AssertionOracle(Modelled model, Generated program, Action<string> count)
{
    private const int MaxFirings = 40;
    private const BindingFlags Unwrapped = BindingFlags.DoNotWrapExceptions;

    /// <summary>The first disagreement, or null.</summary>
    internal string? Compare(Schedule run)
    {
        var applications = run.Cores.ToDictionary(core => core.Me, _ => NewApplication(run.Notes));
        var cores = run.Cores.ToDictionary(core => core.Me);
        foreach (var observed in run.Observed.Take(MaxFirings))
        {
            var me = observed.Firing.Node;
            if (Compare(cores[me], observed, applications[me]) is { } difference)
                return difference;
        }

        return run is { IsRestless: false, Stopped: null } && run.Observed.Count <= MaxFirings
            ? run
                .Cores.Select(core => DisabledBindings(run, core, applications[core.Me]))
                .FirstOrDefault(d => d != null)
            : null;
    }

    /// <summary>Reports a run's receipts and firings to a history for each node, up to the first difference.</summary>
    /// <returns>That difference and its step, from 1; or null.</returns>
    internal (int Step, BodyAssertionException Report)? Follow(Schedule run)
    {
        var applications = run.Cores.ToDictionary(core => core.Me, _ => NewApplication(run.Notes));
        var histories = run.Cores.ToDictionary(core => core.Me, core => new NodeHistory(core.Me));
        var fired = 0;
        foreach (var (index, step) in run.Steps.Index())
        {
            if (step.Received is { } statement)
                histories[step.Node].Receive(statement);
            if (step.Firing is null)
                continue;
            var (observed, application) = (run.Observed[fired++], applications[step.Node]);
            var role = run.Cores.Single(core => core.Me == step.Node).Role;
            var calls = Rehearse(role, observed, application).Calls;
            var seen = Seen(role, observed, Declared(observed.Firing), histories[step.Node], application, calls);
            ReportRelays(seen, observed);
            ReportRenewals(seen, observed.Firing);
            count("firings followed with a history");
            if (Check(role, observed.Firing, seen) is { } report)
                return (index + 1, report);
        }

        return null;
    }

    /// <summary>Checks the WHENs of a firing against the node itself, as that of a hand-written body is.</summary>
    internal Difference? UnmatchedWhen(NodeCore core, NodeFiring firing)
    {
        var recorder = Recorder(core.Role, core.Me, firing.Before, core, NewApplication(new()));
        return
            RunSpec(BodyOf(core.Role, firing), recorder, BindingsOf(firing)) is RunDiverged { Difference: var found }
            && found.Subject.StartsWith("WHEN ", StringComparison.Ordinal)
            ? found
            : null;
    }

    /// <summary>Whether the body spec may be undefined only because a pattern is, which a node treats as no match.</summary>
    internal bool MayHaveUndefinedPattern(NodeCore core, string transition) =>
        core.Counters.Errors > 0
        || HasPattern(core.Role, transition)
        || model.Tree.FindNode(core.Role).Transitions.Any(t => t.Name == transition && t.Unless is not null);

    private static object[] BindingsOf(NodeFiring firing) => [.. firing.Bindings.Select(b => b.Value)];

    private static IEnumerable<(string Name, NodeFiring Firing)> Mutants(NodeFiring firing)
    {
        var changed = firing.After.Zip(firing.Before).ToList().FindIndex(v => !v.First.Value.Equals(v.Second.Value));
        if (changed >= 0)
            yield return (
                "an assignment",
                firing with
                {
                    After = [.. firing.After.Select((v, i) => i == changed ? firing.Before[i] : v)],
                }
            );
        if (firing.Published.Count > 0)
            yield return ("a statement", firing with { Published = [.. firing.Published.Distinct().Skip(1)] });
        if (firing.Outputs.Count > 0)
            yield return ("an output", firing with { Outputs = [.. firing.Outputs.Skip(1)] });
    }

    // Whether the bindings and the state alone decide if the transition matches this statement.
    private bool IsDecidedByBindings(Tree.Transition t, Statement held)
    {
        if (
            t
            is not {
                Recurrence.IsPerMessage: false,
                On: null,
                Delay: null,
                Picks.IsEmpty: true,
                When: [{ Auditor.IsNoAuditor: true } p]
            }
        )
            return false;
        var isQuorumOfOne =
            p.Issuer is Tree.IssuerSlot.AtLeast { Item1: null, threshold.IsMembers: true }
            && Walk.issuerExprs(p.Issuer)
                is [{ Node: Tree.ExprNode.RoleSet role }, { Node: Tree.ExprNode.IntLiteral { Item: 1 } }]
            && model.Setting.Members[model.Tree.Roles.Single(r => r.Name == role.role).Set].Contains(held.Issuer);
        var readsIssuer = Walk.patternExprs(p).SelectMany(Walk.all).Any(e => e.Node.IsIssuer);
        return p.Binder?.Value.Type.IsTRecord == true
            && (p.Issuer.IsOneOf || ((p.Issuer.IsAnyIssuer || isQuorumOfOne) && !readsIssuer));
    }

    // Hand-written code neither publishes nor cites derived records.
    private bool IsDeclared(Statement statement) =>
        model.Tree.Records.All(r => r.Origin.IsDeclared || program.TypeNamed(r.Name) != statement.Record.GetType());

    private bool IsCarrier(Statement statement) =>
        model.Tree.Records.Any(r => r.Origin.IsCarrier && program.TypeNamed(r.Name) == statement.Record.GetType());

    // The assertions cannot tell which of the held statements the node has retired, so those count as relayed.
    private void ReportRelays(NodeRecorder seen, ObservedFiring observed)
    {
        foreach (var carrier in observed.Firing.Published.Where(IsCarrier))
        {
            var cited = observed.Citations.Where(c => c.Carrier == carrier).Select(c => c.Cited);
            seen.Relay(carrier.Verifiers, [.. cited.Concat(observed.Retired).Where(IsDeclared)]);
        }
    }

    // The deadlines that the firing has set to the state that they had.
    private IEnumerable<(string Name, object Value)> Renewals(NodeFiring firing) =>
        firing.After.Intersect(firing.Before).IntersectBy(DeadlineOracle.SetBy(model, firing), v => v.Name);

    private void ReportRenewals(NodeRecorder seen, NodeFiring firing)
    {
        foreach (var (name, state) in Renewals(firing))
            seen.GetType().GetProperty(Pascal(name))!.SetValue(seen, state);
    }

    private static string Pascal(string name) => char.ToUpperInvariant(name[0]) + name[1..];

    private IEnumerable<Tree.Statement> StatementsOf(string role, string transition)
    {
        var node = model.Tree.Nodes.Single(n => n.Role == role);
        return Walk.statements(node.Transitions.FirstOrDefault(t => t.Name == transition)?.Body ?? node.Init!.Value);
    }

    private bool HasPattern(string role, string transition) =>
        StatementsOf(role, transition)
            .Any(s =>
                s.Node is Tree.StatementNode.PublishStatement { Item.Citing.IsEmpty: false }
                || Walk.statementExprs(s).SelectMany(Walk.all).Any(e => e.Node.IsKnown)
            );

    // Assertions allow the result of every order of such a loop, and a mutant may be one of them.
    private bool LoopsOverSet(string role, string transition) =>
        StatementsOf(role, transition).Any(s => s.Node is Tree.StatementNode.ForEach { Item2.Type.IsTSeq: false });

    private Type BodyOf(string role, NodeFiring firing) =>
        program.TypeNamed(role + (firing.Transition == "INIT" ? "Init" : Pascal(firing.Transition)));

    private NodeFiring Declared(NodeFiring firing) =>
        firing with
        {
            Published = [.. firing.Published.Where(IsDeclared)],
        };

    // The node's own EXTERN calls are not recorded, so the body spec repeats them on a second application.
    private (Exception? Error, List<ExternCall> Calls) Rehearse(
        string role,
        ObservedFiring observed,
        Application? application
    )
    {
        var firing = observed.Firing;
        application?.Calls.Clear();
        var recorder = Recorder(role, firing.Node, firing.Before, observed.Knowledge, application);
        return (RunSpec(BodyOf(role, firing), recorder, BindingsOf(firing)), application?.Calls.ToList() ?? []);
    }

    private NodeRecorder Seen(
        string role,
        ObservedFiring observed,
        NodeFiring effects,
        IKnowledge knowledge,
        Application? application,
        List<ExternCall> calls
    )
    {
        var retired = effects.Published.SelectMany(carrier => observed.Retired.Select(cited => (carrier, cited)));
        var seen = Recorder(role, effects.Node, effects.Before, knowledge, application);
        Report(role, seen, effects, [.. observed.Citations, .. retired], calls);
        return seen;
    }

    private BodyAssertionException? Check(string role, NodeFiring firing, NodeRecorder seen)
    {
        BodyAssertionException? found = null;
        object[] arguments = [Assertions.Report(e => found = e).WithAllCitations(), seen, .. BindingsOf(firing)];
        BodyOf(role, firing).GetMethod("Check")!.Invoke(null, Unwrapped, null, arguments, null);
        return found;
    }

    private string? Compare(NodeCore core, ObservedFiring observed, Application? application)
    {
        var (role, firing) = (core.Role, Declared(observed.Firing));
        var (error, calls) = Rehearse(role, observed, application);
        if (error is not null)
        {
            // A node treats an undefined pattern as no match, or never evaluates it. Assertions report it, as `verify` does.
            if (error is RunDiverged || !MayHaveUndefinedPattern(core, firing.Transition))
                return $"assertions reject {firing.Transition}: {error.Message}";
            count("firings excused: a pattern is undefined");
            return null;
        }

        BodyAssertionException? Check(NodeFiring effects, bool relays = true, bool renewals = true)
        {
            var seen = Seen(role, observed, effects, observed.Knowledge, application, calls);
            if (relays)
                ReportRelays(seen, observed);
            if (renewals)
                ReportRenewals(seen, firing);
            return this.Check(role, firing, seen);
        }

        count("firings that assertions accept");
        if (Check(firing) is { } rejection)
            return $"assertions reject {firing.Transition}: {rejection.Message}";
        if (observed.Firing.Published.Any(IsCarrier) && Check(firing, relays: false) is not null)
            count("firings that assertions reject without their relays");
        if (Renewals(firing).Any() && Check(firing, renewals: false) is null)
            return $"assertions accept {firing.Transition} without the renewal of a deadline";
        foreach (var (name, mutant) in Mutants(firing))
        {
            if (Check(mutant) is not null)
                count("mutants that assertions reject");
            else if (LoopsOverSet(role, firing.Transition))
                count("mutants excused: another order of a FOREACH may give them");
            else
                return $"assertions accept {firing.Transition} without {name}";
        }

        return null;
    }

    // At rest, a held statement for which a transition never fired is one for which it is disabled or undefined.
    private string? DisabledBindings(Schedule run, NodeCore core, Application? application)
    {
        var node = model.Tree.Nodes.Single(n => n.Role == core.Role);
        var retired = NodeOracle.Retired(node).ToList();
        var own = run.Observed.Select(o => o.Firing).Where(f => f.Node == core.Me).ToList();
        var knowledge = run.KnowledgeOf(core);
        foreach (var t in node.Transitions.Where(t => !t.When.IsEmpty && !retired.Contains(t.When.Head.Record)))
        foreach (var held in knowledge.Statements(program.TypeNamed(t.When.Head.Record)))
        {
            object[] bindings = t.When.Head.Issuer.IsOneOf ? [held.Issuer, held.Record] : [held.Record];
            var hasFired = own.Any(f =>
                f.Transition == t.Name && f.Bindings.Select(b => b.Value).SequenceEqual(bindings)
            );
            if (hasFired || !held.Verifiers.Contains(core.Me) || !IsDecidedByBindings(t, held))
                continue;
            count("bindings that assertions reject");
            var recorder = Recorder(core.Role, core.Me, own[^1].After, knowledge, application);
            if (RunSpec(program.TypeNamed(core.Role + t.Name), recorder, bindings) is null)
                return $"assertions accept {t.Name} for {held}, for which it is disabled";
        }

        return null;
    }

    // Why the body spec does not run to its end, or null.
    private static Exception? RunSpec(Type body, NodeRecorder recorder, object[] bindings)
    {
        try
        {
            body.GetMethod("Spec", BindingFlags.Static | BindingFlags.NonPublic)!
                .Invoke(null, Unwrapped, null, [recorder, .. bindings], null);
            return null;
        }
        catch (Exception error) when (error is RunDiverged || NodeCore.HasNoValue(error))
        {
            return error;
        }
    }

    private void Report(
        string role,
        NodeRecorder seen,
        NodeFiring firing,
        List<(Statement Carrier, Statement Cited)> citations,
        List<ExternCall> calls
    )
    {
        seen.GetType().GetMethod("SetAfter")!.Invoke(seen, [State(role, firing.After)]);
        foreach (var said in firing.Published)
        {
            var cited = citations.Where(c => c.Carrier == said).Select(c => c.Cited).Where(IsDeclared);
            seen.Publish(new Publication(said.Verifiers, said.Auditors, said.Record) { Citing = [.. cited] });
        }

        foreach (var output in firing.Outputs)
            seen.GetType().GetMethod("Emit" + Pascal(output.Port))!.Invoke(seen, [.. output.Arguments]);
        foreach (var call in calls)
        {
            var declared = model.Tree.Externs.Single(e => Pascal(e.Name) == call.Name);
            if (declared.Kind.IsReads)
                seen.Calls.ObserveRead(declared.Name, call.Result, [.. call.Arguments]);
            else if (!declared.Kind.IsPure)
                seen.Calls.Observe(declared.Name, call.Result, [.. call.Arguments]);
        }
    }

    private NodeRecorder Recorder(
        string role,
        Principal me,
        IReadOnlyList<(string Name, object Value)> variables,
        IKnowledge knowledge,
        Application? application
    )
    {
        object[] start = [me, program.Constants, State(role, variables)];
        object[] arguments = application is null ? [.. start, knowledge] : [.. start, application, knowledge];
        return (NodeRecorder)Activator.CreateInstance(program.TypeNamed(role + "Recorder"), arguments)!;
    }

    private object State(string role, IReadOnlyList<(string Name, object Value)> variables)
    {
        var state = Activator.CreateInstance(program.TypeNamed(role + "State"))!;
        foreach (var (name, value) in variables)
            state.GetType().GetProperty(Pascal(name))!.SetValue(state, value);
        return state;
    }

    private Application? NewApplication(CallNotes notes)
    {
        if (model.Tree.Externs.IsEmpty)
            return null;
        var externs = program.TypeNamed($"I{model.Tree.Name}Externs");
        var application = (Application)DispatchProxy.Create(externs, typeof(Application));
        application.StandIn = program.NewStandIn(notes);
        return application;
    }

    /// <summary>Logs the calls of a stand-in.</summary>
#pragma warning disable CA1852 // DispatchProxy derives from it.
    internal class Application : DispatchProxy
#pragma warning restore CA1852
    {
        internal StandIn? StandIn { get; set; }

        internal List<ExternCall> Calls { get; } = [];

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            var result = targetMethod!.Invoke(StandIn, Unwrapped, null, args, null);
            Calls.Add(new(targetMethod.Name, args!, result));
            return result;
        }
    }
}
