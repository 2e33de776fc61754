using System.Net.Sockets;
using Microsoft.Extensions.Hosting;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting;

/// <summary>Starts a node with the .NET host that it is in, and ends that host where the node has to stop.</summary>
/// <param name="node">The node.</param>
/// <param name="lifetime">Ends the host.</param>
public sealed class NodeService(NodeHost node, IHostApplicationLifetime lifetime) : IHostedService
{
    /// <summary>The exit code of a process whose node had to stop: an ASSERT failed, or the application threw.</summary>
    public const int StoppedExitCode = 1;

    // EX_TEMPFAIL of sysexits.h.
    private const int TemporaryExitCode = 75;

    /// <summary>
    /// Call it first in a host's program. A node that may not start, or cannot, then ends the process with its reason and the exit
    /// code 2, or 1 if it stops while it replays its log. Left unhandled, it would abort: a service manager would restart it for ever, and core dumps would hold its keys.
    /// </summary>
    public static void ExitOnFailedStart() =>
        AppDomain.CurrentDomain.UnhandledException += (_, unhandled) =>
        {
            if (
                unhandled.ExceptionObject
                is Exception e
                    and (
                        SettingException
                        or LogException
                        or SnapshotException
                        or SocketException
                        or IOException
                        or InvalidDataException
                        or UnauthorizedAccessException
                        or NotSupportedException
                        or NodeStoppedException
                    )
            )
            {
                Console.Error.WriteLine(e.Message);
                Environment.Exit(e is NodeStoppedException ? StoppedExitCode : 2);
            }
        };

    /// <inheritdoc/>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        await node.StartAsync().WaitAsync(cancellationToken).ConfigureAwait(false);
        _ = WatchAsync();
    }

    /// <inheritdoc/>
    public Task StopAsync(CancellationToken cancellationToken) => node.DisposeAsync().AsTask();

    /// <summary>A unit is not restarted after <see cref="StoppedExitCode"/>, but a new process has all its descriptors again.</summary>
    internal static int ExitCodeAfter(Exception? failure) =>
        Loops.Descriptors.MayExplain(failure) ? TemporaryExitCode : StoppedExitCode;

    private async Task WatchAsync()
    {
        await node.Completion.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (node.Completion.IsFaulted)
        {
            Environment.ExitCode = ExitCodeAfter(node.Completion.Exception);
            lifetime.StopApplication();
        }
    }
}
