using Mommie.Api;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>Named conditions and SUM.</summary>
public sealed class NamedConditionTests
{
    // Only `a` ever pays, once, and only `b` receives.
    private const string Bank = """
        PROGRAM Bank
        ROLE Branch B;
        RECORD Paid { Int amount; }
        NODE Branch IN B {
          VAR Int balance <- 2;
          TRANSITION Pay WHERE ME == ORDER(B)[0] @@{ balance <- balance - 1; PUBLISH [ME, ORDER(B)[1], NOONE] Paid(1); @@}
          TRANSITION Take WHEN [_, ME, NOONE] Paid p @@{ balance <- balance + p.amount; @@}
        }

        """;

    private const string Conditions = """
        FUNCTION Bool richest(Branch x) = FORALL y IN B : x.balance >= y.balance;
        FUNCTION Bool poorer(Branch x, Branch y) = x.balance < y.balance;
        FUNCTION Bool hasRicher(Branch y) = EXISTS x IN B : poorer(y, x);
        FUNCTION Bool has(Branch x, Int n) = x.balance == n;
        FUNCTION Bool paid(Branch x) = PUBLISHED [x, _, _] Paid;
        FUNCTION Int total() = SUM(MAP{ x: x.balance | x IN B });

        """;

    [Theory]
    [InlineData("INVARIANT I : FORALL y IN B : richest(y)", Verdict.Refuted)]
    [InlineData("INVARIANT I : EXISTS y IN B : richest(y)", Verdict.Ok)]
    [InlineData("INVARIANT I : FORALL x IN B : hasRicher(x) == !richest(x)", Verdict.Ok)]
    [InlineData("INVARIANT I : FORALL x IN B, y IN B : paid(x) && x != y => poorer(x, y)", Verdict.Ok)]
    [InlineData("INVARIANT I : FORALL x IN B, y IN B : paid(x) && x != y => poorer(y, x)", Verdict.Refuted)]
    [InlineData("INVARIANT I : FORALL n IN B : has(ORDER(B)[0], IF paid(ORDER(B)[0]) THEN 1 ELSE 2)", Verdict.Ok)]
    [InlineData("INVARIANT I : total() IN 3 .. 4", Verdict.Ok)]
    [InlineData("INVARIANT I : total() == 4", Verdict.Refuted)]
    [InlineData("PROPERTY P : EVENTUALLY ALWAYS total() == 4", Verdict.Ok)]
    [InlineData("PROPERTY P : has(ORDER(B)[0], 1) LEADSTO has(ORDER(B)[1], 3)", Verdict.Ok)]
    [InlineData("PROPERTY P : has(ORDER(B)[0], 1) LEADSTO has(ORDER(B)[1], 1)", Verdict.Refuted)]
    [InlineData("INVARIANT I : SUM(SEQ{ 2, 2, -1 }) == 3 && SUM(SEQ{}) == 0 && SUM(MAP{}) == 0", Verdict.Ok)]
    [InlineData("INVARIANT I : SUM(SEQ{ 9223372036854775807, 1, -2 }) > 0", Verdict.Ok)]
    [InlineData("INVARIANT I : SUM(SEQ{ 9223372036854775807, 1 }) != 0", Verdict.Refuted)]
    public void A_call_means_its_body_whatever_names_are_in_scope(string property, Verdict expected) =>
        Assert.Equal(expected, Verification.Verify(Bank + Conditions + property + Model("")).Verdict);

    [Fact]
    public void A_BOUND_can_call_one()
    {
        var text = Bank + Conditions + "INVARIANT I : FORALL x IN B : x.balance < 3" + Model("BOUND total() == 4;");
        Assert.Equal(ModelVerdict.Holds, Verification.Verify(text).Models[0].Verdict);
    }

    [Theory]
    [InlineData("ASSUME total() > 0;", "MOM2214")]
    [InlineData("FUNCTION Int twice() = 2 * total(); ASSUME twice() > 0;", "MOM2214")]
    [InlineData("FUNCTION Bool loop(Branch x) = paid(x) && loop(x); INVARIANT I : FORALL x IN B : loop(x)", "MOM2012")]
    [InlineData("PROPERTY P : LET t = total() : ALWAYS t == 4", "MOM2503")]
    [InlineData("INVARIANT I : SUM({ x.balance | x IN B }) > 0", "MOM2101")]
    public void Misuse_gives_one_error(string declarations, string code)
    {
        var report = Verification.Verify(Bank + Conditions + declarations + Model(""));
        Assert.Equal(code, Assert.Single(report.Diagnostics, d => d.Severity == Severity.Error).Code);
    }

    [Fact]
    public void A_node_cannot_call_one() =>
        Assert.Contains(
            Verification.Verify(Bank.Replace("ME == ORDER(B)[0]", "richest(ME)") + Conditions).Diagnostics,
            d => d.Code == "MOM2214"
        );

    [Fact]
    public void A_FUNCTION_named_SUM_hides_the_built_in_one()
    {
        var text = Bank + "FUNCTION Int SUM(SEQ<Int> s) = 7; INVARIANT I : SUM(SEQ{ 1 }) == 7" + Model("");
        Assert.Equal(Verdict.Ok, Verification.Verify(text).Verdict);
    }

    [Fact]
    public void The_program_hash_covers_only_the_FUNCTIONs_that_nodes_can_call()
    {
        static string? Hash(string text) => Planner.ProgramHash(new("P.mommie", text));
        Assert.Equal(Hash(Bank), Hash(Bank + Conditions));
        Assert.NotEqual(Hash(Bank), Hash(Bank + "FUNCTION Int balance2(Paid p) = p.amount;"));
    }

    private static string Model(string items) => $"\nMODEL m {{ B = {{ a, b }}; {items} }}";
}
