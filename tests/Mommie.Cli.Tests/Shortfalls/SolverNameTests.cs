using Xunit;

namespace Mommie.Cli.Tests.Shortfalls;

public sealed class SolverNameTests
{
    // The attempts at one case number their quorums anew, so a later one declares `quorum!8` with other sorts.
    [Fact]
    [Integration]
    public void A_second_attempt_may_reuse_a_name_of_the_first()
    {
        using var scratch = new Scratch();
        var program = scratch.Write(
            "Clash.mommie",
            """
            PROGRAM Clash
            ROLE Coordinator TM;
            ROLE Participant RM;
            ASSUME COUNT(TM) == 1 && COUNT(RM) >= 1;
            RECORD Begun { }
            RECORD Vote { Bool yes; }
            NODE Coordinator IN TM {
              TRANSITION Begin @@{ PUBLISH [ME, RM, NOONE] Begun(); @@}
            }
            NODE Participant IN RM {
              VAR Bool voted <- FALSE;
              INPUT can(Bool yes);
              TRANSITION Cast ON can(yes) ANDWHEN [t TM == 1, ME, NOONE] Begun
              @@{ voted <- TRUE; PUBLISH [ME, t, NOONE] Vote(yes); @@}
            }
            FUNCTION Bool hasAll(Coordinator t) = PUBLISHED [RM >= COUNT(RM), t, _] Vote {{ yes == *; }};
            FUNCTION Bool isOpen(Coordinator t) = !PUBLISHED [RM >= COUNT(RM), t, _] Vote(TRUE) && !PUBLISHED [_, t, _] Vote(FALSE);
            INVARIANT Settles :
              (FORALL t IN TM : isOpen(t) && (PUBLISHED [t, _, _] Begun => hasAll(t))) => FORALL p IN RM : !p.voted
            """
        );
        scratch.Write(
            "Clash.proof",
            """
            PROOF OF Clash
            LEMMA Asked : FORALL p IN RM : p.voted => EXISTS t IN TM : PUBLISHED [t, _, _] Begun
            COROLLARY Settles
            """
        );
        Assert.Matches(
            "Settles +holds",
            Tool.Run("prove", program, "--lemma", "Settles", "--no-cache", "--workers", "1").Output
        );
    }
}
