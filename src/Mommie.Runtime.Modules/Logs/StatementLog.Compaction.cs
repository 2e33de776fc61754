using System.Diagnostics.CodeAnalysis;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Runtime.Modules.Logs;

// A replacement file gets the snapshot while commits continue in the log. Between two commits it then gets the groups written
// meanwhile, and is renamed over the log. Whichever of the two a crash leaves under that name is complete.
public sealed partial class StatementLog : ICompactableLog
{
    private ILogDirectory? directory;
    private Func<Action, Task> runAside = OnOwnThread;
    private long snapshotEnd;

    bool ICompactableLog.CanCompact => directory is not null;

    bool ICompactableLog.HasSnapshot => cursor.Header.HasSnapshot;

    long ICompactableLog.SnapshotEnd => snapshotEnd;

    /// <summary>Opens a log that can be compacted. It takes over the directory, and disposes of it if it fails.</summary>
    /// <param name="directory">Where its files are.</param>
    /// <param name="owner">Whose it is.</param>
    /// <param name="mayBegin">Whether the node has never run, so that there may be no log yet.</param>
    /// <param name="log">The log.</param>
    /// <param name="error">Why there is none.</param>
    /// <param name="run">Runs commits and the rename; null for a thread of the log.</param>
    /// <param name="runAside">Writes snapshots; null for a thread each.</param>
    /// <exception cref="IOException">The directory or the file cannot be used.</exception>
    internal static bool Open(
        ILogDirectory directory,
        LogOwner owner,
        bool mayBegin,
        [NotNullWhen(true)] out StatementLog? log,
        [NotNullWhen(false)] out string? error,
        Func<Action, Task>? run = null,
        Func<Action, Task>? runAside = null
    )
    {
        ILogStorage? storage = null;
        log = null;
        try
        {
            storage = directory.OpenLog();
            directory.DeleteReplacement();
            // An earlier process may have died between the rename and its fsync.
            directory.Sync();
            if (!Open(storage, owner, mayBegin, out log, out error, run))
            {
                return false;
            }

            log.directory = directory;
            log.runAside = runAside ?? log.runAside;
            return true;
        }
        finally
        {
            if (log is null)
            {
                storage?.Dispose();
                directory.Dispose();
            }
        }
    }

    async Task ICompactableLog.CompactAsync(ReadOnlyMemory<byte> snapshot, long size, Task prerequisite)
    {
        var tail = cursor;
        await prerequisite;
        LogCursor? replacement = null;
        await runAside(() => replacement = WriteReplacement(tail.Header, snapshot.Span, size));
        await run(() => SwitchTo(replacement!, tail));
    }

    private static Task OnOwnThread(Action work) =>
        Simulated.Process?.RunOnDisk(work)
        ?? Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private LogCursor WriteReplacement(LogHeader header, ReadOnlySpan<byte> snapshot, long size)
    {
        ILogStorage storage;
        lock (writing)
        {
            ThrowIfOver();
            storage = directory!.OpenReplacement();
        }

        try
        {
            var marker = Entropy.Bytes(LogHeader.MarkSize);
            var next = LogCursor.Create(storage, header with { Mark = marker, HasSnapshot = true }).Append(snapshot);
            next.WriteMarker();
            next.Preallocate(size);
            storage.Flush();
            return next;
        }
        catch (IOException)
        {
            Discard(storage);
            throw;
        }
    }

    private void SwitchTo(LogCursor replacement, LogCursor tail)
    {
        lock (writing)
        {
            try
            {
                ThrowIfOver();
                var next = CopyTail(tail, replacement);
                replacement.Storage.Dispose();
                Install(next, replacement.End);
            }
            catch (Exception e) when (e is IOException or LogException)
            {
                Discard(replacement.Storage);
                throw;
            }
        }
    }

    private LogCursor CopyTail(LogCursor from, LogCursor to)
    {
        if (from.End == cursor.End)
        {
            return to;
        }

        while (from.End < cursor.End)
        {
            (var content, from) = from.Read() ?? throw new IOException($"{name} is damaged at byte {from.End}");
            to = to.Append(content);
        }

        to.WriteMarker();
        to.Storage.Flush();
        return to;
    }

    private void Install(LogCursor next, long nextSnapshotEnd)
    {
        var old = cursor.Storage;
        try
        {
            if (OperatingSystem.IsWindows())
            {
                // Windows cannot rename over an open file.
                old.Dispose();
            }

            directory!.Rename();
            (cursor, snapshotEnd) = (next with { Storage = directory.OpenLog() }, nextSnapshotEnd);
            using (old)
            {
                directory.Sync();
            }
        }
        catch (IOException e) when (OperatingSystem.IsWindows() || !directory!.HasReplacement)
        {
            // It is unknown which file a crash would leave, so nothing may be appended to either.
            isOver = true;
            throw new LogException(
                $"{name} cannot be compacted: {e.Message}. Nothing is lost: repair the disk, and restart the node",
                e
            );
        }
    }

    private void Discard(ILogStorage replacement)
    {
        replacement.Dispose();
        lock (writing)
        {
            try
            {
                // Once the log is closed, the directory may have another owner.
                if (!isOver)
                {
                    directory!.DeleteReplacement();
                }
            }
            catch (IOException)
            {
                // The next compaction or start does it.
            }
        }
    }
}
