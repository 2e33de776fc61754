using System.Text.Json.Nodes;
using Mommie.Cluster.Loads;
using Mommie.Cluster.Processes;
using Xunit;

namespace Mommie.Cli.Tests.Clusters;

/// <summary><c>run</c> with programs that never stop firing.</summary>
[Integration]
public sealed class PeriodicTimerTests
{
    private const string Ticking = """
        PROGRAM Ticking
        ROLE Caller C;
        ROLE Clock K;
        DURATION period;
        RECORD Query { Int id; }
        RECORD Reading { Int id; Int ticks; }
        NODE Caller IN C {
          VAR Int id <- 0;
          INPUT read();
          OUTPUT time(Int ticks);
          TRANSITION Read ON read() @@{ PUBLISH [ME, K, NOONE] Query(id); id <- id + 1; @@}
          TRANSITION Show WHEN [k K == 1, ME, NOONE] Reading r @@{ EMIT time(r.ticks); @@}
        }
        NODE Clock IN K {
          VAR Int ticks <- 0;
          TRANSITION Tick FOR Int t IN { ticks } AFTER period @@{ ticks <- t + 1; @@}
          TRANSITION Reply WHEN [c C == 1, ME, NOONE] Query q @@{ PUBLISH [ME, c, NOONE] Reading(q.id, ticks); @@}
        }
        """;

    [Fact]
    [Long]
    public void A_short_load_ends_and_all_its_messages_are_counted()
    {
        using var scratch = new Scratch();
        var deployment = scratch.Write(
            "lan.deploy",
            "DEPLOYMENT lan FOR Ticking\n[Timeouts] period = 20ms;\n[Authentication] C <-> K : HMAC-SHA256;\n"
        );
        var run = Tool.RunWith(
            Ticking,
            "run",
            "-",
            "--deployment",
            deployment,
            "--clients",
            "1",
            "--requests",
            "5",
            "--format",
            "json"
        );
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Equal(2, (double)JsonNode.Parse(run.Output)!["cost"]!["messages"]!);
    }

    [Fact]
    [Long]
    public void Followers_are_compared_only_after_a_slow_heartbeat_has_told_them_of_the_last_commit()
    {
        var run = Tool.Run(
            "run",
            Repository.PathOf("specs", "Services", "RaftService.mommie"),
            "--deployment",
            Repository.PathOf("specs", "Services", "raft.deploy"),
            "--requests",
            "20",
            "--timeout",
            "heartbeat=800ms"
        );
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Contains("the same at r1, r2 and r3", run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a", "a", "a", "a", 0, 0.5, true)]
    [InlineData("a", "a", "a", "a", 1, 0.5, false)]
    [InlineData("a", "a", "a", "a", 1, 3, true)]
    [InlineData("a", "b", "a", "b", 0, 3, false)]
    [InlineData("a", "a", "b", "b", 0, 3, false)]
    public void Steady_replicas_agree_and_do_not_change_whatever_heartbeats_are_in_flight(
        string r1,
        string r2,
        string r1Later,
        string r2Later,
        int inFlight,
        double seconds,
        bool expected
    )
    {
        var steady = new SteadyState([], new HashSet<string>()) { FollowsLoad = true };
        Assert.False(steady.IsReached([State("r1", r1), State("r2", r2)], TimeSpan.Zero));
        Assert.Equal(
            expected,
            steady.IsReached([State("r1", r1Later), State("r2", r2Later)], TimeSpan.FromSeconds(seconds))
        );

        NodeState State(string name, string application) =>
            new(
                name,
                "Replica",
                0,
                0,
                inFlight,
                [],
                new Dictionary<string, string>(),
                new Dictionary<string, string>(),
                application
            );
    }
}
