using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>Where one firing has several outcomes, <c>explore --trace</c> takes the one in the trace.</summary>
public sealed class ExploredTraceTests
{
    [Theory]
    [InlineData("flag <- heard();", "p.flag")]
    [InlineData("flag <- !heard();", "p.flag")]
    [InlineData("flag <- heard();", "!p.flag")]
    [InlineData("flag <- !heard();", "!p.flag")]
    [InlineData("IF (heard()) { PUBLISH [ME, P, NOONE] Note(0); }", "PUBLISHED [p, _, _] Note")]
    [InlineData("IF (!heard()) { PUBLISH [ME, P, NOONE] Note(0); }", "PUBLISHED [p, _, _] Note")]
    public void The_invariant_is_false_at_the_end_of_its_counterexample(string effect, string condition)
    {
        using var scratch = new Scratch();
        var claim = $"FORALL p IN P : p.done => {condition}";
        var program = scratch.Write(
            "Outcomes.mommie",
            $$"""
            PROGRAM Outcomes
            ROLE Peer P;
            ROLE Liar L;
            FAULTS { L BYZANTINE; }
            RECORD Start { Int n; }
            RECORD Note { Int n; }
            NODE Peer IN P {
              VAR Bool flag <- FALSE;
              VAR Bool done <- FALSE;
              FUNCTION Bool heard() = KNOWN [L >= 1, ME, NOONE] Note;
              TRANSITION Go WHEN [L >= 1, ME, NOONE] Start WHERE !done @@{
                {{effect}}
                done <- TRUE;
              @@}
            }
            INVARIANT Claim : {{claim}}
            MODEL m { P = { a }; L = { l }; }
            """
        );
        var trace = scratch.PathOf("run.jsonl");
        Assert.Contains("Claim is violated", Tool.Run("verify", program, "--trace", trace).Output);

        var explored = Tool.RunWith($"eval {claim}\n", "explore", program, "--trace", trace);

        Assert.EndsWith("\nFALSE\n", "\n" + explored.Output + explored.Error);
    }
}
