using KeyValueStore;
using KeyValueStore.Protocol;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;

namespace Mommie.Benchmarks.Loopback;

/// <summary>A replica as <c>mommie generate</c> writes it, in the host that everybody uses.</summary>
internal sealed class GeneratedReplica : IMember
{
    private readonly Store store = new();
    private readonly NodeHost host;

    public GeneratedReplica(string directory, string name, bool hasLog) =>
        host = new(
            NodeSetup.Open(
                new PbftProgram(),
                new()
                {
                    Directory = directory,
                    Self = name,
                    LogMode = hasLog ? LogMode.Group : LogMode.None,
                },
                store
            )
        );

    public Task StartAsync() => host.StartAsync();

    public void Go() { }

    public Task<long> StopAsync() => Task.FromResult(0L);

    public async Task<string> StateAsync()
    {
        await host.StatusAsync();
        return DirectMember.TextOf(store);
    }

    public ValueTask DisposeAsync() => host.DisposeAsync();
}

/// <summary>All clients as <c>mommie generate</c> writes them.</summary>
internal sealed class GeneratedClients(string directory) : IMember
{
    private readonly ClientGateway gateway = new([
        .. Deployment.Clients.Select(name =>
            NodeSetup.Open(
                new PbftProgram(),
                new()
                {
                    Directory = directory,
                    Self = name,
                    LogMode = LogMode.None,
                },
                new Store()
            )
        ),
    ]);

    private Task asking = Task.CompletedTask;
    private volatile bool isOpen;
    private long answered;

    public async Task StartAsync()
    {
        await gateway.StartAsync();
        await gateway.Connected;
    }

    public void Go()
    {
        isOpen = true;
        asking = gateway.RunAsync(() => Task.WhenAll(gateway.Clients.Select(AskAsync)));
    }

    public async Task<long> StopAsync()
    {
        isOpen = false;
        await asking;
        return answered;
    }

    public Task<string> StateAsync() => Task.FromResult("");

    public ValueTask DisposeAsync() => gateway.DisposeAsync();

    private async Task AskAsync(Principal client)
    {
        while (isOpen)
        {
            await gateway.CallAsync(client, new("submit", [new Put(client.Name, $"{answered}")]));
            answered++;
        }
    }
}
