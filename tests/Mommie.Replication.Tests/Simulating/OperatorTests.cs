using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Operating;
using Mommie.Replication.Testing.Scenarios;
using Xunit;
using static Mommie.Replication.Tests.Simulating.Script;

namespace Mommie.Replication.Tests.Simulating;

/// <summary><c>mommie reconfigure</c> on a bad day.</summary>
public sealed class OperatorTests
{
    private static readonly string[] R4 = [$"r4={Cluster.AddressOf("r4")}"];

    [Fact]
    [Integration]
    public void A_member_that_cannot_join_leaves_the_old_epoch_in_charge() =>
        Run(ReplicationProtocol.Raft, async cluster =>
        {
            cluster["r4"].IsOldBuild = true;
            Assert.EndsWith(
                "epoch 0 goes on: r4 has a build that lacks the state's version",
                await FailureAsync(cluster, new() { Add = R4 })
            );
            await cluster["r3"].ShutDownAsync();
            Assert.Equal("1", await cluster.Callers.Probe().SendAsync("count"));
        });

    [Fact]
    [Integration]
    public void Members_that_cannot_reach_each_other_get_no_epoch() => Run(ReplicationProtocol.Raft, async cluster =>
        {
            cluster.World.Network.Cuts.Add(("r4", "r2"));
            Assert.Contains("r4 is not connected to r2", await FailureAsync(cluster, new() { Add = R4 }));
        });

    [Fact]
    public void A_full_disk_gives_the_messages_of_the_runbook_and_is_freed() =>
        Run(ReplicationProtocol.Raft, async cluster =>
        {
            var (runbook, disk) = (
                File.ReadAllText(Path.Combine(Repository.Root, "docs", "operating.md")),
                cluster["r2"].Machine.Disk
            );
            disk.Slack = (6 << 20, cluster.Epochs.IsChosen);
            Assert.Contains($"MOM6008: {await FailureAsync(cluster, new())}\n", runbook);

            disk.Slack = null;
            cluster.Epochs.Stepped += fact => disk.Slack ??= fact.Step == 0 ? (1 << 10, cluster.Epochs.IsChosen) : null;
            Assert.Contains($"MOM6008: {await FailureAsync(cluster, new())}\n", runbook);
            await SecondsAsync(10);
            Assert.All(cluster.Members, host => Assert.True(host.IsServing && host.Host!.Slots.Count == 1));
        });

    [Fact]
    [Integration]
    public void Under_Raft_a_member_is_absent_after_30_seconds_unless_a_replica_hears_from_it() =>
        Run(ReplicationProtocol.Raft, async cluster =>
        {
            cluster.World.Network.Cuts.Add(("operator", "r3"));
            var change = new SimulatedOperator(cluster).ChangeAsync(new());
            await SecondsAsync(60);
            Assert.False(change.IsCompleted);
            await cluster["r3"].ShutDownAsync();
            Assert.Contains((await change).Lines, line => line.StartsWith("r3 was absent", StringComparison.Ordinal));

            cluster["r3"].Start();
            await SecondsAsync(10);
            Assert.True(cluster.HasLogged("its seat is vacant. Stop it"));
        });

    [Fact]
    [Integration]
    public void Under_PBFT_only_the_operator_makes_a_member_absent() =>
        Run(
            ReplicationProtocol.Pbft,
            async cluster =>
            {
                await cluster["r4"].ShutDownAsync();
                Assert.EndsWith("go on without it with --absent r4", await FailureAsync(cluster, new()));
                Assert.Contains("would have no quorum", await FailureAsync(cluster, new() { Absent = ["r3", "r4"] }));
                Assert.Null((await new SimulatedOperator(cluster).ChangeAsync(new() { Absent = ["r4"] })).Error);
            },
            Troubles.Impatience
        );

    [Fact]
    [Integration]
    public void A_vacant_seat_may_not_cost_a_failure_to_spare() => Run(ReplicationProtocol.Raft, async cluster =>
        {
            Assert.Null(
                (
                    await new SimulatedOperator(cluster).ChangeAsync(
                        new() { Add = [.. R4, $"r5={Cluster.AddressOf("r5")}"] }
                    )
                ).Error
            );
            await cluster["r5"].ShutDownAsync();
            Assert.Contains("0 instead of 1", await FailureAsync(cluster, new() { Remove = ["r4"], Absent = ["r5"] }));
        });

    [Fact]
    public void A_revocation_closes_connections_while_a_replica_is_down() =>
        Run(ReplicationProtocol.Raft, async cluster =>
        {
            var caller = cluster.Callers.Probe();
            await cluster["r3"].ShutDownAsync();
            Assert.Equal("none", TextOf(await caller.QueryAsync("a")));
            Assert.Null((await new SimulatedOperator(cluster).ChangeAsync(new() { Remove = ["c3"] })).Error);
            await SecondsAsync(3);
            Assert.Equal(
                ["CallRefusedException", "CallRefusedException"],
                [TextOf(await caller.QueryAsync("a")), await caller.SendAsync("count")]
            );
            Assert.Equal(0, cluster.Epochs.Handovers);
        });

