using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using Mommie.Cluster.Processes;
using Mommie.Hosting.Tests.Connections;
using Mommie.Runtime.Modules.Plans;
using Xunit;

namespace Mommie.Cli.Tests.Clusters;

/// <summary>Node processes with default limits, behind proxies that flip, drop, repeat and inject bytes.</summary>
[Integration]
public sealed class CorruptingNetworkTests
{
    private static readonly string Program = Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackup.mommie");

    // One seed in ten injects 1,000 faults.
    [Fact]
    [Long]
    [Campaign(Campaigns.Fuzz)]
    public async Task Every_call_is_answered_once_and_the_replicas_agree()
    {
        foreach (var seed in Seeds.Draw(2))
        {
            var isFullSize = seed % 20 >= 18;
            if (isFullSize && !Seeded.HasMinutes(5))
                continue;
            using var cluster = new ProxiedCluster(seed, isFullSize ? 1000 : 100);
            await Seeded.CheckAsync(seed, () => cluster.RunAsync(seed % 2 == 0 ? "HMAC-SHA256" : "ED25519"));
            Seeds.Judged();
        }
    }

    private sealed class ProxiedCluster(int seed, int faultsToInject) : IDisposable
    {
        private readonly Scratch scratch = new();
        private readonly List<Process> processes = [];
        private readonly List<FaultyProxy> proxies = [];
        private readonly Random random = new(seed);
        private int faults;

        public void Dispose()
        {
            foreach (var process in processes)
            {
                process.Kill();
                process.WaitForExit();
                process.Dispose();
            }

            proxies.ForEach(proxy => proxy.Dispose());
            scratch.Dispose();
        }

        internal async Task RunAsync(string mechanism)
        {
            using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(15));
            var replicas = MakeKeys(mechanism);
            proxies.AddRange(replicas.Select(r => new FaultyProxy(IPEndPoint.Parse(r.Address!).Port, Corrupt)));
            var addresses =
                "c1=none," + string.Join(',', replicas.Zip(proxies, (r, proxy) => $"{r.Name}={proxy.Address}"));
            replicas.ForEach(r => Start(r.Name, "--address", addresses, "--listen", r.Address!, "--trace", TraceOf(r)));
            var client = Start("c1", "--address", addresses, "--shell");

            var calls = 0;
            for (; Volatile.Read(ref faults) < faultsToInject + 10; calls++)
            {
                await client.StandardInput.WriteLineAsync($"c1 submit op{calls}");
                Assert.StartsWith($"c1 done(op{calls},", await client.StandardOutput.ReadLineAsync(deadline.Token));
            }

            while (replicas.Exists(r => Executions(r).Count < calls))
                await Task.Delay(500, deadline.Token);
            var expected = Executions(replicas[0]);
            Assert.Equal(calls, expected.Count);
            Assert.All(replicas, r => Assert.Equal(expected, Executions(r)));
        }

        private byte[] Corrupt(byte[] bytes, long offset)
        {
            lock (random)
                return random.Next(25) == 0 && faults++ < faultsToInject ? Corruption.Apply(bytes, random) : bytes;
        }

        private List<PlanPrincipal> MakeKeys(string mechanism)
        {
            var lan = File.ReadAllText(Repository.PathOf("specs", "PrimaryBackup", "lan.deploy"));
            var deployment = scratch.Write("lan.deploy", lan.Replace("HMAC-SHA256", mechanism));
            Assert.Equal(
                ExitCode.Ok,
                Tool.Run("keys", Program, "--deployment", deployment, "-o", scratch.PathOf("keys")).Code
            );
            Assert.True(
                PlanText.TryRead(File.ReadAllBytes(scratch.PathOf("keys", "r1", "plan.json")), out var plan, out _)
            );
            return [.. Ports.Assign(plan, p => p.Role == "Replica").Principals.Where(p => p.Address is not null)];
        }

        private Process Start(string self, params string[] options)
        {
            var tool = ToolAssembly.Location;
            var start = new ProcessStartInfo(
                "dotnet",
                [tool, "node", Program, "--keys", scratch.PathOf("keys"), "--self", self, .. options]
            )
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            };
            var process = Process.Start(start)!;
            processes.Add(process);
            process.BeginErrorReadLine();
            return process;
        }

        private string TraceOf(PlanPrincipal replica) => scratch.PathOf(replica.Name + ".jsonl");

        // Each result of the stand-in application is a hash of all requests so far.
        private List<string> Executions(PlanPrincipal replica) =>
            [
                .. File.ReadAllText(TraceOf(replica))
                    .Split('\n')[..^1]
                    .Where(line => line.Contains("\"execute\""))
                    .Select(line => JsonNode.Parse(line)!["answers"]?.ToJsonString())
                    .OfType<string>(),
            ];
    }
}
