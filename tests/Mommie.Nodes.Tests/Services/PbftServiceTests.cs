using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Services;

/// <summary>Liveness and bounded state of PbftService, which its MODELs do not check. Every DURATION is one second.</summary>
public sealed class PbftServiceTests
{
    private const int Period = 4;

    private static readonly string[] Replicas = ["r1", "r2", "r3", "r4"];

    private static readonly Generated Program = Generated.Of(
        File.ReadAllText(Repository.PathOf("specs", "Services", "PbftService.mommie")),
        "C=c1 c2 c3;R=r1 r2 r3 r4",
        $"f=1;batchSize=2;pipeline=1;period={Period};window=8;maxBackoff=8",
        "forwardTimeout requestTimeout newViewTimeout checkpointTimeout backlogTimeout"
    );

    private readonly Cluster cluster = new(Program, policy: DeliveryPolicy.OfHost);

    [Fact]
    public void Concurrent_requests_share_a_slot()
    {
        cluster.Submit("c1", "c2", "c3");
        Assert.Equal(3, cluster.Outputs.Count);
        AssertAll(Replicas, "applied", 2);
    }

    [Fact]
    public void An_idle_cluster_publishes_nothing()
    {
        Serve(Period + 1);
        var published = cluster.Published.Count;
        cluster.Tick(20);
        Assert.Equal(published, cluster.Published.Count);
    }

    [Fact]
    [Integration]
    public void State_stays_flat_with_a_replica_down()
    {
        cluster.Down.Add("r4");
        Serve(2 * Period);
        var before = Footprint();
        Serve(50 * Period);
        var after = Footprint();
        Assert.Equal(before.Pending, after.Pending);
        // Dead statements stay until the next sweep.
        Assert.InRange(after.Held, 0, 2 * before.Held);

        (long Held, int Pending) Footprint() =>
            (Replicas.Append("c1").Sum(node => cluster.Nodes[node].Counters.Held), cluster.Pending);
    }

    [Fact]
    public void A_replica_that_missed_views_and_checkpoints_rejoins_an_idle_cluster()
    {
        cluster.Down.Add("r4");
        ReplacePrimary("r1");
        ReplacePrimary("r2");
        Serve((3 * Period) + 1);
        cluster.Down.Clear();
        cluster.Tick(3);
        AssertAll(Replicas, "view", 2);
        AssertAll(Replicas, "applied", cluster.Number("r3", "applied"));
        Assert.Equal(cluster.Nodes["r3"].ApplicationState(), cluster.Nodes["r4"].ApplicationState());

        cluster.Down.Add("r1");
        Serve(2 * Period);
    }

    [Fact]
    public void A_replica_catches_up_although_the_primary_is_gone()
    {
        cluster.Down.Add("r4");
        Serve(Period + 2);
        cluster.Down.Clear();
        cluster.Down.Add("r1");
        cluster.Tick(3);
        Assert.Equal(Period + 2, cluster.Number("r4", "applied"));
    }

    [Fact]
    public void State_transfer_answers_the_requests_that_it_skips()
    {
        cluster.Down.Add("r4");
        cluster.Reaches = (statement, to) => to != "c2" || statement.Issuer.Name is "r3" or "r4";
        cluster.Submit("c2");
        Serve(Period);
        Assert.Equal(Period, cluster.Outputs.Count);
        cluster.Down.Clear();
        cluster.Tick(2);
        Assert.Equal(Period + 1, cluster.Outputs.Count);
    }

    [Fact]
    [Integration]
    public void A_request_that_reaches_one_backup_is_forwarded()
    {
        cluster.Reaches = (statement, to) => statement.Issuer.Name != "c1" || to == "r3";
        cluster.Submit("c1");
        cluster.Tick(10);
        Assert.Single(cluster.Outputs);
        AssertAll(Replicas, "view", 0);
    }

