using System.Buffers;
using Microsoft.Extensions.DependencyInjection;
using Mommie.Replication.Messages;
using Mommie.Replication.Replicas;
using Mommie.Replication.Testing.Scenarios;
using Mommie.Replication.Tests.Simulating;
using Xunit;
using CallAnswer = Mommie.Replication.Messages.Answer;

namespace Mommie.Replication.Tests.Atomic;

/// <summary>What callers get from replicas that differ, in their digests or only in their words.</summary>
public sealed class DisputeTests : IDisposable
{
    private readonly Scratch scratch = new();

    [Fact]
    public void A_mismatch_is_disputed_until_a_quorum_confirms_that_position_or_a_later_state()
    {
        var digests = new DigestQuorum("a", ["a", "b", "c"], 2);
        long After(string replica, long position, long answers, long state)
        {
            digests.Add(replica, new(position, answers, state));
            return digests.Disputed;
        }

        Assert.Equal([0, 1, 0], [After("a", 1, 7, 0), After("b", 1, 8, 0), After("c", 1, 7, 0)]);
        Assert.Equal([0, 2, 2], [After("a", 2, 7, 1), After("b", 2, 7, 2), After("c", 2, 7, 3)]);
        Assert.Equal([2, 2], [After("a", 3, 7, 0), After("c", 3, 7, 0)]);
        Assert.Equal([2, 0, 0], [After("a", 4, 7, 5), After("c", 4, 7, 5), After("b", 3, 9, 0)]);
    }

    [Fact]
    public void Byzantine_peers_alone_neither_raise_a_dispute_nor_settle_one()
    {
        var digests = new DigestQuorum("a", ["a", "b", "c", "d"], 2, maxByzantine: 1);
        digests.Add("a", new(1, 1, 1));
        Assert.False(digests.Add("d", new(1, 9, 9))!.IsOutvoted);
        Assert.Equal(0, digests.Disputed);
        digests.Add("b", new(1, 1, 2));
        digests.Add("d", new(1, 1, 1));
        Assert.Equal(1, digests.Disputed);
    }

    [Fact]
    public void A_message_needs_as_many_hosts_as_an_answer()
    {
        static byte[] Words(params string[] texts) =>
            Prose.Encode([.. texts.Select(text => CallAnswer.Reject(text).Withheld())]);
        List<CallAnswer> answers =
        [
            CallAnswer.Reject("").Withheld(),
            CallAnswer.Ok(),
            CallAnswer.Reject("").Withheld(),
        ];
        var tally = new Prose.Tally(answers, witnesses: 2);
        Array.ForEach<byte[]>([Words("forged", "forged"), [1, 2, 3], Words("no", "old"), Words("no", "new")], reply =>
            tally.Add(reply)
        );
        Assert.Equal(
            ["no", "the replicas have not given a reason"],
            new[] { answers[0], answers[2] }.Select(answer =>
                Assert.Throws<CommandRejectedException>(() => answer.PayloadOrThrow()).Message
            )
        );
    }

    [Theory]
    [InlineData(ReplicationProtocol.Raft)]
    [InlineData(ReplicationProtocol.Pbft)]
    public void A_caller_gets_the_message_of_a_rejection(ReplicationProtocol protocol) =>
        Script.Run(protocol, async cluster =>
        {
            var call = await cluster
                .Callers.Probe()
                .CallAsync((Codec.Json<TestCommand>().Encode(new("fly")), IsQuery: false));
            Assert.Equal("no verb fly", Assert.IsType<CommandRejectedException>(call.Error).Message);
        });

    // The member signs false reports and messages on its connections to hosts and callers. Its digests go over its replica's links.
    [Fact]
    public void A_member_that_forges_digests_reports_and_messages_stops_nobody_and_causes_no_switch() =>
        Script.Run(ReplicationProtocol.Pbft, async cluster =>
        {
            var byzantine = cluster.Members[^1];
            var mismatches = new List<string>();
            (byzantine.IsByzantine, cluster.World.Diverged) = (true, mismatches.Add);
            await byzantine.ShutDownAsync();
            byzantine.Start();
            await Script.SecondsAsync(3);
            var (caller, honest, reasons) = (
                cluster.Callers.Probe(),
                cluster.Members.SkipLast(1).ToList(),
                new List<string>()
            );
            for (var count = 1; count <= 20; count++)
            {
                honest.ForEach(host => Forge(host, byzantine.Name));
                Assert.Equal($"{count}", await caller.SendAsync("count"));
                reasons.Add(
                    (await caller.CallAsync((Codec.Json<TestCommand>().Encode(new("fly")), IsQuery: false)))
                        .Error!
                        .Message
                );
                Assert.All(honest, host => Assert.Equal(0, host.Host!.Current!.View.Disputed));
            }

            Assert.Equal(["no verb fly"], reasons.Distinct());
            Assert.Equal("2", await caller.SendAsync("version"));
            Assert.NotEmpty(mismatches);
        });

