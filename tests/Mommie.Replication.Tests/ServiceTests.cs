using Mommie.Runtime.Hosting;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The library on both protocols.</summary>
public sealed class ServiceTests : IDisposable
{
    private readonly Scratch scratch = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(ReplicationProtocol.Raft, 4)]
    [InlineData(ReplicationProtocol.Pbft, 4)]
    [LongData(ReplicationProtocol.Raft, 100)]
    [LongData(ReplicationProtocol.Pbft, 100)]
    public async Task Every_call_gets_its_own_answer_also_across_restarts(ReplicationProtocol protocol, int largeReads)
    {
        await using var service = LocalService.Create(scratch["keys"], protocol);
        await service.StartAsync<TestMachine>();
        var large = new string('é', 1 << 19);
        await using (var client = service.Connect())
        {
            await client.InvokeAsync(new("put", "large", large), Cancel);
            var counts = Enumerable.Range(0, 200).Select(_ => client.InvokeAsync(new("count"), Cancel)).ToList();
            var reads = Enumerable
                .Range(0, largeReads)
                .Select(_ => client.InvokeAsync(new("get", "large"), Cancel))
                .ToList();
            await Assert.ThrowsAsync<CallRefusedException>(() =>
                client.InvokeAsync(new("get", Unserialisable: typeof(int)), Cancel)
            );
            await Assert.ThrowsAsync<CallRefusedException>(() =>
                client.InvokeAsync(new("put", "", large + large), Cancel)
            );
            await Assert.ThrowsAsync<CommandRejectedException>(() => client.InvokeAsync(new("nonsense"), Cancel));
            await Assert.ThrowsAsync<CommandFailedException>(() => client.InvokeAsync(new("bug"), Cancel));
            Assert.Equal(Enumerable.Range(1, 200), (await Task.WhenAll(counts)).Select(int.Parse).Order());
            Assert.All(await Task.WhenAll(reads), value => Assert.True(value == large));
        }

        // This call is given up, and is not sent when its caller starts again.
        await service.StopAsync();
        await using (var impatient = service.Connect(0.3, "c1"))
        {
            await Assert.ThrowsAsync<OutcomeUnknownException>(() => impatient.InvokeAsync(new("count"), Cancel));
        }

        await using var restarted = service.Connect(clients: "c1");
        var next = restarted.InvokeAsync(new("get", "large"), Cancel);
        await service.StartAsync<TestMachine>();
        Assert.True(await next == large);
        Assert.Equal("201", await restarted.InvokeAsync(new("count"), Cancel));
        Assert.DoesNotContain("differ", $"{service.Log}");
    }

    [Theory]
    [Long]
    [InlineData(ReplicationProtocol.Raft)]
    [InlineData(ReplicationProtocol.Pbft)]
    public async Task A_rolling_upgrade_refuses_no_call(ReplicationProtocol protocol)
    {
        await using var service = LocalService.Create(scratch["keys"], protocol);
        await service.StartAsync<TestMachine>();
        await using var client = service.Connect();
        using var upgraded = new CancellationTokenSource();
        var load = CountAsync();
        string[] upgrade = ["upgrade", "--keys", scratch["keys"], "--to", "2"];
        Assert.Contains("version 2 is not installed on r1", await Tool.RefusalAsync(upgrade));
        foreach (var name in service.Replicas)
        {
            await service.StopAsync(name);
            await service.StartAsync<NewerTestMachine>(name);
            Assert.Equal("1", await client.InvokeAsync(new("version"), Cancel));
        }

        await Tool.MommieAsync(upgrade);
        Assert.Equal("2", await client.InvokeAsync(new("version"), Cancel));
        await upgraded.CancelAsync();
        await load;
        Assert.DoesNotContain("differ", $"{service.Log}");

        async Task CountAsync()
        {
            for (var i = 1; !upgraded.IsCancellationRequested; i++)
            {
                Assert.Equal($"{i}", await client.InvokeAsync(new("count"), Cancel));
            }
        }
    }

    [Theory]
    [Integration]
    [LongData(ReplicationProtocol.Raft)]
    [InlineData(ReplicationProtocol.Pbft)]
    public async Task The_log_says_that_answers_differ(ReplicationProtocol protocol)
    {
        await using var service = LocalService.Create(scratch["keys"], protocol);
        await service.StartAsync<TestMachine>();
        await using var client = service.Connect(0.2);
        for (var attempt = 0; attempt < 600 && !$"{service.Log}".Contains("answers differ"); attempt++)
        {
            await Record.ExceptionAsync(() => client.InvokeAsync(new("random answer"), Cancel));
        }

        Assert.Contains("answers differ", $"{service.Log}");
    }

    [Theory]
    [InlineData("nowhere")]
    [InlineData("127.0.0.1:65535")]
    [InlineData("127.0.0.1:7101", "127.0.0.1:7102")]
    [InlineData("127.0.0.1:7101", "127.0.0.1:7102", "127.0.0.1:7102")]
    public void Keys_need_an_address_for_each_replica(params string[] addresses) =>
        Assert.Throws<SettingException>(() => ServiceKeys.Create(scratch["keys"], ReplicationProtocol.Raft, addresses));

    public void Dispose() => scratch.Dispose();
}
