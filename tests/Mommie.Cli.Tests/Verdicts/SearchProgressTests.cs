using Mommie.Api;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>The progress line names the search that is running.</summary>
public sealed class SearchProgressTests
{
    // A search of few states may still be slow, so it must not wait for thousands before it gives its name.
    [Theory]
    [InlineData(80)]
    [InlineData(2)]
    public void Progress_says_which_search_it_counts(int size) =>
        Assert.Equal(
            ["SCENARIO Once", "invariants", "PROPERTY Stays", "REACHABLE Full"],
            Reports(size, new()).Distinct()
        );

    [Fact]
    public void Progress_says_which_property_is_walked() =>
        Assert.Equal(
            ["SCENARIO Once", "random walks", "random walks for PROPERTY Stays", "REACHABLE Full"],
            Reports(2, new() { Simulate = 10 }).Distinct()
        );

    [Fact]
    public void A_depth_first_search_reports_before_its_end() =>
        Assert.True(Reports(2, new() { DepthFirst = true }).Count(search => search == "invariants") > 1);

    private static string[] Reports(int size, VerifyOptions options)
    {
        var program = $$"""
            PROGRAM Grid
            ROLE Node N;
            NODE Node IN N {
              VAR Int x <- 0;
              INPUT step();
              TRANSITION Step ON step() @@{ x <- x + 1; @@}
            }
            INVARIANT Small : FORALL n IN N : n.x <= {{size}}
            PROPERTY Stays : FORALL n IN N : EVENTUALLY n.x >= 0
            REACHABLE Full : FORALL n IN N : n.x == {{size}}
            SCENARIO Once IN m { a.Step; }
            MODEL m { N = { a, b }; INPUT step AT MOST {{size}}; }
            """;
        var lines = new List<string>();

        Verifier.Verify(
            new SourceText("P.mommie", program),
            [],
            options,
            new ProgressCollector(lines),
            CancellationToken.None
        );

        const string Model = "MODEL m, ";
        return
        [
            .. lines
                .Where(line => line.StartsWith(Model, StringComparison.Ordinal))
                .Select(line => line[Model.Length..]),
        ];
    }
}
