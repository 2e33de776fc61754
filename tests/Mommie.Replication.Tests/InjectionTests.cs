using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Dependency injection in a process that hosts all replicas.</summary>
public sealed class InjectionTests : IDisposable
{
    private readonly Scratch scratch = new();

    public InjectionTests() => ServiceKeys.Create(scratch["keys"], ReplicationProtocol.Raft, Scratch.FreeAddress());

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Replicas_that_share_a_dictionary_are_refused_by_its_name()
    {
        var settings = new Settings();
        using (var all = Build(() => settings))
        {
            var refusal = await Assert.ThrowsAsync<SettingException>(() => all.StartAsync(Cancel));
            Assert.StartsWith(
                "r2 refuses its state machine: it shares Settings.Values, a PagedDictionary, with r1",
                refusal.Message
            );
        }

        using var one = Build(() => settings, "r2");
        await one.StartAsync(Cancel);
    }

    [Fact]
    [Integration]
    public async Task The_process_leads_whichever_of_its_replicas_does()
    {
        using var host = Build(() => new());
        await host.StartAsync(Cancel);
        var (leadership, leaders) = (host.Services.GetRequiredService<Leadership>(), new HashSet<string>());
        await UntilAsync(async () =>
        {
            leaders.UnionWith(leadership is { IsLeader: true, Leader: { } leader } ? [leader] : []);
            await leadership.TransferAsync(Cancel);
            return leaders.Count > 1;
        });
        Assert.Equal("r1", host.Services.GetRequiredKeyedService<Leadership>("r1").Replica);
    }

    [Fact]
    [Integration]
    public async Task A_handover_replaces_the_node_and_keeps_the_state_machine()
    {
        var machines = 0;
        using var host = Build(() =>
        {
            Interlocked.Increment(ref machines);
            return new();
        });
        await host.StartAsync(Cancel);
        var current = host.Services.GetRequiredKeyedService<Func<NodeHost>>("r1");
        var first = current();
        await Tool.MommieAsync("reconfigure", "--keys", scratch["keys"], "--rotate-keys");
        await UntilAsync(() => Task.FromResult(first.Completion.IsCompletedSuccessfully));
        Assert.Equal((false, 3), (current().Completion.IsCompleted, machines));
    }

    public void Dispose() => scratch.Dispose();

    private static async Task UntilAsync(Func<Task<bool>> condition)
    {
        for (var waits = 0; !await condition(); waits++)
        {
            Assert.InRange(waits, 0, 1200);
            await Task.Delay(50, Cancel);
        }
    }

    private IHost Build(Func<Settings> settings, string? replica = null)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new());
        builder
            .Services.AddTransient(_ => settings())
            .AddReplica<SettingsMachine, string, string>(new() { Keys = scratch["keys"], Replica = replica });
        return builder.Build();
    }

    private sealed class Settings
    {
        public PagedDictionary<string, string> Values { get; } = new();
    }

    private sealed class SettingsMachine(Settings settings) : IStateMachine<string, string>
    {
        public string Apply(string command) => settings.Values[command] = command;

        public IReadOnlyList<Page> Snapshot() => settings.Values.Snapshot();

        public void Restore(IReadOnlyList<Page> pages) => settings.Values.Restore(pages);
    }
}
