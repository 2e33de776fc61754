using Mommie.Cluster;
using Mommie.Cluster.Processes;
using Xunit;

namespace Mommie.Cli.Tests.Clusters;

/// <summary><c>run</c> tells a replica that is behind from one that has diverged.</summary>
[Integration]
public sealed class LagTests
{
    private const string Skipping = """
        PROGRAM Skipping
        ROLE Client C;
        ROLE Replica R;
        CONST Replica ODD;
        CONST Int skipped;
        ASSUME COUNT(R) == 3;
        EXTERN Int execute(Int id);
        RECORD Request { Int id; }
        RECORD Done { Int id; }
        NODE Client IN C {
          VAR Int id <- 0;
          INPUT submit();
          OUTPUT done(Int id);
          TRANSITION Submit ON submit() @@{ id <- id + 1; PUBLISH [ME, R, NOONE] Request(id); @@}
          TRANSITION Finish WHEN [R >= 3, ME, NOONE] Done d @@{ EMIT done(d.id); @@}
        }
        NODE Replica IN R {
          TRANSITION Execute WHEN [c C == 1, ME, NOONE] Request m
          @@{
            IF (ME != ODD || m.id != skipped) { execute(m.id); }
            PUBLISH [ME, c, NOONE] Done(m.id);
          @@}
        }
        """;

    [Theory]
    [InlineData(2, true, "warning MOM6008: r3 is 1 call behind r1")]
    [InlineData(1, false, "error MOM6007: the state of the application differs")]
    public void A_replica_that_skips_the_last_call_is_behind_and_one_that_skips_another_has_diverged(
        int skipped,
        bool isBehind,
        string finding
    )
    {
        using var scratch = new Scratch();
        var deployment = scratch.Write(
            "lan.deploy",
            $"DEPLOYMENT lan FOR Skipping\n[Constants] ODD = r3; skipped = {skipped};\n[Authentication] C <-> R : HMAC-SHA256;\n"
        );
        var calls = scratch.Write("two.calls", "c1 submit\nexpect c1 done 1\nc1 submit\nexpect c1 done 2\n");
        var run = Tool.RunWith(Skipping, "run", "-", "--deployment", deployment, "--calls", calls);
        Assert.Contains(finding, run.Output + run.Error, StringComparison.Ordinal);
        Assert.Equal(isBehind ? ExitCode.Undecided : ExitCode.Refuted, run.Code);
    }

    [Theory]
    [InlineData("abc abc abc", "")]
    [InlineData("abc abc abd", "")]
    [InlineData("a abc ab", "r1 is 2 calls behind r2, r3 is 1 call behind r2")]
    [InlineData("c abc ab", "r3 is 1 call behind r2")]
    public void A_replica_lags_if_its_state_is_an_earlier_one_of_another(string trails, string expected) =>
        Assert.Equal(expected, string.Join(", ", Lag.Among([.. trails.Split(' ').Select(State)])));

    [Fact]
    public void Roles_are_compared_apart() =>
        Assert.Empty(Lag.Among([State("ab", 0), State("a", 1) with { Role = "Observer" }]));

    private static NodeState State(string trail, int index) =>
        new(
            $"r{index + 1}",
            "Replica",
            0,
            0,
            0,
            [],
            new Dictionary<string, string>(),
            new Dictionary<string, string>(),
            trail[^1..]
        )
        {
            Trail = [.. trail.Select(letter => (ulong)letter)],
        };
}
