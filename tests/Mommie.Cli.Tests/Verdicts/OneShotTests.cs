using Mommie.Api;
using Mommie.Testing;
using Xunit;
using static Mommie.Cli.Tests.Verdicts.Verification;

namespace Mommie.Cli.Tests.Verdicts;

public sealed class OneShotTests
{
    private static string Rounds(string trigger, string body) =>
        $$"""
            PROGRAM Rounds
            ROLE Peer P;
            DURATION pause;
            RECORD Ack { Int number; }
            RECORD Hello { }
            NODE Peer IN P {
              VAR Int round <- 0;
              VAR Bool open <- FALSE;
              VAR SET<Int> queue <- {};
              VAR Int closed <- 0;
              VAR Int ballot <- 0;
              VAR Bool done <- FALSE;
              VAR OPTION<Int> first <- NIL;
              INPUT begin();
              FUNCTION Bool busy() = COUNT(queue) > 0;
              INIT @@{ PUBLISH [ME, P, NOONE] Hello(); @@}
              TRANSITION Begin ON begin()
              @@{ round <- round + 1; open <- TRUE; queue <- queue UNION { round }; PUBLISH [ME, P, NOONE] Ack(round); @@}
              TRANSITION Adopt WHEN [ME, ME, NOONE] Ack seen WHERE seen.number > ballot @@{ ballot <- seen.number; @@}
              TRANSITION Close {{trigger}} @@{ {{body}} closed <- closed + 1; @@}
            }
            INVARIANT ClosedOnce : FORALL p IN P : p.closed <= 1
            MODEL two { P = { p1 }; INPUT begin AT MOST 2; }
            """;

    [Theory]
    [InlineData("WHEN [P >= 1, ME, NOONE] Ack {{ number == round; }} WHERE open", "open <- FALSE;")]
    [InlineData("WHEN [P >= 1, ME, NOONE] Ack(round) WHERE open", "open <- FALSE;")]
    [InlineData("WHEN [P >= 1, ME, NOONE] Ack a {{ number == *; WHERE a.number >= round; }}", "")]
    [InlineData("WHEN [q P == 1, ME, NOONE] Ack", "")]
    [InlineData("WHEN [ME, ME, NOONE] Hello WHERE open AFTER pause", "open <- FALSE;")]
    [InlineData("WHERE queue != {} AFTER pause", "queue <- {};")]
    [InlineData("WHERE busy()", "queue <- {};")]
    [InlineData("WHERE open UNLESS [P >= 2, ME, NOONE] Ack(round) WITHIN pause", "open <- FALSE;")]
    [InlineData("FOR Bool b IN { open } WHERE b AFTER pause", "open <- FALSE;")]
    [InlineData("WHERE closed < round", "")]
    [InlineData("AFTER pause", "")]
    public void The_text_alone_shows_it_and_the_fix_makes_it_fire_again(string trigger, string body)
    {
        var text = Rounds(trigger, body);
        var warning = Assert.Single(Verify(text, models: false).Diagnostics, d => d.Code == "MOM4018");
        Assert.Equal(Verdict.Refuted, Verify(Apply(text, Assert.Single(warning.Fixes))).Verdict);
    }

    [Fact]
    public void A_timer_is_fixed_with_EVERY()
    {
        var text = Rounds("WHERE open AFTER pause", "open <- FALSE;");
        var warning = Assert.Single(Verify(text, models: false).Diagnostics, d => d.Code == "MOM4018");
        Assert.Equal(Rounds("WHERE open EVERY pause", "open <- FALSE;"), Apply(text, Assert.Single(warning.Fixes)));
    }

    [Fact]
    public void What_the_text_and_a_model_both_show_is_reported_once()
    {
        var report = Verify(Rounds("WHERE open", "open <- FALSE;"));
        Assert.Equal(Verdict.Ok, report.Verdict);
        Assert.Single(Assert.Single(report.Diagnostics, d => d.Code == "MOM4018").Fixes);
    }

