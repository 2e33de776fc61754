using System.Collections.Immutable;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary><c>call TO answer BY f</c> of a LINEARIZABLE. A key is the index of an argument, or -1.</summary>
internal sealed record Operation(
    (string Role, string Name, int Arity, int Key) Input,
    IReadOnlyList<string> Transitions,
    (string Name, int Key) Output,
    Func<object, IReadOnlyList<object>, object> Next,
    Func<object, IReadOnlyList<object>, object[]> Results
);

/// <summary>An OUTPUT after UNKNOWN or REFUSED, which ends its node's open call without an answer.</summary>
internal sealed record Dismissal(string Role, string Output, int Key, bool IsRefusal);

/// <summary>
/// Decides whether the calls of a run are linearizable. It keeps the possibilities: an abstract state, and the results of the pending
/// calls that have taken effect. A call takes effect as late as it can, which is just before some answer, so only an answer searches.
/// </summary>
internal sealed class HistoryMonitor(Func<object> initial)
{
    private readonly List<PendingCall> pending = [];
    private List<Possibility>? possible;

    internal List<Operation> Operations { get; } = [];

    internal List<Dismissal> Dismissals { get; } = [];

    /// <inheritdoc cref="Budgets.Histories"/>
    internal long MostPossibilities { get; set; } = Budgets.Usual[Budgets.Histories];

    /// <summary>Why the history is not linearizable; null while it is.</summary>
    internal string? Objection { get; private set; }

    /// <summary>Whether it has stopped, because too many calls were pending.</summary>
    internal bool HasGivenUp { get; private set; }

    /// <summary>Takes the call that a firing consumes, and then its answers.</summary>
    /// <exception cref="SpecificationException">One fits no open call, or a FUNCTION is undefined.</exception>
    internal void Take(string role, NodeFiring firing)
    {
        var own = Operations.FindAll(operation => operation.Input.Role == role);
        if (own.Find(operation => operation.Transitions.Contains(firing.Transition)) is { } called)
        {
            Call(firing.Node, called, [.. firing.Bindings.Take(called.Input.Arity).Select(binding => binding.Value)]);
        }

        foreach (var output in firing.Outputs)
        {
            if (own.Find(operation => operation.Output.Name == output.Port) is { } answered)
            {
                Answer(firing.Node, output, answered.Output.Key);
            }
            else if (Dismissals.Find(each => each.Role == role && each.Output == output.Port) is { } dismissal)
            {
                Dismiss(firing.Node, output, dismissal);
            }
        }
    }

    /// <summary>The node's open calls get no answer. Each may still take effect, at any time.</summary>
    internal void Restarted(Principal node) => pending.FindAll(call => call.Node == node).ForEach(Abandon);

    /// <summary>Abandoned calls with equal arguments are interchangeable, since no answer will ever tell them apart.</summary>
    private void Abandon(PendingCall call) =>
        call.Twin ??= pending.Find(other => other.IsAbandoned && other.HasEffectOf(call))?.Twin ?? call;

    private PendingCall? Open(Principal node, object? key) =>
        pending.Find(call => !call.IsAbandoned && call.Node == node && Equals(call.Key, key));

    private void Call(Principal node, Operation operation, object[] arguments)
    {
        var call = new PendingCall(node, operation, arguments);
        if (Open(node, call.Key) is { } earlier)
        {
            throw new SpecificationException(
                $"{node} calls {call} before its {earlier} is answered; "
                    + "if an OUTPUT gives up on that call, list it after UNKNOWN or REFUSED"
            );
        }

        pending.Add(call);
    }

    private void Answer(Principal node, NodeCall answer, int key)
    {
        if (
            Open(node, answer.Arguments.ElementAtOrDefault(key)) is not { } call
            || call.Operation.Output.Name != answer.Port
        )
        {
            throw new SpecificationException($"{node} emits {answer}, which answers no open call");
        }

        if (!HasGivenUp && Objection is null)
        {
            possible = Explaining(call, [.. answer.Arguments.Where((_, index) => index != key)]);
            if (possible.Count == 0 && !HasGivenUp)
            {
                Objection = $"no order of the calls explains {answer} for {call} at {node}";
            }
        }

        pending.Remove(call);
    }

