using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>A <c>bound</c> line appears if, and only if, its limit may have left something out.</summary>
public sealed class ReachedLimitTests
{
    private static string Sum(string members, string items = "INPUT add AT MOST 2;") =>
        $$"""
            PROGRAM Sum
            ROLE Node N;
            NODE Node IN N {
              VAR Int calls <- 0;
              VAR Int total <- 0;
              INPUT add();
              TRANSITION Add ON add() @@{ calls <- calls + 1; FOREACH (k IN {{members}}) { total <- total + k; } @@}
            }
            INVARIANT Positive : FORALL n IN N : n.total >= 0
            MODEL m { N = { a }; {{items}} }
            """;

    private const string SomeOrders = "is run in some orders only";

    [Theory]
    [InlineData("{ 1, 2 }", "INPUT add AT MOST 2;", false)]
    [InlineData("1 .. calls", "INPUT add AT MOST 5;", false)]
    [InlineData("1 .. calls", "INPUT add AT MOST 6;", true)]
    // Only the wider search has the second call.
    [InlineData("1 .. 3 * calls", "", true)]
    public void A_loop_is_reported_if_it_had_too_many_members(string members, string items, bool isReported)
    {
        var run = Tool.RunWith(Sum(members, items), "verify", "-");

        Assert.True(run.Code == ExitCode.Ok, run.Output);
        Assert.Equal(isReported, run.Output.Contains(SomeOrders, StringComparison.Ordinal));
    }

    [Fact]
    public void A_search_that_stops_early_keeps_the_line() =>
        Assert.Contains(
            SomeOrders,
            Tool.RunWith(Sum("1 .. calls", "INPUT add AT MOST 6;"), "verify", "-", "--max-states", "2").Output
        );

    [Fact]
    public void A_loop_is_reported_for_a_property_too()
    {
        const string Program = """
            PROGRAM Late
            ROLE Node N;
            NODE Node IN N {
              VAR Int total <- 0;
              TRANSITION Add WHERE total == 0 @@{ FOREACH (k IN 1 .. 6) { total <- total + k; } @@}
            }
            PROPERTY Sums : FORALL n IN N : EVENTUALLY n.total == 21
            MODEL m { N = { a }; }
            """;

        Assert.Contains(SomeOrders, Tool.RunWith(Program, "verify", "-").Output);
    }

    [Theory]
    [InlineData(1, "", true)]
    [InlineData(2, "", false)]
    [InlineData(1, "START both;", true)]
    public void The_limit_of_a_queue_is_reported_if_it_cut_off_a_run(int limit, string start, bool isReported)
    {
        var program = $$"""
            PROGRAM Pipe
            ROLE Node N;
            RECORD Item { }
            LINK Item;
            NODE Node IN N {
              VAR Int taken <- 0;
              INPUT put();
              TRANSITION Put ON put() @@{ PUBLISH [ME, ME, NOONE] Item(); @@}
              TRANSITION Take WHEN [_, ME, NOONE] Item @@{ taken <- taken + 1; @@}
            }
            INVARIANT Few : FORALL n IN N : n.taken <= 2
            MODEL m { N = { a }; INPUT put AT MOST 2; LINK AT MOST {{limit}}; {{start}} }
            MODEL wide { N = { a }; INPUT put AT MOST 2; }
            SCENARIO both IN wide { ...; EXPECT a.taken == 2; }
            """;

        var output = Tool.RunWith(program, "verify", "-", "--model", "m", "--verbose").Output;

        Assert.Contains("holds in MODEL m", output);
        Assert.Equal(isReported, output.Contains("a run ends when a queue is longer", StringComparison.Ordinal));
    }
}
