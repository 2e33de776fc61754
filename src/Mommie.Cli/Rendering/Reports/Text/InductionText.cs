using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>The prover's verdicts, lemmas and counterexamples to induction as text.</summary>
internal sealed class InductionText(TextWriter output, Style style, DiagnosticText diagnostics)
{
    private const int MostLemmas = 12;

    private readonly HashSet<string> shown = [];

    /// <summary>One row per claim.</summary>
    internal void WriteVerdicts(InductionReport report)
    {
        if (report.IsPartial)
        {
            WriteObligations(report.Obligations);
            return;
        }

        var kinds = report.Invariants.Select(c => c.IsProperty).Distinct().ToList();
        var heading = kinds switch
        {
            [true] => "PROPERTY",
            [_, _] => "claim",
            _ => "INVARIANT",
        };
        var table = new Table(heading, "verdict", "lemmas", "seconds>", "confirmed by");
        foreach (var claim in report.Claims)
        {
            var isProved = claim.Verdict == ProofVerdict.Proved;
            table.Add(
                [
                    ClaimFindings.Name(claim),
                    isProved ? $"proved for every size{ProofSummary.Provisos(claim)}"
                    : claim.WaitsFor.Count > 0
                        ? $"waiting for {string.Join(", ", claim.WaitsFor.Take(3))}{(claim.WaitsFor.Count > 3 ? ", ..." : "")}"
                    : Words.Of(claim.Verdict),
                    isProved ? LemmaCount(claim.Lemmas) : "",
                    Words.Seconds(claim.Seconds),
                    isProved ? string.Join(", ", claim.ConfirmedBy.DefaultIfEmpty("none")) : "",
                ],
                1,
                claim.Verdict switch
                {
                    ProofVerdict.Proved => style.Good,
                    ProofVerdict.Refuted => style.Bad,
                    _ => style.Doubtful,
                }
            );
        }

        table.Write(output, style);
    }

    /// <summary>What each proved claim rests on, then every lemma once.</summary>
    internal void WriteLemmas(InductionReport report)
    {
        var proved = report.Claims.Where(c => c.Verdict == ProofVerdict.Proved).ToList();
        if (proved.Count == 0)
            return;
        foreach (var claim in proved)
        {
            var used = claim.Invariant is null ? claim.Lemmas.Select(l => l.Name) : claim.RestsOn;
            output.WriteLine($"{style.Strong(ClaimFindings.Name(claim))} {RestsOn(claim.Invariant, used)}");
        }

        output.WriteLine();
        // Proofs may use different premises for the same lemma.
        var lemmas = proved.SelectMany(c => c.Lemmas).GroupBy(l => l.Name).ToList();
        foreach (
            var uses in lemmas
                .OrderBy(l => l.First().IsWritten)
                .ThenBy(l => l.Key.Length)
                .ThenBy(l => l.Key, StringComparer.Ordinal)
        )
        {
            var lemma = uses.First();
            output.WriteLine($"{style.Strong(lemma.Name)} : {Words.Printable(lemma.Text)}");
            output.WriteLine(style.Faint($"  {Origin(lemma)}; {RestsOn(lemma.Name, uses.SelectMany(l => l.RestsOn))}"));
        }

        if (lemmas.Count > 0)
            output.WriteLine();
    }

    /// <summary>Why a claim is undecided.</summary>
    internal void WriteUndecided(Diagnostic obstacle, ClaimReport claim)
    {
        diagnostics.Write(obstacle);
        WriteObstacles(claim);
    }

    /// <summary>The same, under a diagnostic that has been written.</summary>
    internal void WriteOpen(ClaimReport claim)
    {
        output.WriteLine($"  {Words.Printable(claim.Obstacle?.Message ?? "")}");
        WriteObstacles(claim);
    }

    private void WriteObstacles(ClaimReport claim)
    {
        if (claim.Open is [] or [{ Counterexample: not null }] && claim.Counterexample is { } counterexample)
            Write(counterexample);
        else
            foreach (var open in claim.Open)
                Write(open);
        WriteStart(claim);
        foreach (var approximation in claim.Approximations)
            diagnostics.Write(approximation);
        output.WriteLine();
    }

