namespace Mommie.Runtime;

/// <summary>Compares what a body cites with the CITING of its body spec.</summary>
internal static class CitationCheck
{
    /// <summary>The differences for one PUBLISH of the body spec; none if the body did not publish the carrier.</summary>
    internal static IEnumerable<Difference> Differences(
        NodeRecorder spec,
        NodeRecorder body,
        Statement carrier,
        IReadOnlyList<Citation> citing
    )
    {
        var same = body.Publications.Where(p => p.AsStatement(body.Me) == carrier).ToList();
        if (same.Count == 0 || citing.Count == 0)
        {
            yield break;
        }

        var cited = same.SelectMany(p => p.What.Citing).ToArray();
        var pool = new StatementPool(cited);
        foreach (var citation in citing.Where(c => !IsSatisfied(c, spec, pool, carrier)))
        {
            yield return new(
                DifferenceKind.Citation,
                carrier.Record.RecordName,
                Expected(CitationMatches.Of(citation, spec.Citable), CitationMatches.Of(citation, pool), carrier),
                cited.Length == 0 ? "nothing cited" : ReportText.Join("\n", cited.Select(ReportText.Of)),
                citation.SourceLine
            );
        }
    }

    /// <summary>
    /// The differences for one RELAY of the body spec: each match must reach each target. The body may group its relays differently.
    /// </summary>
    internal static IEnumerable<Difference> MissingRelays(
        NodeRecorder spec,
        NodeRecorder body,
        Statement carrier,
        IReadOnlyList<Citation> citing
    ) =>
        from citation in citing
        from match in CitationMatches.Of(citation, spec.Citable)
        let missed = Receivers(match, carrier).Where(n => !Reaches(match, RelayedTo(body, n), n)).ToValueSet()
        where missed.Count > 0
        select new Difference(
            DifferenceKind.MissingRelay,
            match.Record.RecordName,
            ReportText.Of(match),
            $"not relayed to {Show.Text(missed)}",
            citation.SourceLine
        );

    private static IEnumerable<Statement> RelayedTo(NodeRecorder body, Principal target) =>
        body.Relays.Where(relay => relay.What.Verifiers.Contains(target)).SelectMany(relay => relay.What.Citing);

    private static bool IsSatisfied(Citation citation, NodeRecorder spec, StatementPool cited, Statement carrier)
    {
        if (!spec.RequiresAllCitations)
        {
            return IsProved();
        }

        var sent = CitationMatches.Of(citation, cited);
        return CitationMatches.Of(citation, spec.Citable).All(match => ReachesAll(match, sent, carrier))
            && !Patterns.IsDefinedAndTrue(() => !IsProved());

        bool IsProved() => !citation.IsIn(spec.Citable) || citation.IsIn(cited);
    }

    // A citation is promised to the carrier's verifiers that may audit it, except the two issuers.
    private static IEnumerable<Principal> Receivers(Statement match, Statement carrier) =>
        carrier.Verifiers.Where(n => n != carrier.Issuer && n != match.Issuer && match.Auditors.Contains(n));

    private static bool ReachesAll(Statement match, List<Statement> sent, Statement carrier) =>
        Receivers(match, carrier).All(n => Reaches(match, sent, n));

    private static bool Reaches(Statement match, IEnumerable<Statement> sent, Principal receiver) =>
        sent.Any(s => SaysTheSame(s, match) && s.Auditors.Contains(receiver));

    private static bool SaysTheSame(Statement a, Statement b) => a.Issuer == b.Issuer && a.Record.Equals(b.Record);

    private static string Expected(List<Statement> matches, List<Statement> sent, Statement carrier)
    {
        // A long list loses its middle, so what is missing comes last.
        var lines = matches
            .Select(match =>
                (match, isSent: sent.Exists(s => SaysTheSame(s, match)) && ReachesAll(match, sent, carrier))
            )
            .OrderBy(line => !line.isSent)
            .Select(line => ReportText.Of(line.match) + (line.isSent ? "" : " (missing)"));
        return ReportText.Join("\n", lines);
    }
}
