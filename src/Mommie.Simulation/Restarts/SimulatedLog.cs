using Mommie.Runtime.Modules.Logs;

namespace Mommie.Simulation;

/// <summary>The log of a node from one start to its end: the real one, on a simulated disk whose flushes take made-up time.</summary>
internal sealed class SimulatedLog : IStatementLog
{
    private readonly StatementLog log;
    private readonly SimulatedDisk disk;
    private readonly Shadow shadow;
    private Action? writing;

    /// <summary>Opens the log on a disk, or begins it.</summary>
    /// <param name="disk">The disk.</param>
    /// <param name="shadow">Is told what is on the disk.</param>
    /// <param name="later">Does something when the time of a flush has passed, unless the node has ended.</param>
    /// <exception cref="LogException">Its header is damaged.</exception>
    internal SimulatedLog(SimulatedDisk disk, Shadow shadow, Action<Action> later)
    {
        (this.disk, this.shadow) = (disk, shadow);
        log = StatementLog.Open(
            disk,
            new("", "", "", disk.Name),
            disk.Length == 0,
            out var opened,
            out var error,
            Begin
        )
            ? opened
            : throw new LogException(error);

        Task Begin(Action write)
        {
            var written = new TaskCompletionSource();
            writing = write;
            shadow.BeginFlush();
            later(() => Finish(write, written));
            return written.Task;
        }
    }

    /// <inheritdoc/>
    public Guid Incarnation => log.Incarnation;

    /// <inheritdoc/>
    public long Length => log.Length;

    /// <inheritdoc/>
    public IEnumerable<ReadOnlyMemory<byte>> Read()
    {
        var groups = log.Read().ToList();
        shadow.Found(groups.Count);
        return groups;
    }

    /// <inheritdoc/>
    public Task WriteAsync(ReadOnlyMemory<byte> entries) => log.WriteAsync(entries);

    /// <summary>The process ends. A group that is on its way has been written, and not flushed.</summary>
    public void Dispose()
    {
        disk.EndsInFlush = true;
        try
        {
            writing?.Invoke();
        }
        catch (Exception e) when (e is OperationCanceledException or LogException)
        {
            // Nobody is left to be told.
        }

        disk.EndsInFlush = false;
        log.Dispose();
    }

    // What waits for the flush goes on within this call, so the shadow has to be told before.
    private void Finish(Action write, TaskCompletionSource written)
    {
        writing = null;
        try
        {
            write();
        }
        catch (LogException e)
        {
            written.SetException(e);
            return;
        }

        shadow.EndFlush();
        written.SetResult();
    }
}
