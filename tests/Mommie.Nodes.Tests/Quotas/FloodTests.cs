using System.Buffers;
using Mommie.Api;
using Mommie.Cluster;
using Mommie.Nodes.Tests.Campaign;
using Mommie.Nodes.Tests.Chunks;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;
using Mommie.Simulation;
using Mommie.Testing.Random;
using Xunit;

namespace Mommie.Nodes.Tests.Quotas;

/// <summary>PbftService2 while a Byzantine client sends each replica ten times its quota.</summary>
public sealed class FloodTests
{
    private const int Rounds = 10;
    private const int Clients = 12;

    private static readonly string[] Replicas = ["r1", "r2", "r3", "r4"];
    private static readonly Lazy<(Plan Plan, NodeProgram Program)> Service = new(Build);

    [Theory]
    [Integration]
    [InlineData(true)]
    [LongData(false)]
    public void An_honest_client_is_answered_throughout(bool copies)
    {
        using var cluster = new Flooded(new() { IssuerBytes = 128 << 10 }, opBytes: 8, seed: 1);
        cluster.Run(copies);
    }

    // Two seeds of ten have the default quota, 64 times as large.
    [Fact]
    [Long]
    [Campaign(Campaigns.Deployments)]
    public void So_it_is_with_large_requests()
    {
        foreach (var seed in Seeds.Draw(2))
        {
            var isFullSize = seed % 10 >= 8;
            if (isFullSize && !Seeded.HasMinutes(25))
                continue;
            using var cluster = new Flooded(isFullSize ? new() : new() { IssuerBytes = 1 << 20 }, opBytes: 4000, seed);
            Seeded.Check(seed, () => cluster.Run(copies: seed % 2 == 0));
            Seeds.Judged();
        }
    }

    private static (Plan, NodeProgram) Build()
    {
        var text = File.ReadAllText(Repository.PathOf("specs", "Services", "PbftService2.mommie"));
        var deployment = File.ReadAllText(Repository.PathOf("specs", "Services", "pbft2.deploy"));
        var program = Batch.BuildSimulated([("PbftService2", text)])[0].Program!;
        var tree = Core.Syntax.Parser.parseDeployment("pbft2.deploy", deployment).Item1!.Value;
        var options = new PlanOptions { Members = new Dictionary<string, int> { ["C"] = Clients } };
        var plan = Planner.OfProved(
            new("pbft2.deploy", ""),
            Programs.typed(text).ResultValue,
            program.Hash,
            tree,
            options
        );
        return (Preparation.HashedPlan(plan.ResultValue, []), program);
    }

    private sealed class Flooded(HostLimits limits, int opBytes, int seed) : IDisposable
    {
        private readonly VirtualPeers peers = new(Service.Value.Plan, Service.Value.Program, limits);
        private readonly Principal[] everybody = [.. Service.Value.Plan.Principals.Select(p => new Principal(p.Name))];
        private readonly Random random = new(seed);
        private byte[]? op;

        internal void Run(bool copies)
        {
            string[] names = [.. Replicas, "c1", "c2"];
            foreach (var (index, name) in names.Index())
            {
                peers.Start(name);
                Array.ForEach(name == "c1" ? [] : Replicas[..Math.Min(index, Replicas.Length)], other =>
                    peers.Connect(name, other)
                );
            }

            for (var round = 1; round <= Rounds; round++)
            {
                Array.ForEach(Replicas, replica => Flood(replica, round, copies));
                peers.Call("c2", $"submit op{round}");
                peers.Run(1000);
                Assert.Equal(round, peers.Outputs.Count(output => output.Node == "c2"));
                Assert.All(Replicas, replica => Assert.InRange(Charged(replica), 0, 2 * limits.IssuerBytes));
                peers.Frames.Clear();
            }

            Assert.All(Replicas, replica => Assert.Contains(("view", "0"), peers[replica].Core.Variables()));
            Assert.All(Replicas, replica => Assert.NotEqual(0, peers[replica].Counters.RefusedForRoom));
        }

        public void Dispose() => peers.Dispose();

        private long Charged(string replica) => ((NodeCore)peers[replica].Core).QuotaUsage().Values.Sum();

        // One message with more than a quota of requests: copies of one with random verifiers, or one for each of many stamps.
        private void Flood(string replica, int round, bool copies)
        {
            var all = Replicas.Select(name => new Principal(name)).ToValueSet();
            var count = (int)(limits.IssuerBytes / (512 + opBytes) * 5 / 4);
            var first = Request((long)round * count, all);
            var flood = Enumerable
                .Range(1, count)
                .Select(i =>
                    copies
                        ? new(
                            first.Issuer,
                            everybody.Where(_ => random.Next(2) == 0).ToValueSet(),
                            all,
                            0,
                            first.Record
                        )
                        : Request(((long)round * count) + i, all)
                )
                .ToList();

            var (notary, message) = (peers["c1"].Setup.Notary, new ArrayBufferWriter<byte>());
            notary.Seal(first, flood, new(replica), message);
            flood.ForEach(notary.Forget);
            var link = new LooseLink(peers, new(first.Issuer, default, false), limits);
            Assert.Null(peers[replica].Receive(link, FrameKind.Statement, message.WrittenSpan));
        }

        private WireStatement Request(long stamp, ValueSet<Principal> replicas)
        {
            var (client, record) = (new Principal("c1"), new WireWriter(new(everybody)));
            record.WriteNumber((ulong)Array.IndexOf(everybody, client));
            record.WriteInteger(stamp);
            record.WriteBytes(Op());
            return new(client, replicas, replicas, 0, record.ToArray());
        }

        // As an honest request has it, after the client and the stamp.
        private byte[] Op()
        {
            if (op is null)
            {
                peers.Call("c1", "submit " + new string('x', opBytes));
                peers.Run(1);
                var reader = new WireReader(peers["c1"].Core.HeldStatements.Single().Record.Span, new(everybody));
                Assert.True(reader.TryReadNumber(out _) && reader.TryReadNumber(out _));
                op = reader.Rest.ToArray();
            }

            return op;
        }
    }
}
