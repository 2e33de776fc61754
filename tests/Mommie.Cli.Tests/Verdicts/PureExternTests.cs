using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>A PURE EXTERN is constant along a run, but differs between initial states.</summary>
public sealed class PureExternTests
{
    private static string Shards(string formula) =>
        $$"""
            PROGRAM Shards
            ROLE Store S;
            EXTERN PURE Store owner(Int key);
            EXTERN PURE Bool enabled();
            FUNCTION Store home() = owner(0);
            NODE Store IN S {
              VAR Bool loaded <- FALSE;
              TRANSITION Load WHERE enabled() && ME == owner(0) @@{ loaded <- TRUE; @@}
            }
            PROPERTY P : {{formula}}
            MODEL m { S = { s1, s2 }; }
            """;

    [Theory]
    [InlineData("enabled() => (LET s = owner(0) : EVENTUALLY s.loaded)")]
    [InlineData("FORALL s IN S : s != home() => (ALWAYS !s.loaded)")]
    [InlineData("FORALL s IN S MINUS { owner(0) } : ALWAYS !s.loaded")]
    [InlineData("!enabled() || (EXISTS s IN { home() } : EVENTUALLY s.loaded)")]
    public void What_is_true_for_every_answer_holds(string formula)
    {
        var outcome = Tool.RunWith(Shards(formula), "verify", "-", "--strict");
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output);
    }

    [Theory]
    [InlineData("enabled() => (FORALL s IN S : ALWAYS !s.loaded)")]
    [InlineData("enabled() => (LET s = owner(1) : EVENTUALLY s.loaded)")]
    [InlineData("FORALL s IN { owner(0) } MINUS { owner(1) } : ALWAYS !s.loaded")]
    [InlineData("EVENTUALLY home() == owner(1)")]
    public void What_is_false_for_one_answer_is_violated_by_a_run_that_replays(string formula)
    {
        using var scratch = new Scratch();
        var program = scratch.Write("Shards.mommie", Shards(formula));
        var trace = scratch.PathOf("run.jsonl");
        Assert.Contains("P is violated", Tool.Run("verify", program, "--trace", trace).Output);
        Assert.Contains("P is violated", Tool.Run("verify", program, "--simulate", "200").Output);
        Assert.DoesNotContain("MOM41", Tool.Run("replay", program, trace).Output);
    }
}
