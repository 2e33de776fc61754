using Xunit;

namespace Mommie.Cli.Tests.Deploying;

/// <summary>Keys and disruption budgets of a program that counts by weight.</summary>
public sealed class WeightedDeploymentTests
{
    private const string Staking = """
        PROGRAM Staking
        ROLE Validator V;
        CONST Int f;
        CONST MAP<Validator, Int> stake;
        ASSUME SUM(stake) == 3 * f + 1;
        FAULTS { V BYZANTINE AT MOST f BY stake; }
        RECORD Vote { }
        NODE Validator IN V {
          INPUT vote();
          OUTPUT decided();
          TRANSITION Cast ON vote() @@{ PUBLISH [ME, V, NOONE] Vote(); @@}
          TRANSITION Decide WHEN [V >= 2 * f + 1 BY stake, ME, NOONE] Vote @@{ EMIT decided(); @@}
        }
        """;

    [Theory]
    [Long]
    [InlineData("v1: 25, v2: 25, v3: 25, v4: 25", 1)]
    [InlineData("v1: 10, v2: 10, v3: 40, v4: 40", 0)]
    public void A_budget_counts_the_heaviest_members(string stake, int away)
    {
        using var scratch = new Scratch();
        var outcome = Run(scratch, "emit-deploy", stake, "--target", "compose");
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output + outcome.Error);
        Assert.Contains(
            $"# V: {away} of 4 may be away. FAULTS says V BYZANTINE AT MOST f BY stake",
            File.ReadAllText(scratch.PathOf("out", "compose.yaml"))
        );
    }

    [Fact]
    public void An_update_cannot_change_the_weights()
    {
        using var scratch = new Scratch();
        const string Even = "v1: 25, v2: 25, v3: 25, v4: 25";
        Assert.Equal(ExitCode.Ok, Run(scratch, "keys", Even).Code);
        Assert.Equal(ExitCode.Ok, Run(scratch, "keys", Even, "--update").Code);
        var before = File.ReadAllText(scratch.PathOf("out", "v1", "plan.json"));

        var refused = Run(scratch, "keys", "v1: 26, v2: 24, v3: 25, v4: 25", "--update");
        Assert.NotEqual(ExitCode.Ok, refused.Code);
        Assert.Contains("constants", refused.Output + refused.Error, StringComparison.OrdinalIgnoreCase);
        Assert.Equal(before, File.ReadAllText(scratch.PathOf("out", "v1", "plan.json")));
    }

    private static Outcome Run(Scratch scratch, string command, string stake, params string[] options)
    {
        var addresses = Enumerable.Range(1, 4).Select(k => $"v{k} : Validator @ 127.0.0.1:710{k};");
        var deployment = $$"""
            [Constants] f = 33; stake = MAP{ {{stake}} };
            [Principals] {{string.Join(' ', addresses)}}
            [Authentication] V -> V : HMAC-SHA256;
            """;
        return Tool.Run([
            command,
            scratch.Write("Staking.mommie", Staking),
            "--deployment",
            scratch.Write("staked.deploy", deployment),
            "-o",
            scratch.PathOf("out"),
            .. options,
        ]);
    }
}
