using Mommie.Replication.Backups;
using Mommie.Replication.Hosting;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Replicas;

/// <summary>Assembles a replica from its directory and its state.</summary>
internal static class ReplicaSetup
{
    /// <exception cref="SettingException">The directory, or the backup that its plan names, cannot be used.</exception>
    public static NodeSetup Open(ServiceDirectory keys, string name, ReplicatedState state, ReplicationOptions options)
    {
        var setup = keys.Open(name, keys.Protocol.Application(state, null), options);
        try
        {
            InstalledVersion.Write(keys.DirectoryOf(name), state.LatestVersion);
            if (setup.Plan.Backup is { } hash)
            {
                state.Origin = () => ReadBackup(Path.Combine(keys.DirectoryOf(name), BackupFile.Name), hash);
            }

            // A first start must fail here rather than at its first command. Later starts usually have a snapshot instead.
            if (!setup.Directory!.IsUsed)
            {
                state.LoadOrigin();
            }

            return setup;
        }
        catch
        {
            setup.Release();
            throw;
        }
    }

    private static Backup ReadBackup(string path, string hash)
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
