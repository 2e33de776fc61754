using Mommie.Cli.Tests.Deploying;
using Xunit;

namespace Mommie.Cli.Tests.Service;

/// <summary>Running nodes across <c>keys --update</c>.</summary>
[Integration]
public sealed class RevisionTests
{
    // Recovery compares the effects of each turn with the log, so a replay under the wrong values refuses to start.
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Each_entry_replays_under_the_revision_that_wrote_it(bool crashes)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "A log that is in use cannot be copied.");
        await using var cluster = new AlarmCluster();
        await cluster.StartAsync("s1");
        await cluster.StartAsync("s2");
        using var peer = cluster.Connect("s2");
        await peer.SendAsync("s2 arm");
        await ExpectAsync(cluster, "s1 heard(1)", "s1 rang(1)");

        await RestartAsync(1, "--timeout", "delay=1h");
        await peer.SendAsync("s2 arm");
        await ExpectAsync(cluster, "s1 heard(2)");
        await Task.Delay(100, TestContext.Current.CancellationToken);
        await peer.SendAsync("s2 arm");
        Assert.DoesNotContain("s1 rang(2)", await ExpectAsync(cluster, "s1 heard(3)"));

        await RestartAsync(2, "--limit", "IssuerBytes=1");
        await peer.SendAsync("s2 arm");
        await cluster.UntilReadyAsync("s1");
        var status = cluster.Status("s1");
        Assert.Equal(
            (1, 3),
            (
                status.GetProperty("quotaBytes").GetInt32(),
                status.GetProperty("progress").GetProperty("applied").GetInt32()
            )
        );

        Assert.Contains("of its statement quota at s1", Tool.Run("status", cluster.Keys).Output);

        await RestartAsync(3, "--limit", "IssuerBytes=default");
        Assert.DoesNotContain("s1 rang(2)", await ExpectAsync(cluster, "s1 heard(4)", "s1 rang(4)"));
        Assert.Equal(0, cluster.Status("s2").GetProperty("revision").GetInt32());

        async Task RestartAsync(int revision, params string[] options)
        {
            await (crashes ? CrashAsync(cluster) : cluster.StopAsync("s1"));
            cluster.Update(AlarmCluster.Deployment, options);
            await cluster.StartAsync("s1");
            Assert.Equal(revision, cluster.Status("s1").GetProperty("revision").GetInt32());
        }
    }

    [Fact]
    public async Task A_running_node_follows_a_peer_that_moves()
    {
        await using var cluster = new AlarmCluster();
        await cluster.StartAsync("s1");
        var moved = File.ReadAllText(AlarmCluster.Deployment)
            .Replace("s2 : Server", $"s2 : Server @ 127.0.0.1:{cluster.FreePort()}");
        Assert.Contains("address s2:", cluster.Update(cluster.Files.Write("moved.deploy", moved)));
        await cluster.StartAsync("s2");
        await cluster.UntilReadyAsync("s1");
        Assert.Contains(
            "s1 runs revision 0, and its directory holds revision 1",
            Tool.Run("status", cluster.Keys).Output
        );
    }

    [Theory]
    [Long]
    [InlineData("RaftService2.mommie", "raft2.deploy", "electionTimeout=1500ms")]
    [InlineData("PbftService2.mommie", "pbft2.deploy", "requestTimeout=3s")]
    public async Task A_timeout_changes_node_by_node_under_load(string file, string deploy, string timeout)
    {
        var (program, deployment) = (
            Repository.PathOf("specs", "Services", file),
            Repository.PathOf("specs", "Services", deploy)
        );
        await using var cluster = new NodeCluster(program, NodeCluster.Prove(program, deployment, "--hosted", "false"));
        var replicas = cluster.Plan.Principals.Where(p => p.Role == "Replica").Select(p => p.Name).ToList();
        foreach (var node in replicas.Append("c1"))
            await cluster.StartAsync(node);
        using var over = new CancellationTokenSource();
        var answered = 0;
        var load = Task.Run(CallAsync, TestContext.Current.CancellationToken);

        await ProgressAsync();
        cluster.Update(deployment, "--timeout", timeout);
        foreach (var replica in replicas)
        {
            await cluster.StopAsync(replica);
            await ProgressAsync();
            await cluster.StartAsync(replica);
            await cluster.UntilReadyAsync(replica);
            await ProgressAsync();
            Assert.Equal(1, cluster.Status(replica).GetProperty("revision").GetInt32());
        }

        await over.CancelAsync();
        await load;

        async Task CallAsync()
        {
            using var client = cluster.Connect("c1");
            while (!over.IsCancellationRequested)
            {
                Assert.StartsWith($"c1 done(a{answered},", await client.AskAsync($"c1 submit a{answered}"));
                Interlocked.Increment(ref answered);
            }
        }

        async Task ProgressAsync()
        {
            var goal = Volatile.Read(ref answered) + 50;
            await NodeCluster.UntilAsync(() => Volatile.Read(ref answered) >= goal || load.IsCompleted);
            if (load.IsCompleted)
                await load;
        }
    }

    // Reads OUTPUTs of s1 until each of some lines has come. A crash may repeat earlier ones.
    private static async Task<List<string?>> ExpectAsync(NodeCluster cluster, params string[] expected)
    {
        using var caller = cluster.Connect("s1");
        var lines = new List<string?>();
        while (expected.Except(lines).Any())
            lines.Add(await caller.ReadAsync() ?? throw new IOException("s1 has closed its socket"));
        return lines;
    }

    // Leaves the log of s1 without the snapshot of an orderly stop. A hard link keeps the file that compaction replaces.
    private static async Task CrashAsync(NodeCluster cluster)
    {
        var (log, image) = (Path.Combine(cluster.Keys, "s1", "log"), cluster.Files.PathOf("image"));
        Assert.Equal((0, ""), ExternalCommand.Run(cluster.Keys, "ln", log, image));
        await cluster.StopAsync("s1");
        Assert.NotEqual(File.ReadAllBytes(log), File.ReadAllBytes(image));
        File.Move(image, log, overwrite: true);
    }
}
