using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>What a body does to others: it happens when the body has come to its end, in its order, or not at all.</summary>
/// <param name="core">The node.</param>
/// <param name="host">What carries out the effects.</param>
internal sealed class Effects(NodeCore core, INodeHost host)
{
    // The statements of all pending RETIREs, each of which has a run of them.
    private readonly List<ArrivalOrder.Slot> retired = [];
    private readonly List<WireStatement> postponed = [];
    private Effect[] pending = new Effect[2];
    private int count;
    private bool citesLater;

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

    internal bool HasRetirements => retired.Count > 0;

    internal int Count => count;

    internal void Begin(bool isWatched)
    {
        // Anything is left only if a body was undone, or a host threw.
        if (count > 0)
        {
            Discard();
        }

        if (isWatched || Published is not null)
        {
            Published = isWatched ? [] : null;
            Outputs = isWatched ? [] : null;
        }
    }

    internal void Add(Action action) => Append(Kind.Run, action);

    internal void Publish(WireStatement statement, IRecord record, IReadOnlyList<WireStatement> citing)
    {
        Published?.Add(new(statement.Issuer, statement.Verifiers, statement.Auditors, record));
        ref var effect = ref Append(Kind.Publish, record);
        (effect.Statement, effect.Citing) = (statement, citing);
    }

    internal void Emit(NodeCall output)
    {
        Outputs?.Add(output);
        Append(Kind.Emit, output);
    }

    /// <summary>The publications and outputs of a hand-written body, whose effects begin at <paramref name="start"/>.</summary>
    internal IEnumerable<(object Subject, WireStatement? Statement, IReadOnlyList<WireStatement>? Citing)> Since(
        int start
    ) => pending.Take(start..count).Select(effect => (effect.Subject, effect.Statement, effect.Citing));

    /// <summary>Appends an effect that <see cref="Since"/> returned. A witness has seen it already.</summary>
    internal void Reinsert(object subject, WireStatement? statement, IReadOnlyList<WireStatement>? citing)
    {
        ref var effect = ref Append(statement is null ? Kind.Emit : Kind.Publish, subject);
        (effect.Statement, effect.Citing) = (statement, citing);
    }

    /// <summary>Drops the effects from <paramref name="start"/> on.</summary>
    internal void Truncate(int start)
    {
        if (start < count)
        {
            CollectionsMarshal.SetCount(retired, pending[start].RetiredBefore);
            pending.AsSpan(start..count).Clear();
            count = start;
        }
    }

    /// <summary>Begins or continues a RETIRE.</summary>
    /// <returns>The list to add its statements to, before any other effect.</returns>
    internal List<ArrivalOrder.Slot> RetireFrom(StatementTable table)
    {
        if (count == 0 || pending[count - 1].Subject != table)
        {
            Append(Kind.Retire, table);
        }

        return retired;
    }

    /// <summary>Frees the evidence for a statement of another node, between firings.</summary>
    internal void Release(WireStatement statement) => host.Retire(statement);

    /// <summary>Tells the host that a statement is retired, as soon as no later PUBLISH of the firing can cite it.</summary>
    internal void Retired(WireStatement statement)
    {
        // A PUBLISH cites what was held when the body began, and the host would forget its evidence. The node's own evidence can
        // be made again. Logs of formats 1 and 2 have a fingerprint of the old order.
        if (citesLater && statement.Issuer != core.Me && core.Rules.IndexesRetire)
        {
            postponed.Add(statement);
        }
        else
        {
            host.Retire(statement);
        }
    }

    internal void Carry()
    {
        var lastCiting = HasRetirements ? Array.FindLastIndex(pending, count - 1, static e => e.Citing?.Count > 0) : -1;

        // A statement taken in only makes matches: no effect adds another.
        for (var i = 0; i < count; i++)
        {
            ref readonly var effect = ref pending[i];
            switch (effect.Kind)
            {
                case Kind.Publish:
                    Send(effect.Statement!, Unsafe.As<IRecord>(effect.Subject), effect.Citing!);
                    break;
                case Kind.Retire:
                    citesLater = i < lastCiting;
                    var end = i + 1 < count ? pending[i + 1].RetiredBefore : retired.Count;
                    Unsafe
                        .As<StatementTable>(effect.Subject)
                        .Remove(CollectionsMarshal.AsSpan(retired)[effect.RetiredBefore..end]);
                    break;
                case Kind.Emit:
                    host.Emit((NodeCall)effect.Subject);
                    break;
                default:
                    ((Action)effect.Subject)();
                    break;
            }
        }

        foreach (var statement in postponed)
        {
            host.Retire(statement);
        }

        Discard();
    }

    // What a node says to itself it holds before anything else fires. Messages get their numbers only here, so a firing that is
    // undone leaves no gap.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Send(WireStatement statement, IRecord record, IReadOnlyList<WireStatement> citing)
    {
        var table = core.FindTable(statement.RecordType)!;
        if (table.Link is { } link)
        {
            SendMessages(table, link.Number(statement), record);
            return;
        }

        table.TakeOwn(statement, record);
        host.Publish(statement, citing);
    }

    private void SendMessages(StatementTable table, IEnumerable<WireStatement> messages, IRecord record)
    {
        foreach (var message in messages)
        {
            table.TakeOwn(message, record);
            host.Publish(message, []);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ref Effect Append(Kind kind, object subject)
    {
        if (count == pending.Length)
        {
            Array.Resize(ref pending, 2 * count);
        }

        ref var effect = ref pending[count++];
        (effect.Kind, effect.Subject, effect.RetiredBefore) = (kind, subject, retired.Count);
        return ref effect;
    }

    private void Discard()
    {
        while (count > 0)
        {
            pending[--count] = default;
        }

        retired.Clear();
        postponed.Clear();
    }

    private struct Effect
    {
        internal Kind Kind;

        // The record published, the table retired from, the output or the action.
        internal object Subject;
        internal WireStatement? Statement;
        internal IReadOnlyList<WireStatement>? Citing;

        // How many statements the effects before it retire.
        internal int RetiredBefore;
    }
}
