using Mommie.Api;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>A statement that is published twice counts once, which is reported if a second use would change its receiver.</summary>
public sealed class RepeatedStatementTests
{
    private const string Order = "PUBLISH [ME, S, NOONE] Order(0);";
    private const string OnCall = "TRANSITION Buy ON buy() @@{ " + Order + " @@}";
    private const string Each = "WHEN [c C == 1, ME, NOONE] Order o ";
    private const string Counts = Each + "@@{ sold <- sold + 1; @@}";
    private const string Quorum = "WHEN [C >= 2, ME, NOONE] Order o @@{ sold <- sold + 1; @@}";

    [Theory]
    [InlineData(OnCall, Counts, "", "MOM4036")]
    [InlineData("INIT @@{ " + Order + Order + " @@}", Counts, "", "MOM4036")]
    [InlineData("INIT @@{ FOREACH (i IN { 1, 2 }) { " + Order + " } @@}", Counts, "", "MOM4036")]
    [InlineData(OnCall, Each + "@@{ sold <- sold + 1; RETIRE [c, ME, NOONE] Order(o.id); @@}", "", "MOM4036")]
    [InlineData(OnCall, Counts, "LOSSES AT MOST 1;", "MOM4036")]
    [InlineData("TRANSITION Each FOR Int i IN { 1, 2 } @@{ " + Order + " @@}", Counts, "", "MOM4036")]
    [InlineData(OnCall, Quorum, "", "MOM4036")]
    [InlineData("TRANSITION Nag EVERY retry @@{ " + Order + " @@}", Counts, "", "MOM4028")]
    public void A_repetition_that_would_matter_is_reported(string client, string shop, string item, string code) =>
        Assert.Equal(code, Assert.Single(Warnings(client, shop, item)).Code);

    [Theory]
    [InlineData("TRANSITION Buy ON buy() @@{ PUBLISH [ME, S, NOONE] Order(n); n <- n + 1; @@}", Counts, "")]
    [InlineData("INIT @@{ FOREACH (i IN { 1, 2 }) { PUBLISH [ME, S, NOONE] Order(i); n <- n + i; } @@}", Counts, "")]
    [InlineData("INIT @@{ " + Order + " PUBLISH [ME, C, NOONE] Order(0); @@}", Counts, "")]
    [InlineData("TRANSITION Late AFTER retry @@{ " + Order + " @@}", Counts, "")]
    [InlineData(OnCall, Each + "@@{ sold <- 1; @@}", "")]
    [InlineData(OnCall, Each + "@@{ sold <- MAX({ sold, o.id + 1 }); @@}", "")]
    [InlineData(OnCall, Each + "WHERE sold < 1 @@{ sold <- sold + 1; @@}", "")]
    [InlineData(OnCall, Quorum, "INPUT buy AT MOST 1 FOR { c2 };")]
    [InlineData(OnCall, Counts, "DUPLICATES AT MOST 1;")]
    public void A_harmless_or_checked_repetition_is_not(string client, string shop, string item) =>
        Assert.Empty(Warnings(client, shop, item));

    [Fact]
    public void The_warning_names_the_receiver_and_leaves_a_strict_verdict_alone()
    {
        using var scratch = new Scratch();
        var run = Tool.Run("verify", scratch.Write("Shop.mommie", Program(OnCall, Counts, "")), "--strict");
        Assert.Matches("MOM4036: Buy can publish the same Order twice.*Sell fires only for the first", run.Output);
        Assert.Equal(ExitCode.Ok, run.Code);
    }

    private static IEnumerable<Diagnostic> Warnings(string client, string shop, string item)
    {
        var report = Verification.Verify(Program(client, shop, item));
        Assert.Equal(ModelVerdict.Holds, Assert.Single(report.Models).Verdict);
        return report.Diagnostics.Where(d => d.Code is "MOM4028" or "MOM4036");
    }

    private static string Program(string client, string shop, string item) =>
        $$"""
            PROGRAM Shop
            ROLE Client C;
            ROLE Seller S;
            DURATION retry;
            RECORD Order { Int id; }
            NODE Client IN C { VAR Int n <- 0; INPUT buy(); {{client}} }
            NODE Seller IN S { VAR Int sold <- 0; TRANSITION Sell {{shop}} }
            INVARIANT Stocked : FORALL s IN S : s.sold < 9
            MODEL m { C = { c1, c2 }; S = { s }; INPUT buy AT MOST 2; {{item}} }
            """;
}