    /// <summary>What inference had found when it stopped. All claims share the inductive lemmas, so those appear once.</summary>
    private void WriteStart(ClaimReport claim)
    {
        WriteSome("relied on, but not proved:", claim.Conjectures);
        WriteSome("inductive so far:", [.. claim.Inductive.Where(lemma => shown.Add(lemma.Name))]);
    }

    private void WriteSome(string heading, IReadOnlyList<LemmaReport> lemmas)
    {
        if (lemmas.Count == 0)
            return;
        output.WriteLine($"  {heading}");
        foreach (var lemma in lemmas.Take(MostLemmas))
            output.WriteLine($"    {style.Strong(lemma.Name)} : {Words.Printable(lemma.Text)}");
        if (lemmas.Count > MostLemmas)
            output.WriteLine(
                style.Faint($"    and {lemmas.Count - MostLemmas} more; --proofs DIR writes all to a proof file")
            );
    }

    /// <summary>The MODEL that the prover made up for a run, ready to be pasted into the program.</summary>
    internal void WriteModel(string text)
    {
        output.WriteLine("  the MODEL of this run, which the program does not declare:");
        foreach (var line in text.TrimEnd('\n').Split('\n'))
            output.WriteLine($"    {Words.Printable(line)}");
        output.WriteLine();
    }

    private void WriteObligations(IReadOnlyList<LemmaObligation> obligations)
    {
        var table = new Table("LEMMA", "step", "verdict", "uses");
        foreach (var o in obligations)
            table.Add(
                [o.Lemma, o.Step, o.Status, o.IsOpen ? "" : string.Join(", ", o.Lemmas.DefaultIfEmpty(o.Detail))],
                2,
                o.IsOpen ? style.Doubtful : style.Good
            );
        table.Write(output, style);
    }

    private void Write(LemmaObligation open)
    {
        var busiest = open.Lemmas.Count == 0 ? "" : $"; most instances: {string.Join(", ", open.Lemmas)}";
        var detail = open.Detail.Length == 0 ? "" : $", {Words.Printable(open.Detail)}";
        output.WriteLine($"  {(open.Step == "" ? open.Lemma : open.Step)}{detail}: {open.Status}{busiest}");
        if (open.Counterexample is { } counterexample)
            Write(counterexample);
    }

    private void Write(InductionCounterexample counterexample)
    {
        output.WriteLine("  counterexample to induction:");
        foreach (var (label, lines) in ClaimFindings.Parts(counterexample))
        foreach (var (i, line) in lines.Index())
        {
            var heading = (i == 0 ? label : "").PadRight(9);
            var at =
                label == "step" && counterexample.Span.StartLine > 0
                    ? $"   line {ProgramLines.Of(counterexample.Span, counterexample.ProgramFile)}"
                    : "";
            output.WriteLine(
                $"    {(label is "lie" or "violates" ? style.Bad(heading) : style.Faint(heading))} {Words.Printable(line)}{style.Faint(at)}"
            );
        }
    }

    private static string LemmaCount(IReadOnlyList<LemmaReport> lemmas) =>
        string.Join(
            ", ",
            lemmas
                .GroupBy(l => l.IsWritten)
                .OrderBy(kind => kind.Key)
                .Select(kind => $"{kind.Count()} {(kind.Key ? "written" : "derived")}")
                .DefaultIfEmpty("none")
        );

    private static string Origin(LemmaReport lemma) =>
        lemma.IsWritten ? "written"
        : lemma.From.Length == 0 ? Words.Printable(lemma.Template)
        : Words.Printable($"{lemma.Template}, from {lemma.From}");

    private static string RestsOn(string? self, IEnumerable<string> names) =>
        names.Where(name => name != self).Distinct().ToList() is { Count: > 0 } others
            ? $"rests on {string.Join(", ", others)}"
            : "needs no lemma";
}
