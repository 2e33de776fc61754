using System.Collections.Concurrent;
using Mommie.Api;
using Mommie.Cluster;
using Mommie.Nodes.Tests.Durability;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Matching;

/// <summary>A pattern over several types matches the statements that a node holds.</summary>
public sealed class ViewTests
{
    private const string Text = """
        PROGRAM Viewing
        ROLE T N;
        RECORD Vote { Int r; Int x; }
        RECORD Skip { Int r; }
        RECORD Ask { Int r; }
        NODE T IN N {
          INPUT vote(Int r, Int x);
          INPUT skip(Int r);
          INPUT ask(Int r);
          INPUT drop(Int k);
          INPUT look(Int k);
          OUTPUT reached(Int r);
          TRANSITION Cast ON vote(r, x) @@{ PUBLISH [ME, N, NOONE] Vote(r, x); @@}
          TRANSITION Leave ON skip(r) @@{ PUBLISH [ME, N, NOONE] Skip(r); @@}
          TRANSITION Query ON ask(k) @@{ PUBLISH [ME, N, NOONE] Ask(k) UNTIL [N >= 2, ME, NOONE] (Vote | Skip)(k); @@}
          TRANSITION Drop ON drop(k) @@{ RETIRE [_, _, _] Vote {{ x == k; }}; @@}
          TRANSITION Look ON look(k) ANDWHEN [N >= 2, ME, NOONE] (Vote | Skip)(k) @@{ EMIT reached(k); @@}
        }
        """;

    private const string Deployment = """
        [Principals] a : T; b : T; c : T; d : T;
        [Authentication] N <-> N : HMAC-SHA256;
        [Dissemination] Ask: N -> N : UNTIL;
        """;

    private static readonly ConcurrentDictionary<bool, Plan> Plans = [];
    private static readonly Generated Program = Generated.Of(Text, "N=a b c");

    [Fact]
    public void A_PUBLISH_makes_one_statement() =>
        Assert.Single(new SingleNode(Program, "a").Call("vote(1, 1)").Published);

    [Theory]
    [InlineData("b", "Skip(1)", true)]
    [InlineData("c", "Skip(1)", false)]
    [InlineData("c", "Vote(1, 2)", false)]
    [InlineData("b", "Skip(2)", false)]
    public void A_quorum_mixes_the_types_and_counts_each_issuer_once(string issuer, string record, bool isQuorum)
    {
        var node = new SingleNode(Program, "a");
        node.Hear("c", "Vote(1, 1)");
        node.Hear(issuer, record);
        Assert.Equal(isQuorum, node.Call("look(1)").Outputs.Count == 1);
    }

    [Fact]
    public void A_companion_from_a_Byzantine_node_counts_for_nothing()
    {
        var node = new SingleNode(Program, "a");
        node.Hear("c", "Vote(1, 1)");
        Assert.Equal(Intake.NotNeeded, node.Hear("b", "Skip_or_Vote(1, is_Skip)"));
        Assert.Empty(node.Call("look(1)").Outputs);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_view_lasts_until_its_last_original_is_retired(bool restarts)
    {
        var node = new SingleNode(Program, "a");
        node.Hear("b", "Skip(1)");
        node.Hear("c", "Vote(1, 1)");
        node.Hear("c", "Vote(1, 2)");
        node = restarts ? node.Restarted() : node;
        Assert.Single(node.Call("drop(1)").Call("look(1)").Outputs);
        Assert.Single(node.Call("drop(2)").Call("look(1)").Outputs);
    }

    [Theory]
    [InlineData(false, "vote(1, 1)", 0)]
    [InlineData(false, "vote(2, 1)", 1)]
    [InlineData(true, "vote(1, 1)", 0)]
    public void An_UNTIL_over_several_types_ends_a_promise(bool hasCompanions, string call, int sentLater)
    {
        using var cluster = new StoredCluster(PlanOf(hasCompanions), Program.Program);
        Link(cluster, "a", "b");
        cluster.Start("c");
        cluster.Peers.Connect("a", "c");
        cluster.Call("a", "ask(1)");
        cluster.Call("b", "skip(1)");
        cluster.Call("c", call);

        cluster.Start("d");
        cluster.Peers.Connect("a", "d");
        cluster.Peers.Run(2_000);
        Assert.Equal(sentLater, cluster.Peers.Frames.Count(frame => frame is { To: "d", Kind: FrameKind.Statement }));
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public void A_node_recovers_with_the_meaning_of_its_plan(bool hasCompanions, bool isFromSnapshot)
    {
        using var cluster = new StoredCluster(PlanOf(hasCompanions), Program.Program);
        Link(cluster, "a", "b");
        cluster.Call("a", "vote(1, 1)");
        cluster.Call("b", "skip(1)");
        if (isFromSnapshot)
            cluster.Stop("a");
        Assert.Equal(hasCompanions ? 3 : 2, cluster.Start("a").Status().Core.Held);
        cluster.Call("a", "look(1)");
        Assert.Equal("reached(1)", Assert.Single(cluster.Peers.Outputs).Call.ToString());
    }

    private static void Link(StoredCluster cluster, string one, string other)
    {
        cluster.Start(one);
        cluster.Start(other);
        cluster.Peers.Connect(one, other);
    }

    private static Plan PlanOf(bool hasCompanions) => Plans.GetOrAdd(hasCompanions, _ => Preparation
                .Prepare(
                    new("test.mommie", Text),
                    new("test.deploy", Deployment),
                    new()
                    {
                        FirstAddress = null,
                        Plan = new() { Companions = hasCompanions },
                    },
                    new Progress<Progress>(),
                    CancellationToken.None
                )
                .Plan!);
}
