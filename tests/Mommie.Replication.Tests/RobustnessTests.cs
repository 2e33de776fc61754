using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>No caller stops a service, and its operator sees what is wrong.</summary>
public sealed class RobustnessTests : IDisposable
{
    private static readonly HostLimits Lax = new() { CallBytes = 16 << 20 };

    private readonly Scratch scratch = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [Integration]
    [InlineData(ReplicationProtocol.Raft)]
    [LongData(ReplicationProtocol.Pbft)]
    public async Task The_operator_skips_a_command_that_stops_every_replica(ReplicationProtocol protocol)
    {
        await using var service = LocalService.Create(scratch["keys"], protocol);
        await service.StartAsync<TestMachine>();
        await using var client = service.Connect();
        await client.InvokeAsync(new("put", "a", "1"), Cancel);
        var poison = client.InvokeAsync(new("disk"), Cancel);
        while (service.Replicas.Count(name => service.NodeOf(name).Completion.IsFaulted) < 2)
        {
            await Task.Delay(50, Cancel);
        }

        await service.StopAsync();
        var batch = Assert.Single(
            Regex
                .Matches($"{service.Log}", @"(?<=stopped while executing )the batch at position \d+")
                .Select(m => m.Value)
                .Distinct()
        );
        Assert.Contains($"will skip {batch}", await Tool.MommieAsync("skip", "--keys", scratch["keys"]));
        await service.StartAsync<TestMachine>();
        await Assert.ThrowsAsync<CommandRejectedException>(() => poison);
        Assert.Equal("1", await client.InvokeAsync(new("get", "a"), Cancel));
    }

    [Theory]
    [Integration]
    [LongData(false)]
    [InlineData(true)]
    public async Task Pbft_executes_no_oversized_call_and_goes_on(bool isPrimaryByzantine)
    {
        await using var service = LocalService.Create(scratch["keys"], ReplicationProtocol.Pbft);
        await service.StartAsync<TestMachine>("r2", "r3", "r4");
        service.Limits = isPrimaryByzantine ? Lax : new();
        await service.StartAsync<TestMachine>("r1");
        await using var honest = service.Connect(clients: "c1");
        await honest.InvokeAsync(new("count"), Cancel);
        await using var byzantine = new ReplicatedClient<TestCommand, string>(
            new()
            {
                Keys = scratch["keys"],
                Clients = ["c2"],
                Limits = Lax,
                Timeout = TimeSpan.FromSeconds(3),
            }
        );

        // On a slow machine, the call may time out before the primary has it.
        for (var attempt = 0; attempt == 0 || (isPrimaryByzantine && attempt < 100 && !HasRefused()); attempt++)
        {
            await Assert.ThrowsAsync<OutcomeUnknownException>(() =>
                byzantine.InvokeAsync(new("put", "a", new('x', 3 << 20)), Cancel)
            );
        }

        Assert.Equal("none", await honest.InvokeAsync(new("get", "a"), Cancel));
        Assert.Equal(isPrimaryByzantine, HasRefused());
        Assert.Equal(isPrimaryByzantine, await service.NodeOf("r3").LeaderAsync() != "r1");

        bool HasRefused() => $"{service.Log}".Contains("r2 refuses a statement of");
    }

    [Theory]
    [Long]
    [InlineData(8L << 20, 500_000, 40)]
    [InlineData(4L << 30, 2_000_000, 400)]
    public async Task Large_calls_never_shut_out_a_checkpoint(long quota, int size, int calls)
    {
        await using var service = LocalService.Create(scratch["keys"], ReplicationProtocol.Pbft);
        service.Limits = new() { ChunkBytes = quota };
        await service.StartAsync<TestMachine>();
        await using var client = service.Connect();
        await client.InvokeAsync(new("put", "state", new('s', 8_000)), Cancel);
        for (var i = 1; i <= calls; i++)
        {
            Assert.Equal($"{i}", await client.InvokeAsync(new("count", Value: $"{i}".PadRight(size)), Cancel));
        }
    }

    [Fact]
    [Integration]
    public async Task Status_names_the_leader_and_a_follower_that_restarts_without_it_does_not_wait()
    {
        await using var service = LocalService.Create(scratch["keys"], ReplicationProtocol.Raft);
        service.Limits = new() { GiveUpTime = TimeSpan.FromHours(1) };
        await service.StartAsync<TestMachine>();
        await using var client = service.Connect(timeoutSeconds: 40);
        await client.InvokeAsync(new("slow"), Cancel);
        Assert.Contains("or Apply or Snapshot is slow", $"{service.Log}");
        var status = JsonNode.Parse(
            await Tool.MommieAsync("status", scratch["keys"], "--self", "r1,r2,r3", "--format", "json")
        )!;
        var leader = await service.LeaderAsync();
        Assert.Contains(status["nodes"]!.AsArray(), node => (string?)node!["leader"] == leader);

        await service.StopAsync();
        await service.StartAsync<TestMachine>([.. service.Replicas.Except([leader])]);
        Assert.Equal("1", await client.InvokeAsync(new("count"), Cancel));
        Assert.NotEqual(leader, await service.LeaderAsync());
    }

    [Fact]
    [Integration]
    public async Task One_host_runs_two_services_and_adds_its_health_checks_once()
    {
        var builder = Host.CreateEmptyApplicationBuilder(new());
        string[] shards = [scratch["a"], scratch["b"]];
        foreach (var keys in shards)
        {
            ServiceKeys.Create(keys, ReplicationProtocol.Raft, Scratch.FreeAddress());
            var options = new ReplicationOptions { Keys = keys, Timeout = TimeSpan.MaxValue };
            builder
                .Services.AddReplica<TestMachine, TestCommand, string>(options)
                .AddReplicatedClient<TestCommand, string>(options);
            builder.Services.AddHealthChecks().AddMommieNodes(keys);
        }

        var host = builder.Build();
        await using var disposal = (IAsyncDisposable)host;
        await host.StartAsync(Cancel);
        var clients = shards.Select(keys =>
            host.Services.GetRequiredKeyedService<ReplicatedClient<TestCommand, string>>(keys)
        );
        Assert.Equal(
            ["1", "1"],
            await Task.WhenAll(clients.Select(client => client.InvokeAsync(new("count"), Cancel)))
        );
        await host.StopAsync(Cancel);
    }

    [Fact]
    public async Task A_state_that_cannot_be_stored_is_refused_at_the_first_start()
    {
        ServiceKeys.Create(scratch["keys"], ReplicationProtocol.Raft, Scratch.FreeAddress());
        var builder = Host.CreateEmptyApplicationBuilder(new());
        builder.Services.AddReplica<Dice, int, int>(new() { Keys = scratch["keys"], Replica = "r1" });
        using var host = builder.Build();
        Assert.Contains(
            "holds a Random",
            (await Assert.ThrowsAsync<SettingException>(() => host.StartAsync(Cancel))).Message
        );
    }

    public void Dispose() => scratch.Dispose();

    private sealed class Dice() : StateMachine<Random, int, int>(new(1))
    {
        public override int Apply(int command) => State.Next();
    }
}
