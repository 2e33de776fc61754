using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary><c>mommie backup</c> and <c>mommie keys --restore</c>.</summary>
[Long]
public sealed class BackupTests : IDisposable
{
    private readonly Scratch scratch = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public Task A_service_moves_from_Raft_to_Pbft_with_every_key() => MoveToPbftAsync(mebibytes: 2);

    [Fact]
    public async Task An_ordinary_backup_leaves_the_service_open_and_needs_the_operators_word()
    {
        await using var service = LocalService.Create(scratch["old"], ReplicationProtocol.Pbft);
        await service.StartAsync<NewerTestMachine>();
        await using var client = service.Connect();
        await Tool.MommieAsync("upgrade", "--keys", scratch["old"], "--to", "2");
        await Tool.MommieAsync("backup", "--keys", Path.Combine(scratch["old"], "c5"), "-o", scratch["file"]);
        Assert.Equal("1", await client.InvokeAsync(new("count"), Cancel));

        Assert.Contains("pass --old-service-lost", await Tool.RefusalAsync(Restore()));
        Assert.False(Directory.Exists(scratch["new"]));
        Assert.Contains("warning MOM6040", await RestoreAsync("--old-service-lost"));
        await using var restored = new LocalService(scratch["new"]);
        await restored.StartAsync<NewerTestMachine>();
        await using var moved = restored.Connect();
        Assert.Equal("2", await moved.InvokeAsync(new("version"), Cancel));
        Assert.Equal("none", await moved.InvokeAsync(new("get"), Cancel));
    }

    [Theory]
    [InlineData(ReplicationProtocol.Raft, 30)]
    [InlineData(ReplicationProtocol.Raft, 3_000)]
    [InlineData(ReplicationProtocol.Pbft, 30)]
    [InlineData(ReplicationProtocol.Pbft, 1_000)]
    public async Task One_killed_follower_is_enough_to_rescue_every_write(ReplicationProtocol protocol, int writes)
    {
        string survivor;
        await using (var old = LocalService.Create(scratch["old"], protocol))
        {
            // With one replica down, the survivor is in every quorum.
            await old.StartAsync<TestMachine>([.. old.Replicas.SkipLast(1)]);
            await using var client = old.Connect();
            await client.InvokeAsync(new("put", "large", ValueOf(100)), Cancel);
            survivor = await old.LeaderAsync() == "r1" ? "r2" : "r1";
            var directory = Path.Combine(scratch["old"], survivor);
            Assert.Contains(
                "still running",
                await Tool.RefusalAsync("backup", "--from", directory, "-o", scratch["file"])
            );
            for (var i = 0; i < writes; i++)
            {
                await client.InvokeAsync(new("count"), Cancel);
            }

            await (protocol == ReplicationProtocol.Pbft ? old.LoggedEverywhereAsync() : Task.CompletedTask);
            await old.KillAsync(survivor);
        }

        Directory.Move(Path.Combine(scratch["old"], survivor), scratch["disk"]);
        var log = await File.ReadAllBytesAsync(Path.Combine(scratch["disk"], "log"), Cancel);
        Assert.Matches(
            @"after position \d+ are missing",
            await Tool.MommieAsync("backup", "--from", scratch["disk"], "-o", scratch["file"])
        );
        Assert.Equal(log, await File.ReadAllBytesAsync(Path.Combine(scratch["disk"], "log"), Cancel));

        await RestoreAsync("--old-service-lost");
        await using var service = new LocalService(scratch["new"]);
        await service.StartAsync<TestMachine>();
        await using var moved = service.Connect();
        Assert.Equal($"{writes}", await moved.InvokeAsync(new("get"), Cancel));
        Assert.True(ValueOf(100) == await moved.InvokeAsync(new("get", "large"), Cancel));
    }

    public void Dispose() => scratch.Dispose();

    internal async Task MoveToPbftAsync(int mebibytes)
    {
        var keys = Enumerable.Range(0, 100 * mebibytes).ToList();
        await using (var old = LocalService.Create(scratch["old"], ReplicationProtocol.Raft))
        {
            await old.StartAsync<TestMachine>();
            await using var client = old.Connect();
            await ForEachAsync(keys, key => client.InvokeAsync(new("put", $"{key}", ValueOf(key)), Cancel));
            await Tool.MommieAsync("backup", "--final", "--keys", scratch["old"], "-o", scratch["file"]);
            await Assert.ThrowsAsync<ServiceClosedException>(() => client.InvokeAsync(new("put", "0", "lost"), Cancel));
        }

        Assert.DoesNotContain("MOM6040", await RestoreAsync());
        await using var service = new LocalService(scratch["new"]);
        var copy = Path.Combine(scratch["new"], "r4", "backup");
        File.Delete(copy);
        var refusal = await Assert.ThrowsAsync<SettingException>(() => service.StartAsync<TestMachine>("r4"));
        Assert.Contains("Copy that backup there", refusal.Message);
        File.Copy(scratch["file"], copy);

        await service.StartAsync<TestMachine>();
        await using var moved = service.Connect();
        await ForEachAsync(keys, async key =>
            Assert.True(ValueOf(key) == await moved.InvokeAsync(new("get", $"{key}"), Cancel))
        );

        // A restart continues from the log, not from the backup.
        await moved.InvokeAsync(new("put", "1", "newer"), Cancel);
        await service.StopAsync();
        await service.StartAsync<TestMachine>();
        Assert.Equal("newer", await moved.InvokeAsync(new("get", "1"), Cancel));
        Assert.Equal(ValueOf(2), await moved.InvokeAsync(new("get", "2"), Cancel));
    }

    // Every hundredth value takes 1 MiB.
    private static string ValueOf(int key) =>
        $"{key}".PadRight(key % 100 == 0 ? 1 << 20 : 20, (char)('a' + (key / 100 % 26)));

    private static Task ForEachAsync(List<int> keys, Func<int, Task> call) =>
        Parallel.ForEachAsync(keys, new ParallelOptions { MaxDegreeOfParallelism = 64 }, (key, _) => new(call(key)));

    private Task<string> RestoreAsync(params string[] options) => Tool.MommieAsync([.. Restore(), .. options]);

    private string[] Restore() =>
        [
            "keys",
            "specs/Services/PbftService2.mommie",
            "--deployment",
            "specs/Services/pbft2.deploy",
            "--members",
            "C=5",
            "--addresses",
            Scratch.FreeAddress(),
            "--restore",
            scratch["file"],
            "-o",
            scratch["new"],
        ];
}
