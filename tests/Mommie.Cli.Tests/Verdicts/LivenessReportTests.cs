using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>How a liveness counterexample reads.</summary>
public sealed class LivenessReportTests
{
    // Take needs both servers, and one may crash. Abort sorts first and never fires either, but the property does not read it.
    private const string Program = """
        PROGRAM Calls
        ROLE Client C;
        ROLE Server S;
        FAULTS { S CRASH; }
        RECORD Ask { }
        RECORD Answer { }
        NODE Client IN C {
          VAR Bool asked <- FALSE;
          VAR Bool done <- FALSE;
          VAR Bool aborted <- FALSE;
          INPUT go();
          TRANSITION Go ON go() @@{ asked <- TRUE; PUBLISH [ME, S, NOONE] Ask(); @@}
          TRANSITION Abort WHERE done && !aborted @@{ aborted <- TRUE; @@}
          TRANSITION Take WHEN [S >= 2, ME, NOONE] Answer @@{ done <- TRUE; @@}
        }
        NODE Server IN S {
          TRANSITION Serve WHEN [c C == 1, ME, NOONE] Ask @@{ PUBLISH [ME, c, NOONE] Answer(); @@}
        }
        PROPERTY Answered : FORALL c IN C : c.asked LEADSTO c.done
        MODEL m { C = { c1 }; S = { s1, s2 }; }
        """;

    [Theory]
    [InlineData("WHERE !PASSED(a)", "", "ALWAYS EVENTUALLY PASSED(r.a)")]
    [InlineData("WHERE PASSED(a)", "FAIR t", "EVENTUALLY ALWAYS PASSED(r.a)")]
    public void A_transition_that_sets_a_deadline_in_the_cycle_is_not_blamed(string guard, string fair, string claim)
    {
        var program = $$"""
            PROGRAM Renewing
            ROLE N R; DURATION s; DURATION t;
            NODE N IN R { DEADLINE a; INIT @@{ a <- s; @@}
              TRANSITION Renew {{guard}} EVERY t @@{ a <- s; @@} }
            PROPERTY P {{fair}} : FORALL r IN R : {{claim}}
            MODEL m { R = {r1}; }
            """;
        using var scratch = new Scratch();
        var run = Tool.Run("verify", scratch.Write("Renewing.mommie", program));
        Assert.Equal(ExitCode.Refuted, run.Code);
        Assert.Contains("r1: Renew", run.Output);
        Assert.DoesNotContain("Renew never fires", run.Output + run.Error);
    }

    [Fact]
    public void It_leads_with_its_cause_and_counts_the_states_of_its_search()
    {
        using var scratch = new Scratch();
        var run = Tool.Run("verify", scratch.Write("Calls.mommie", Program), "--verbose");
        Assert.Equal(ExitCode.Refuted, run.Code);
        Assert.Matches(@"stuck: s\d.Serve never fires: s\d has crashed", run.Output + run.Error);
        Assert.Matches(
            @"c1.Take never fires: WHEN \[S >= 2, ME, NOONE\] Answer has 1 of 2 issuers: s\d",
            run.Output + run.Error
        );
        Assert.Matches(@"(?s)Answered is violated +(\d+) +- +- .*liveness search: \1 states", run.Output);
    }
}