    [Fact]
    public void A_MODEL_too_large_to_try_a_fix_on_gets_none()
    {
        var report = Verify(
            """
            PROGRAM Noise
            ROLE Peer P;
            RECORD Vote { Int term; }
            NODE Peer IN P {
              VAR Int term <- 0;
              VAR Bool open <- TRUE;
              VAR Int led <- 0;
              VAR (Int, Int, Int) noise <- (0, 0, 0);
              INPUT toggle();
              INPUT stand();
              INPUT hum(Int a, Int b, Int c);
              TRANSITION Stand ON stand() @@{ term <- term + 1; PUBLISH [ME, ME, NOONE] Vote(term); @@}
              TRANSITION Toggle ON toggle() @@{ open <- !open; @@}
              TRANSITION Hum ON hum(a, b, c) WHERE led > 0 @@{ noise <- (a, b, c); @@}
              TRANSITION Lead WHEN [ME, ME, NOONE] Vote v {{ term == term; }} WHERE open @@{ led <- led + 1; @@}
            }
            INVARIANT Few : FORALL p IN P : p.led + p.noise.1 < 99
            MODEL m { P = { p1 }; INT 0 .. 19; INPUT toggle AT MOST 2; }
            """
        );
        Assert.Empty(Assert.Single(report.Diagnostics, d => d.Code == "MOM4018").Fixes);

        // A second call of hum has 64 million successors and few new states, so only their own cost ends the wider search.
        Assert.Contains(report.Diagnostics, d => d.Code == "MOM4063");
    }

    [Theory]
    [InlineData("WHEN [P >= 1, ME, NOONE] Ack(round) WHERE !done", "done <- TRUE;")]
    [InlineData("WHEN [P >= 1, ME, NOONE] Ack a", "")]
    [InlineData("WHEN [P >= 1, ME, NOONE] Hello", "")]
    [InlineData("WHEN [q P == 1, ME, NOONE] Hello WHERE open", "open <- FALSE;")]
    [InlineData("WHERE open && first == NIL AFTER pause", "first <- SOME(round); open <- FALSE;")]
    [InlineData("WHERE open EVERY pause", "open <- FALSE;")]
    [InlineData("WHERE ballot == 0", "ballot <- 1;")]
    [InlineData("WHERE closed < 1 AFTER pause", "")]
    [InlineData("FOR Int r IN { round } WHERE open AFTER pause", "open <- FALSE;")]
    public void Latches_and_named_instances_get_no_warning(string trigger, string body)
    {
        var report = Verify(Rounds(trigger, body), models: false);
        Assert.DoesNotContain(report.Diagnostics, d => d.Code == "MOM4018" || d.Severity == Severity.Error);
    }

    [Theory]
    [InlineData("FOR Peer p IN P WHERE open && p IN alive AFTER pause", "alive <- alive MINUS { p };")]
    [InlineData("FOR Peer p IN P WHERE open && up[p] AFTER pause", "up[p] <- FALSE;")]
    [InlineData("WHEN [q P == 1, ME, NOONE] Ack WHERE q IN alive", "alive <- alive MINUS { q };")]
    [InlineData("WHERE open && LEN(log) < 1 AFTER pause", "log <- APPEND(log, round);")]
    public void An_instance_that_can_never_be_enabled_again_gets_no_warning(string trigger, string body)
    {
        const string Reset = "alive <- P; up <- MAP{ each: TRUE | each IN P }; log <- SEQ{};";
        string With(string toggle) =>
            Rounds(trigger, body)
                .Replace(
                    "INPUT begin();",
                    $$"""
                    VAR SET<Peer> alive <- P;
                    VAR MAP<Peer, Bool> up <- MAP{ each: TRUE | each IN P };
                    VAR SEQ<Int> log <- SEQ{};
                    INPUT begin();
                    INPUT toggle();
                    TRANSITION Toggle ON toggle() @@{ open <- !open; {{toggle}} @@}
                    """,
                    StringComparison.Ordinal
                );

        Assert.DoesNotContain(Verify(With(""), models: false).Diagnostics, d => d.Code == "MOM4018");
        Assert.Contains(Verify(With(Reset), models: false).Diagnostics, d => d.Code == "MOM4018");
    }

    [Theory]
    [Integration]
    [InlineData("specs")]
    [InlineData("src/Mommie.Templates")]
    public void Shipped_programs_get_no_warning(string folder)
    {
        var files = Directory.GetFiles(Repository.PathOf(folder), "*.mommie", SearchOption.AllDirectories);
        Assert.NotEmpty(files);
        Assert.All(files, file =>
            Assert.DoesNotContain(Verify(ProgramFile.text(file), models: false).Diagnostics, d => d.Code == "MOM4018")
        );
    }
}
