using Microsoft.Extensions.Hosting;

namespace Mommie.Replication.Hosting;

/// <summary>Has the host construct a client at its start, which therefore fails if the credential cannot be read.</summary>
internal sealed class ClientService : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    // The container disposes of the client later, when the host's requests have drained.
    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
