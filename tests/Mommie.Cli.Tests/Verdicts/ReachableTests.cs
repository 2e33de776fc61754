using System.Text.Json.Nodes;
using Mommie.Api;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>REACHABLE, from the source text to a replayed witness.</summary>
public sealed class ReachableTests
{
    // No invariant reads `count`, so only the search for a REACHABLE keeps it.
    private const string Counter = """
        PROGRAM Counter
        ROLE Peer P;
        RECORD Tick { Int n; }
        NODE Peer IN P {
          VAR Int count <- 0;
          INPUT step();
          TRANSITION Step ON step() @@{ count <- count + 1; PUBLISH [ME, P, NOONE] Tick(count); @@}
        }
        INVARIANT Trivial : TRUE
        MODEL m { P = { a, b }; INPUT step AT MOST 2; }

        """;

    private const string Two = "REACHABLE Two : EXISTS p IN P : p.count == 2\n";
    private const string Three = "REACHABLE Three : EXISTS p IN P : p.count == 3\n";

    [Theory]
    [InlineData("FORALL p IN P : p.count == 0", 0)]
    [InlineData("EXISTS p IN P : p.count == 2", 2)]
    [InlineData("SUM(MAP{ p: p.count | p IN P }) == 4", 4)]
    [InlineData("PUBLISHED [P >= 2, _, _] Tick(1)", 2)]
    public void The_witness_is_a_shortest_run(string condition, int firings)
    {
        var report = Verification.Verify($"{Counter}REACHABLE Goal : {condition}");
        Assert.Equal(Verdict.Ok, report.Verdict);
        Assert.Equal(firings, Assert.Single(report.Models[0].Reachable).Witness?.TraceLength);
    }

    [Fact]
    public void It_changes_neither_the_counts_nor_the_program_hash()
    {
        Assert.Equal(
            Verification.Verify(Counter).Models[0].DistinctStates,
            Verification.Verify(Counter + Two).Models[0].DistinctStates
        );
        Assert.Equal(Planner.ProgramHash(new("P", Counter)), Planner.ProgramHash(new("P", Counter + Two)));
    }

    [Fact]
    public void An_unreachable_one_fails()
    {
        var run = Tool.RunWith(Counter + Two + Three, "verify", "-");
        Assert.Equal(ExitCode.Refuted, run.Code);
        Assert.Matches(@"Two +reached +m +2\s+Three +unreachable", run.Output);
        Assert.Contains("MOM4024: no run of MODEL m reaches Three", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void An_incomplete_search_leaves_it_undecided()
    {
        var run = Tool.RunWith(Counter + Three, "verify", "-", "--max-states", "3", "--format", "json");
        Assert.Equal(ExitCode.Undecided, run.Code);
        Assert.Equal("undecided", (string?)JsonNode.Parse(run.Output)!["models"]![0]!["reachable"]![0]!["verdict"]);
    }

    [Fact]
    public void The_gate_neither_records_nor_passes_an_unreachable_one()
    {
        using var scratch = new Scratch();
        var directory = Path.GetDirectoryName(scratch.Write("Counter.mommie", Counter))!;
        Assert.Equal(ExitCode.Ok, Tool.Run("gate", directory, "--update").Code);
        scratch.Write("Counter.mommie", Counter + Three);
        Assert.Equal(ExitCode.Refuted, Tool.Run("gate", directory, "--update").Code);
        var run = Tool.Run("gate", directory);
        Assert.Equal(ExitCode.Refuted, run.Code);
        Assert.Contains("MOM4024", run.Output + run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void In_lower_case_it_gets_one_error_that_names_the_cause()
    {
        var report = Verification.Verify(Counter + Two.Replace("REACHABLE", "reachable"));
        var error = Assert.Single(report.Diagnostics, d => d.Severity == Severity.Error);
        Assert.Equal("Write keywords in capitals.", error.Mend);
    }

    [Fact]
    public void CHECK_selects_it()
    {
        var report = Verification.Verify(Counter.Replace("AT MOST 2;", "AT MOST 2; CHECK Two;") + Two + Three);
        Assert.Equal(Verdict.Undecided, report.Verdict);
        Assert.Equal("Two", Assert.Single(report.Models[0].Reachable).Name);
        Assert.Contains(report.Diagnostics, d => d.Code == "MOM4013" && d.Message.Contains("Three"));
    }

    [Fact]
    public void An_undefined_condition_is_an_evaluation_error_that_replays()
    {
        var text = Counter + "REACHABLE Odd : EXISTS p IN P : 1 / (p.count - 1) == 5";
        var violation = Verification.Verify(text).Models[0].Violated;
        Assert.Equal("MOM4009", violation?.Code);
        Assert.True(Traces.Replay(new("P.mommie", text), new("t.jsonl", violation!.Recorded)).Accepted);
    }

    [Fact]
    public void A_witness_is_saved_and_replays_only_against_its_condition()
    {
        using var scratch = new Scratch();
        var program = scratch.Write("Counter.mommie", Counter + Two);
        var directory = Path.GetDirectoryName(program)!;
        Assert.Equal(ExitCode.Ok, Tool.Run("verify", program, "--trace", directory, "--html", directory).Code);
        var stem = Path.Combine(directory, "Counter-m-Two");
        Assert.Contains("Two is reached", File.ReadAllText(stem + ".html"), StringComparison.Ordinal);
        var trace = new SourceText("t.jsonl", File.ReadAllText(stem + ".jsonl"));
        Assert.True(Traces.Replay(new(program, Counter + Two), trace).Accepted);
        Assert.False(Traces.Replay(new(program, Counter + Three.Replace("Three", "Two")), trace).Accepted);
        Assert.False(Traces.Replay(new(program, Counter), trace).Accepted);
    }

    [Theory]
    [InlineData("INVARIANT I : TRUE || PUBLISHED [_, _, _] Tick\n" + Two, 1)]
    [InlineData("INVARIANT I : !PUBLISHED [_, _, _] Tick REACHABLE {{ WHERE REACHABLE.n > 2; }}", 0)]
    [InlineData("FUNCTION Bool REACHABLE() = TRUE; INVARIANT I : REACHABLE()", 0)]
    public void The_word_is_contextual(string declarations, int reachables)
    {
        var report = Verification.Verify(Counter + declarations);
        Assert.Equal((Verdict.Ok, reachables), (report.Verdict, report.Models[0].Reachable.Count));
    }
}
