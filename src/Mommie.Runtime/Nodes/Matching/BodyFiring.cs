using System.ComponentModel;
using System.Runtime.ExceptionServices;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// A firing whose body is hand-written. The body assigns, publishes and emits. The body spec, evaluated on a copy of the
/// variables, supplies RETIRE, UNTIL, ASSERT and derived records, and decides whether the firing is undefined.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class BodyFiring
{
    private readonly NodeCore core;
    private readonly int start;
    private readonly List<NodeCall> outputs = [];
    private readonly Dictionary<WireStatement, (IRecord Record, IReadOnlyList<WireStatement> Citing)> published = [];
    private readonly List<WireStatement> order = [];
    private readonly HashSet<WireStatement> placed = [];
    private readonly List<Statement> derived = [];

    // Equal messages count, and their order is the body's. So they stay apart from what the body spec places.
    private readonly List<(WireStatement Statement, IRecord Record)> messages = [];
    private readonly List<Statement> specified = [];
    private bool isLastPlaced;
    private int emitted;
    private bool differs;

    // Takes over the pending effects from `start` on.
    private BodyFiring(NodeCore core, int start)
    {
        (this.core, this.start) = (core, start);
        foreach (var (subject, statement, citing) in core.Effects.Since(start))
        {
            if (statement is null)
            {
                outputs.Add((NodeCall)subject);
            }
            else if (subject is IMessage message)
            {
                messages.Add((statement, message));
            }
            else if (published.TryAdd(statement, ((IRecord)subject, citing!)))
            {
                // Later publications of the statement share its list of citations.
                order.Add(statement);
            }
        }
    }

    /// <summary>Declares that a core fires its hand-written bodies through <see cref="Run"/>.</summary>
    /// <param name="core">The node.</param>
    public static void Enable(NodeCore core)
    {
        ArgumentNullException.ThrowIfNull(core);
        core.HasBodyFirings = core.FollowsBodySpecs = true;
        core.Continuity = core.Assertions.ChecksEveryFiring ? new() : null;
    }

    /// <summary>Runs a hand-written body, and adds what only its body spec can express.</summary>
    /// <typeparam name="TRecorder">The recorder of the NODE.</typeparam>
    /// <param name="core">The node.</param>
    /// <param name="place">The transition.</param>
    /// <param name="callsApplication">Whether the body spec has a stateful EXTERN call.</param>
    /// <param name="needsSpec">Whether it has a RETIRE, an UNTIL, an ASSERT or a derived record.</param>
    /// <param name="copy">Copies the node's variables.</param>
    /// <param name="body">Runs the body on the node; through the recorder, if it is given one.</param>
    /// <param name="spec">Evaluates the body spec.</param>
    public static void Run<TRecorder>(
        NodeCore core,
        TransitionPlace place,
        bool callsApplication,
        bool needsSpec,
        Func<TRecorder> copy,
        Action<TRecorder?> body,
        Action<TRecorder, BodyFiring> spec
    )
        where TRecorder : NodeRecorder
    {
        ArgumentNullException.ThrowIfNull(core);
        ArgumentNullException.ThrowIfNull(place);
        ArgumentNullException.ThrowIfNull(copy);
        ArgumentNullException.ThrowIfNull(body);
        ArgumentNullException.ThrowIfNull(spec);
        var (start, reported) = (core.Effects.Count, core.Assertions.Differing);
        var follows = needsSpec && core.FollowsBodySpecs;
        var before = follows || (callsApplication && core.FollowsBodySpecs) ? copy() : null;
        if (callsApplication)
        {
            // The body may make its call earlier than the body spec does, so this cannot wait for it to fail.
            if (before is not null)
            {
                new BodyFiring(core, start).RequireDefined(before, spec);
            }

            core.CannotUndo();
        }

        core.SourceLine = place.Start;
        try
        {
            body(callsApplication && follows ? before : null);
        }
        catch (Exception e) when (!callsApplication && (NodeCore.HasNoValue(e) || e is BodyAssertionException))
        {
            // Also for older log entries: the node stopped at such a firing, so nothing depends on its outcome.
            core.Rewind(start);
            new BodyFiring(core, start).RequireDefined(copy(), spec);
            core.CannotUndo();
            throw;
        }

        var difference = core.CompleteCitations(place.Start);
        if (follows && !new BodyFiring(core, start).Follow(before!, spec, callsApplication))
        {
            const string Expected = "a matching run of the body spec, which supplies RETIRE, UNTIL and ASSERT";
            difference ??= new(DifferenceKind.Undefined, place.Transition, Expected, "no run matches", place.Start);
        }

        // A check of this firing has reported its differences already.
        if (difference is not null && !(core.Assertions.HasHandler && core.Assertions.Differing != reported))
        {
            core.Assertions.Fail(new(place, core.Me, [], [difference], null));
        }
    }

    /// <summary>A PUBLISH of the body spec: the body's equal publication takes its place.</summary>
    /// <param name="verifiers">Its verifiers.</param>
    /// <param name="auditors">Its auditors.</param>
    /// <param name="record">Its record.</param>
    /// <param name="citing">Its citations, which are evaluated only because they may be undefined.</param>
    /// <returns>Whether the body has published it.</returns>
    public bool Publish(
        ValueSet<Principal> verifiers,
        Auditors auditors,
        IRecord record,
        IReadOnlyList<Citation> citing
    ) => Publish(verifiers, auditors, record, citing, []);

    /// <summary>The same for a PUBLISH that cites a type which is also matched together with others.</summary>
    /// <param name="verifiers">Its verifiers.</param>
    /// <param name="auditors">Its auditors.</param>
    /// <param name="record">Its record.</param>
    /// <param name="citing">Its citations, which are evaluated only because they may be undefined.</param>
    /// <param name="companions">The companions of what it cites, which are sent along.</param>
    /// <returns>Whether the body has published it.</returns>
    public bool Publish(
        ValueSet<Principal> verifiers,
        Auditors auditors,
        IRecord record,
        IReadOnlyList<Citation> citing,
        IReadOnlyList<WireStatement> companions
    )
    {
        ArgumentNullException.ThrowIfNull(citing);
        ArgumentNullException.ThrowIfNull(companions);
        if (record is IMessage)
        {
            specified.Add(new(core.Me, verifiers, auditors, record));
            return isLastPlaced = true;
        }

        if (
            published.Count > 0
            && core.WireOf(new(verifiers, auditors, record)) is var statement
            && published.TryGetValue(statement, out var publication)
        )
        {
            var evidence = companions.Count == 0 ? publication.Citing : [.. publication.Citing, .. companions];
            core.Effects.Reinsert(publication.Record, statement, evidence);
            placed.Add(statement);
            return isLastPlaced = true;
        }

        differs = true;
        return isLastPlaced = false;
    }

    /// <summary>Publishes the carrier of a RELAY of the body spec.</summary>
    /// <param name="verifiers">Its verifiers.</param>
    /// <param name="auditors">Its auditors.</param>
    /// <param name="record">Its record.</param>
    /// <param name="citing">What it relays.</param>
    /// <returns>True.</returns>
    public bool Relay(
        ValueSet<Principal> verifiers,
        Auditors auditors,
        IRecord record,
        IReadOnlyList<WireStatement> citing
    )
    {
        core.Effects.Reinsert(record, core.WireOf(new(verifiers, auditors, record)), citing);
        derived.Add(new(core.Me, verifiers, auditors, record));
        return true;
    }

    /// <summary>Publishes a companion of the last PUBLISH, if the body has made that one. It must not vouch for anything else.</summary>
    /// <param name="verifiers">Its verifiers.</param>
    /// <param name="auditors">Its auditors.</param>
    /// <param name="record">Its record.</param>
    /// <param name="citing">What it cites.</param>
    /// <returns>Whether it is published.</returns>
    public bool Accompany(
        ValueSet<Principal> verifiers,
        Auditors auditors,
        IRecord record,
        IReadOnlyList<WireStatement> citing
    ) => isLastPlaced && Relay(verifiers, auditors, record, citing);

    /// <summary>An EMIT of the body spec: the body's next output takes its place.</summary>
    /// <param name="output">Its name.</param>
    /// <param name="arguments">Its arguments.</param>
    public void Emit(string output, object[] arguments)
    {
        var next = emitted < outputs.Count ? outputs[emitted++] : null;
        differs |= next?.Port != output || !next.Arguments.SequenceEqual(arguments);
        if (next is not null)
        {
            core.Effects.Reinsert(next, null, null);
        }
    }

    // Evaluates the body spec up to its first stateful call, without any effect.
    private void RequireDefined<TRecorder>(TRecorder before, Action<TRecorder, BodyFiring> spec)
        where TRecorder : NodeRecorder
    {
        var (run, failure) = Evaluate(before, spec, new());
        core.Effects.Truncate(start);
        Raise(run, failure is RunDiverged ? null : failure);
    }

    // False if no run of the body spec is known to be the body's. Nothing is retired then: a RETIRE of another run could end
    // the delivery of a statement that is still needed.
    private bool Follow<TRecorder>(TRecorder before, Action<TRecorder, BodyFiring> spec, bool callsApplication)
        where TRecorder : NodeRecorder
    {
        var choices = new Choices();
        var isFound = false;
        for (var tried = 0; !isFound && tried < core.Assertions.MaxAlternatives; tried++)
        {
            var (run, failure) = Evaluate(before, spec, choices);
            isFound = failure is not RunDiverged && (!choices.IsOpen || (failure is null && Agrees(run)));
            if (isFound)
            {
                Raise(run, failure);
            }
            else if (!choices.Advance())
            {
                break;
            }
        }

        if (!isFound)
        {
            Reset();
            if (!callsApplication)
            {
                new BodyFiring(core, start).RequireDefined(before, spec);
            }
        }

        AppendUnplaced();
        core.Effects.Published?.AddRange(derived);
        return isFound;
    }

    private (TRecorder Run, Exception? Failure) Evaluate<TRecorder>(
        TRecorder before,
        Action<TRecorder, BodyFiring> spec,
        Choices choices
    )
        where TRecorder : NodeRecorder
    {
        Reset();
        var run = (TRecorder)before.Replay(choices);
        try
        {
            spec(run, this);
            return (run, null);
        }
        catch (Exception e) when (e is RunDiverged || NodeCore.HasNoValue(e))
        {
            return (run, e);
        }
    }

    private void Reset()
    {
        core.Effects.Truncate(start);
        placed.Clear();
        derived.Clear();
        specified.Clear();
        (emitted, differs) = (0, false);
    }

    private static Statement StatementOf((WireStatement Statement, IRecord Record) sent) =>
        new(sent.Statement.Issuer, sent.Statement.Verifiers, sent.Statement.Auditors, sent.Record);

    private bool Agrees(NodeRecorder run) =>
        !differs
        && placed.Count == published.Count
        && SentMessages.FirstDifference(specified, messages.Select(StatementOf)) is null
        && emitted == outputs.Count
        && !run.Calls.Unconsumed.Any()
        && run.DeadlinesSet.SetEquals(core.DeadlineTime?.JustSet ?? [])
        && run.Variables().All(variable => Equals(variable.After, core.Value(variable.Name)));

    // Fails as the generated body would: at the first false ASSERT, or else at the undefined expression.
    private void Raise(NodeRecorder run, Exception? failure)
    {
        if (run.Violations is [var assertion, ..])
        {
            core.SourceLine = assertion.SourceLine;
            core.Assert(condition: false, assertion.Subject);
        }

        if (failure is not null)
        {
            core.SourceLine = run.CurrentLine;
            ExceptionDispatchInfo.Throw(failure);
        }
    }

    // What a body does beyond its body spec still happens, unless an assertion has stopped the node.
    private void AppendUnplaced()
    {
        foreach (var statement in order.Where(statement => !placed.Contains(statement)))
        {
            core.Effects.Reinsert(published[statement].Record, statement, published[statement].Citing);
        }

        messages.ForEach(message => core.Effects.Reinsert(message.Record, message.Statement, []));
        foreach (var output in outputs.Skip(emitted))
        {
            core.Effects.Reinsert(output, null, null);
        }
    }
}
