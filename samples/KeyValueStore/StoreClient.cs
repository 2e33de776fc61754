using Mommie.Replication;

namespace KeyValueStore;

/// <summary>What the gateway needs of a protocol. It fails as <see cref="ReplicatedClient{TCommand, TResult}"/> does.</summary>
internal interface IStoreClient
{
    IEnumerable<string> Clients { get; }

    int ReplicaCount { get; }

    Task<Lookup> InvokeAsync(Command command, CancellationToken cancellation);

    Task<int> CountConnectedAsync();
}

/// <summary>The client of Raft and PBFT alike.</summary>
internal sealed class StoreClient(ReplicatedClient<Command, Lookup> client) : IStoreClient
{
    public IEnumerable<string> Clients => client.Clients;

    public int ReplicaCount => client.ReplicaCount;

    public Task<Lookup> InvokeAsync(Command command, CancellationToken cancellation) =>
        command.Value is null ? client.QueryAsync(command, cancellation) : client.InvokeAsync(command, cancellation);

    public Task<int> CountConnectedAsync() => client.CountConnectedAsync();
}
