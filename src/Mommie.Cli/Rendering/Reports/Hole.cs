using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>What is wrong with a deployment, told once.</summary>
/// <param name="Told">The obligation by which it is told.</param>
/// <param name="Count">The obligations of which the same is to be said.</param>
/// <param name="Others">Others that the same line refutes.</param>
internal sealed record Hole(ObligationReport Told, int Count, IReadOnlyList<ObligationReport> Others)
{
    // Who is made to believe what says more than which key is to blame.
    private static readonly string[] Tellings =
    [
        "AUTHENTIC",
        "AUDIT-SOUND",
        "VERIFY",
        "AUDIT-TRANSFER",
        "TRUST",
        "LIVE",
        "REFERENCE",
        "KEYS",
        "BIND",
        "HANDSHAKE",
    ];

    /// <summary>The holes of a deployment.</summary>
    /// <param name="d">The deployment.</param>
    /// <param name="whole">Whether each is told, and not one for each line.</param>
    internal static IReadOnlyList<Hole> Of(DeploymentReport d, bool whole)
    {
        // One hole can refute an obligation of every line that leads to it: what reads the same is told once.
        var told = d
            .Obligations.Where(o => o.Verdict != ProofVerdict.Proved || o.Vacuous)
            .GroupBy(o => WhatIsTold(d, o))
            .ToList();
        // What one line opens is mended there, so that one attack by it is enough to begin with.
        return told.GroupBy(same => whole ? same.Key : ByLine(same.First(), same.Key))
            .Select(line =>
            {
                var first = line.MinBy(same => Telling(same.First()))!;
                return new Hole(
                    first.First(),
                    first.Count(),
                    line.Where(same => same != first).SelectMany(same => same).ToList()
                );
            })
            .ToList();
    }

    private static string ByLine(ObligationReport o, string otherwise) =>
        o.Verdict == ProofVerdict.Refuted && o.Line.StartLine > 0 && o.LineText.Length > 0
            ? $"{o.Line.File}:{o.Line.StartLine}"
            : otherwise;

    private static int Telling(ObligationReport o) =>
        Array.IndexOf(Tellings, o.Code) is var at and >= 0 ? at : Tellings.Length;

    private static string WhatIsTold(DeploymentReport deployment, ObligationReport obligation)
    {
        var d = Findings.Of(deployment, obligation).Diagnostic;
        return string.Join(
            '\n',
            [
                Words.Place(d.Span),
                d.Code,
                Words.Of(d.Severity),
                Words.WithMend(d),
                obligation.Claim,
                obligation.Site,
                Words.Place(obligation.SiteSpan),
                .. obligation.Attack,
            ]
        );
    }
}
