using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>What a body does to others: it happens when the body has come to its end, in its order, or not at all.</summary>
/// <param name="core">The node.</param>
/// <param name="host">What carries out the effects.</param>
internal sealed class Effects(NodeCore core, INodeHost host)
{
    private readonly List<Effect> pending = [];

    private enum Kind
    {
        Publish,
        Retire,
        Emit,
        Run,
    }

    /// <summary>What was published, where somebody watches.</summary>
    internal List<Statement>? Published { get; private set; }

    /// <summary>What was emitted, where somebody watches.</summary>
    internal List<NodeCall>? Outputs { get; private set; }

    internal void Begin(bool isWatched)
    {
        pending.Clear();
        Published = isWatched ? [] : null;
        Outputs = isWatched ? [] : null;
    }

    internal void Add(Action action) => pending.Add(new(Kind.Run, action));

    internal void Publish(WireStatement statement, IRecord record, IReadOnlyList<WireStatement> citing)
    {
        Published?.Add(new(statement.Issuer, statement.Verifiers, statement.Auditors, record));
        pending.Add(new(Kind.Publish, record, statement, citing));
    }

    internal void Emit(NodeCall output)
    {
        Outputs?.Add(output);
        pending.Add(new(Kind.Emit, output));
    }

    /// <summary>Retires a statement. One that is in a tally has no object, and is known by its arrival.</summary>
    internal void Retire(MatchElement? held, long arrival, WireStatement statement) =>
        pending.Add(new(Kind.Retire, held, statement, Arrival: arrival));

    /// <summary>Frees the evidence for a statement of another node, between firings.</summary>
    internal void Release(WireStatement statement) => host.Retire(statement);

    internal void Carry()
    {
        // A statement taken in only makes matches: no effect adds another.
        foreach (ref readonly var effect in CollectionsMarshal.AsSpan(pending))
        {
            switch (effect.Kind)
            {
                case Kind.Publish:
                    // What a node says to itself it holds before anything else fires.
                    TableOf(effect).TakeOwn(effect.Statement!, Unsafe.As<IRecord>(effect.Subject!));
                    host.Publish(effect.Statement!, effect.Citing!);
                    break;
                case Kind.Retire:
                    Remove(effect);
                    host.Retire(effect.Statement!);
                    break;
                case Kind.Emit:
                    host.Emit((NodeCall)effect.Subject!);
                    break;
                default:
                    ((Action)effect.Subject!)();
                    break;
            }
        }

        pending.Clear();
    }

    private StatementTable TableOf(in Effect effect) => core.FindTable(effect.Statement!.RecordType)!;

    private void Remove(in Effect effect)
    {
        if (effect.Subject is null)
        {
            TableOf(effect).Remove(effect.Arrival);
        }
        else
        {
            TableOf(effect).Remove(Unsafe.As<MatchElement>(effect.Subject));
        }
    }

    // Subject is the record published, the statement retired, the output or the action.
    private readonly record struct Effect(
        Kind Kind,
        object? Subject,
        WireStatement? Statement = null,
        IReadOnlyList<WireStatement>? Citing = null,
        long Arrival = 0
    );
}
