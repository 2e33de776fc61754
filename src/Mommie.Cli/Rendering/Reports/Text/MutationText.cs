using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>The report of <c>mutate</c>: each mutant that was not caught as a diff, then the counts.</summary>
internal sealed class MutationText(TextWriter output, Style style)
{
    /// <summary>Writes the report. <paramref name="listsAll"/> adds a line for each other mutant.</summary>
    internal void Write(MutationReport report, bool listsAll)
    {
        var leftOut = LeftOut.Lines(report.LeftOut).ToList();
        if (report.Mutants.Count == 0)
        {
            leftOut.ForEach(Line);
            return;
        }

        foreach (var mutant in report.Mutants.Where(m => listsAll && !IsOpen(m)))
            Line($"{Of(mutant.Result)}  {mutant.Name}  {Place(mutant)}: {Cause(mutant)}");
        foreach (var mutant in report.Mutants.Where(IsOpen))
            Open(mutant);

        Count(report, MutantResult.Caught, ByCause);
        Count(report, MutantResult.EvaluationError, _ => "");
        Count(report, MutantResult.Survived, _ => "");
        Count(report, MutantResult.Undecided, _ => "");
        Count(report, MutantResult.Skipped, _ => ", which `verify` would refuse");
        leftOut.ForEach(Line);
        var survivors = report.Mutants.Count(m => m.Result == MutantResult.Survived);
        var models = $"{(report.Models.Count == 1 ? "MODEL" : "MODELs")} {Words.List(report.Models)}";
        var undecided = report.Mutants.Count(m => m.Result == MutantResult.Undecided);
        Line(
            $"{report.ProgramName}: {survivors} of {Words.Count(report.Mutants.Count, "mutant")} survived {models}"
                + (undecided > 0 ? $"; {undecided} undecided" : "")
        );
    }

    /// <summary>The result in words, as JSON has it too.</summary>
    internal static string Of(MutantResult result) =>
        result switch
        {
            MutantResult.Caught => "caught",
            MutantResult.EvaluationError => "evaluation error",
            MutantResult.Survived => "survived",
            MutantResult.Undecided => "undecided",
            _ => "skipped",
        };

    private static bool IsOpen(MutantReport mutant) => mutant.Result is MutantResult.Survived or MutantResult.Undecided;

    private static string Place(MutantReport mutant) => $"{mutant.Span.File}({mutant.Span.StartLine})";

    private static string Cause(MutantReport mutant) =>
        mutant.Model.Length == 0 ? mutant.Reason : $"{mutant.Reason}, in MODEL {mutant.Model}";

    private static string ByCause(IEnumerable<MutantReport> mutants) =>
        ": "
        + string.Join(
            ", ",
            mutants
                .CountBy(m => $"{m.Reason} in {m.Model}")
                .OrderByDescending(c => c.Value)
                .Select(c => $"{c.Value} by {c.Key}")
        );

    private void Open(MutantReport mutant)
    {
        output.WriteLine(
            $"{Words.Printable(Place(mutant))}: {style.Doubtful(Of(mutant.Result))}: {Words.Printable(mutant.Name)}"
        );
        var indent = mutant.Before.Min(line => line.Length - line.TrimStart().Length);
        foreach (var line in mutant.Before)
            Line($"  - {line[indent..]}");
        foreach (var line in mutant.After)
            Line($"  + {line[Math.Min(indent, line.Length - line.TrimStart().Length)..]}");
        if (mutant.Result == MutantResult.Undecided)
            Line($"  {Cause(mutant)}");
        switch (mutant.Proof)
        {
            case { Model.Length: > 0 } proof:
                Line($"  it breaks {proof.Refutes}, and MODEL {proof.Model} catches it");
                break;
            case { Verdict: ProofVerdict.Refuted } proof:
                Line($"  it breaks {proof.Refutes}, and this MODEL catches it:");
                foreach (var line in proof.ModelText.TrimEnd().Split('\n'))
                    Line($"    {line}");
                break;
            case { Verdict: ProofVerdict.Proved }:
                Line(
                    "  its INVARIANTs are proved for every size; liveness or an unstated claim may still need the line"
                );
                break;
            case not null:
                Line("  the prover has neither proved nor refuted it");
                break;
        }

        output.WriteLine();
    }

    private void Count(MutationReport report, MutantResult result, Func<IEnumerable<MutantReport>, string> detail)
    {
        var mutants = report.Mutants.Where(m => m.Result == result).ToList();
        if (mutants.Count > 0)
            Line($"{Of(result), -16} {mutants.Count, 4}{detail(mutants)}");
    }

    private void Line(string text) => output.WriteLine(Words.Printable(text));
}
