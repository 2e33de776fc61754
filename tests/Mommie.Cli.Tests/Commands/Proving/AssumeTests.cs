using System.Text.Json.Nodes;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Proving;

/// <summary><c>prove --assume</c>.</summary>
public sealed class AssumeTests : IDisposable
{
    /// <summary>Small holds only if <c>fix</c> is set, and Overshoot fires only if it is not.</summary>
    internal const string Counter = """
        PROGRAM Counter
        ROLE Peer P;
        CONST Bool fix;
        CONST Int f;
        FAULTS { P CRASH AT MOST f; }
        RECORD Done { }
        NODE Peer IN P {
          VAR Int n <- 0;
          VAR Bool heard <- FALSE;
          TRANSITION Step WHERE n == 0 @@{ n <- 1; PUBLISH [ME, P, NOONE] Done(); @@}
          TRANSITION Hear WHEN [P >= 1, ME, NOONE] Done @@{ heard <- TRUE; @@}
          TRANSITION Overshoot WHERE n == 1 && !fix @@{ n <- 2; @@}
        }
        INVARIANT Small : FORALL p IN P : p.n <= 1
        MODEL bug { P = { p1 }; fix = FALSE; f = 0; }
        MODEL fixed = bug WITH { fix = TRUE; }
        EXPECT VIOLATED Small IN bug;

        """;

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    private string Prove(ExitCode expected, string program, params string[] options)
    {
        var terminal = new Terminal { Variable = name => name == "XDG_CACHE_HOME" ? scratch.PathOf("cache") : null };
        var outcome = Tool.RunIn(
            terminal,
            ["prove", scratch.Write("Counter.mommie", program), "--workers", "1", "--time-limit", "30s", .. options]
        );
        Assert.True(outcome.Code == expected, outcome.Output + outcome.Error);
        return outcome.Output + outcome.Error;
    }

    [Fact]
    public void A_conditional_proof_names_its_assumption_in_the_report_and_in_its_files()
    {
        Prove(ExitCode.Refuted, Counter);
        var output = Prove(ExitCode.Ok, Counter, "--assume", " fix ", "--proofs", scratch.PathOf("out"));
        Assert.Contains("proved for every size, given `fix`", output);
        Assert.Contains("fix (assumed)", output);
        Assert.Contains("Counter: ok for Small, (no errors), given `fix`", output);
        Assert.Contains("info MOM3205: Peer.Overshoot can never fire, at any size, given `fix`", output);
        Assert.Contains("; ==== INVARIANT Small, given `fix`", Written("invariants.smt2"));
        Assert.Contains("; Only given: fix\n", Written("invariants.lemmas"));

        string Written(string name) => File.ReadAllText(scratch.PathOf("out", "Counter", name));
    }

    [Fact]
    public void JSON_and_SARIF_name_the_assumptions()
    {
        var json = JsonNode.Parse(
            Prove(ExitCode.Ok, Counter, "--assume", "fix", "--assume", "f>=0", "--format", "json")
        )!;
        Assert.Equal(["fix", "f >= 0"], json["invariants"]![0]!["assumed"]!.AsArray().Select(text => (string?)text));
        Assert.Contains(
            "Small is proved only given",
            Prove(ExitCode.Ok, Counter, "--assume", "fix", "--format", "sarif")
        );
    }

    [Theory]
    [InlineData("fix && !fix", "MOM3204")]
    [InlineData("f < 0", "MOM3204")]
    [InlineData("f == 1", "MOM3204")]
    [InlineData("COUNT(P) > 100", "MOM3204")]
    [InlineData("EXISTS p IN P : p.n > 0", "MOM2")]
    [InlineData("f", "MOM2")]
    [InlineData("fix &&", "MOM1")]
    [InlineData("fix && term < guard", "MOM8001")]
    [InlineData("term <= guard", "MOM8001")]
    public void A_bad_assumption_is_an_error_in_the_option(string assumption, string code)
    {
        var program =
            Counter.Replace("P >= 1", "P >= 1 - f", StringComparison.Ordinal)
            + "DURATION term;\nDURATION guard;\nASSUME COUNT(P) < 50;\n";
        var output = Prove(ExitCode.Input, program, "--assume", assumption);
        Assert.Matches($@"--assume '.*'\(1,[\d,]+\): error {code}", output);
    }

    [Fact]
    public void Nothing_is_proved_if_the_programs_own_ASSUME_empties_a_quorum()
    {
        var program = Counter.Replace("P >= 1", "P >= f", StringComparison.Ordinal) + "ASSUME f == 0;\n";
        var output = Prove(ExitCode.Input, program);
        Assert.Contains("error MOM3204", output);
        Assert.DoesNotContain("proved for every size", output);
    }

    [Fact]
    public void Nothing_is_proved_if_no_instance_of_an_assumption_is_found()
    {
        var output = Prove(ExitCode.Undecided, Counter, "--assume", "fix", "--assume", "f * f == 1000000");
        Assert.Contains("warning MOM3204: nothing is proved", output);
        Assert.DoesNotContain("proved for every size", output);
    }

    [Fact]
    public void A_counterexample_satisfies_the_assumption()
    {
        var output = Prove(ExitCode.Refuted, Counter, "--assume", "f == 2");
        Assert.Contains("f = 2;", output);
    }

    [Fact]
    public void A_MODEL_that_contradicts_the_assumption_neither_refutes_nor_checks_a_PROPERTY()
    {
        const string Rests = "PROPERTY Rests : FORALL p IN P : p.n == 2 LEADSTO p.n == 0\n";
        var program = Counter + Rests + "MODEL live = bug WITH { CHECK Rests; }\n";
        Prove(ExitCode.Ok, program, "--assume", "fix");
        var alone = program.Replace("fix = TRUE;", "fix = TRUE; CHECK Small;", StringComparison.Ordinal);
        Assert.Contains(
            "no MODEL that satisfies the assumptions checks it",
            Prove(ExitCode.Undecided, alone, "--assume", "fix")
        );
    }

    [Fact]
    public void A_transition_that_fires_in_no_MODEL_still_leaves_the_program_undecided()
    {
        var program = Counter.Replace(
            "heard <- TRUE; @@}",
            "heard <- TRUE; @@}\nTRANSITION Odd WHERE fix && !fix @@{ n <- 0; @@}",
            StringComparison.Ordinal
        );
        Assert.Contains("warning MOM3205: Peer.Odd", Prove(ExitCode.Undecided, program, "--assume", "fix"));
    }

    [Fact]
    public void A_conditional_run_leaves_nothing_behind_that_proves_the_plain_claim()
    {
        scratch.Write("Counter.proof", "PROOF OF Counter\nLEMMA Small\n");
        Prove(ExitCode.Ok, Counter, "--assume", "fix");
        Assert.False(File.Exists(scratch.PathOf("Counter.uses")));
        Assert.Contains("unchanged", Prove(ExitCode.Ok, Counter, "--assume", "fix"));
        Prove(ExitCode.Refuted, Counter);
    }
}
