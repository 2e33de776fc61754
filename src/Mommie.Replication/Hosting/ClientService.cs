using Microsoft.Extensions.Hosting;
using Mommie.Replication.Clients;

namespace Mommie.Replication.Hosting;

/// <summary>Has the host construct a client at its start, which therefore fails if the credential cannot be read.</summary>
internal sealed class ClientService : IHostedService
{
    public ClientService(ServiceConnection connection, IHostApplicationLifetime lifetime) => _ = (connection, lifetime);

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    // The container disposes of the client later, when the host's requests have drained.
    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
