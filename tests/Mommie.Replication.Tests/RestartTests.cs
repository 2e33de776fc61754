using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Replicas of RaftService2 that come back with only their STABLE variables.</summary>
[Integration]
public sealed class RestartTests : IDisposable
{
    private readonly Scratch scratch = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    // The large values make the replicas truncate their logs, so later restarts begin from a snapshot.
    [Fact]
    [Long]
    public async Task Every_replica_may_restart_again_and_again_and_a_rescue_still_has_every_write()
    {
        await using var service = LocalService.Create(scratch["keys"], ReplicationProtocol.Raft);
        await service.StartAsync<TestMachine>();
        await using var client = service.Connect();
        var count = 0;
        foreach (var replica in service.Replicas.Concat(service.Replicas))
        {
            await client.InvokeAsync(new("put", "large", new($"{count}"[0], 1 << 20)), Cancel);
            Assert.Equal($"{++count}", await client.InvokeAsync(new("count"), Cancel));
            await service.KillAsync(replica);
            await service.StartAsync<TestMachine>(replica);
            await using var reader = service.ConnectAt(replica);
            Assert.Equal($"{count}", await reader.QueryAsync(new("get"), Cancel));
        }

        Assert.DoesNotContain("differ", $"{service.Log}");
        var leader = await service.LeaderAsync();
        await service.KillAsync(leader);
        await service.StopAsync();
        await Tool.MommieAsync("backup", "--from", Path.Combine(scratch["keys"], leader), "-o", scratch["file"]);
        await Tool.MommieAsync(
            "keys",
            "specs/Services/RaftService2.mommie",
            "--deployment",
            "specs/Services/raft2.deploy",
            "--members",
            "C=5",
            "--addresses",
            Scratch.FreeAddress(),
            "--old-service-lost",
            "--restore",
            scratch["file"],
            "-o",
            scratch["restored"]
        );
        await using var restored = new LocalService(scratch["restored"]);
        await restored.StartAsync<TestMachine>();
        await using var other = restored.Connect();
        Assert.Equal($"{count}", await other.QueryAsync(new("get"), Cancel));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Only_a_kill_makes_a_replica_take_the_restart_step(bool isKilled)
    {
        await using var service = LocalService.Create(scratch["keys"], ReplicationProtocol.Raft);
        await service.StartAsync<TestMachine>();
        var leader = await service.LeaderAsync();
        var follower = service.Replicas.First(r => r != leader);
        var before = await ReservedAsync();

        // The second start must not mistake its kill for the orderly stop before it.
        await service.StopAsync(follower);
        await service.StartAsync<TestMachine>(follower);
        while ((await service.NodeOf(follower).StatusAsync()).Flushes == 0)
        {
            await Task.Delay(20, Cancel);
        }

        await (isKilled ? service.KillAsync(follower) : service.StopAsync(follower));
        await service.StartAsync<TestMachine>(follower);
        await using var reader = service.ConnectAt(follower);
        await reader.QueryAsync(new("get"), Cancel);
        Assert.Equal(isKilled, await ReservedAsync() != before);

        // INIT raises it.
        async Task<string> ReservedAsync() =>
            (await service.NodeOf(follower).StatusAsync()).Variables.Single(v => v.Name == "reserved").Value;
    }

    public void Dispose() => scratch.Dispose();
}
