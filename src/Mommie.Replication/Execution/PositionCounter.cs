using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Replication.State;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Execution;

/// <summary>
/// Finds the positions of logged batches without the application. The position jumps when an epoch opens, so batches are executed
/// until then, which no state machine can influence.
/// </summary>
internal sealed class PositionCounter
{
    private readonly ReplicatedState state;
    private readonly HashSet<long> skipped;

    /// <param name="format">The format of the epoch's keys.</param>
    /// <param name="initial">The initial state of the epoch.</param>
    /// <param name="snapshot">The snapshot that precedes the batches; null for none.</param>
    /// <param name="skipped">The positions that the operator has skipped.</param>
    public PositionCounter(int format, EpochRecord? initial, PagedValue? snapshot, HashSet<long> skipped)
    {
        this.skipped = skipped;
        state = new(new(() => new Absent(), format, "", NullLogger.Instance), "", "", NullLogger.Instance)
        {
            Skipped = skipped,
        };
        state.Begin(initial);
        if (snapshot is not null)
        {
            state.Restore(snapshot);
        }

        Position = state.Position;
    }

    public long Position { get; private set; }

    public bool IsStaging => state.IsStaging;

    /// <summary>The service format after some batches, if the application has refused no step to a later one.</summary>
    public int FormatAfter(IEnumerable<LoggedBatch> batches)
    {
        batches.ToList().ForEach(batch => state.Execute(batch.Client, batch.Op));
        return state.Format;
    }

    /// <summary>Counts the next batch, and returns it with the mark of whether it is skipped.</summary>
    public LoggedBatch Count(LoggedBatch batch)
    {
        var isSkipped = skipped.Contains(++Position);
        if (IsStaging)
        {
            state.Execute(batch.Client, batch.Op);
            Position = state.Position;
        }

        return batch with
        {
            IsSkipped = isSkipped,
        };
    }

    private sealed class Absent : ICommandExecutor
    {
        public int LatestVersion => int.MaxValue;

        public ICheckedState? Checked => null;

        public Answer Apply(Call command) => Answer.Ok();

        public IReadOnlyList<Page> Snapshot() => [];

        public void Restore(IReadOnlyList<Page> pages) { }
    }
}