    [Fact]
    [Integration]
    public void A_rotation_revives_neither_a_revoked_nor_a_replaced_key() =>
        Run(ReplicationProtocol.Raft, async cluster =>
        {
            var commands = new SimulatedOperator(cluster);
            await commands.ChangeAsync(new() { Remove = ["c1"] });
            cluster.World.Network.Cuts.Add(("operator", "r4"));
            var rotation = commands.ChangeAsync(new() { Add = R4, RotatesCredentials = true });
            await SecondsAsync(5);
            await commands.ChangeAsync(new() { Remove = ["c2"], Replace = ["c3"] });
            cluster.World.Network.Cuts.Clear();
            Assert.Null((await rotation).Error);

            string[] results =
            [
                await cluster.Callers.Probe("c1").SendAsync("count"),
                await cluster.Callers.Probe("c2").SendAsync("count"),
                await cluster.Callers.Probe("c3").SendAsync("count"),
            ];
            Assert.Equal(["CallRefusedException", "CallRefusedException", "1"], results);
            Assert.Equal("c3", CallerDirectory.For(new() { Keys = cluster.Keys })!.Name);
        });

    [Fact]
    public void A_rotation_that_a_replacement_overtakes_erases_no_valid_key() =>
        Run(ReplicationProtocol.Raft, async cluster =>
        {
            var commands = new SimulatedOperator(cluster);
            var rotation = new SimulatedOperator(cluster) { ProofTime = TimeSpan.FromSeconds(5) }.ChangeAsync(
                new() { RotatesCredentials = true }
            );
            await SecondsAsync(1);
            Assert.Null((await commands.ChangeAsync(new() { Replace = ["c3"] })).Error);
            Assert.Null((await rotation).Error);
            Assert.Equal("1", await cluster.Callers.Probe("c3").SendAsync("count"));
        });

    [Fact]
    public void A_Raft_member_that_is_up_or_is_to_be_replaced_keeps_its_seat() =>
        Run(
            ReplicationProtocol.Raft,
            async cluster =>
            {
                Assert.Contains("0 instead of 1", await FailureAsync(cluster, new() { Absent = ["r3"] }));
                await cluster["r3"].ShutDownAsync();
                Assert.Contains("delete its directory", await FailureAsync(cluster, new() { Replace = ["r3"] }));
            },
            Troubles.Impatience
        );

    [Fact]
    [Integration]
    public void A_repeated_addition_keeps_the_key_and_a_revoked_name_is_free() =>
        Run(ReplicationProtocol.Raft, async cluster =>
        {
            var (commands, request) = (
                new SimulatedOperator(cluster),
                new ChangeRequest { Add = ["web"], AddOperators = ["spare"] }
            );
            List<byte[]> Keys() =>
                [
                    .. request
                        .Add.Concat(request.AddOperators)
                        .Select(name => Credential.Load(Path.Combine(cluster.Keys, name))!.Keys.Single().Public),
                ];
            await commands.ChangeAsync(request);
            var keys = Keys();
            Assert.Null((await commands.ChangeAsync(request)).Error);
            Assert.Equal(keys, Keys());

            await commands.ChangeAsync(new() { Remove = ["web"] });
            Assert.Null((await commands.ChangeAsync(new() { Add = ["web"] })).Error);
            Assert.Equal("1", await cluster.Callers.Probe("web").SendAsync("count"));
        });

    [Fact]
    public void A_primary_does_not_yield_to_a_replica_that_is_down() => Run(ReplicationProtocol.Pbft, async cluster =>
        {
            await cluster["r2"].ShutDownAsync();
            await SecondsAsync(1);
            var (primary, transferred) = (cluster["r1"], true);
            await primary.Process!.Start(async () => transferred = await new Leadership(primary.Host!).TransferAsync());
            await SecondsAsync(5);
            Assert.Equal((false, primary), (transferred, cluster.Leader()));
        });

    [Theory]
    [Integration]
    [InlineData(ReplicationProtocol.Raft)]
    [InlineData(ReplicationProtocol.Pbft)]
    public void Of_overlapping_commands_each_ends_soon(ReplicationProtocol protocol) => Run(protocol, async cluster =>
        {
            var commands = new SimulatedOperator(cluster);
            var outcomes = await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => commands.ChangeAsync(new())));
            Assert.All(outcomes, outcome => Assert.Contains("overtaken", outcome.Error?.Message ?? "overtaken"));
            Assert.Contains(outcomes, outcome => outcome.Error is not null);
            Assert.InRange(cluster.World.Now.TotalSeconds, 0, 20);
        });

    private static async Task<string> FailureAsync(Cluster cluster, ChangeRequest request) =>
        Assert
            .IsType<ReconfigurationException>((await new SimulatedOperator(cluster).ChangeAsync(request)).Error)
            .Message;
}
