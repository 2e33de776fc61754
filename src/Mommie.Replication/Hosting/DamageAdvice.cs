using Mommie.Replication.Directories;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Hosting;

/// <summary>The runtime advises new keys for all if a node's log is damaged. A service only has to replace that replica.</summary>
internal static class DamageAdvice
{
    /// <summary>The same failure with the fix for a replica; null if it is not about damaged data.</summary>
    public static Exception? For(Exception failure, HostDirectory host)
    {
        var text = failure.Message;
        var isDamage =
            text.Contains(LogDamage.Mend, StringComparison.Ordinal)
            || text.Contains(LogDamage.MissingChunk, StringComparison.Ordinal)
            || failure.InnerException is SnapshotException;
        var advice =
            $"{text.Replace($": {LogDamage.Mend}", "", StringComparison.Ordinal)}. If the data is damaged and the other replicas run, "
            + $"delete {host.Location} and run `mommie reconfigure --replace {host.Name}`";
        return failure switch
        {
            LogException when isDamage => new LogException(advice, failure),
            SettingException when isDamage => new SettingException(advice),
            _ => null,
        };
    }
}
