using System.Collections.Immutable;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Execution;

/// <summary>Stands in for the state, and keeps the last real snapshot and the batches since.</summary>
internal sealed class BatchRecorder(string operatorName) : IReplicatedState
{
    private static readonly PagedValue Nothing = new([]);

    private readonly List<Action> resets = [];

    public PagedValue? Start { get; private set; }

    public ImmutableList<LoggedBatch> Batches { get; private set; } = [];

    public PagedValue Execute(string client, PagedValue op)
    {
        Batches = Batches.Add(new(client, client == operatorName, IsSkipped: false, op));
        return Nothing;
    }

    // A replica that restarts goes back to a snapshot of its own, so each names the point at which it was taken.
    public PagedValue Snapshot()
    {
        resets.Add(CaptureReset());
        return new([new(BitConverter.GetBytes(resets.Count - 1))]);
    }

    public void Restore(PagedValue snapshot)
    {
        if (snapshot.Pages is [{ Bytes.Length: sizeof(int) } point])
        {
            resets[BitConverter.ToInt32(point.Bytes.Span)]();
        }
        else if (snapshot.Pages.Count > 0)
        {
            (Start, Batches) = (snapshot, []);
        }
    }

    public Action CaptureReset()
    {
        var saved = (Start, Batches);
        return () => (Start, Batches) = saved;
    }
}
