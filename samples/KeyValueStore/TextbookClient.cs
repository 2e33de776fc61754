using System.Text;
using KeyValueStore.Protocol;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Mommie.Replication;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Nodes;

namespace KeyValueStore;

/// <summary>The client for keys of specs/Pbft/Pbft.mommie, built directly on its generated code.</summary>
internal sealed class TextbookClient : IStoreClient, IHostedService, IAsyncDisposable
{
    private const int DefaultClientCount = 8;

    private readonly ClientGateway gateway;
    private readonly TimeSpan timeout;

    public TextbookClient(StoreKeys keys, ReplicationOptions options, ILogger<TextbookClient> logger)
    {
        var names = options.Clients.Count > 0 ? options.Clients : keys.Present("C").Take(DefaultClientCount);
        var setups = names.Select(name => Open(keys.Root, name)).ToList();

        // All clients see the same replicas come and go, so one reports it.
        setups[0] = setups[0] with { Logger = logger };
        (gateway, timeout, ReplicaCount) = (new(setups), options.Timeout, keys.Members("R").Count);
    }

    public IEnumerable<string> Clients => gateway.Clients.Select(client => client.Name);

    public int ReplicaCount { get; }

    public async Task<Lookup> InvokeAsync(Command command, CancellationToken cancellation)
    {
        // Replicas would drop a larger request without an answer.
        var text = Encoding.UTF8.GetString(command.Value ?? []);
        if (Store.Size(command.Key, text) > Store.LongestEntry)
        {
            throw new CommandRejectedException(
                $"a key and its value may have at most {Store.LongestEntry - 2} bytes together"
            );
        }

        var answer = await CallAsync(
            command.Value is null ? new Get(command.Key) : new Put(command.Key, text),
            cancellation
        );
        return answer.Outcome == Outcome.Full
            ? throw new CommandRejectedException(answer.Text)
            : new(answer.Outcome == Outcome.Found ? Encoding.UTF8.GetBytes(answer.Text) : null);
    }

    public async Task<int> CountConnectedAsync() =>
        (await gateway.StatusAsync(gateway.Clients.First())).Connected.Count;

    public Task StartAsync(CancellationToken cancellationToken) => gateway.StartAsync();

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public ValueTask DisposeAsync() => gateway.DisposeAsync();

    private static NodeSetup Open(string keys, string name)
    {
        var options = new NodeHostOptions
        {
            Directory = keys,
            Self = name,
            LogMode = LogMode.Group,
        };
        var setup = NodeSetup.Open(new PbftProgram(), options, new Store());

        // Clients dial replicas and never listen.
        var principals = setup.Plan.Principals.Select(p => p.Name == name ? p with { Address = null } : p);
        return setup with { Plan = setup.Plan with { Principals = [.. principals] } };
    }

    private async Task<Answer> CallAsync(Op op, CancellationToken cancellation)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        deadline.CancelAfter(timeout);
        try
        {
            return (Answer)(await gateway.CallAsync(new NodeCall("submit", [op]), deadline.Token)).Arguments[1];
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new OutcomeUnknownException("the request timed out");
        }
    }
}
