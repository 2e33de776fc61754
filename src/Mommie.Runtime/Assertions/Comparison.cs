namespace Mommie.Runtime;

/// <summary>Holds what a body did against one run of its body spec.</summary>
internal static class Comparison
{
    internal static List<Difference> Compare(NodeRecorder spec, NodeRecorder body, SourceLine line)
    {
        var differences = new List<Difference>(spec.Violations);
        CompareVariables(spec, body, line, differences);
        CompareStatements(spec, body, line, differences);
        if (body.OutputList.Count > spec.OutputList.Count)
        {
            var (text, name, _) = body.OutputList[spec.OutputList.Count];
            differences.Add(new(DifferenceKind.Output, name, "nothing emitted", ReportText.Cut(text), line));
        }

        foreach (var call in spec.Calls.Unconsumed)
        {
            differences.Add(
                new(DifferenceKind.ExternCall, call.Name, "no call", ReportText.Cut(call.ToString()), line)
            );
        }

        return differences;
    }

    /// <summary>Whether <paramref name="known"/> is the statement, or can be weakened and narrowed to it.</summary>
    internal static bool Implies(Statement known, Statement statement) =>
        known.Issuer == statement.Issuer
        && known.Record.Equals(statement.Record)
        && statement.Verifiers.IsSubsetOf(known.Verifiers)
        && (
            statement.Auditors.IsAnyone
                ? known.Auditors.IsAnyone
                : known.Auditors.ContainsAll(statement.Auditors.Members)
        );

    internal static Difference UnknownCitation(IRecord carrier, Statement cited, SourceLine line) =>
        new(
            DifferenceKind.Citation,
            carrier.RecordName,
            "only statements that the node knows",
            ReportText.Of(cited),
            line
        );

    private static void CompareVariables(
        NodeRecorder spec,
        NodeRecorder body,
        SourceLine line,
        List<Difference> differences
    )
    {
        foreach (var (expected, actual) in spec.Variables().Zip(body.Variables()))
        {
            var differs =
                !Equals(expected.After, actual.After) || IsSetAgain(spec, expected) != IsSetAgain(body, actual);
            if (differs && spec.Tolerance?.ExcusesVariable(expected.Name) != true)
            {
                differences.Add(
                    new(
                        DifferenceKind.Variable,
                        expected.Name,
                        Described(spec, expected),
                        Described(body, actual),
                        spec.LineOf(expected.Name, line)
                    )
                    {
                        Detail = FirstDifference.Describe(expected.Name, expected.After, actual.After),
                    }
                );
            }
        }
    }

    // A running DEADLINE that is set keeps its state, but passes later.
    private static bool IsSetAgain(NodeRecorder run, VariableChange variable) =>
        run.DeadlinesSet.Contains(variable.Name) && !variable.IsChanged;

    private static string Described(NodeRecorder run, VariableChange variable) =>
        ReportText.Of(variable.After)
        + (
            variable.IsChanged ? ""
            : IsSetAgain(run, variable) ? " (set again)"
            : " (unchanged)"
        );

    private static void CompareStatements(
        NodeRecorder spec,
        NodeRecorder body,
        SourceLine line,
        List<Difference> differences
    )
    {
        CompareMessages(spec, body, line, differences);
        var (expected, actual) = (WithoutMessages(spec), WithoutMessages(body));
        var missing = expected.ExceptBy(body.Published, p => p.AsStatement(spec.Me)).ToList();
        var extra = actual.ExceptBy(spec.Published, p => p.AsStatement(body.Me)).ToList();
        foreach (var lost in missing)
        {
            // The nearest extra statement, if any, is most likely what was meant.
            var instead = extra.Find(e => e.What.Record.Equals(lost.What.Record))
                ?? extra
                    .Where(e => e.What.Record.GetType() == lost.What.Record.GetType())
                    .MinBy(e =>
                        (
                            e.What.Verifiers != lost.What.Verifiers,
                            FirstDifference.Fields(lost.What.Record, e.What.Record).Count
                        )
                    );
            if (instead is not null)
            {
                extra.Remove(instead);
            }

            var (wanted, sent) = (lost.What.Record, (instead ?? lost).What.Record);
            differences.Add(
                new(
                    KindOf(lost, instead),
                    wanted.RecordName,
                    ReportText.Of(lost.AsStatement(spec.Me)),
                    instead is null ? "nothing published" : ReportText.Of(instead.AsStatement(body.Me)),
                    lost.Line
                )
                {
                    Fields = wanted.Equals(sent) ? null : string.Join(", ", FirstDifference.Fields(wanted, sent)),
                    Detail = FirstDifference.Describe(wanted.RecordName, wanted, sent),
                }
            );
        }

        foreach (var added in extra)
        {
            differences.Add(
                new(
                    DifferenceKind.ExtraStatement,
                    added.What.Record.RecordName,
                    "nothing published",
                    ReportText.Of(added.AsStatement(body.Me)),
                    line
                )
            );
        }

        CheckCitations(body, line, differences);
    }

    // A message with auditors is no message of the program, so it is an extra statement.
    private static List<RecordedPublication> WithoutMessages(NodeRecorder run) =>
        [
            .. run
                .Publications.Where(p => p.What.Record is not IMessage || p.What.Auditors != Auditors.NoOne)
                .DistinctBy(p => p.AsStatement(run.Me)),
        ];

    private static void CompareMessages(
        NodeRecorder spec,
        NodeRecorder body,
        SourceLine line,
        List<Difference> differences
    )
    {
        var expected = spec.Publications.Select(p => p.AsStatement(spec.Me));
        if (SentMessages.FirstDifference(expected, body.Publications.Select(p => p.AsStatement(body.Me))) is { } found)
        {
            differences.Add(
                new(DifferenceKind.WrongMessages, found.Queue, found.Expected, found.Actual, line)
                {
                    Detail = found.Detail,
                }
            );
        }
    }

    private static DifferenceKind KindOf(RecordedPublication lost, RecordedPublication? instead) =>
        instead is null ? DifferenceKind.MissingStatement
        : !instead.What.Record.Equals(lost.What.Record) ? DifferenceKind.WrongFields
        : instead.What.Verifiers != lost.What.Verifiers ? DifferenceKind.WrongVerifiers
        : DifferenceKind.WrongAuditors;

    private static void CheckCitations(NodeRecorder body, SourceLine line, List<Difference> differences)
    {
        if (!body.HasKnowledge)
        {
            return;
        }

        foreach (var publication in body.Publications.Concat(body.Relays))
        {
            foreach (var cited in publication.What.Citing.Where(c => !IsKnown(body, c)))
            {
                differences.Add(UnknownCitation(publication.What.Record, cited, line));
            }
        }
    }

    // A body may also cite what it has just published.
    private static bool IsKnown(NodeRecorder body, Statement statement) =>
        body.Held.Statements(statement.Record.GetType()).Concat(body.Published).Any(k => Implies(k, statement));
}