    [Theory]
    [Integration]
    [InlineData(ReplicationProtocol.Raft)]
    [InlineData(ReplicationProtocol.Pbft)]
    public async Task Replicas_that_all_differ_answer_nobody_but_the_operator(ReplicationProtocol protocol)
    {
        await using var service = LocalService.Create(scratch["keys"], protocol);
        await service.StartAsync<TestMachine>();
        await using var client = service.Connect();
        var cancel = TestContext.Current.CancellationToken;
        await client.InvokeAsync(new("count"), cancel);
        await client.InvokeAsync(new("count"), cancel);
        await using var impatient = service.Connect(timeoutSeconds: 3, "c2");
        await Record.ExceptionAsync(() => impatient.InvokeAsync(new("random state", "id"), cancel));
        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        while (service.Replicas.Any(name => service.HostOf(name).Current!.View.Disputed == 0))
        {
            await Task.Delay(20, patience.Token);
        }

        await Task.WhenAll(
            Assert.ThrowsAsync<OutcomeUnknownException>(() => impatient.QueryAsync(new("get", "id"), cancel)),
            Assert.ThrowsAsync<OutcomeUnknownException>(() => impatient.InvokeAsync(new("get", "id"), cancel))
        );
        var (code, output, errors) = await Tool.OutcomeAsync("status", "--service", scratch["keys"]);
        Assert.Equal(1, code);
        Assert.Contains("r1 answers no caller", output + errors);
    }

    [Fact]
    [Integration]
    public async Task A_restart_loses_no_write_that_a_neglected_index_would_fail()
    {
        await using var service = LocalService.Create(scratch["keys"], ReplicationProtocol.Raft);
        var cancel = TestContext.Current.CancellationToken;
        Task StartAsync(bool clears) =>
            service.StartAsync(
                (services, options) =>
                    services.AddTransient(_ => new Index(clears)).AddReplica<Indexed, string, int>(options)
            );
        await StartAsync(clears: false);
        await using var client = new ReplicatedClient<string, int>(
            new() { Keys = scratch["keys"], Timeout = TimeSpan.FromMinutes(2) }
        );
        Assert.Equal(1, await client.InvokeAsync("a", cancel));
        await service.LoggedEverywhereAsync();
        await Task.WhenAll(
            service
                .Replicas.Select(name => service.HostOf(name).Current!.Node)
                .Select(node =>
                {
                    node.SkipFinalSnapshot();
                    return node.Completion;
                })
        );
        await service.StopAsync();

        await Record.ExceptionAsync(() => StartAsync(clears: false));
        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        while (!$"{service.Log}".Contains("its answers have changed", StringComparison.Ordinal))
        {
            await Task.Delay(20, patience.Token);
        }

        await service.StopAsync();
        await StartAsync(clears: true);
        Assert.Equal(2, await client.InvokeAsync("b", cancel));
    }

    public void Dispose() => scratch.Dispose();

    private static void Forge(SimulatedHost host, string sender)
    {
        var (replica, report) = (host.Host!.Current!, new ArrayBufferWriter<byte>());
        for (var position = replica.View.Position; position < replica.View.Position + 10; position++)
        {
            new Outcome(position, 666, 666).WriteTo(report);
        }

        replica.Node.Post(() => replica.Supervisor.Receive(new(sender), report.WrittenSpan));
    }

    private sealed record Index(bool Clears)
    {
        public Dictionary<string, int> Entries { get; } = [];
    }

    private sealed class Indexed(Index index) : IStateMachine<string, int>
    {
        private readonly PagedDictionary<string, int> values = new();

        public int Apply(string command)
        {
            index.Entries.Add(command, values[command] = 0);
            return values.Count;
        }

        public IReadOnlyList<Runtime.Wire.Page> Snapshot() => values.Snapshot();

        public void Restore(IReadOnlyList<Runtime.Wire.Page> pages)
        {
            values.Restore(pages);
            if (index.Clears)
            {
                index.Entries.Clear();
            }

            values.ToList().ForEach(entry => index.Entries.Add(entry.Key, entry.Value));
        }
    }
}
