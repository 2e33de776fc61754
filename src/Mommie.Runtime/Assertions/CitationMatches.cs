namespace Mommie.Runtime;

/// <summary>
/// Lists the statements that a CITING pattern matches. A generated <see cref="Citation"/> only says whether there is a match,
/// but it asks through <see cref="Patterns.Known"/>, which hands the pattern's condition to this class.
/// </summary>
internal sealed class CitationMatches : IKnowledge
{
    private readonly IKnowledge held;
    private readonly List<Statement> matches = [];

    private CitationMatches(IKnowledge held) => this.held = held;

    public IEnumerable<Statement> Statements(Type recordType) => held.Statements(recordType);

    /// <summary>As in a running node, a quorum's size is ignored, and an undefined condition is no match.</summary>
    internal static List<Statement> Of(Citation citation, IKnowledge held)
    {
        var collector = new CitationMatches(held);
        citation.IsIn(collector);
        return collector.matches;
    }

    internal void Collect<TRecord>(Func<Said<TRecord>, bool> condition)
        where TRecord : IRecord =>
        matches.AddRange(
            Statements(typeof(TRecord))
                .Where(s =>
                    Patterns.IsDefinedAndTrue(() =>
                        condition(new(s.Issuer, s.Verifiers, s.Auditors, (TRecord)s.Record))
                    )
                )
        );
}
