using AsyncRaft;
using AsyncRaft.Spec;
using AsyncRaft.Spec.Monitoring;
using Mommie.Runtime;
using Mommie.Runtime.Monitoring;
using Xunit;
using Role = AsyncRaft.Spec.Role;

namespace Mommie.Cli.Tests.Monitoring;

/// <summary>The monitor that the sample's build generates, with the tool as a process.</summary>
public sealed class MonitorTests
{
    private static readonly string ToolPath = Path.Combine(AppContext.BaseDirectory, "mommie.dll");
    private static readonly Principal[] S = [.. Scenario.Constants.S.OrderBy(s => s.Name, StringComparer.Ordinal)];
    private static readonly ServerSnapshot Follower = new() { Role = Role.Follower, Commit = 0 };

    [Fact]
    public async Task The_correct_sample_conforms()
    {
        for (var run = 0; run < 2; run++)
        {
            await using var cluster = Monitor();
            await Scenario.RunAsync(cluster, Bug.None, rounds: 6);
            Assert.Contains("ElectionSafety, LogMatching", cluster.AssertConforms());
        }
    }

    [Theory]
    [InlineData(nameof(Bug.ShortElection), "transition is Lead: WHEN")]
    [InlineData(nameof(Bug.ShortCommit), "transition is Commit")]
    public async Task A_short_quorum_in_the_sample_fails(string bug, string expected)
    {
        // Whether a run shows the bug depends on the timing of its threads.
        var failure = await Assert.ThrowsAsync<ConformanceException>(async () =>
        {
            for (var run = 0; run < 20; run++)
            {
                await using var cluster = Monitor();
                await Scenario.RunAsync(cluster, Enum.Parse<Bug>(bug), rounds: 8);
            }
        });
        Assert.True(File.Exists(Path.Combine(failure.Directory!, "run.html")));
        Assert.Contains(expected, MessageOf(failure));
    }

    [Fact]
    public void A_leader_shows_its_short_quorum_before_the_next_vote_counts()
    {
        var cluster = Monitor();
        var state = Follower;
        var candidate = Campaign(cluster, () => state, () => state = state with { Role = Role.Candidate });
        candidate.Received(S[1], new Vote(1));
        state = state with { Role = Role.Leader };
        candidate.Received(S[2], new Vote(1));
        Assert.Matches(
            @"run.ndjson\(\d+.*s1.role is Leader.*\n.*EtcdRaft.mommie\(\d+.*holds Vote\(1\) from s2\n",
            Failure(cluster)
        );
    }

    [Fact]
    [Integration]
    public void A_state_without_the_role_cannot_pass_unless_that_is_stated()
    {
        var cluster = Partial(Monitor());
        Campaign(cluster, () => new() { Commit = 0 }, () => { });
        Assert.Matches("(?s)^It is undecided.*never shows role", Failure(cluster));
        Assert.Contains("variable role", cluster.Unchecked("variable role", "a \"reason\"").AssertConforms());
    }

    [Fact]
    [Integration]
    public void A_short_quorum_is_named_although_the_leader_has_gone_on_to_change_its_log()
    {
        var cluster = Monitor();
        var state = Follower with { Log = [] };
        var candidate = Campaign(cluster, () => state, () => state = state with { Role = Role.Candidate });
        candidate.Received(S[1], new Vote(1));
        state = state with { Role = Role.Leader, Log = [new(1, Option.Some<Command>(new Text("x")))] };
        Assert.Contains("the nearest transition is Lead: WHEN", Failure(cluster));
    }

