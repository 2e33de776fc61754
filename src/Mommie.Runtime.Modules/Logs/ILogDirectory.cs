namespace Mommie.Runtime.Modules.Logs;

/// <summary>
/// The directory of a log that is compacted by renaming a replacement over it. Its owner has exclusive access until it disposes
/// of it. Failures are <see cref="IOException"/>s.
/// </summary>
internal interface ILogDirectory : IDisposable
{
    /// <summary>Whether the replacement exists under its temporary name.</summary>
    bool HasReplacement { get; }

    /// <summary>Opens the log file, or creates it.</summary>
    ILogStorage OpenLog();

    /// <summary>Opens the replacement, or creates it.</summary>
    ILogStorage OpenReplacement();

    /// <summary>Deletes the replacement, if there is one.</summary>
    void DeleteReplacement();

    /// <summary>Atomically gives the replacement the name of the log. A crash may undo that until <see cref="Sync"/>.</summary>
    void Rename();

    /// <summary>Makes the names durable.</summary>
    void Sync();
}
