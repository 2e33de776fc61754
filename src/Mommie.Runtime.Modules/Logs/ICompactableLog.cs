namespace Mommie.Runtime.Modules.Logs;

/// <summary>A log whose contents can be replaced by a snapshot, which <see cref="IStatementLog.Read"/> then returns first.</summary>
internal interface ICompactableLog : IStatementLog
{
    /// <summary>Whether its storage supports <see cref="CompactAsync"/>.</summary>
    bool CanCompact { get; }

    /// <summary>Whether its first group is a snapshot.</summary>
    bool HasSnapshot { get; }

    /// <summary>The offset at which the snapshot ends, once it was read; 0 if there is none.</summary>
    long SnapshotEnd { get; }

    /// <summary>
    /// Replaces all groups so far with a snapshot. No write may be in flight at the call; later ones proceed meanwhile, and are
    /// carried over. One compaction runs at a time.
    /// </summary>
    /// <param name="snapshot">The new first group.</param>
    /// <param name="size">The size to which the new file is preallocated.</param>
    /// <param name="prerequisite">Completes when the data outside the log that the snapshot refers to is durable.</param>
    /// <exception cref="IOException">The log is unchanged, and remains usable.</exception>
    /// <exception cref="LogException">The log is closed or has failed.</exception>
    Task CompactAsync(ReadOnlyMemory<byte> snapshot, long size, Task prerequisite);
}
