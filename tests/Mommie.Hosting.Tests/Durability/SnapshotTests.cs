using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Hosting.Tests.Durability;

/// <summary>Nodes whose write-ahead logs are replaced by snapshots.</summary>
public sealed class SnapshotTests : IAsyncDisposable
{
    private const int LogBytes = 4096;

    private static readonly Principal Replica = new("r1");
    private static readonly Principal Client = new("c1");

    private readonly string keys = Directory.CreateTempSubdirectory("mommie-hosting-").FullName;
    private readonly Cluster cluster = new(replicas: 1, clients: 2) { Limits = new() { LogBytes = LogBytes } };

    public SnapshotTests() => cluster.MakeKeys(keys, "HMAC-SHA256", PlanKeys.Pair, secure: false);

    private static CancellationToken Ending => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await cluster.DisposeAsync();
        Directory.Delete(keys, recursive: true);
    }

    [Fact]
    public async Task The_logs_of_a_replica_and_of_a_gateways_clients_stay_small()
    {
        const int Calls = 100;
        var replica = await cluster.StartAsync(Setup(Replica));
        await using var gateway = new ClientGateway([.. cluster.Clients.Select(Setup)]);
        await gateway.StartAsync();
        await Task.WhenAll(cluster.Clients.Select(CallAsync)).Soon();

        // Without compaction, each log would hold more than 100 bytes per call.
        await Cluster.UntilAsync(() => Task.FromResult(cluster.Clients.All(c => SizeOf(c) < LogBytes)));
        await Cluster.UntilAsync(() => Task.FromResult(SizeOf(Replica) == LogBytes));
        Assert.Equal($"{2 * Calls}", (await replica.StatusAsync()).Variables[0].Value);

        long SizeOf(Principal node) => new FileInfo(LogOf(node)).Length;

        async Task CallAsync(Principal client)
        {
            for (var number = 1L; number <= Calls; number++)
            {
                var answer = await gateway.CallAsync(client, EchoProgram.AskFor(number), Ending);
                Assert.Equal(2 * number, answer.Arguments[0]);
            }
        }
    }

    [Fact]
    public async Task Within_the_snapshot_interval_a_log_grows_to_sixteen_times_its_limit()
    {
        var limits = new HostLimits { LogBytes = LogBytes / 4, SnapshotInterval = TimeSpan.FromHours(1) };
        var replica = await cluster.StartAsync(Setup(Replica) with { Limits = limits });
        var client = await cluster.StartAsync(Setup(Client));
        var sizes = new List<long> { 0 };
        for (var number = 1; number < 2000 && sizes[^1] == sizes.Max(); number++)
        {
            await Cluster.AskAsync(client, number);
            sizes.Add((await replica.StatusAsync()).LogBytes);
        }

        Assert.True(sizes.Max() > 15 * limits.LogBytes, $"it was compacted at {sizes.Max()} bytes");
        Assert.True(sizes[^1] < sizes.Max(), "it was never compacted");
    }

    [Fact]
    public async Task After_an_orderly_stop_nothing_is_replayed()
    {
        await ServeAsync(1, 2, 3);
        var executed = new List<long>();
        var replica = await cluster.StartAsync(Setup(Replica) with { Application = (Action<long>)executed.Add });
        Assert.Equal(8, await Cluster.AskAsync(await cluster.StartAsync(Setup(Client)), 4));
        Assert.Equal([4], executed);
        Assert.Equal("4", (await replica.StatusAsync()).Variables[0].Value);
    }

    [Fact]
    public async Task A_gateway_keeps_its_open_call_and_pending_request_across_a_snapshot()
    {
        await using (var first = new ClientGateway([Setup(Client)]))
        {
            await first.StartAsync();
            _ = first.CallAsync(EchoProgram.AskFor(1), Ending);
            await Cluster.UntilAsync(async () => (await first.StatusAsync(Client)).Owed == 1);
        }

        await using var gateway = new ClientGateway([Setup(Client)]);
        var outputs = new List<object>();
        gateway.Output += (_, output) => outputs.Add(output.Arguments[0]);
        await gateway.StartAsync();
        await cluster.StartAsync(Setup(Replica));
        Assert.Equal(4L, (await gateway.CallAsync(EchoProgram.AskFor(2), Ending).Soon()).Arguments[0]);
        Assert.Equal([2L, 4L], outputs);
    }

    [Fact]
    public async Task An_OUTPUT_is_kept_in_snapshots_until_it_is_confirmed()
    {
        await cluster.StartAsync(Setup(Replica));
        var client = await StartUnconfirmedAsync(null);
        await Cluster.AskAsync(client, 1);
        await Cluster.AskAsync(client, 2);
        client.Confirm(1);
        await cluster.StopAsync(Client);

        var outputs = new List<object>();
        await Cluster.AskAsync(await StartUnconfirmedAsync(outputs), 3);
        await Cluster.UntilAsync(() => Task.FromResult(outputs.Count == 2));
        Assert.Equal([4L, 6L], outputs);
    }

    [Fact]
    public async Task An_old_backup_of_a_compacted_log_is_detected()
    {
        await ServeAsync(1);
        var backup = File.ReadAllBytes(LogOf(Replica));
        await ServeAsync(2);
        File.WriteAllBytes(LogOf(Replica), backup);
        var replica = await cluster.StartAsync(Setup(Replica));
        await cluster.StartAsync(Setup(Client));
        Assert.Contains(
            "old backup",
            (await Assert.ThrowsAsync<LogException>(() => replica.Completion.Soon())).Message
        );
    }

    [Fact]
    public void The_history_of_runs_is_bounded_and_a_peer_that_missed_it_stops_nobody()
    {
        var (snapshots, watermarks) = (new List<ReadOnlyMemory<byte>>(), new List<byte[]>());
        for (var run = 0; run < 600; run++)
        {
            var guard = Load(run - 1);
            guard.AppendTo(new());
            guard.CountGroup();
            watermarks.Add(guard.Current!);
            var writer = new SnapshotWriter([], 0);
            guard.Save(writer, unflushedGroups: 0);
            snapshots.Add(writer.Written);
        }

        Assert.InRange(snapshots[599].Length, 0, snapshots[400].Length + 2);
        var (latest, restored) = (Load(599), Load(500));
        Assert.All(watermarks, w => Assert.Equal(WatermarkCheck.Consistent, latest.Check(w)));
        Assert.All(watermarks.Skip(501), w => Assert.Equal(WatermarkCheck.UnknownRun, restored.Check(w)));

        RollbackGuard Load(int run)
        {
            var guard = new RollbackGuard();
            guard.Arm(new byte[32], hasLog: true);
            if (run >= 0)
            {
                guard.Load(new(snapshots[run], Replica, [], 0));
            }

            return guard;
        }
    }

    [Fact]
    public void Cited_evidence_stays_charged_to_its_citer()
    {
        const int Citer = 2;
        var (alone, principals) = (Alone(Client), cluster.Replicas.Concat(cluster.Clients).ToList());
        var (saved, loaded) = (alone(null!).Notary, alone(null!).Notary);
        var statement = EchoProgram.Statement(Replica, [Client], EchoProgram.Reply, 1);
        byte[] token = [.. Enumerable.Range(0, 32).Select(i => (byte)i)];
        Assert.True(((IEvidenceHolder)saved).Restore(new(statement, [new(0, token)], Citer)));

        var writer = new SnapshotWriter(principals, 0);
        NotarySnapshot.Save(saved, writer);
        NotarySnapshot.Load(loaded, new(writer.Written, Client, principals, 2));
        var evidence = Assert.Single(((IEvidenceHolder)loaded).Evidence);
        Assert.Equal((statement, Citer), (evidence.Statement, evidence.Payer));
        Assert.Equal(token, Assert.Single(evidence.Tokens).Bytes);
    }

    [Fact]
    public async Task A_core_without_snapshots_keeps_its_whole_log_and_says_so_once()
    {
        var replica = await cluster.StartAsync(Setup(Replica) with { Program = new EchoProgram() });
        var client = await cluster.StartAsync(Setup(Client));
        for (var number = 1; (await replica.StatusAsync()).LogBytes < 2 * LogBytes; number++)
        {
            await Cluster.AskAsync(client, number);
            Assert.InRange(number, 1, 200);
        }

        var message = Assert.Single(cluster.Log.Messages, m => m.Text.Contains("takes no snapshots"));
        Assert.Matches("^r1 .*: this test wants none$", message.Text);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task A_crash_at_any_step_of_a_migration_loses_nothing(int format)
    {
        var alone = Alone(Client);
        for (var step = 0; ; step++)
        {
            var disk = new MemoryDirectory();
            using (var old = CompactionTests.Open(disk))
            {
                Assert.Empty(old.Read());
                await old.WriteAsync(OldEntries(format));
            }

            var faulty = new FaultyDirectory(disk, step, isCrash: true);
            var failure = await Record.ExceptionAsync(() => RunAsync(alone, faulty));
            Assert.True(failure is null or LogException or IOException, $"step {step}: {failure}");
            disk.LosePower(keepsRename: step % 2 == 0);
            var status = await RunAsync(alone, disk);
            Assert.Equal(
                ("1", "ask(2)", 1),
                (status.Variables[0].Value, $"{status.WaitingCalls.Single()}", status.Owed)
            );
            using ICompactableLog migrated = CompactionTests.Open(disk);
            Assert.True(migrated.HasSnapshot);
            if (!faulty.HasFailed)
            {
                break;
            }
        }
    }

    [Fact]
    [Integration]
    [Campaign(Campaigns.Fuzz)]
    public async Task A_mutated_snapshot_with_a_valid_checksum_is_refused_or_loaded()
    {
        // It has a delivered statement, a pending one, waiting calls, an undelivered OUTPUT, runs and a watermark.
        await cluster.StartAsync(Setup(Replica));
        var client = await StartUnconfirmedAsync(null);
        await Cluster.AskAsync(client, 1);
        await cluster.StopAsync(Replica);
        await client.CallAsync(EchoProgram.AskFor(2), Ending);
        await client.CallAsync(EchoProgram.AskFor(3), Ending);
        await cluster.StopAsync(Client);
        byte[] snapshot;
        using (var log = Setup(Client).Log!)
        {
            snapshot = Assert.Single(log.Read()).ToArray();
        }

        const int Inputs = 300;
        var (alone, refused) = (Alone(Client), 0);
        await Seeded.EachAsync(Inputs, async seed =>
        {
            var mutated = LogFuzzTests.Mutate(snapshot, new(seed));
            await using var node = new NodeHost(alone(new LogFuzzTests.GivenLog([mutated])));
            var failure = await Record.ExceptionAsync(() => node.StartAsync().Soon());
            Assert.True(failure is null or LogException, $"{failure}");
            refused += failure is null ? 0 : 1;
            await node.DisposeAsync();
            await node.Completion;
        });

        Assert.True(!Seeds.AreFixed || refused is > 0 and < Inputs, $"{refused} were refused");
    }

    // A client that has taken ask(1), and holds ask(2).
    private static byte[] OldEntries(int format)
    {
        var effects = new Fingerprint();
        effects.Add('P', EchoProgram.Statement(Client, [Replica], EchoProgram.Request, 1));
        var entries = new EntryWriter();
        entries.Start(TimeSpan.Zero);
        entries.Call("ask(1)"u8);
        entries.Call("ask(2)"u8);
        entries.Run(0);
        entries.Effects(effects.Take()!.Value);
        byte[] prefix = format == 1 ? [] : [(byte)EntryKind.Format, (byte)format];
        return [.. prefix, .. entries.Written.Span];
    }

    private static async Task<NodeStatus> RunAsync(Func<IStatementLog, NodeSetup> alone, ILogDirectory disk)
    {
        await using var node = new NodeHost(alone(CompactionTests.Open(disk)));
        await node.StartAsync();
        return await node.StatusAsync();
    }

    // Makes setups of a node that connects to nobody.
    private Func<IStatementLog, NodeSetup> Alone(Principal self)
    {
        var setup = cluster.SetupFrom(keys, self);
        return log =>
            setup with
            {
                Plan = setup.Plan with
                {
                    Principals = [.. setup.Plan.Principals.Select(p => p with { Address = null })],
                },
                Program = new EchoProgram { TakesSnapshots = true },
                Notary = new Notary(setup.Plan, setup.Program.RecordTypes, self.Name, setup.Directory!.Keys),
                Directory = null,
                Logger = NullLogger.Instance,
                Log = log,
            };
    }

    private string LogOf(Principal node) => Path.Combine(keys, node.Name, "log");

    private NodeSetup Setup(Principal self) =>
        cluster.SetupFrom(keys, self, LogMode.Group) with
        {
            Program = new EchoProgram { TakesSnapshots = true },
        };

    private async Task<NodeHost> StartUnconfirmedAsync(List<object>? outputs)
    {
        var client = cluster.Hosts[Client] = new(Setup(Client));
        client.AwaitConfirmation();
        client.Output += output => outputs?.Add(output.Arguments[0]);
        await client.StartAsync();
        return client;
    }

    private async Task ServeAsync(params long[] numbers)
    {
        await cluster.StartAsync(Setup(Replica));
        var client = await cluster.StartAsync(Setup(Client));
        foreach (var number in numbers)
        {
            Assert.Equal(2 * number, await Cluster.AskAsync(client, number));
        }

        await cluster.StopAsync(Client);
        await cluster.StopAsync(Replica);
    }
}
