using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>With default settings, <c>simulate</c> passes nothing that it knows to be wrong or unchecked.</summary>
public sealed class SimulationVerdictTests : IDisposable
{
    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [Integration]
    [InlineData("", "", "W=2,B=2")]
    [InlineData("MODEL a { W = { w1, w2, w3 }; B = { b1 }; } MODEL b { W = { w1 }; B = { b1 }; }", "", "W=3,B=2")]
    [InlineData("ASSUME COUNT(B) == 1;", "W=1", "W=1,B=1")]
    public void A_role_is_as_large_as_in_any_MODEL_and_has_two_members_if_it_may(
        string text,
        string asked,
        string sizes
    )
    {
        string[] members = asked.Length == 0 ? [] : ["--members", asked];
        Assert.Contains($"members: {sizes}\n", Simulate("", "", text, members).Output.ReplaceLineEndings("\n"));
    }

    [Theory]
    [Integration]
    [InlineData("--log-mode=group")]
    [InlineData("--no-invariants")]
    public void An_undefined_body_is_a_violation_whose_trace_replays(string option)
    {
        var trace = scratch.PathOf("bug.jsonl");
        var outcome = Simulate("", "last <- cells[j.key];", "", option, "--trace", trace);
        Assert.True(outcome.Code == ExitCode.Refuted, outcome.Output + outcome.Error);
        Assert.Matches(
            @"error MOM6021: Take at b\d evaluates an undefined expression \(\d+ is not a key",
            outcome.Output
        );
        Assert.Contains("all valid", Tool.Run("replay", scratch.PathOf("Jobs.mommie"), trace).Output);
    }

    [Theory]
    [Integration]
    [InlineData("WHERE cells[j.key] > 0", 3)]
    [InlineData("WHERE j.key IN DOMAIN(cells) && cells[j.key] > 0", 0)]
    public void An_undefined_trigger_is_undecided(string guard, int code)
    {
        var outcome = Simulate(guard, "", "");
        Assert.True((int)outcome.Code == code, outcome.Output + outcome.Error);
        Assert.Equal(code == 3, outcome.Output.Contains("the trigger of Take was undefined", StringComparison.Ordinal));
    }

    [Fact]
    [Integration]
    public void A_claim_that_cannot_be_evaluated_is_undecided_until_the_others_are_selected()
    {
        const string Claim = """
            ROLE Timer T; DURATION pause;
            NODE Timer IN T { DEADLINE due; TRANSITION Set AFTER pause @@{ due <- pause; @@} }
            INVARIANT Stays : FORALL t IN T : OLD(PASSED(t.due)) => PASSED(t.due)
            """;
        var outcome = Simulate("", "", Claim, "--timeout", "pause=1s");
        Assert.Equal(ExitCode.Undecided, outcome.Code);
        Assert.Contains("Stays went unchecked; to accept that, add --check Unused", outcome.Output);
        Assert.Equal(ExitCode.Ok, Simulate("", "", Claim, "--timeout", "pause=1s", "--check", "Unused").Code);
    }

    [Theory]
    [Integration]
    [InlineData("INPUT pay(Int id, Int n); ON pay(id, n) @@{ IF (n IN 1 .. 1000) { owes <- TRUE; } EMIT done(); @@}")]
    [InlineData("INPUT look(); INPUT pay(); ON look() @@{ EMIT done(); @@} ON pay() @@{ owes <- TRUE; @@}")]
    public void Every_input_is_called_and_with_small_integers(string members)
    {
        var program = $$"""
            PROGRAM Debts
            ROLE Client C; ROLE Bank B;
            RECORD Hello { }
            NODE Client IN C { VAR Bool owes <- FALSE; OUTPUT done(); INIT @@{ PUBLISH [ME, B, NOONE] Hello(); @@} {{members}} }
            NODE Bank IN B { WHEN [_, ME, NOONE] Hello @@{ @@} }
            INVARIANT Free : FORALL c IN C : !c.owes
            """;
        var deployment = scratch.Write("lan.deploy", "[Authentication]\nC <-> B : HMAC-SHA256;");

        var outcome = Tool.Run("simulate", scratch.Write("Debts.mommie", program), "--deployment", deployment);

        Assert.True(outcome.Code == ExitCode.Refuted, outcome.Output + outcome.Error);
    }

    private Outcome Simulate(string guard, string body, string rest, params string[] options)
    {
        var program = $$"""
            PROGRAM Jobs
            ROLE Worker W; ROLE Board B;
            RECORD Job { Int key; }
            NODE Worker IN W { INIT @@{ PUBLISH [ME, B, NOONE] Job(3); @@} }
            NODE Board IN B {
              VAR MAP<Int, Int> cells <- MAP{};
              VAR Int last <- 0;
              TRANSITION Take WHEN [w W == 1, ME, NOONE] Job j {{guard}} @@{ {{body}} @@}
            }
            INVARIANT Unused : FORALL b IN B : b.last == 0
            {{rest}}
            """;
        return Tool.Run([
            "simulate",
            scratch.Write("Jobs.mommie", program),
            "--deployment",
            scratch.Write("jobs.deploy", "[Authentication] W -> B : HMAC-SHA256;\n"),
            "--steps",
            "500",
            .. options,
        ]);
    }
}
