using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>What a user sees of TAIL, MINUS on maps and the order on principals.</summary>
public sealed class SmallFormTests : IDisposable
{
    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    private string Verify(string claim, ExitCode expected)
    {
        var program = scratch.Write(
            "Forms.mommie",
            $$"""
            PROGRAM Forms
            ROLE A P;
            ROLE B Q;
            NODE A IN P {
              VAR SEQ<Int> s <- SEQ{ 1, 2 };
              VAR MAP<Int, Int> m <- MAP{ 1: 1, 2: 2 };
              VAR Bool moved <- FALSE;
              TRANSITION Move WHERE !moved @@{ moved <- TRUE; @@}
            }
            MODEL two { P = { b, a }; Q = { x }; }
            INVARIANT I : FORALL p IN P, q IN P : {{claim}}
            """
        );
        var outcome = Tool.Run("verify", program);
        Assert.Equal(expected, outcome.Code);
        return outcome.Output + outcome.Error;
    }

    [Theory]
    [InlineData("TAIL(p.s) == p.s")]
    [InlineData("p.m MINUS {1} == p.m")]
    [InlineData("p.m MINUS DOMAIN(q.m MINUS {1}) == p.m")]
    [InlineData("p <= q")]
    public void A_counterexample_shows_the_formula_as_written(string claim) =>
        Assert.Contains($"`{claim}` is false", Verify(claim, ExitCode.Refuted));

    [Fact]
    public void The_cost_of_a_MINUS_on_a_map_is_explained_as_written()
    {
        var program = scratch.Write(
            "Forms.mommie",
            """
            PROGRAM Forms
            ROLE A P;
            NODE A IN P {
              VAR MAP<Int, Int> m <- MAP{};
              INPUT put(Int k);
              TRANSITION Put ON put(k) @@{ m[k] <- k; m <- m MINUS { k - 1 } MINUS { k + 1 }; @@}
            }
            """
        );
        var explained = Tool.Run("generate", program, "--explain").Output;
        Assert.Matches(@"m MINUS \{k - 1\} +SCAN.*visits m", explained);
        Assert.DoesNotContain("minus ", explained);
    }

    [Fact]
    public void Comparing_principals_turns_their_symmetry_off() =>
        Assert.All(["p < q => (p.moved => q.moved)", "p < q => (q.moved => p.moved)"], claim =>
            Verify(claim, ExitCode.Refuted)
        );

    [Fact]
    public void An_undefined_set_is_an_error_although_the_map_is_empty() =>
        Assert.Contains("MOM4009", Verify("(p.m MINUS { 1, 2 }) MINUS { p.s[2] } == MAP{}", ExitCode.Refuted));

    [Theory]
    [InlineData("Tail(p.s) == p.s", "TAIL")]
    [InlineData("Head(p.s) == 1", "TAIL(s)")]
    [InlineData("p.s.tail == p.s", "TAIL(s)")]
    [InlineData("p.s.tail() == p.s", "TAIL(s)")]
    [InlineData("p.s MINUS { 1 } == p.s", "TAIL(s)")]
    [InlineData("p.m - 1 == 0", "m MINUS { k }")]
    [InlineData("p.m.remove(1) == p.m", "m MINUS { k }")]
    [InlineData("delete(p.m, 1) == p.m", "m MINUS { k }")]
    [InlineData("p.m MINUS q.m == p.m", "m MINUS DOMAIN(other)")]
    [InlineData("p.m MINUS { TRUE } == p.m", "without the keys in the set S")]
    [InlineData("rank(p) < rank(q)", "p < q")]
    [InlineData("p - q < 0", "p < q")]
    [InlineData("(TRUE, p) < (TRUE, q)", "a principal of one role")]
    [InlineData("p.s[1 .. 2] == p.s", "TAIL(s)")]
    [InlineData("MIN(P) == 0", "LEAST p IN S BY p")]
    [InlineData("FORALL r IN Q : p < r", "Only the principals of one role are ordered")]
    public void A_foreign_form_is_told_ours(string claim, string ours) =>
        Assert.Contains(ours, Verify(claim, ExitCode.Input).Split("fix:")[1]);
}
