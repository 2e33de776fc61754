using Xunit;

namespace Mommie.Cli.Tests.Commands.Proving;

/// <summary>What <c>prove</c> says of the claims that it leaves out, and of proofs that may hold for the wrong reason.</summary>
public sealed class ProveGapTests
{
    private const string Model = "MODEL m { C = { c1 }; S = { s1 }; }";
    private const string Never = "TRANSITION Alarm WHERE done && !asked @@{ done <- FALSE; @@}";

    private static Outcome Prove(string faults, string transition, string rest, params string[] options) =>
        Tool.RunWith(
            $$"""
            PROGRAM Ping
            ROLE Client C;
            ROLE Server S;
            ASSUME COUNT(S) == 1;
            {{faults}}
            RECORD Ask { }
            RECORD Ack { }
            NODE Client IN C {
              VAR Bool asked <- FALSE;
              VAR Bool done <- FALSE;
              INPUT ask();
              TRANSITION Send ON ask() @@{ asked <- TRUE; PUBLISH [ME, S, NOONE] Ask(); @@}
              TRANSITION Hear WHEN [S >= 1, ME, NOONE] Ack WHERE asked @@{ done <- TRUE; @@}
              {{transition}}
            }
            NODE Server IN S { TRANSITION Answer WHEN [c C == 1, ME, NOONE] Ask @@{ PUBLISH [ME, c, NOONE] Ack(); @@} }
            INVARIANT Asked : FORALL c IN C : c.done => c.asked
            PROPERTY Answered : FORALL c IN C : c.asked LEADSTO c.done
            {{rest}}
            """,
            ["prove", "-", .. options]
        );

    [Theory]
    [InlineData("", Model, 0, "ok for Asked, (no errors); not attempted: Answered")]
    [InlineData("FAULTS { S CRASH; }", Model, 1, "refuted; proved: Asked, (no errors); not proved: Answered")]
    [InlineData("", "", 3, "undecided; proved: Asked, (no errors); not proved: Answered")]
    [InlineData("", "EXPECT UNCHECKED Answered;", 0, "ok for Asked, (no errors); not attempted: Answered")]
    public void A_property_that_is_not_attempted_is_left_to_its_models(
        string faults,
        string rest,
        int code,
        string line
    )
    {
        var outcome = Prove(faults, "", rest);
        Assert.EndsWith($"\nPing: {line}\n", outcome.Output);
        Assert.Equal((ExitCode)code, outcome.Code);
        Assert.Equal(code == 3, outcome.Output.Contains("`EXPECT UNCHECKED Answered;`"));
    }

    [Theory]
    [InlineData("--invariant", "Asked", "ok for Asked; not attempted: Answered, (no errors)")]
    [InlineData("--lemma", "Asked", "ok for the selected obligations; no claim is proved")]
    [InlineData("--property", "Answered", "ok for Answered, given finitely many calls of ask; not attempted: Asked")]
    public void The_last_line_covers_only_what_is_selected(string option, string name, string line)
    {
        var outcome = Prove("", "", "", option, name);
        Assert.EndsWith($"\nPing: {line}\n", outcome.Output);
        Assert.Equal(ExitCode.Ok, outcome.Code);
    }

    [Theory]
    [InlineData("", 3)]
    [InlineData("EXPECT UNFIRED Client.Alarm;", 0)]
    public void A_transition_that_can_never_fire_is_a_gap(string rest, int code)
    {
        var outcome = Prove("", Never, rest, "--invariant", "Asked");
        Assert.Equal((ExitCode)code, outcome.Code);
        Assert.Equal(code != 0, outcome.Output.Contains("`EXPECT UNFIRED Client.Alarm;`"));
    }
}
