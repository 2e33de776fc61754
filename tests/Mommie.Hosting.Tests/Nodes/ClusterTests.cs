using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Hosting.Tests.Nodes;

public sealed class ClusterTests
{
    // Without epoll, .NET watches the sockets: Linux has both.
    [Fact]
    public async Task Where_a_loop_cannot_wait_for_its_sockets_NET_does()
    {
        AppContext.SetSwitch(Poller.PortableSwitch, true);
        try
        {
            Assert.Null(Poller.Create());
            await Replicas_answer_the_calls_of_a_client();
        }
        finally
        {
            AppContext.SetSwitch(Poller.PortableSwitch, false);
        }
    }

    [Fact]
    public async Task Replicas_answer_the_calls_of_a_client()
    {
        await using var cluster = new Cluster(replicas: 3);
        await cluster.StartReplicasAsync();
        var client = await cluster.StartAsync(cluster.Clients[0]);
        await client.Connected.Soon();
        for (var number = 1; number <= 100; number++)
        {
            Assert.Equal(2 * number, await Cluster.AskAsync(client, number));
        }

        var status = await client.StatusAsync();
        Assert.Equal(100, status.Calls);
        Assert.Equal(100, status.Outputs);
        Assert.Empty(status.GivenUp);
    }

    [Fact]
    public async Task Who_is_cut_off_is_connected_again_when_it_is_let_through()
    {
        await using var cluster = new Cluster(replicas: 3);
        await cluster.StartReplicasAsync();
        var blockade = new Blockade();
        var client = await cluster.StartAsync(cluster.Setup(cluster.Clients[0]) with { Blockade = blockade });
        await client.Connected.Soon();
        var lost = cluster.Replicas[2];
        blockade.Block([lost]);
        Assert.True(blockade.Blocks(lost));
        await Cluster.UntilAsync(async () => !(await client.StatusAsync()).Connected.Contains(lost));
        Assert.Equal(14, await Cluster.AskAsync(client, 7));
        // More than a pause in which it tries to connect.
        await Task.Delay(300, TestContext.Current.CancellationToken);
        Assert.DoesNotContain(lost, (await client.StatusAsync()).Connected);

        blockade.Block([]);
        await Cluster.UntilAsync(async () => (await client.StatusAsync()).Connected.Contains(lost));

        // A request is withdrawn once a majority has answered, so only one that needs this replica is sure to reach it.
        await cluster.StopAsync(cluster.Replicas[1]);
        Assert.Equal(16, await Cluster.AskAsync(client, 8));
        Assert.Contains(("served", "1"), (await cluster.Hosts[lost].StatusAsync()).Variables);
    }

    [Fact]
    public async Task A_replica_that_starts_anew_gets_what_it_acknowledged_before()
    {
        await using var cluster = new Cluster(replicas: 3);
        await cluster.StartReplicasAsync();
        var client = await cluster.StartAsync(cluster.Clients[0]);
        await client.Connected.Soon();
        var lost = cluster.Replicas[2];
        for (var number = 1; number <= 10; number++)
        {
            Assert.Equal(2 * number, await Cluster.AskAsync(client, number));
        }

        await cluster.StopAsync(lost);
        Assert.Equal(22, await Cluster.AskAsync(client, 11));

        // One request stays open, since a majority is gone: it must reach both replicas when they are back.
        await cluster.StopAsync(cluster.Replicas[1]);
        var open = Cluster.AskAsync(client, 12);
        await cluster.StartAsync(lost);
        Assert.Equal(24, await open);
        await cluster.StartAsync(cluster.Replicas[1]);
        await Cluster.UntilAsync(async () =>
            (await cluster.Hosts[lost].StatusAsync()).Variables.Contains(("served", "1"))
        );
    }

    [Fact]
    public async Task What_a_verifier_acknowledged_is_sent_again_to_its_next_incarnation()
    {
        await using var cluster = new Cluster(replicas: 3);
        await cluster.StartReplicasAsync();
        var client = await cluster.StartAsync(cluster.Clients[0]);
        await client.Connected.Soon();
        Assert.Equal(2, await Cluster.AskAsync(client, 1));
        await cluster.StopAsync(client.Self);

        // Replicas have not retired their answers: the client that comes back without its memory hears them again.
        client = await cluster.StartAsync(client.Self);
        await client.Connected.Soon();
        await Cluster.UntilAsync(async () => (await client.StatusAsync()).Core.Firings == 3);
    }

