using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Durability;

/// <summary>
/// Lets what a node does to others wait until all that it depends on is on disk. One flush serves everything that has come
/// together while the one before was under way; the event loop goes on meanwhile.
/// </summary>
/// <remarks>Once it is relaxed, an effect depends only on the entries up to the last firing that changed a STABLE variable.</remarks>
/// <param name="log">The log.</param>
/// <param name="written">Told after each flush, on the event loop; with the reason where it failed.</param>
internal sealed class GroupCommit(IStatementLog log, Action<Exception?> written)
{
    private const int MostDeferredBytes = 1 << 18;

    // Beyond this, effects wait for the disk even if they need not, which bounds the memory behind a slow flush.
    private const int MostUnflushedBytes = 1 << 24;

    private EntryWriter flushing = new();
    private List<Action> waiting = [];
    private List<Action> leaving = [];
    private Task lastWrite = Task.CompletedTask;
    private Task lastCommit = Task.CompletedTask;
    private bool isWriting;
    private bool isUrgent;
    private bool isOver;
    private IRestartable? relaxed;
    private long stableChanges;

    // When relaxed: whether effects depend on the entries, and on the group that is being flushed.
    private bool needsEntries;
    private bool needsFlushing;

    // When relaxed: whether the entries must be flushed soon, although nothing waits for them.
    private bool isWanted;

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

    /// <summary>Whether effects wait only for changes of STABLE variables.</summary>
    public bool IsRelaxed => relaxed is not null;

    /// <summary>From now on effects wait only for the entries so far, and for the core's changes of STABLE variables.</summary>
    public void Relax(IRestartable core)
    {
        (relaxed, stableChanges) = (core, core.StableChanges);
        needsEntries = isUrgent = true;
    }

    /// <summary>Does something when the entries that it depends on are on disk, after everything that was to be done before.</summary>
    public void Then(Action effect)
    {
        Later(effect);
        isUrgent |= waiting.Count > 0;
    }

    /// <summary>Does something right after the flush of the entries so far, of which there must be some. It delays no effect.</summary>
    public void AfterEntries(Action action)
    {
        waiting.Add(action);
        isUrgent = true;
    }

    /// <summary>The entries so far must reach the disk before long.</summary>
    public void Want() => isWanted = true;

    /// <summary>As <see cref="Then"/>, for something that is not worth a flush of its own.</summary>
    public void Later(Action effect)
    {
        NoteStableChanges();
        if (relaxed is null ? isWriting || waiting.Count > 0 || !Entries.IsEmpty : needsEntries)
        {
            waiting.Add(effect);
        }
        else if (needsFlushing)
        {
            leaving.Add(effect);
        }
        else
        {
            effect();
        }
    }

    /// <summary>The entries so far are worth a flush.</summary>
    public void Hurry() => isUrgent |= !Entries.IsEmpty;

    /// <summary>Begins a flush where the entries are worth one and none is under way; called at the end of each turn.</summary>
    /// <returns>False where entries are left that wait for <see cref="Hurry"/>.</returns>
    public bool Write()
    {
        NoteStableChanges();
        if (Entries.IsEmpty || isWriting || isOver)
        {
            return true;
        }

        if (!isUrgent && Entries.Written.Length < MostDeferredBytes)
        {
            return relaxed is not null && !isWanted;
        }

        Guard.AppendTo(Entries);
        (isWriting, isUrgent, isWanted) = (true, false, false);
        (needsFlushing, needsEntries) = (needsEntries, false);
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

    // A firing follows the entry of its run, in the same turn.
    private void NoteStableChanges()
    {
        if (
            relaxed is not null
            && (relaxed.StableChanges != stableChanges || Entries.Written.Length > MostUnflushedBytes)
        )
        {
            stableChanges = relaxed.StableChanges;
            needsEntries = isUrgent = true;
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
            isWriting = needsFlushing = false;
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
