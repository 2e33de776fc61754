using Mommie.Replication.Directories;
using Mommie.Replication.Execution;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Replicas;

/// <summary>Recovers one epoch of a replica that is not running, and changes nothing in its directory.</summary>
internal sealed class StoppedReplica(ServiceDirectory keys, NodeDirectory node) : IDisposable
{
    public string Name => node.Name;

    public bool HasStarted => node.IsUsed;

    /// <param name="keys">The epoch's directory, which holds the secrets of one principal only.</param>
    /// <param name="host">The host's directory, which may have any name.</param>
    /// <exception cref="SettingException">It is not a replica's directory.</exception>
    public static StoppedReplica Open(ServiceDirectory keys, string host)
    {
        if (!File.Exists(Path.Combine(keys.Root, KeyFiles.Plan)))
        {
            throw new SettingException(
                $"it holds several principals: name one replica's directory, such as {keys.DirectoryOf(keys.Replicas[0])}"
            );
        }

        var named = Path.GetFileName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(host)));
        string? firstError = null;
        foreach (var name in keys.Replicas.OrderBy(name => name != named))
        {
            if (NodeDirectory.Open(keys.Root, name, out var replica, out var error))
            {
                return new(keys, replica);
            }

            firstError ??= error;
        }

        throw new SettingException($"it is not a replica's directory: {firstError}");
    }

    /// <summary>Replays its log, and reads the recovered core.</summary>
    /// <param name="state">Executes the batches. If it is an <see cref="INodeExtension"/>, its results must be those that were logged.</param>
    /// <param name="captureReset">As <see cref="Runtime.Hosting.NodeSetup.CaptureReset"/>.</param>
    /// <param name="scratch">A directory for a copy of the log, which is deleted afterwards.</param>
    /// <param name="read">Reads the core.</param>
    /// <param name="cancellation">Ends the replay.</param>
    /// <exception cref="Runtime.Modules.Logs.LogException">The replica is running, or its log is missing, damaged or not reproduced.</exception>
    public T Recover<T>(
        IReplicatedState state,
        Func<Action> captureReset,
        string scratch,
        Func<NodeCore, T> read,
        CancellationToken cancellation
    )
    {
        HostDirectory.Delete(scratch);
        Directory.CreateDirectory(scratch);
        try
        {
            var application = keys.Protocol.Application(state, null);
            return OfflineReplay.Run(
                keys.Protocol.Program,
                node,
                application,
                state as INodeExtension,
                captureReset,
                scratch,
                read,
                cancellation
            );
        }
        finally
        {
            HostDirectory.Delete(scratch);
        }
    }

    public void Dispose() => node.Dispose();
}
