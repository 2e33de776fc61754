using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Durability;

/// <summary>
/// The calls that expect an answer and have none. As at a gateway, an OUTPUT answers the oldest one that a transition has taken,
/// so a count is enough for those.
/// </summary>
internal sealed class OpenCalls(INodeCore core)
{
    // A program may never answer.
    private const int MaxTaken = 1024;

    // By INPUT, whether each waiting call expects an answer.
    private readonly Dictionary<string, Queue<bool>> waiting = [];
    private int waitingCount;
    private int taken;

    /// <summary>The open calls: a placeholder for each that was taken, and the core's own object for each that waits.</summary>
    public List<NodeCall> All() =>
        [
            .. Enumerable.Repeat(new NodeCall("", []), taken),
            .. Waiting().Where(w => w.ExpectsAnswer).Select(w => w.Call),
        ];

    public void Add(NodeCall call, bool expectsAnswer)
    {
        if (!waiting.TryGetValue(call.Port, out var queue))
        {
            waiting.Add(call.Port, queue = new());
        }

        queue.Enqueue(expectsAnswer);
        waitingCount++;
    }

    /// <summary>The first waiting call of an INPUT was taken back.</summary>
    public void Drop(string input)
    {
        if (waiting.TryGetValue(input, out var queue) && queue.TryDequeue(out _))
        {
            waitingCount--;
        }
    }

    public void Clear()
    {
        waiting.Clear();
        (waitingCount, taken) = (0, 0);
    }

    public void Abandon()
    {
        taken = 0;
        foreach (var (input, queue) in waiting.ToList())
        {
            waiting[input] = new(new bool[queue.Count]);
        }
    }

    /// <summary>The core has run, and emitted so many OUTPUTs.</summary>
    public void Ran(long outputs)
    {
        if (waitingCount > 0 && core.WaitingCalls is var left && left.Count < waitingCount)
        {
            waitingCount = left.Count;
            foreach (var (input, queue) in waiting)
            {
                for (var gone = queue.Count - left.Count(c => c.Port == input); gone > 0; gone--)
                {
                    taken += queue.Dequeue() ? 1 : 0;
                }
            }
        }

        taken = (int)Math.Clamp(taken - outputs, 0, MaxTaken);
    }

    public void Save(SnapshotWriter writer)
    {
        writer.Number(taken);
        foreach (var (_, expectsAnswer) in Waiting())
        {
            writer.Flag(expectsAnswer);
        }
    }

    /// <summary>Loads what <see cref="Save"/> wrote, after the core.</summary>
    public void Load(SnapshotReader reader)
    {
        taken = reader.Below(MaxTaken + 1);
        foreach (var call in WaitingByInput().SelectMany(calls => calls))
        {
            Add(call, reader.Flag());
        }
    }

    private IEnumerable<IGrouping<string, NodeCall>> WaitingByInput() =>
        core.WaitingCalls.GroupBy(c => c.Port).OrderBy(calls => calls.Key, StringComparer.Ordinal);

    private IEnumerable<(NodeCall Call, bool ExpectsAnswer)> Waiting() =>
        WaitingByInput().SelectMany(calls => calls.Zip(waiting.GetValueOrDefault(calls.Key) ?? []));
}
