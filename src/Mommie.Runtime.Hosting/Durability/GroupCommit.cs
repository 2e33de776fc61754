using Mommie.Runtime.Modules.Logs;

namespace Mommie.Runtime.Hosting.Durability;

/// <summary>
/// Lets what a node does to others wait until all that it depends on is on disk. One flush serves everything that has come
/// together while the one before was under way; the event loop goes on meanwhile.
/// </summary>
/// <param name="log">The log.</param>
/// <param name="written">Told after each flush, on the event loop; with the reason where it failed.</param>
internal sealed class GroupCommit(IStatementLog log, Action<Exception?> written)
{
    private const int MostDeferredBytes = 1 << 18;

    private EntryWriter flushing = new();
    private List<Action> waiting = [];
    private List<Action> leaving = [];
    private Task lastWrite = Task.CompletedTask;
    private Task lastCommit = Task.CompletedTask;
    private bool isWriting;
    private bool isUrgent;
    private bool isOver;

    /// <summary>Counts the groups, and adds watermarks to them.</summary>
    public RollbackGuard Guard { get; } = new();

    /// <summary>What went into the node since the last flush began.</summary>
    public EntryWriter Entries { get; private set; } = new();

    /// <summary>Whether an effect waits for a flush that is due or under way.</summary>
    public bool HasPendingEffects => isUrgent || leaving.Count > 0;

    /// <summary>How many groups were flushed since the start.</summary>
    public long Flushes { get; private set; }

    /// <summary>Whether a flush is under way.</summary>
    public bool IsWriting => isWriting;

    /// <summary>The flush that is under way; null if there is none.</summary>
    public Task? Flush => isWriting ? lastWrite : null;

    /// <summary>Does something when all entries so far are on disk, after everything that was to be done before.</summary>
    public void Then(Action effect)
    {
        Later(effect);
        isUrgent |= waiting.Count > 0;
    }

    /// <summary>As <see cref="Then"/>, for something that is not worth a flush of its own.</summary>
    public void Later(Action effect)
    {
        if (!isWriting && waiting.Count == 0 && Entries.IsEmpty)
        {
            effect();
        }
        else
        {
            waiting.Add(effect);
        }
    }

    /// <summary>The entries so far are worth a flush.</summary>
    public void Hurry() => isUrgent |= !Entries.IsEmpty;

    /// <summary>Begins a flush where the entries are worth one and none is under way; called at the end of each turn.</summary>
    /// <returns>False where entries are left that wait for <see cref="Hurry"/>.</returns>
    public bool Write()
    {
        if (Entries.IsEmpty || isWriting || isOver)
        {
            return true;
        }

        if (!isUrgent && Entries.Written.Length < MostDeferredBytes)
        {
            return false;
        }

        Guard.AppendTo(Entries);
        (isWriting, isUrgent) = (true, false);
        (Entries, flushing) = (flushing, Entries);
        (waiting, leaving) = (leaving, waiting);
        lastCommit = WriteAsync();
        return true;
    }

    /// <summary>Nothing that waits will be done.</summary>
    public void Close() => isOver = true;

    /// <summary>After <see cref="Close"/>: writes the remaining entries. Their effects follow at the next start.</summary>
    public async Task DrainAsync()
    {
        if (!Entries.IsEmpty)
        {
            Guard.AppendTo(Entries);
        }

        var rest = Entries.Written.ToArray();
        await lastCommit;
        await lastWrite;
        if (rest.Length > 0)
        {
            await log.WriteAsync(rest);
            Guard.CountGroup();
        }
    }

    // What follows the flush runs on the event loop again.
    private async Task WriteAsync()
    {
        Exception? failure = null;
        try
        {
            lastWrite = log.WriteAsync(flushing.Written);
            await lastWrite;
            Guard.CountGroup();
            if (isOver)
            {
                return;
            }

            Flushes++;
            flushing.Clear();
            isWriting = false;
            Release(leaving);
            if (Entries.IsEmpty)
            {
                isUrgent = false;
                Release(waiting);
            }
        }
        catch (Exception e)
        {
            failure = e;
        }

        if (!isOver)
        {
            written(failure);
        }
    }

    private static void Release(List<Action> effects)
    {
        effects.ForEach(effect => effect());
        effects.Clear();
    }
}
