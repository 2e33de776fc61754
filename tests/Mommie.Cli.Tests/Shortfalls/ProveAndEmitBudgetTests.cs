using Mommie.Tests;
using Xunit;

namespace Mommie.Cli.Tests.Shortfalls;

/// <summary>With a budget near zero, <c>prove</c> and <c>emit-asserts</c> say what they did not get to.</summary>
public sealed class ProveAndEmitBudgetTests
{
    private const string Deep = """
        PROGRAM Deep
        ROLE Peer P;
        DURATION interval;
        NODE Peer IN P {
          VAR Int n <- 0;
          VAR Bool late <- FALSE;
          TRANSITION Tick WHERE n < 9 EVERY interval @@{ n <- n + 1; IF (n == 9) { late <- TRUE; } @@}
        }
        INVARIANT Early : FORALL p IN P : !p.late
        MODEL m { P = { p1 }; }
        """;

    [Fact]
    [Integration]
    public void A_branch_gets_a_test_or_the_budget_is_named()
    {
        using var scratch = new Scratch();
        string[] emit = ["emit-asserts", scratch.Write("Deep.mommie", Deep), "--tests", scratch.PathOf("tests")];

        Assert.DoesNotContain("MOM5108", Tool.Run(emit).Output);
        Assert.Matches("(?s)MOM5108.*--budget sampling", Tool.Run([.. emit, "--budget", "sampling=0"]).Output);
    }

    [Theory]
    [Integration]
    [InlineData("1ms")]
    [InlineData("100ms")]
    [InlineData("60s")]
    public void A_false_claim_is_refuted_or_the_time_limit_is_named(string limit)
    {
        using var scratch = new Scratch();
        var outcome = Tool.Run("prove", scratch.Write("Deep.mommie", Deep), "--time-limit", limit);

        Assert.True(
            outcome.Code == ExitCode.Refuted
                || (
                    outcome.Code == ExitCode.Undecided
                    && outcome.Output.Contains("--time-limit", StringComparison.Ordinal)
                ),
            outcome.Output + outcome.Error
        );
    }
}
