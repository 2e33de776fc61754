using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>The simulator's clocks drift, its nodes pause, and INVARIANTs see a deadline pass when it is due.</summary>
[Integration]
public sealed class DriftingClockTests
{
    // The sleeper's turn comes only after its deadline is due. If it has crashed, it never does.
    private const string Sleeper = """
        PROGRAM Sleeper
        ROLE Sleeper S;
        ROLE Watcher W;
        DURATION nap; DURATION watch;
        ASSUME nap < watch;
        FAULTS { S CRASH; }
        RECORD Asleep { }
        NODE Sleeper IN S {
          DEADLINE mine;
          VAR Bool slept <- FALSE;
          TRANSITION Sleep WHERE !slept @@{ slept <- TRUE; mine <- nap; PUBLISH [ME, W, NOONE] Asleep(); @@}
        }
        NODE Watcher IN W {
          DEADLINE theirs;
          VAR Bool told <- FALSE;
          TRANSITION Hear WHEN [S >= 1, ME, NOONE] Asleep @@{ told <- TRUE; theirs <- watch; @@}
        }
        INVARIANT InOrder : FORALL s IN S, w IN W : w.told && PASSED(w.theirs) => PASSED(s.mine)
        INVARIANT NeverWakes : FORALL s IN S : s.slept => !PASSED(s.mine)
        """;

    private static readonly string Lease = Repository.PathOf("specs", "Lease");

    [Fact]
    [Long]
    public void A_proved_lease_serves_no_stale_read()
    {
        var outcome = Simulate(Path.Combine(Lease, "Lease.mommie"), Path.Combine(Lease, "drifting.deploy"));
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output + outcome.Error);
    }

    [Fact]
    [Long]
    public void A_margin_below_the_drift_serves_one()
    {
        var tight = Path.Combine(Lease, "refuted", "tight.deploy");
        var outcome = Simulate(Path.Combine(Lease, "Lease.mommie"), tight, "--allow-unproved");
        Assert.Contains("NoStaleRead is false", outcome.Output);
    }

    [Theory]
    [Long]
    [InlineData("InOrder", ExitCode.Ok, "nothing is violated")]
    [InlineData("NeverWakes", ExitCode.Refuted, "s1: mine_passes")]
    public void A_deadline_passes_when_it_is_due(string invariant, object code, string text)
    {
        using var scratch = new Scratch();
        var deployment =
            "[Timeouts] nap = 1s; watch = 1.03s; [Clocks] drift = 1%; [Authentication] S -> W : HMAC-SHA256;";
        var outcome = Simulate(
            scratch.Write("Sleeper.mommie", Sleeper),
            scratch.Write("sleeper.deploy", deployment),
            "--members",
            "S=1,W=1",
            "--check",
            invariant
        );
        Assert.True(code.Equals(outcome.Code) && outcome.Output.Contains(text), outcome.Output + outcome.Error);
    }

    private static Outcome Simulate(string program, string deployment, params string[] options) =>
        Tool.Run(["simulate", program, "--deployment", deployment, "--steps", "20000", .. options]);
}
