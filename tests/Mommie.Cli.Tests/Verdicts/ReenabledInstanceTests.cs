using Mommie.Api;
using Xunit;
using static Mommie.Cli.Tests.Verdicts.Verification;

namespace Mommie.Cli.Tests.Verdicts;

public sealed class ReenabledInstanceTests
{
    private static string Valve(string transition) =>
        $$"""
            PROGRAM Valve
            ROLE Pump P;
            EXTERN Bool leaks();
            RECORD Order { Bool side; }
            NODE Pump IN P {
              VAR Int shift <- 0;
              VAR Bool primed <- TRUE;
              VAR Bool side <- FALSE;
              VAR Int strokes <- 0;
              INPUT prime();
              INIT @@{ PUBLISH [ME, ME, NOONE] Order(FALSE); PUBLISH [ME, ME, NOONE] Order(TRUE); @@}
              TRANSITION Prime ON prime() @@{ primed <- TRUE; @@}
              TRANSITION Stroke {{transition}}
            }
            INVARIANT Few : FORALL p IN P : p.strokes <= 2
            MODEL m { P = { p1 }; INPUT prime AT MOST 2; }
            """;

    private const string Rearmed =
        "FOR Int s IN { shift } WHERE primed @@{ primed <- FALSE; strokes <- strokes + 1; Bool lost <- leaks(); @@}";

    [Theory]
    [InlineData(Rearmed)]
    [InlineData("WHEN [ME, ME, NOONE] Order o WHERE o.side == side @@{ side <- !side; strokes <- strokes + 1; @@}")]
    public void A_blocked_instance_that_would_change_the_state_is_reported(string transition)
    {
        var outcome = Tool.RunWith(Valve(transition), "verify", "-");
        Assert.Equal(ExitCode.Ok, outcome.Code);
        Assert.Contains("warning MOM4018: Stroke fires once for each combination of the values", outcome.Output);
    }

    [Fact]
    public void The_fix_uncovers_the_violation()
    {
        var warning = Assert.Single(Verify(Valve(Rearmed)).Diagnostics, d => d.Code == "MOM4018");
        Assert.Equal(Verdict.Refuted, Verify(Apply(Valve(Rearmed), Assert.Single(warning.Fixes))).Verdict);
    }

    [Theory]
    [InlineData("WHEN [ME, ME, NOONE] Order o @@{ strokes <- strokes + 1; @@}")]
    [InlineData("FOR Int s IN { shift } WHERE primed && strokes == 0 @@{ primed <- FALSE; strokes <- 1; @@}")]
    [InlineData("FOR Int s IN { shift } WHERE primed @@{ IF (strokes == 0) { primed <- FALSE; strokes <- 1; } @@}")]
    public void Never_disabled_never_enabled_again_and_no_effect_are_not(string transition)
    {
        var outcome = Tool.RunWith(Valve(transition), "verify", "-");
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output);
        Assert.DoesNotContain("MOM4018", outcome.Output);
    }
}
