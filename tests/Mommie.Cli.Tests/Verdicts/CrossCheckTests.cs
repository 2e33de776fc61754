using System.Text.Json;
using Mommie.Api;
using Mommie.Checking;
using Mommie.Cli.Rendering;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

public sealed class CrossCheckTests
{
    private const string Safe = "INVARIANT P : FORALL t IN T : t.total <= 2";
    private const string Live = "PROPERTY P : FORALL t IN T : EVENTUALLY t.total == 2";

    private static string Tally(string property, int step = 1) =>
        $$"""
            PROGRAM Tally
            ROLE Sender S;
            ROLE Teller T;
            RECORD Ping { }
            NODE Sender IN S { INIT @@{ PUBLISH [ME, T, NOONE] Ping(); @@} }
            NODE Teller IN T {
              VAR Int total <- 0;
              TRANSITION Add WHEN [s S == 1, ME, NOONE] Ping p @@{ total <- total + {{step}}; @@}
            }
            {{property}}
            MODEL m { S = { s1, s2 }; T = { t1 }; }
            """;

    private static Outcome CrossCheck(string program, params string[] options) =>
        Tool.RunWith(program, ["verify", "-", "--cross-check", .. options]);

    private static JsonElement Json(string program, params string[] options) =>
        JsonSerializer
            .Deserialize<JsonElement>(CrossCheck(program, ["--format", "json", .. options]).Output)
            .GetProperty("models")[0]
            .GetProperty("crossCheck");

    // The first search gets a correct program, as if a reduction had hidden the faulty step.
    private static VerifyReport VerifyUnsoundly(SourceText faulty, string correct)
    {
        var program = Load.program(new SourceText(faulty.Path, correct)).Program!.Value;
        return Verifier.VerifyWith(
            (options, _, _) => Checker.check(options, program, program.Models.Head),
            faulty,
            [],
            new VerifyOptions { CrossCheck = true, Workers = 1 },
            new Progress<Api.Progress>(),
            CancellationToken.None
        );
    }

    [Theory]
    [InlineData(Safe)]
    [InlineData(Live)]
    public void A_hidden_violation_is_reported_with_a_run_that_replays(string property)
    {
        using var scratch = new Scratch();
        var text = Tally(property, step: 3);
        var path = scratch.Write("Tally.mommie", text);
        var report = VerifyUnsoundly(new SourceText(path, text), Tally(property));
        Assert.Equal(ExitCode.Refuted, ExitCodes.Of(report.Verdict));

        var output = new StringWriter();
        var terminal = new Terminal { Output = output };
        Renderers.Of("text", terminal, new Mommie.Tooling.Input.Files(terminal.Input)).Verification(report);
        Assert.Contains("P is violated in MODEL m", output.ToString());
        Assert.Contains("warning MOM4022: the checker has a bug", output.ToString());
        Assert.Contains("contradicts the reduced search", output.ToString());

        var trace = scratch.Write("run.jsonl", report.Models[0].Violated!.Recorded);
        Assert.DoesNotContain("MOM41", Tool.Run("replay", path, trace).Output);
    }

    [Fact]
    public void A_small_model_is_confirmed_with_everything_off()
    {
        var outcome = CrossCheck(Tally(Live));
        Assert.Equal(ExitCode.Ok, outcome.Code);
        Assert.Contains("confirmed with all reductions off (at most 250,000 states per search)", outcome.Output);
        Assert.Matches(@"safety, all reductions off: exhausted, \d+ states, depth 6", outcome.Output);
        Assert.Contains("P, all reductions off: exhausted", outcome.Output);
        Assert.True(Json(Tally(Live)).GetProperty("exhausted").GetBoolean());
    }

    [Fact]
    public void Over_budget_each_reduction_is_turned_off_alone()
    {
        var outcome = CrossCheck(Tally(Safe), "--cross-check-states", "12");
        Assert.Equal(ExitCode.Ok, outcome.Code);
        Assert.Contains("incomplete, no violation found (at most 12 states per search", outcome.Output);
        Assert.Contains("safety, symmetry off: exhausted", outcome.Output);
        Assert.DoesNotContain("lies off", outcome.Output);

        var json = Json(Tally(Safe), "--cross-check-states", "12");
        Assert.False(json.GetProperty("exhausted").GetBoolean());
        var first = json.GetProperty("searches")[0];
        Assert.Equal("incomplete", first.GetProperty("outcome").GetString());
        Assert.Equal(Verifier.Reductions.Count, first.GetProperty("off").GetArrayLength());
        Assert.InRange(first.GetProperty("depth").GetInt32(), 1, 6);
    }

    [Fact]
    public void A_violation_of_the_first_search_is_no_bug_of_the_checker()
    {
        var outcome = CrossCheck(Tally(Safe, step: 3));
        Assert.Equal(ExitCode.Refuted, outcome.Code);
        Assert.Contains("skipped", outcome.Output);
        Assert.DoesNotContain("MOM4022", outcome.Output);
    }

    [Fact]
    public void An_error_on_a_lie_that_only_deliver_off_examines_is_excused()
    {
        const string Program = """
            PROGRAM Shares
            ROLE Holder H;
            ROLE Clerk C;
            FAULTS { H BYZANTINE AT MOST 1; }
            DURATION grace;
            RECORD Share { Int parts; }
            NODE Holder IN H { INIT @@{ PUBLISH [ME, C, NOONE] Share(1); @@} }
            NODE Clerk IN C {
              VAR Bool split <- FALSE;
              TRANSITION Split WHEN [H >= 2, ME, NOONE] Share s {{ WHERE 6 / s.parts > 0; }}
              UNLESS [H >= 3, ME, NOONE] Share(1) WITHIN grace @@{ split <- TRUE; @@}
            }
            INVARIANT Any : FORALL c IN C : c.split || !c.split
            MODEL m { H = { h1, h2 }; C = { c1 }; }
            """;
        var outcome = CrossCheck(Program);
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output);
        Assert.Contains("examines only with deliver off", outcome.Output);
    }

    [Theory]
    [InlineData("--cross-check-states 5")]
    [InlineData("--cross-check --cross-check-states 0")]
    [InlineData("--cross-check --simulate 5")]
    [InlineData("--cross-check --no-models")]
    public void Options_that_make_no_sense_are_refused(string options) =>
        Assert.Equal(2, (int)Tool.RunWith(Tally(Safe), ["verify", "-", .. options.Split(' ')]).Code);
}
