using Microsoft.Extensions.Logging;
using Mommie.Replication.Codecs;
using Mommie.Replication.Codecs.Shapes;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Replicas;

/// <summary>Assembles a replica from its directory and its state.</summary>
internal static class ReplicaSetup
{
    /// <exception cref="SettingException">The directory, the state's type, or the backup that the plan names cannot be used.</exception>
    public static NodeSetup Open(
        ServiceDirectory keys,
        string name,
        ReplicatedState state,
        ReplicaView view,
        TypeGuard types,
        ReplicationOptions options,
        ILogger logger
    )
    {
        var supervisor = new ReplicaSupervisor(keys, name, state, view, types, logger);
        var setup = keys.Open(name, keys.Protocol.Application(supervisor, null), options);
        try
        {
            types.Admit(
                state.Machine,
                hasData: state.Lease.IsOwner && (setup.Directory!.IsUsed || setup.Plan.Backup is not null)
            );
            Prepare(state, new(keys.DirectoryOf(name)), setup, options);
            return setup with { Extension = supervisor, CaptureReset = supervisor.CaptureReset };
        }
        catch (Exception e)
        {
            setup.Release();
            if (e is UnsupportedValueException)
            {
                throw new SettingException($"{name} refuses its state machine: {Cautions.Corrected(e.Message)}");
            }

            throw;
        }
    }

    /// <summary>What the operator does about a diverged replica.</summary>
    public static string FixFor(ReplicaFiles files) =>
        $"If only its answers were wrong, install the others' build and delete {files.DivergedPath}. "
        + "Otherwise, delete its directory and run `mommie reconfigure --replace`";

    private static void Prepare(ReplicatedState state, ReplicaFiles files, NodeSetup setup, ReplicationOptions options)
    {
        if (files.Diverged is { } reason)
        {
            throw new SettingException($"{reason}, so it does not start. {FixFor(files)}");
        }

        files.Install(state.Machine.LatestVersion, ServiceFormat.Latest);
        state.Skipped = files.Skipped;
        if (state.IsStaging)
        {
            return;
        }

        if (setup.Plan.Backup is { } hash)
        {
            state.Origin = () => ReadBackup(Path.Combine(files.Directory, BackupFile.Name), hash);
        }

        // A first start must fail here rather than at its first command. Later starts usually have a snapshot instead.
        if (!setup.Directory!.IsUsed)
        {
            if (setup.Plan.Backup is null && options.StartsInLatestVersion && state.Machine.InitialLoss is { } loss)
            {
                throw new UnsupportedValueException(
                    $"a new service passes through application version 1, which would lose {loss} in its initial state: set that by a command, or in the member's initialiser"
                );
            }

            state.LoadOrigin();
            state.Machine.Capture();
        }
    }

    public static Backup ReadBackup(string path, string hash)
    {
        try
        {
            var backup = BackupFile.Read(path);
            return backup.Hash == hash ? backup : throw new InvalidDataException($"it is the backup {backup.Hash}");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            throw new SettingException(
                $"these keys start from the backup {hash}, and {path} cannot be used: {e.Message.TrimEnd('.')}. Copy that backup there"
            );
        }
    }
}
