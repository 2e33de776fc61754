namespace Mommie.Runtime.Nodes.Matching;

// The table of `(A | B)` is a view: it has a statement exactly while the node holds an unretired original of it
// (docs/adr/0078-views.md). Under a plan with companions it is an ordinary table, and nothing here applies.
public sealed partial class StatementTable<TRecord>
{
    private IView[] views = [];

    // Originals that differ only in other fields share a statement of the view.
    private Dictionary<Held<TRecord>, int>? originalCounts;

    private interface IView
    {
        void Show(Held<TRecord> original, bool wakes);

        void Hide(Held<TRecord> original);

        void Clear();
    }

    /// <summary>Whether the type stands for a pattern over several types.</summary>
    public bool IsUnion { get; init; }

    private bool IsView => IsUnion && !core.Setting.SendsCompanions;

    private bool IsUnread => IsWriteOnly && views.Length == 0;

    /// <summary>Shows the statements of this table in that of a pattern over several types, unless the plan has companions.</summary>
    /// <typeparam name="TView">The type that stands for the pattern.</typeparam>
    /// <param name="table">Its table.</param>
    /// <param name="project">What the pattern sees of a record.</param>
    public void ShowIn<TView>(StatementTable<TView> table, Func<TRecord, TView> project)
        where TView : class, IRecord
    {
        ArgumentNullException.ThrowIfNull(table);
        if (table.IsView)
        {
            views = [.. views, new View<TView>(table, project)];
        }
    }

    private void Show(Held<TRecord> original, bool wakes)
    {
        foreach (var view in views)
        {
            view.Show(original, wakes);
        }
    }

    private void Hide(Held<TRecord> original)
    {
        foreach (var view in views)
        {
            view.Hide(original);
        }
    }

    // It is charged like its first original, but never refused: the node must not hold an original that its patterns overlook.
    private Held<TRecord> AddOriginal(Envelope slots, TRecord record, bool wakes)
    {
        var wire = new WireStatement(
            slots.Issuer,
            slots.Verifiers,
            slots.Auditors,
            number,
            core.Encode(format, record)
        );
        var entry = statements.EntryOf(wire);
        originalCounts ??= [];
        if (statements.Find(wire, entry) is { } known)
        {
            originalCounts[known]++;
            return known;
        }

        var held = Hold(wire, record, envelopes.Of(this, wire, slots.Quota?.Payer, core), MayContainRoot(wire));
        originalCounts.Add(held, 1);
        Add(held, entry, wakes);
        return held;
    }

    private void RemoveOriginal(Held<TRecord> held)
    {
        if (--originalCounts![held] == 0)
        {
            originalCounts.Remove(held);
            Remove(held);
        }
    }

    private sealed class View<TView>(StatementTable<TView> table, Func<TRecord, TView> project) : IView
        where TView : class, IRecord
    {
        private readonly Dictionary<Held<TRecord>, Held<TView>> shown = [];

        public void Show(Held<TRecord> original, bool wakes) =>
            shown.Add(original, table.AddOriginal(original.Envelope, project(original.Record), wakes));

        public void Hide(Held<TRecord> original)
        {
            if (shown.Remove(original, out var held))
            {
                table.RemoveOriginal(held);
            }
        }

        public void Clear() => shown.Clear();
    }
}
