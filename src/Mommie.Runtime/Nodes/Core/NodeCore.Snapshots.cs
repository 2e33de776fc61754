using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Nodes.Snapshots;

namespace Mommie.Runtime.Nodes;

// Waiting matches are not saved. A loaded node derives them from its calls and statements, and a node that saves a snapshot
// derives its own again in the same way, so both continue alike.
public abstract partial class NodeCore
{
    // The constructor of every generated node calls DeclareState.
    private CoreState state = null!;

    /// <inheritdoc/>
    public bool CanSnapshot => SnapshotObstacle is null;

    /// <inheritdoc/>
    public string? SnapshotObstacle => state.Application.Obstacle;

    /// <inheritdoc/>
    public IEnumerable<WireStatement> HeldStatements => HeldInOrder().Select(held => held.Wire);

    internal CoreState DeclaredState => state;

    IEnumerable<(WireStatement Statement, Principal Payer)> INodeCore.Received =>
        HeldInOrder().Where(held => held.Wire.Issuer != Me).Select(held => (held.Wire, held.Payer ?? held.Wire.Issuer));

    /// <inheritdoc/>
    public byte[] SaveSnapshot()
    {
        var declared = RequireSnapshots();
        RequireRest();
        var held = HeldInOrder();
        KeepDeadlines();
        Collector.SweepInstances();
        byte[] snapshot;
        try
        {
            snapshot = new SnapshotFormat(this, declared).Write(held);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            ForgetDeadlines(declared);
            throw new SnapshotException($"{Me} cannot save a snapshot: {e.Message}", e);
        }

        Rebuild(declared, held);
        return snapshot;
    }

    /// <inheritdoc/>
    public void Rebuild()
    {
        RequireRest();
        KeepDeadlines();
        Collector.SweepInstances();
        Rebuild(state, HeldInOrder());
    }

    /// <inheritdoc/>
    public TimeSpan LoadSnapshot(ReadOnlySpan<byte> snapshot)
    {
        if (isInitialised)
        {
            throw new InvalidOperationException($"{Me} has already run: load a snapshot into a new core");
        }

        try
        {
            var declared = state;
            Rematch(declared, new SnapshotFormat(this, declared).Load(snapshot));
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            throw new SnapshotException($"{Me} cannot load its snapshot: {e.Message}", e);
        }

        if (Outsiders is { IsRecorded: false } outsiders)
        {
            NoteStored(outsiders);
        }

        return Now;
    }

    /// <inheritdoc/>
    public ReadOnlyMemory<byte> EncodeOutput(NodeCall output)
    {
        ArgumentNullException.ThrowIfNull(output);
        var bytes = SnapshotFormat.Writer(Principals);
        state.Outputs.Write(bytes, output);
        return bytes.ToArray();
    }

    /// <inheritdoc/>
    public NodeCall? DecodeOutput(ReadOnlySpan<byte> bytes)
    {
        var reader = SnapshotFormat.Reader(bytes, Principals);
        return state.Outputs.Read(ref reader);
    }

    internal StatementTable? FindTable(int recordType) => TableOf(recordType);

    internal void Resume(TimeSpan now, NodeCounters counters)
    {
        (Now, isInitialised) = (now, true);
        (firings, undone, errors, cuts) = (counters.Firings, counters.Undone, counters.Errors, counters.Cuts);
    }

    internal void LoadCall(NodeCall call) => calls[call.Port].Append(call);

    /// <summary>Lets the constructor declare the node's state, for snapshots.</summary>
    /// <returns>Where the state is declared.</returns>
    protected CoreState DeclareState()
    {
        state = new(this);
        state.Variables.AddRange(links.Values);
        return state;
    }

    private static void ForgetDeadlines(CoreState declared) =>
        declared.Transitions.ForEach(part => part.Transition.ForgetDeadlines());

    // The tables have noted their statements.
    private void NoteStored(Outsiders outsiders)
    {
        foreach (var value in Values().Select(v => v.Value).Concat(WaitingCalls.SelectMany(call => call.Arguments)))
        {
            outsiders.NoteStored(value);
        }
    }

    private CoreState RequireSnapshots() =>
        SnapshotObstacle is { } obstacle
            ? throw new InvalidOperationException($"{Me} takes no snapshots, because {obstacle}")
            : state;

    private void RequireRest()
    {
        if (!isInitialised || agenda.Count > 0 || changes.Count > 0 || delayed.Count > 0)
        {
            throw new InvalidOperationException($"{Me} may have more to fire: call Run until it returns false");
        }
    }

    private List<IHeldStatement> HeldInOrder() =>
        [.. tables.Values.SelectMany(table => table.Entries).OrderBy(held => held.Arrival)];

    private void KeepDeadlines()
    {
        foreach (var match in timers.Matches.Distinct().Where(m => !m.IsGone))
        {
            match.KeepDeadlines();
        }
    }

    private void Rebuild(CoreState declared, List<IHeldStatement> held)
    {
        var normaliser = new Normaliser(Principals);
        declared.Variables.ForEach(variable => variable.Normalise(normaliser));
        Continuity?.Forget();
        held.ForEach(statement => FindTable(statement.Wire.RecordType)!.Normalise(statement, normaliser));
        foreach (var queue in calls.Values)
        {
            queue.Normalise(call => Readers.Normalise(call, normaliser));
        }

        Rematch(declared, held);
    }

    private void Rematch(CoreState declared, List<IHeldStatement> held)
    {
        var counters = Counters;
        ClearMatches();
        declared.Transitions.ForEach(part => part.Transition.ForgetRepetitions());
        declared.Starters.ForEach(create => Consider(create()));
        foreach (var queue in calls.Values)
        {
            queue.Reopen();
        }

        held.ForEach(statement => FindTable(statement.Wire.RecordType)!.Reinsert(statement));
        ParkAll();
        ForgetDeadlines(declared);
        Resume(Now, counters);
        Collector.Reset();
    }

    private void ClearMatches()
    {
        WaitLists.Clear();
        changes = new();
        timers.Clear();
        Budgets.Clear();
        JoinQuotas.Clear();
        cutGroups.Clear();
        Shuffler?.Reset();
        foreach (var table in tables.Values)
        {
            table.Clear();
        }

        foreach (var link in links.Values)
        {
            link.Reset();
        }
    }

    // The node was at rest, so an instance that is enabled now is one whose firing was undone. It waits as it did then.
    private void ParkAll()
    {
        Settle();
        while (agenda.Count > 0)
        {
            var match = agenda.Dequeue()!;
            match.IsQueued = false;
            if (match.Transition.IsDelayed || Find(match))
            {
                match.WaitFor(match.Reads);
            }

            Account(match);
        }

        DropIdleTimers();
    }
}
