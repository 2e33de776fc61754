using Xunit;

namespace Mommie.Cli.Tests.Shortfalls;

/// <summary>What <c>mutate</c> spares, and how mutants share its time.</summary>
public sealed class MutantShortfallTests
{
    private const string Namesakes = """
        PROGRAM Namesakes
        ROLE Voter V;
        ROLE Teller T;
        RECORD Vote { Int term; Bool fresh; }
        FUNCTION Bool small(Int t) = t < 5;
        FUNCTION Bool natural(Int t) = t >= 0;
        NODE Voter IN V {
          INPUT vote(Int t);
          FUNCTION Bool fresh(Int t) = t < 7;
          TRANSITION Cast ON vote(t) @@{ ASSERT fresh(t); PUBLISH [ME, T, NOONE] Vote(t, TRUE); @@}
        }
        NODE Teller IN T {
          VAR Int term <- 0;
          FUNCTION Bool fresh(Int t) = t > term && small(t);
          TRANSITION Hear WHEN [_, ME, NOONE] Vote v WHERE fresh(v.term) @@{ term <- v.term; @@}
        }
        INVARIANT Marked : FORALL [_, _, _] Vote v : v.fresh && small(v.term) && natural(v.term)
        MODEL m { V = { v1 }; T = { t1 }; INT 0 .. 1; INPUT vote AT MOST 1; }
        """;

    /// <summary>The first mutant drops the cap, and so has infinitely many states.</summary>
    private const string Capped = """
        PROGRAM Capped
        ROLE Peer P;
        DURATION interval;
        NODE Peer IN P {
          VAR Int round <- 0;
          VAR Int seen <- 0;
          TRANSITION Tick WHERE round < 2 EVERY interval @@{ round <- round + 1; @@}
          TRANSITION Look WHERE seen < round && seen < 1 EVERY interval @@{ seen <- seen + 1; @@}
        }
        INVARIANT Behind : FORALL p IN P : p.seen <= p.round
        MODEL one { P = { p1 }; }
        """;

    [Fact]
    public void Only_the_functions_that_a_claim_calls_are_spared_and_they_are_listed()
    {
        var output = Mutate(Namesakes);
        Assert.Contains("survived: Teller.fresh", output);
        Assert.DoesNotContain("Voter.fresh", output);
        Assert.Contains("left out: the mutants of small, which", output);
    }

    [Fact]
    public void A_search_that_reaches_its_states_is_named() =>
        Assert.Contains(
            "left out: the rest of the search of 1 mutant; try a higher --max-states",
            Mutate(Capped, "--max-states", "100")
        );

    [Fact]
    [Long]
    public void An_endless_mutant_does_not_take_the_time_of_the_others()
    {
        var output = Mutate(Capped, "--max-states", "1000000000", "--time-limit", "30s", "--all");
        Assert.Contains("caught  Peer.Look", output);
        Assert.DoesNotContain("not searched in time", output);
        Assert.Contains("try a higher --time-limit", output);
    }

    [Fact]
    [Integration]
    public void The_prover_names_a_MODEL_of_the_program_that_was_not_chosen()
    {
        const string Limited = """
            PROGRAM Limited
            ROLE Peer P;
            NODE Peer IN P {
              VAR Int n <- 0;
              INPUT add();
              TRANSITION Add ON add() WHERE n < 2 @@{ n <- n + 1; @@}
            }
            INVARIANT Small : FORALL p IN P : p.n <= 2
            MODEL few { P = { p1 }; INPUT add AT MOST 1; }
            MODEL more { P = { p1 }; INPUT add AT MOST 4; }
            """;
        Assert.Contains("it breaks Small, and MODEL more catches it", Mutate(Limited, "--model", "few", "--prove"));
    }

    private static string Mutate(string program, params string[] options)
    {
        using var scratch = new Scratch();
        return Tool.Run(["mutate", scratch.Write("P.mommie", program), "--workers", "1", .. options]).Output;
    }
}
