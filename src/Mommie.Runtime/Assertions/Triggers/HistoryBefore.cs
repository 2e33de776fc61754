namespace Mommie.Runtime;

/// <summary>What a node with a history held before one firing.</summary>
/// <param name="history">The history, which has not yet been given the firing.</param>
/// <param name="body">The firing.</param>
internal sealed class HistoryBefore(NodeHistory history, NodeRecorder body) : IKnowledge
{
    internal NodeHistory History => history;

    /// <summary>What the node may cite. KNOWN also finds retired statements, as it does in the program.</summary>
    internal IKnowledge Citable => new Unretired(this);

    public IEnumerable<Statement> Statements(Type recordType) => history.Held.OfType(recordType).Where(Includes);

    /// <summary>False for what existing code has delivered to itself during the firing that publishes it.</summary>
    internal bool Includes(Statement held) =>
        held.Issuer != history.Me
        || history.HasPublished(held.Record)
        || !body.Publications.Any(p => p.What.Record.Equals(held.Record));

    private sealed class Unretired(HistoryBefore all) : IKnowledge
    {
        public IEnumerable<Statement> Statements(Type recordType) =>
            all.History.Unretired(recordType).Where(all.Includes);
    }
}