    [Fact]
    public void A_replica_that_suspects_alone_still_votes()
    {
        cluster.Reaches = (statement, to) => Is(statement, "Request") ? to == "r4" : !Is(statement, "Forward");
        cluster.Submit("c2");
        cluster.Tick(10);
        Assert.Equal(0, cluster.Number("r4", "suspected"));
        cluster.Reaches = (statement, _) => statement.Issuer.Name != "c2" && !Is(statement, "Forward");
        cluster.Down.Add("r3");
        Serve(2 * Period);
        AssertAll(Replicas, "view", 0);
    }

    [Fact]
    public void A_view_change_after_a_stall_carries_no_certificates()
    {
        Serve(Period - 1);
        cluster.Down.Add("r1");
        cluster.Submit("c1");
        cluster.Tick(3);
        Assert.Equal(Period, cluster.Outputs.Count);
        Assert.Equal([0, 0, 0], cluster.Published.Where(p => Is(p.Statement, "ViewChange")).Select(p => p.Citations));
    }

    [Fact]
    public void A_slot_that_one_replica_executed_survives_a_view_change()
    {
        cluster.Reaches = (statement, to) => !Is(statement, "Commit") || to == "r1";
        cluster.Submit("c1");
        var oldCommits = cluster.Published.Select(p => p.Statement).Where(s => Is(s, "Commit")).ToHashSet();
        cluster.Down.Add("r1");
        cluster.Tick(2);
        AssertAll(Replicas[1..], "view", 1);
        cluster.Reaches = (statement, _) => !oldCommits.Contains(statement);
        cluster.Tick(1);
        Assert.Single(cluster.Outputs);
        Assert.Equal(cluster.Nodes["r1"].ApplicationState(), cluster.Nodes["r2"].ApplicationState());
    }

    [Fact]
    public void Timeouts_double_with_each_failed_view_and_reset_on_progress()
    {
        cluster.Reaches = (statement, _) => !Is(statement, "Prepare");
        cluster.Submit("c1");
        var entered = new List<int>();
        for (var second = 1; entered.Count < 5 && second < 60; second++)
        {
            cluster.Tick(1);
            if (cluster.Number("r1", "view") > entered.Count)
                entered.Add(second);
        }

        // Each view lasts its timeout (1, 2, 4, 8, 8) plus checkpointTimeout.
        Assert.Equal([2, 5, 10, 19, 28], entered);
        cluster.Reaches = (_, _) => true;
        cluster.Tick(1);
        Assert.Single(cluster.Outputs);
        AssertAll(Replicas, "backoff", 1);
    }

    [Fact]
    public void A_replica_that_waits_for_a_state_drops_its_backlog()
    {
        cluster.Down.Add("r4");
        Serve(Period);
        cluster.Down.Clear();
        cluster.Reaches = (statement, to) => to != "r4" || !Is(statement, "Checkpoint");
        Serve((20 * Period) + 1);
        var backlog = cluster.Nodes["r4"].Counters.Held;
        cluster.Tick(1);
        Assert.InRange(cluster.Nodes["r4"].Counters.Held, 0, backlog / 4);
        cluster.Reaches = (_, _) => true;
        cluster.Tick(2);
        AssertAll(Replicas, "applied", (21 * Period) + 1);
    }

    private static bool Is(WireStatement statement, string record) =>
        Program.Program.RecordTypes[statement.RecordType] == record;

    // Answers calls of c1 without any timeout.
    private void Serve(int calls)
    {
        var before = cluster.Outputs.Count;
        for (var i = 0; i < calls; i++)
            cluster.Submit("c1");
        Assert.Equal(before + calls, cluster.Outputs.Count);
    }

    // The primary's proposals are lost until the view changes.
    private void ReplacePrimary(string primary)
    {
        var before = cluster.Outputs.Count;
        var view = cluster.Number(primary, "view");
        cluster.Reaches = (statement, _) =>
            statement.Issuer.Name != primary || !Is(statement, "Prepare") || cluster.Number(primary, "view") > view;
        cluster.Submit("c1");
        cluster.Tick(3);
        Assert.Equal(before + 1, cluster.Outputs.Count);
    }

    private void AssertAll(string[] replicas, string variable, long value) =>
        Assert.All(replicas, replica => Assert.Equal(value, cluster.Number(replica, variable)));
}
