using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

public sealed class ShortCounterexampleTests
{
    private const string Forged = """
        PROGRAM Forged
        ROLE Client C;
        ROLE Server S;
        FAULTS { S BYZANTINE AT MOST 1; }
        RECORD Ask { Bool b; }
        RECORD Reply { Bool b; }
        NODE Client IN C {
          VAR Bool asked <- FALSE;
          VAR Bool done <- FALSE;
          INPUT go(Bool b);
          TRANSITION Go ON go(b) WHERE b && !asked @@{ asked <- TRUE; PUBLISH [ME, S, NOONE] Ask(b); @@}
          TRANSITION Take WHEN [q S >= 2, ME, NOONE] Reply r @@{ done <- TRUE; @@}
        }
        NODE Server IN S {
          VAR SET<Bool> seen <- {};
          TRANSITION Serve WHEN [c C == 1, ME, NOONE] Ask a WHERE seen == {} @@{ seen <- seen UNION { a.b }; PUBLISH [ME, c, NOONE] Reply(a.b); @@}
        }
        INVARIANT Both : FORALL c IN C : c.done => COUNT(HONEST(S)) == 2
        MODEL m { C = { c1 }; S = { s1, s2 }; }
        """;

    [Fact]
    public void A_step_has_one_line_and_details_only_for_lies_and_for_what_the_claim_reads() =>
        Assert.Contains(
            """
              the run, 3 steps (details: --verbose):
                     fields    Ask(b), Reply(b)
                0. the start, Byzantine = {s1}
                1. c1: Go(b = TRUE); asked: FALSE -> TRUE; publishes Ask(TRUE) to s1, s2
                2. s2: Serve on Ask(TRUE) from c1; seen: {} -> {TRUE}; publishes Reply(TRUE) to c1
                3. c1: Take on Reply(TRUE) from s2
                     lie       Reply(TRUE) from s1
                     changes   c1.done: FALSE -> TRUE
              at the end: c1.done = TRUE
            """,
            Tool.RunWith(Forged, "verify", "-").Output
        );

    [Theory]
    [InlineData("ON lend(to) ANDWHEN [by M == 1, ME, NOONE] Leave")]
    [InlineData("WHEN [by M == 1, ME, NOONE] Leave FOR Member to IN M")]
    public void A_chosen_value_is_shown_even_if_it_is_also_an_issuer(string trigger)
    {
        var program = $$"""
            PROGRAM Loans
            ROLE Member M;
            ROLE Desk D;
            RECORD Leave { }
            NODE Member IN M { INIT @@{ PUBLISH [ME, D, NOONE] Leave(); @@} }
            NODE Desk IN D {
              VAR Bool circular <- FALSE;
              INPUT lend(Member to);
              TRANSITION Lend {{trigger}} @@{ circular <- to == by; @@}
            }
            INVARIANT Straight : FORALL d IN D : !d.circular
            MODEL m { M = { m1 }; D = { d1 }; }
            """;

        Assert.Contains("d1: Lend(to = m1) on Leave() from m1", Tool.RunWith(program, "verify", "-").Output);
    }

    [Fact]
    public void A_lost_reply_and_an_ignored_request_are_told_as_such()
    {
        const string Program = """
            PROGRAM Again
            ROLE Client C;
            ROLE Server S;
            FAULTS { C RESTART; }
            RECORD Ask { }
            RECORD Busy { }
            RECORD Reply { }
            LINK Ask;
            LINK Busy, Reply;
            NODE Client IN C {
              VAR Bool done <- FALSE;
              INIT @@{ PUBLISH [ME, S, NOONE] Ask(); @@}
              TRANSITION Take WHEN [_, ME, NOONE] Reply @@{ done <- TRUE; @@}
            }
            NODE Server IN S {
              VAR Bool served <- FALSE;
              TRANSITION Serve WHEN [c C == 1, ME, NOONE] Ask
              @@{ IF (!served) { served <- TRUE; PUBLISH [ME, c, NOONE] Reply(); } @@}
            }
            PROPERTY Ends : FORALL c IN C : EVENTUALLY c.done
            MODEL m { C = { c1 }; S = { s1 }; }
            """;

        var output = Tool.RunWith(Program, "verify", "-").Output;

        Assert.Contains("; queue from s1: SEQ{Reply()} -> SEQ{}", output);
        Assert.Contains("s1: Serve on Ask() from c1; has no effect", output);
    }

    [Fact]
    public void Verbose_has_every_detail_in_verify_and_in_trace()
    {
        using var scratch = new Scratch();
        var (program, trace) = (scratch.Write("Forged.mommie", Forged), scratch.PathOf("run.jsonl"));
        const string Detail = "uses      [c1, {s2}, NOONE] Ask(TRUE)";

        Assert.Contains(Detail, Tool.Run("verify", program, "--verbose", "--trace", trace).Output);
        Assert.Contains(Detail, Tool.Run("trace", trace, "--verbose").Output);
        Assert.DoesNotContain(Detail, Tool.Run("trace", trace).Output);
    }

    // Any number of calls of noise may come before the one of jam, which alone breaks the property.
    [Theory]
    [InlineData("1")]
    [InlineData("2")]
    [InlineData("3")]
    public void The_counterexample_of_a_walk_keeps_only_the_steps_that_break_the_property(string seed)
    {
        const string Program = """
            PROGRAM Jam
            ROLE Node N;
            NODE Node IN N {
              VAR Int heard <- 0;
              VAR Bool jammed <- FALSE;
              VAR Bool done <- FALSE;
              INPUT noise();
              INPUT jam();
              TRANSITION Noise ON noise() WHERE !done @@{ heard <- heard + 1; @@}
              TRANSITION Jam ON jam() WHERE heard >= 2 && !done @@{ jammed <- TRUE; @@}
              TRANSITION Finish WHERE heard >= 0 && !jammed && !done @@{ done <- TRUE; @@}
            }
            PROPERTY Ends : FORALL n IN N : EVENTUALLY n.done
            MODEL m { N = { a }; INPUT noise AT MOST 30; INPUT jam AT MOST 30; }
            """;

        var run = Tool.RunWith(Program, "verify", "-", "--simulate", "500", "--seed", seed, "--workers", "1");

        Assert.Contains("Ends is violated in MODEL m after 3 steps", run.Output);
    }
}
