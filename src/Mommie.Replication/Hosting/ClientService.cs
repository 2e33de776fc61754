using Microsoft.Extensions.Hosting;
using Mommie.Replication.Clients;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Hosting;

/// <summary>Fails the host's start if the clients cannot recover, and ends the host once all of them have had to stop.</summary>
internal sealed class ClientService(ServiceConnection connection, IHostApplicationLifetime lifetime) : IHostedService
{
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        await connection.Started.WaitAsync(cancellationToken).NoContext();
        _ = WatchAsync();
    }

    // The container disposes of the client later, when the host's requests have drained.
    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private async Task WatchAsync()
    {
        var completion = connection.Completion;
        await completion.NoThrow();
        if (completion.IsFaulted)
        {
            Environment.ExitCode = NodeService.ExitCodeAfter(completion.Exception);
            lifetime.StopApplication();
        }
    }
}