    /// <summary>
    /// A refusal needs no search. Until now the call was open, so no possibility without its effect has been dropped in favour of one
    /// with it (see <see cref="Possibility.IsCoveredBy"/>).
    /// </summary>
    private void Dismiss(Principal node, NodeCall output, Dismissal dismissal)
    {
        var call = Open(node, output.Arguments.ElementAtOrDefault(dismissal.Key))
            ?? throw new SpecificationException($"{node} emits {output}, which ends no open call");
        if (!dismissal.IsRefusal)
        {
            Abandon(call);
            return;
        }

        pending.Remove(call);
        possible?.RemoveAll(possibility => possibility.Effects.ContainsKey(call));
        if (possible is [] && !HasGivenUp)
        {
            Objection ??=
                $"no order of the calls explains {output} for {call} at {node} (it is REFUSED, but the answers need its effect)";
        }
    }

    /// <summary>Lets pending calls take effect in every order, until this one has. Returns the possibilities with these results.</summary>
    private List<Possibility> Explaining(PendingCall answered, object[] results)
    {
        var seen = new Dictionary<object, List<Possibility>>();
        var waiting = new Queue<Possibility>(possible ?? [new(initial(), [])]);
        var explaining = new List<Possibility>();
        for (var tried = 0; waiting.TryDequeue(out var next); tried++)
        {
            if (tried == MostPossibilities)
            {
                HasGivenUp = true;
                return [];
            }

            seen.TryAdd(next.State, []);
            if (seen[next.State].Exists(next.IsCoveredBy))
            {
                continue;
            }

            seen[next.State].Add(next);
            if (!next.Effects.TryGetValue(answered, out var own))
            {
                var untaken = pending.Where(call => !next.Effects.ContainsKey(call));
                foreach (var call in untaken.DistinctBy(call => call.Twin ?? call))
                {
                    waiting.Enqueue(next.After(call));
                }
            }
            else if (own.SequenceEqual(results))
            {
                explaining.Add(next with { Effects = next.Effects.Remove(answered) });
            }
        }

        return explaining;
    }

    private sealed class PendingCall(Principal node, Operation operation, object[] given)
    {
        internal Principal Node => node;

        internal Operation Operation => operation;

        internal object? Key => given.ElementAtOrDefault(operation.Input.Key);

        internal object[] Arguments { get; } = [.. given.Where((_, index) => index != operation.Input.Key)];

        /// <summary>Once it is abandoned: the first abandoned call with the same effect, which may be itself.</summary>
        internal PendingCall? Twin { get; set; }

        internal bool IsAbandoned => Twin is not null;

        internal bool HasEffectOf(PendingCall other) =>
            ReferenceEquals(Operation, other.Operation) && Arguments.SequenceEqual(other.Arguments);

        public override string ToString() => new NodeCall(operation.Input.Name, given).ToString();
    }

    private sealed record Possibility(object State, ImmutableDictionary<PendingCall, object[]> Effects)
    {
        internal Possibility After(PendingCall call) =>
            new(
                call.Operation.Next(State, call.Arguments),
                Effects.Add(call, call.Operation.Results(State, call.Arguments))
            );

        /// <summary>
        /// Whether another possibility with the same state allows all that this one does. An abandoned call need not take effect, and
        /// its result is never seen, so the other may have fewer of those.
        /// </summary>
        internal bool IsCoveredBy(Possibility other) =>
            other.Effects.Keys.All(Effects.ContainsKey)
            && Effects.All(effect =>
                effect.Key.IsAbandoned
                || (other.Effects.TryGetValue(effect.Key, out var results) && results.SequenceEqual(effect.Value))
            );
    }
}
