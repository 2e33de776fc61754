using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Testing;
using Mommie.Tooling.Input;
using Xunit;
using Generated = Mommie.Testing.Random.Programs;

namespace Mommie.Cli.Tests.Input;

/// <summary>Only the front end knows of files.</summary>
[Integration]
public sealed class SplitProgramTests
{
    private static readonly int[] Ranges = [0, Generated.firstFeatured, Generated.firstTimed];

    private readonly List<string> texts = [];
    private int slow;

    [Fact]
    [Campaign(Campaigns.Commands)]
    public void Splitting_a_generated_program_changes_neither_its_verdicts_nor_its_hash()
    {
        foreach (var number in Seeds.Draw(8, first: 0))
        {
            var seed = Ranges[number % Ranges.Length] + number;
            Seeded.CheckProgram(number, Generated.generate(seed), text => Compare(text, seed));
        }

        if (!Seeds.AreFixed)
            return;
        Assert.InRange(slow, 0, 1);
        Assert.Contains(texts, text => text.Contains("  OVERRIDE ", StringComparison.Ordinal));
        Assert.Contains(texts, text => text.Contains("IMPORT \"../", StringComparison.Ordinal));
    }

    private void Compare(string program, int seed)
    {
        var whole = new SourceText("Whole.mommie", program);
        using var scratch = new Scratch();
        foreach (var (name, text) in Splitting.split(seed, whole.Text))
            texts.Add(File.ReadAllText(scratch.Write(name, text)));
        var split = new Files(Stream.Null).ReadProgram(scratch.PathOf(Splitting.mainFile));

        if (Meaning(whole) is { } expected && Meaning(split) is { } found)
        {
            Assert.True(expected == found, $"expected\n{expected}\nfound\n{found}");
            Seeds.Judged();
        }
        else
            slow++;
        var copy = new SourceText("Copy.mommie", Formatter.Standalone(split));
        Assert.Equal(Planner.ProgramHash(whole), Planner.ProgramHash(copy));
    }

    // A split may separate `*STAKE` from the declaration of STAKE, which must be reported (ADR 0079). The files' text decides
    // whether it did, independently of the type checker.
    private static bool IsTrueCapture(Diagnostic warning)
    {
        if (warning is not { Code: "MOM2909", Related: [{ Span: var use }] })
            return false;
        var written = File.ReadAllLines(use.File)[use.StartLine - 1][(use.StartColumn - 2)..];
        var name = Regex.Match(written, @"^\*(\w+)").Groups[1].Value;
        bool Declares(string file) =>
            Regex.IsMatch(File.ReadAllText(file), $@"\b(CONST|VAR|TYPE) ((?!<-)[^;])*\b{name}\b");
        return name != "" && Declares(warning.Span.File) && !WithImports(use.File).Any(Declares);
    }

    private static IEnumerable<string> WithImports(string file) =>
        Regex
            .Matches(File.ReadAllText(file), "IMPORT \"(.*?)\"")
            .SelectMany(import => WithImports(Path.GetFullPath(Path.Combine(file, "..", import.Groups[1].Value))))
            .Prepend(file);

    /// <summary>Null if the search takes too long. A state limit is not enough, since one state can have millions of successors.</summary>
    private static string? Meaning(SourceText program)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(TestTier.Size(60, 10)));
        var options = new VerifyOptions { MaxStates = TestTier.Size(200, 2000), Workers = 1 };
        var report = Verifier.Verify(program, [], options, new Progress<Progress>(), deadline.Token);
        if (deadline.IsCancellationRequested)
            return null;
        return string.Join(
            '\n',
            [
                $"{Planner.ProgramHash(program)} {report.Verdict}",
                .. report.Models.Select(m => $"{m.Name} {m.Verdict} {m.DistinctStates} {m.Violated?.Property}"),
                .. report
                    .Diagnostics.Where(d => !IsTrueCapture(d))
                    .Select(d => d.Code)
                    .Distinct()
                    .Order(StringComparer.Ordinal),
            ]
        );
    }
}