    [Fact]
    [Integration]
    public async Task A_replica_that_reads_nothing_stops_nobody_and_is_given_up()
    {
        await using var cluster = new Cluster(replicas: 3);
        cluster.Limits = new() { OwedBytes = 100_000, KeptBytes = 10_000 };
        using var gate = new ManualResetEventSlim();
        var slow = cluster.Replicas[0];
        await cluster.StartAsync(cluster.Setup(slow) with { Application = (Action<long>)(_ => gate.Wait()) });
        await cluster.StartAsync(cluster.Replicas[1]);
        await cluster.StartAsync(cluster.Replicas[2]);
        var client = await cluster.StartAsync(cluster.Clients[0]);
        await client.Connected.Soon();
        try
        {
            for (var number = 1; number <= 2000; number++)
            {
                Assert.Equal(2 * number, await Cluster.AskAsync(client, number));
            }

            await Cluster.UntilAsync(async () => (await client.StatusAsync()).GivenUp.ContainsKey(slow));
            Assert.Contains(cluster.Log.Messages, m => m.Text.StartsWith("c1 stops waiting for r1, which has"));
        }
        finally
        {
            gate.Set();
        }

        // It comes back by itself.
        await Cluster.UntilAsync(async () => !(await client.StatusAsync()).GivenUp.ContainsKey(slow));
        Assert.Equal(2, await Cluster.AskAsync(client, 1));
    }

    [Fact]
    public async Task A_verifier_that_never_comes_is_named()
    {
        await using var cluster = new Cluster(replicas: 3);
        cluster.Limits = new() { GiveUpTime = TimeSpan.FromMilliseconds(300) };
        await cluster.StartAsync(cluster.Replicas[0]);
        await cluster.StartAsync(cluster.Replicas[1]);
        var client = await cluster.StartAsync(cluster.Clients[0]);
        Assert.Equal(2, await Cluster.AskAsync(client, 1));
        await client.CallAsync(EchoProgram.AskFor(2), TestContext.Current.CancellationToken);
        await cluster.StopAsync(cluster.Replicas[1]);
        await client.CallAsync(EchoProgram.AskFor(3), TestContext.Current.CancellationToken);
        await Cluster.UntilAsync(async () => (await client.StatusAsync()).GivenUp.Count == 2);
        Assert.Contains(cluster.Log.Messages, m => m.Text.StartsWith("c1 stops waiting for r3"));
    }

    [Fact]
    public async Task A_node_whose_application_throws_stops_and_says_why()
    {
        await using var cluster = new Cluster(replicas: 3);
        var broken = cluster.Setup(cluster.Replicas[0]) with
        {
            Application = (Action<long>)(_ => throw new InvalidOperationException("disk full")),
        };
        var host = await cluster.StartAsync(broken);
        await cluster.StartAsync(cluster.Replicas[1]);
        await cluster.StartAsync(cluster.Replicas[2]);
        var client = await cluster.StartAsync(cluster.Clients[0]);
        await client.Connected.Soon();
        Assert.Equal(2, await Cluster.AskAsync(client, 1));
        var cause = await Assert.ThrowsAsync<NodeStoppedException>(() => host.Completion.Soon());
        Assert.Equal("disk full", cause.InnerException!.Message);
        Assert.Contains(cluster.Log.Messages, m => m.Text == "r1 has stopped: the application threw");
        Assert.Equal(4, await Cluster.AskAsync(client, 2));
    }

    [Fact]
    public async Task What_does_not_fit_together_does_not_run()
    {
        await using var cluster = new Cluster(replicas: 1);
        Refused(
            cluster.Plan with
            {
                ProgramHash = "other",
            },
            "the plan is for another version of Echo than the generated code"
        );
        Refused(
            cluster.Plan with
            {
                Verdict = "refuted",
            },
            "loopback is refuted, and only proved deployments run unless AllowUnproved is set"
        );

        void Refused(Runtime.Modules.Plans.Plan plan, string reason) =>
            Assert.Equal(
                reason,
                Assert
                    .Throws<SettingException>(() =>
                        new Runtime.Hosting.NodeHost(cluster.Setup(cluster.Clients[0]) with { Plan = plan })
                    )
                    .Message
            );
    }
}
