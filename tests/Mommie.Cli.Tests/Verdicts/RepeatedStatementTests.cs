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
    [InlineData("TRANSITION Nag EVERY retry @@{ " + Order + " @@}", Counts, "", "MOM4036")]
    [InlineData("TRANSITION Nag EVERY retry @@{ " + Order + " @@}", Counts, "LOSSES AT MOST 1;", "MOM4036")]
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
    public void Each_repeating_publish_is_reported()
    {
        var client = OnCall + "\nTRANSITION Nag EVERY retry @@{ PUBLISH [ME, S, NOONE] Order(1); @@}";
        Assert.Equal(2, Warnings(client, Counts, "").Count());
    }

    [Fact]
    public void The_warning_names_the_receiver_and_leaves_a_strict_verdict_alone()
    {
        using var scratch = new Scratch();
        var run = Tool.Run("verify", scratch.Write("Shop.mommie", Program(OnCall, Counts, "")), "--strict");
        Assert.Matches("MOM4036: Buy can publish the same Order twice.*Sell fires only for the first", run.Output);
        Assert.Equal(ExitCode.Ok, run.Code);
    }

    [Theory]
    [InlineData("TRUE", "", "MOM4036")]
    [InlineData("TRUE", "LOSSES AT MOST 2;", "MOM4036")]
    [InlineData("TRUE", "LOSSES AT MOST 2; INPUT send AT MOST 2;", "MOM4036")]
    [InlineData("d.bit != bit", "", "")]
    [InlineData("d.bit != bit", "LOSSES AT MOST 2;", "")]
    [InlineData("d.bit != bit", "LOSSES AT MOST 2; INPUT send AT MOST 2;", "")]
    // Without a LINK, a copy of the first item may arrive after the second.
    [InlineData("d.bit != bit", "INPUT send AT MOST 2;", "MOM4028")]
    public void A_retransmission_is_reported_if_its_receiver_takes_it_for_new(string isNew, string items, string code)
    {
        var program = $$"""
            PROGRAM AlternatingBit
            ROLE Sender S;
            ROLE Receiver R;
            DURATION retry;
            RECORD Data { Bool bit; }
            RECORD Ack { Bool bit; }
            NODE Sender IN S {
              VAR Bool bit <- FALSE;
              VAR Bool waiting <- FALSE;
              VAR Int sent <- 0;
              INPUT send();
              TRANSITION Send ON send() WHERE !waiting
              @@{ bit <- !bit; waiting <- TRUE; sent <- sent + 1; PUBLISH [ME, R, NOONE] Data(bit); @@}
              TRANSITION Retransmit WHERE waiting EVERY retry @@{ PUBLISH [ME, R, NOONE] Data(bit); @@}
              TRANSITION Hear WHEN [r R == 1, ME, NOONE] Ack a @@{ IF (a.bit == bit) { waiting <- FALSE; } @@}
            }
            NODE Receiver IN R {
              VAR Bool bit <- FALSE;
              VAR Int received <- 0;
              TRANSITION Receive WHEN [s S == 1, ME, NOONE] Data d
              @@{ IF ({{isNew}}) { bit <- d.bit; received <- received + 1; } PUBLISH [ME, s, NOONE] Ack(d.bit); @@}
            }
            INVARIANT Once : FORALL s IN S, r IN R : r.received <= s.sent
            MODEL m { S = { s1 }; R = { r1 }; {{items}} }
            """;
        var codes = Verification.Verify(program).Diagnostics.Select(d => d.Code);
        Assert.Equal(code, string.Join(' ', codes.Where(found => found is "MOM4028" or "MOM4036")));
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