    [Fact]
    [Integration]
    public void Events_after_a_verdict_are_judged_on_disposal()
    {
        var cluster = Partial(Monitor());
        var state = Follower;
        var candidate = Campaign(cluster, () => state, () => state = state with { Role = Role.Candidate });
        cluster.AssertConforms();
        state = state with { Role = Role.Leader };
        candidate.Received(S[1], new Vote(1));
        Assert.Contains("s1.role is Leader", MessageOf(Assert.Throws<ConformanceException>(cluster.Dispose)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Integration]
    public void A_vote_that_is_received_without_a_snapshot_cannot_pass_unless_that_is_stated(bool isPartial)
    {
        var cluster = Partial(Monitor());
        var state = Follower;
        var candidate = Campaign(cluster, () => state, () => state = isPartial ? new() { Commit = 0 } : null);
        candidate.Received(S[1], new Vote(1));
        candidate.Received(S[2], new Vote(1));
        state = Follower with { Role = Role.Leader };
        Assert.Contains(
            "null at 2 of the receipts",
            Assert.Throws<ConformanceException>(cluster.AssertConforms).Message
        );
        Assert.Contains("all valid", cluster.Unchecked("snapshots", "none").AssertConforms());
    }

    [Fact]
    [Integration]
    public void The_vote_of_a_node_without_a_watch_is_not_trusted()
    {
        var cluster = Monitor();
        cluster.Server(S[0], () => Follower).Received(S[1], new Vote(1));
        Assert.Contains("whose log has no such send", Failure(cluster));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Integration]
    public void A_step_that_is_half_done_passes_only_if_snapshots_may_tear(bool mayTear)
    {
        var cluster = Partial(Monitor());
        var state = Follower with { Term = 0 };
        var watch = cluster.Server(S[0], () => state, mayTear);
        watch.Observe();
        state = state with { Term = 1 };
        watch.Sent(S[1], new RequestVote(1, 0, 0));
        state = state with { Role = Role.Candidate };
        if (mayTear)
            cluster.AssertConforms();
        else
            Assert.Contains("s1.role", Failure(cluster));
    }

    [Fact]
    [Integration]
    public void Calls_outputs_and_restarts_are_checked_whatever_the_nodes_are_called()
    {
        Principal[] nodes = [new("localhost:1"), new("term"), new("3")];
        using var cluster = Partial(new(new() { S = [.. nodes], Batch = 2 }) { Tool = ToolPath });
        var state = Follower;
        var (leader, voter) = (cluster.Server(nodes[0], () => state), cluster.Server(nodes[1], () => Follower));
        state = state with { Role = Role.Candidate };
        Exchange(new RequestVote(1, 0, 0), new Vote(1));
        state = state with { Role = Role.Leader };
        var call = leader.CallPropose(new Text("x"));
        Entry[] entries = [new(1, default), new(1, Option.Some<Command>(new Text("x")))];
        Exchange(new Append(1, 0, 0, [.. entries], 0), new Appended(1, 2));
        state = state with { Commit = 2 };
        leader.EmitApplied(1, entries[0]);
        leader.Restarted(() => state with { Role = Role.Follower });
        Assert.Contains("all valid", cluster.AssertConforms());
        call.Rejected();
        Assert.Contains("sends Append", Failure(cluster));

        void Exchange(IRecord request, IRecord reply)
        {
            leader.Sent(nodes[1], request);
            voter.Received(nodes[0], request);
            voter.Sent(nodes[0], reply);
            leader.Received(nodes[1], reply);
        }
    }

    [Fact]
    public void An_unknown_deviation_is_refused_at_once() =>
        Assert.Contains(
            "Grant.upToDate",
            Assert.Throws<ArgumentException>(() => Monitor().Allow("Grant.fresh")).Message
        );

    [Fact]
    public void A_report_that_cannot_be_recorded_fails_the_test_and_not_the_node()
    {
        var cluster = Monitor();
        cluster.Server(S[0], () => Follower).Sent(new("stranger"), new Notice(1));
        Assert.Contains("stranger is in no role", Assert.Throws<ConformanceException>(cluster.Dispose).Message);
    }

    private static EtcdRaftMonitor Monitor() => new(Scenario.Constants) { Tool = ToolPath };

    /// <summary>For states with only the role and the commit index.</summary>
    private static EtcdRaftMonitor Partial(EtcdRaftMonitor cluster) =>
        "term votedFor log compacted"
            .Split(' ')
            .Aggregate(cluster, (own, name) => own.Unchecked($"variable {name}", "none"));

    /// <summary>s1 asks for votes, and s2 and s3 send theirs.</summary>
    private static ServerWatch Campaign(EtcdRaftMonitor cluster, Func<ServerSnapshot?> state, Action stand)
    {
        var candidate = cluster.Server(S[0], state);
        stand();
        foreach (var peer in S[1..3])
        {
            var voter = cluster.Server(peer, () => Follower);
            candidate.Sent(peer, new RequestVote(1, 0, 0));
            voter.Received(S[0], new RequestVote(1, 0, 0));
            voter.Sent(S[0], new Vote(1));
        }

        return candidate;
    }

    private static string Failure(EtcdRaftMonitor cluster) =>
        MessageOf(Assert.Throws<ConformanceException>(cluster.AssertConforms));

    private static string MessageOf(ConformanceException failure)
    {
        Directory.Delete(failure.Directory!, recursive: true);
        return failure.Message;
    }
}
