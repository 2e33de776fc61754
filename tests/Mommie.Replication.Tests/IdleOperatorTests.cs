using Microsoft.Extensions.Logging;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>A service's clients come and go, so a reply that none collects is no failure.</summary>
[Integration]
public sealed class IdleOperatorTests
{
    [Fact]
    public async Task An_operator_who_has_left_is_logged_only_as_information()
    {
        using var scratch = new Scratch();
        await using var service = LocalService.CreateInFormat1(scratch["keys"], ReplicationProtocol.Pbft);
        service.Log.Level = LogLevel.Information;
        await service.StartAsync<TestMachine>();
        await service.StopAsync("r4");
        await using (var caller = service.Connect(LocalService.PatienceSeconds, "c5"))
        {
            await caller.InvokeAsync(new("count"), TestContext.Current.CancellationToken);
        }

        // It replies when it has caught up.
        service.Limits = new() { GiveUpTime = TimeSpan.FromSeconds(1) };
        await service.StartAsync<TestMachine>("r4");
        for (var waits = 0; !$"{service.Log}".Contains("r4 stops waiting for c5", StringComparison.Ordinal); waits++)
        {
            Assert.True(waits < 600, $"{service.Log}");
            await Task.Delay(100, TestContext.Current.CancellationToken);
        }

        Assert.DoesNotContain(service.Log.Errors, line => line.Contains("c5", StringComparison.Ordinal));
    }
}
