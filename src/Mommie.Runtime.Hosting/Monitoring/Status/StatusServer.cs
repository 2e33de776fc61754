using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Hosting.Observing;

namespace Mommie.Runtime.Hosting.Monitoring.Status;

/// <summary>Answers <c>mommie status</c> for the nodes of one host, off their event loop. Its failures never stop a node.</summary>
internal sealed class StatusServer : IDisposable
{
    private const int MostClients = 8;

    private static readonly TimeSpan SecretTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan PauseAfterError = TimeSpan.FromMilliseconds(100);

    private readonly StatusEndpoint endpoint = StatusEndpoint.Create();
    private readonly Socket listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly List<string> files = [];
    private readonly Func<Task<NodeReport[]>> report;

    private StatusServer(Func<Task<NodeReport[]>> report) => this.report = report;

    /// <summary>Listens, and writes a <see cref="StatusFile"/> for each node that has a directory.</summary>
    /// <returns>Null if no node has one, or after a failure, which is logged.</returns>
    public static StatusServer? Open(IReadOnlyList<NodeSetup> setups, Func<Task<NodeReport[]>> report)
    {
        // A node with a log holds the lock on its directory. One without is refused if another has used the directory.
        var owners = setups.Where(s => s.Directory is { } own && (s.Log is not null || !own.IsUsed)).ToList();
        if (owners.Count == 0)
        {
            return null;
        }

        StatusServer? server = null;
        try
        {
            server = new(report);
            server.Listen(owners);
            return server;
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or SocketException or ArgumentException)
        {
            OperationLog.NoStatus(owners[0].Logger, owners[0].Self, e.Message);
            server?.Dispose();
            return null;
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var file in files)
        {
            try
            {
                File.Delete(file);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                // The node is then reported as killed rather than stopped.
            }
        }

        files.Clear();
        listener.Dispose();
    }

    private void Listen(List<NodeSetup> owners)
    {
        listener.Bind(endpoint.Address);
        listener.Listen();
        foreach (var setup in owners)
        {
            new StatusFile(setup.Self.Name, endpoint).Write(setup.Directory!.Location);
            files.Add(Path.GetFullPath(StatusFile.PathIn(setup.Directory.Location)));
        }

        _ = Task.Run(AcceptAsync);
    }

    private async Task AcceptAsync()
    {
        var clients = new List<Task>();
        while (!listener.SafeHandle.IsClosed)
        {
            try
            {
                var client = await listener.AcceptAsync();
                clients.RemoveAll(task => task.IsCompleted);
                if (clients.Count > 0 && Descriptors.IsInReserve(client))
                {
                    client.Dispose();
                    continue;
                }

                clients.Add(AnswerAsync(client));
                if (clients.Count >= MostClients)
                {
                    await Task.WhenAny(clients);
                }
            }
            catch (Exception e) when (e is SocketException or ObjectDisposedException)
            {
                await Task.Delay(PauseAfterError);
            }
        }
    }

    private async Task AnswerAsync(Socket client)
    {
        try
        {
            await using var stream = new NetworkStream(client, ownsSocket: true);
            using var deadline = new CancellationTokenSource(SecretTimeout);
            if (await StatusEndpoint.ExpectAsync(stream, endpoint.ClientSecret, deadline.Token))
            {
                deadline.CancelAfter(ReplyTimeout);
                await stream.WriteAsync(Encoding.ASCII.GetBytes(endpoint.ServerSecret), deadline.Token);
                await JsonSerializer.SerializeAsync(
                    stream,
                    await report(),
                    StatusJson.Default.NodeReportArray,
                    deadline.Token
                );
            }
        }
        catch (Exception e) when (e is IOException or OperationCanceledException)
        {
            // The client is gone or too slow.
        }
    }
}
