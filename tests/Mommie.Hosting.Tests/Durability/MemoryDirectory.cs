using Mommie.Modules.Tests.Logs;
using Mommie.Runtime.Modules.Logs;

namespace Mommie.Hosting.Tests.Durability;

/// <summary>A log's directory in memory that knows which writes and names are durable.</summary>
internal sealed class MemoryDirectory : ILogDirectory
{
    private MemoryDisk log = new([]);
    private MemoryDisk? replacement;
    private MemoryDisk? syncedLog;

    public bool HasReplacement => replacement is not null;

    public ILogStorage OpenLog() => log;

    public ILogStorage OpenReplacement() => replacement ??= new([]);

    public void DeleteReplacement() => replacement = null;

    public void Rename() => (log, replacement) = (replacement!, null);

    public void Sync() => syncedLog = log;

    public void Dispose() { }

    /// <summary>Drops unflushed data and, unless told otherwise, a rename that was not synced.</summary>
    public void LosePower(bool keepsRename)
    {
        log = syncedLog = new((keepsRename ? log : syncedLog)?.Flushed ?? []);
        replacement = replacement is null ? null : new(replacement.Flushed);
    }
}
