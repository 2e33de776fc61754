using Xunit;

namespace Mommie.Cli.Tests.Commands.Proving;

/// <summary>What <c>prove</c> says when a loop leaves a claim open.</summary>
[Integration]
public sealed class LoopAdviceTests : IDisposable
{
    private const string Program = """
        PROGRAM Scale
        ROLE Depot D;
        NODE Depot IN D {
          VAR Int total <- 0;
          VAR Int heaviest <- 0;
          INPUT weigh(SEQ<Int> weights);
          TRANSITION Weigh ON weigh(weights) @@{
            FOREACH (w IN weights) {
              IF (w > 0) {
                total <- total + w;
                IF (w > heaviest) { heaviest <- w; }
              }
            }
          @@}
        }
        INVARIANT Bounded : FORALL d IN D : d.heaviest <= d.total
        """;

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [Long]
    [InlineData("", "`LOOP TRANSITION.x AT j : ...`")]
    [InlineData("NODE Depot { LOOP Weigh.w AT j : heaviest <= total }", "after an iteration, with w.index = ")]
    public void The_advice_names_the_loop_and_the_iteration(string annotations, string expected)
    {
        scratch.Write("Scale.proof", $"PROOF OF Scale\nLEMMA Bounded\n{annotations}\n");
        var outcome = Tool.Run("prove", scratch.Write("Scale.mommie", Program), "--no-infer");
        Assert.True(outcome.Output.Contains(expected, StringComparison.Ordinal), outcome.Output + outcome.Error);
    }
}
