using System.Text.Json;
using Xunit;

namespace Mommie.Cli.Tests.Shortfalls;

/// <summary>With a budget near zero, <c>verify</c> still warns, or says which search it cut short.</summary>
public sealed class VerifyBudgetTests
{
    private static string Program(string members, string items) =>
        $$"""
            PROGRAM Small
            ROLE Leader L;
            ROLE Follower F;
            FAULTS { L BYZANTINE AT MOST 1; }
            RECORD Block { Int n; }
            NODE Follower IN F { VAR Int seen <- 0; {{members}} }
            INVARIANT Counts : FORALL f IN F : f.seen >= 0
            MODEL m { L = { l1 }; F = { f1 }; {{items}} }
            """;

    [Theory]
    [InlineData("MOM4034", "WHEN [_, ME, NOONE] Block b @@{ IF (b.n > 1) { seen <- 1; } @@}", "")]
    [InlineData("MOM4021", "WHEN [_, ME, NOONE] Block b @@{ seen <- 1; @@}", "LIES Block b {{ WHERE b.n < b.n; }}")]
    [InlineData(
        "MOM4018",
        "TRANSITION Up WHERE seen == 0 @@{ seen <- 1; @@} TRANSITION Down WHERE seen == 1 @@{ seen <- 0; @@}",
        ""
    )]
    public void A_warning_is_given_or_named_as_left_out(string code, string members, string items)
    {
        using var scratch = new Scratch();
        string[] verify = ["verify", scratch.Write("Small.mommie", Program(members, items)), "--verbose"];

        Assert.Contains($"warning {code}", Tool.Run(verify).Output);

        // The main search can give MOM4021 too, and this budget does not apply to it.
        Assert.Matches(
            $"warning {code}|left out +a part of the search.*{code}.*; try --budget warnings=10",
            Tool.Run([.. verify, "--budget", "warnings=0"]).Output
        );
    }

    [Fact]
    public void The_limit_on_states_is_named()
    {
        using var scratch = new Scratch();
        var program = scratch.Write("Small.mommie", Program("WHEN [_, ME, NOONE] Block b @@{ seen <- b.n; @@}", ""));
        var report = JsonElement.Parse(Tool.Run("verify", program, "--max-states", "2", "--format", "json").Output);

        var shortfall = Assert.Single(report.GetProperty("models")[0].GetProperty("leftOut").EnumerateArray());
        Assert.Equal("--max-states 20", shortfall.GetProperty("option").GetString());
    }
}
