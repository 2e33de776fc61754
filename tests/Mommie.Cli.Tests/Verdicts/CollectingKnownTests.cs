using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>A search that a set-valued KNOWN makes too large points at it.</summary>
public sealed class CollectingKnownTests
{
    private const string Counted = "COUNT({ p | KNOWN [p P == 1, ME, NOONE] Ready }) >= 3";

    [Theory]
    [InlineData(Counted, "100", true)]
    [InlineData("KNOWN [P >= 3, ME, NOONE] Ready", "3", false)]
    [InlineData(Counted, "100000", false)]
    public void The_advice_comes_only_if_that_stopped_the_search(string guard, string limit, bool advises)
    {
        using var scratch = new Scratch();
        var program = scratch.Write(
            "Barrier.mommie",
            $$"""
            PROGRAM Barrier
            ROLE Peer P;
            RECORD Ready { }
            NODE Peer IN P {
              VAR Bool through <- FALSE;
              INIT @@{ PUBLISH [ME, P, NOONE] Ready(); @@}
              TRANSITION Pass WHERE !through && {{guard}} @@{ through <- TRUE; @@}
            }
            INVARIANT Own : FORALL p IN P : p.through => PUBLISHED [p, _, _] Ready
            MODEL m { P = { a, b, c, d }; }
            """
        );
        var run = Tool.Run("verify", program, "--max-states", limit, "--no-reduce", "symmetry", "--workers", "1");
        Assert.Equal(limit == "100000" ? ExitCode.Ok : ExitCode.Undecided, run.Code);
        Assert.Equal(advises, run.Output.Contains("MOM4037", StringComparison.Ordinal));
    }
}
