using Mommie.Runtime.Modules.Logs;

namespace Mommie.Simulation;

/// <summary>A directory in memory that fills up, and loses the writes and renames that were not synced.</summary>
internal sealed class SimulatedDisk : ILogDirectory
{
    private readonly Dice dice;
    private SimulatedFile? replacement;

    // The file that has the log's name after a power failure, unless a rename reached the disk by itself.
    private SimulatedFile syncedLog;

    internal SimulatedDisk(string name, Dice dice)
    {
        (Name, this.dice) = (name, dice);
        Log = syncedLog = new(this, dice);
    }

    /// <inheritdoc/>
    public bool HasReplacement => replacement is not null;

    /// <summary>The name of the log, for messages.</summary>
    internal string Name { get; }

    /// <summary>The file that has that name.</summary>
    internal SimulatedFile Log { get; private set; }

    /// <summary>Whether a write stores a part of its bytes, and fails.</summary>
    internal bool IsFull { get; set; }

    /// <summary>
    /// How many more flushes, renames and syncs the process gets done; null for no limit. The next one throws
    /// <see cref="OperationCanceledException"/>.
    /// </summary>
    internal int? StepsLeft { get; set; }

    /// <inheritdoc/>
    public ILogStorage OpenLog() => Log;

    /// <inheritdoc/>
    public ILogStorage OpenReplacement() => replacement ??= new(this, dice);

    /// <inheritdoc/>
    public void DeleteReplacement() => replacement = null;

    /// <inheritdoc/>
    public void Rename()
    {
        Step();
        (Log, replacement) = (replacement!, null);
    }

    /// <inheritdoc/>
    public void Sync()
    {
        Step();
        syncedLog = Log;
    }

    /// <inheritdoc/>
    public void Dispose() { }

    /// <summary>Counts towards <see cref="StepsLeft"/>.</summary>
    internal void Step()
    {
        if (--StepsLeft < 0)
        {
            throw new OperationCanceledException();
        }
    }

    /// <summary>The power fails.</summary>
    internal void LosePower()
    {
        if (Log != syncedLog && dice.Next(2) == 0)
        {
            (Log, replacement) = (syncedLog, Log);
        }

        syncedLog = Log;
        Log.LosePower();
        replacement?.LosePower();
    }
}
