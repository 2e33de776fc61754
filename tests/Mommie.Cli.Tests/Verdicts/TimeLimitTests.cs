using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary><c>verify --time-limit</c> ends a search wherever it is.</summary>
public sealed class TimeLimitTests
{
    private static Outcome Verify(string program, string limit) =>
        Tool.RunWith(program, "verify", "-", "--time-limit", limit);

    [Fact]
    public void The_time_limit_ends_a_search_that_has_no_end()
    {
        const string Endless = """
            PROGRAM Endless
            ROLE Clock C;
            NODE Clock IN C { VAR Int n <- 0; TRANSITION Tick REPEATS @@{ n <- n + 1; @@} }
            INVARIANT Rises : FORALL c IN C : c.n >= 0
            MODEL m { C = { c1, c2 }; }
            """;

        var outcome = Verify(Endless, "1s");

        Assert.Equal(ExitCode.Undecided, outcome.Code);
        Assert.Matches("m +undecided: the time limit was reached", outcome.Output);
        Assert.DoesNotContain("interrupted", outcome.Output);
    }

    private const string Costly = "EXISTS a IN 1 .. 100000 : EXISTS b IN 1 .. 100000 : a + b < x";
    private const string Trivial = "INVARIANT I : FORALL n IN N : n.x >= 0";

    private static string Looping(string transition, string claim) =>
        $$"""
            PROGRAM Looping
            ROLE Node N;
            NODE Node IN N { VAR Int x <- 0; TRANSITION Step {{transition}} }
            {{claim}}
            MODEL m { N = { n1 }; }
            """;

    [Theory, Integration]
    [InlineData($"WHERE {Costly}", Trivial)]
    [InlineData("FOR Int a IN 1 .. 100000 FOR Int b IN 1 .. 100000 FOR Int c IN 1 .. x", Trivial)]
    [InlineData("@@{ FOREACH (a IN 1 .. 100000) { FOREACH (b IN 1 .. 100000) { x <- 1; } } @@}", Trivial)]
    [InlineData("", $"INVARIANT I : FORALL n IN N : LET x = n.x : !({Costly})")]
    [InlineData("", $"PROPERTY P : FORALL n IN N : EVENTUALLY (LET x = n.x : {Costly})")]
    public void The_time_limit_ends_an_evaluation_that_takes_hours(string transition, string claim) =>
        Assert.Matches("m +undecided: .*the time limit was reached", Verify(Looping(transition, claim), "1s").Output);

    // The search never runs the body. Only the explanation asks whether its condition is constant.
    [Fact, Integration]
    public void A_violation_is_reported_if_the_time_limit_ends_its_explanation()
    {
        var program = Looping(
            $"WHERE x > 0 @@{{ IF ({Costly.Replace("< x", "< 0")}) {{ x <- 2; }} @@}}",
            "PROPERTY P : FORALL n IN N : EVENTUALLY n.x == 2"
        );

        var outcome = Verify(program, "15s");

        Assert.Equal(ExitCode.Refuted, outcome.Code);
        Assert.DoesNotContain("stuck", outcome.Output);
    }
}
