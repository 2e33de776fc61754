using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using Mommie.Cli.Tests.Deploying;
using Xunit;
using YamlDotNet.RepresentationModel;

namespace Mommie.Cli.Tests.Service;

/// <summary><c>mommie status</c> and <c>mommie node --monitor</c>.</summary>
[Integration]
public sealed class StatusTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Status_follows_a_cluster_through_its_life()
    {
        await using var cluster = new AlarmCluster();
        Expect(ExitCode.Refuted, "s1 unused", "s2 unused", "s1 is down: it was never started");

        await cluster.StartAsync("s2");
        using var caller = cluster.Connect("s2");
        await caller.SendAsync("s2 arm");
        await NodeCluster.UntilAsync(() =>
            cluster.Status("s2").GetProperty("peers")[0].GetProperty("lagSeconds").GetDouble() > 0
        );
        Expect(ExitCode.Refuted, "s2 isolated 0 0/1 0 1 0%", "s2 has no majority: it reaches 1 of 2 Server nodes");

        await cluster.StartAsync("s1");
        await NodeCluster.UntilAsync(() =>
            cluster.Status("s2").GetProperty("peers")[0].GetProperty("pending").GetInt32() == 0
        );
        Expect(
            ExitCode.Ok,
            "Alarm under alarm",
            "PEERS APPLIED LAG PENDING QUOTA WAL",
            "s1 ready 0 1/1 1 0 0",
            "s2 ready 0 1/1 0 1 0"
        );
        var one = Tool.Run("status", "--keys", Path.Combine(cluster.Keys, "s1"));
        Assert.Matches(@"\ns2 +up +0 ", one.Output);
        Assert.True(cluster.Status("s1").GetProperty("quotaUsed").GetProperty("s2").GetInt32() > 0);
        Assert.True(cluster.Status("s1").GetProperty("logBytes").GetInt32() > 0);

        // A process that is killed leaves this file, and takes its socket with it.
        var file = Path.Combine(cluster.Keys, "s1", "running");
        var left = await File.ReadAllLinesAsync(file, Cancel);
        await cluster.StopAsync("s1");
        Expect(ExitCode.Refuted, "s1 stopped");
        await File.WriteAllTextAsync(file, string.Join('\n', left) + "\n", Cancel);
        Expect(ExitCode.Refuted, "s1 killed", "its process ended without a shutdown");
        left[2] = "another-host";
        await File.WriteAllTextAsync(file, string.Join('\n', left) + "\n", Cancel);
        Assert.Equal(ExitCode.Undecided, Tool.Run("status", cluster.Keys, "--self", "s1").Code);
        await File.WriteAllTextAsync(file, "", Cancel);
        Expect(ExitCode.Refuted, "s1 killed");

        void Expect(ExitCode code, params string[] texts)
        {
            var outcome = Tool.Run("status", cluster.Keys);
            Assert.All(texts, text => Assert.Contains(text, Regex.Replace(outcome.Output, "( +-)* +", " ")));
            Assert.Equal(code, outcome.Code);
        }
    }

    [Fact]
    public async Task What_is_no_key_directory_is_an_input_error()
    {
        await using var cluster = new AlarmCluster();
        Assert.All(
            (string[][])
                [
                    [],
                    [cluster.Files.PathOf("absent")],
                    [cluster.Files.Root],
                    [cluster.Keys, "--self", "s3"],
                    [cluster.Keys, "--keys", cluster.Keys],
                ],
            words => Assert.Equal(ExitCode.Input, Tool.Run(["status", .. words]).Code)
        );
    }

    [Fact]
    public async Task A_monitored_node_serves_probes_and_metrics()
    {
        await using var cluster = new AlarmCluster();
        var port = cluster.FreePort();
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false })
        {
            BaseAddress = new($"http://127.0.0.1:{port}"),
        };
        var check = ComposeCheck(cluster, port);
        await cluster.StartAsync("s1", "--monitor", $"127.0.0.1:{port}");
        Assert.Equal("Healthy\n", await http.GetStringAsync("/health/live", Cancel));
        using var isolated = await http.GetAsync("/health/ready", Cancel);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, isolated.StatusCode);
        Assert.Contains("s1 has no majority", await isolated.Content.ReadAsStringAsync(Cancel));
        Assert.NotEqual(true, Passes(check));

        await cluster.StartAsync("s2");
        await cluster.UntilReadyAsync("s1");
        Assert.Equal("Healthy\n", await http.GetStringAsync("/health/ready", Cancel));
        Assert.NotEqual(false, Passes(check));
        // On a busy machine, the gauges may lag behind the probe.
        const string Connected = "\nmommie_peer_connected{[^}]*principal=\"s1\"[^}]*peer=\"s2\"[^}]*} 1";
        var metrics = await http.GetStringAsync("/metrics", Cancel);
        for (var tries = 0; tries < 600 && !System.Text.RegularExpressions.Regex.IsMatch(metrics, Connected); tries++)
        {
            await Task.Delay(100, Cancel);
            metrics = await http.GetStringAsync("/metrics", Cancel);
        }

        Assert.Matches(Connected, metrics);
        Assert.Matches("\nmommie_quota_limit_bytes{[^}]*} 67108864", metrics);
        Assert.Contains("# TYPE mommie_statements_sent_total counter", metrics);

        bool? Passes(string[] words) =>
            File.Exists("/bin/bash") ? ExternalCommand.Run(cluster.Keys, words[0], words[1..]).Code == 0 : null;
    }

    [Fact]
    public async Task A_monitoring_port_in_use_leaves_the_keys_unused()
    {
        await using var cluster = new AlarmCluster();
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        var outcome = cluster.Shell("s1", "", "--monitor", taken.LocalEndpoint.ToString()!);
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains("--monitor cannot listen at", outcome.Output);
        Assert.Equal("unused", cluster.Status("s1").GetProperty("state").GetString());
    }

    private static string[] ComposeCheck(NodeCluster cluster, int port)
    {
        var to = cluster.Files.PathOf("compose");
        string[] options = ["--target", "compose", "--monitor-port", $"{port}", "-o", to];
        Assert.Equal(
            ExitCode.Ok,
            Tool.Run(["emit-deploy", AlarmCluster.Source, "--deployment", AlarmCluster.Deployment, .. options]).Code
        );
        var yaml = new YamlStream();
        yaml.Load(new StringReader(File.ReadAllText(Path.Combine(to, "compose.yaml"))));
        var test = (YamlSequenceNode)yaml.Documents[0].RootNode["services"]["s1"]["healthcheck"]["test"];
        return [.. test.Skip(1).Select(word => word.ToString())];
    }
}
