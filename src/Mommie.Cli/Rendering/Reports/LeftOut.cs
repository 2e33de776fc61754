using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>What a check left out, in each format. All commands show it alike.</summary>
internal static class LeftOut
{
    internal static IEnumerable<string> Lines(IEnumerable<Shortfall> shortfalls) =>
        shortfalls.Select(s => $"left out: {Text(s)}");

    /// <summary>
    /// Those of a MODEL that show by default. The summary has the reason for an undecided MODEL, and nearly every search for a
    /// warning takes a sample. But a lie that was not tried may hide a violation.
    /// </summary>
    internal static IEnumerable<Shortfall> Of(ModelReport model, bool verbose) =>
        model.LeftOut.Where(s => verbose || s.Budget is "accepted-lies");

    internal static string Text(Shortfall shortfall) =>
        shortfall.Option.Length == 0 ? shortfall.What : $"{shortfall.What}; try {shortfall.Option}";

    /// <summary>A verification's findings, for the formats that have only diagnostics.</summary>
    internal static List<Finding> WithFindings(VerifyReport report, bool verbose) =>
        [
            .. Findings.Of(report),
            .. report.Models.Where(m => m.ModelChanges.Length > 0).Select(Changed).Select(Findings.Plain),
            .. ClaimFindings.Conditions(report).Select(Findings.Plain),
            .. Remarks(
                    report.Models.SelectMany(m =>
                        Of(m, verbose)
                            .Select(s => new Shortfall(s.Budget, $"{s.What}, in MODEL {m.Name}", s.Count, s.Option))
                    )
                )
                .Select(Findings.Plain),
        ];

    /// <summary>For the formats that have only diagnostics.</summary>
    internal static IEnumerable<Diagnostic> Remarks(IEnumerable<Shortfall> shortfalls) =>
        shortfalls.Select(s =>
            Diagnostic.Create(
                "MOM4114",
                Severity.Info,
                SourceSpan.WholeFile(""),
                $"left out: {s.What}",
                s.Option.Length == 0 ? null : $"Try {s.Option}."
            )
        );

    private static Diagnostic Changed(ModelReport model) =>
        Diagnostic.Create(
            "MOM4013",
            Severity.Info,
            model.Span,
            $"the verdict does not cover MODEL {model.Name} as written, since --set has changed it: {model.ModelChanges}",
            null
        );
}
