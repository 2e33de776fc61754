using System.Text.Json.Nodes;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Proving;

public sealed class ProveCandidateTests
{
    private static IEnumerable<string?> Candidates(string program, params string[] options)
    {
        var outcome = Tool.RunWith(program, ["prove", "-", "--time-limit", "30s", "--format", "json", .. options]);
        var step = JsonNode.Parse(outcome.Output)!["invariants"]![0]!["counterexample"]!;
        Assert.Equal("induction", (string?)step["kind"]);
        return step["suggestions"]!.AsArray().Select(text => (string?)text);
    }

    [Theory]
    [Long]
    [InlineData("")]
    [InlineData("--invariant Counted")]
    public void An_invariant_that_a_run_violates_is_no_candidate(string options)
    {
        // The prover approximates COUNT, so it can prove neither Counted nor Sized. Counted must not wait for Unused.
        const string Bag = """
            PROGRAM Bag
            ROLE Node N;
            NODE Node IN N {
              VAR SET<Int> bag <- {};
              VAR Int size <- 0;
              VAR Bool wrong <- FALSE;
              TRANSITION Fill WHERE size == 0 @@{ bag <- { 1, 2, 3 }; size <- 3; @@}
              TRANSITION Audit WHERE size > 0 && COUNT(bag) != size @@{ wrong <- TRUE; @@}
            }
            INVARIANT Counted : FORALL n IN N : !n.wrong
            INVARIANT Unused : FORALL n IN N : n.size == 0
            INVARIANT Sized : FORALL n IN N : n.size == 0 || n.size == 3 && COUNT(n.bag) == 3
            """;
        var candidates = Candidates(Bag, ["--no-infer", .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);
        Assert.DoesNotContain("Unused", candidates);
    }

    [Fact]
    public void A_lemma_that_fails_in_the_initial_state_is_no_candidate()
    {
        const string Alarm = """
            PROGRAM Alarm
            ROLE Node N;
            CONST Int start;
            NODE Node IN N {
              VAR Int level <- start;
              VAR Bool ringing <- FALSE;
              TRANSITION Ring WHERE level > 1000 @@{ ringing <- TRUE; @@}
            }
            INVARIANT Quiet : FORALL n IN N : !n.ringing
            """;
        Assert.Empty(Candidates(Alarm));
    }
}
