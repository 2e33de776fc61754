using Mommie.Replication.Messages;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Clients;

/// <summary>One of the protocol's clients: has an <c>Op</c> executed, and returns its <c>Result</c>.</summary>
internal delegate Task<PagedValue> Lane(PagedValue op);

/// <summary>
/// Packs concurrent calls into batches. Each lane has one batch in flight, and then takes the calls that have queued up, so
/// no call waits for a timer.
/// </summary>
internal sealed class CallBatcher(IReadOnlyCollection<Lane> lanes, int maxBatchBytes)
{
    private readonly Lock gate = new();
    private readonly LinkedList<PendingCall> queue = [];
    private readonly Stack<Lane> idle = new(lanes.Reverse());
    private int running = lanes.Count;
    private Outcome lastSeen;

    // Set when the last lane has failed.
    private Exception? failure;

    /// <exception cref="OutcomeUnknownException">No answer came.</exception>
    public async Task<Answer> SubmitAsync(Call call, TimeSpan timeout, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        var node = new LinkedListNode<PendingCall>(new(call));
        Enqueue(node);
        try
        {
            return await node.Value.Answer.Task.WaitAsync(timeout, cancellation).ConfigureAwait(false);
        }
        catch (TimeoutException e) when (e is not OutcomeUnknownException)
        {
            throw new OutcomeUnknownException(
                $"no answer within {timeout.TotalSeconds:0.###} s: the outcome is unknown, and the command may still take effect"
            );
        }
        finally
        {
            if (node.Value.Answer.TrySetCanceled(cancellation))
            {
                Withdraw(node);
            }
        }
    }

    private static void Fail(IEnumerable<PendingCall> calls, Exception cause)
    {
        foreach (var call in calls)
        {
            call.Answer.TrySetException(
                new OutcomeUnknownException(
                    $"the client has stopped, so the outcome is unknown: {cause.Message}",
                    cause
                )
            );
        }
    }

    private void Enqueue(LinkedListNode<PendingCall> node)
    {
        Lane? lane;
        lock (gate)
        {
            if (failure is not null)
            {
                Fail([node.Value], failure);
                return;
            }

            queue.AddLast(node);
            idle.TryPop(out lane);
        }

        if (lane is not null)
        {
            _ = RunAsync(lane);
        }
    }

    private void Withdraw(LinkedListNode<PendingCall> node)
    {
        lock (gate)
        {
            node.List?.Remove(node);
        }
    }

    private async Task RunAsync(Lane lane)
    {
        while (TakeBatch(lane) is (var nodes, var seen))
        {
            try
            {
                var batch = new CallBatch(Random.Shared.NextInt64(), seen, nodes.ConvertAll(node => node.Value.Call));
                Complete(nodes, AnswerBatch.Decode(await lane(batch.Encode()).ConfigureAwait(false)));
            }
            catch (Exception e)
            {
                Fail(nodes.Select(node => node.Value), e);
                RetireLane(e);
                return;
            }
        }
    }

    // Null if no call waits; the lane is then idle.
    private (List<LinkedListNode<PendingCall>> Nodes, Outcome Seen)? TakeBatch(Lane lane)
    {
        lock (gate)
        {
            var nodes = new List<LinkedListNode<PendingCall>>();
            var bytes = 0;
            while (queue.First is { } next && (nodes.Count == 0 || bytes + next.Value.Call.Size <= maxBatchBytes))
            {
                bytes += next.Value.Call.Size;
                nodes.Add(next);
                queue.RemoveFirst();
            }

            if (nodes.Count == 0)
            {
                idle.Push(lane);
                return null;
            }

            var seen = lastSeen;
            lastSeen = default;
            return (nodes, seen);
        }
    }

    private void Complete(List<LinkedListNode<PendingCall>> nodes, AnswerBatch result)
    {
        lock (gate)
        {
            // An outcome with a state digest is rare, and stays until a batch has reported it.
            lastSeen = lastSeen.State == 0 ? result.Outcome : lastSeen;
            foreach (var unexecuted in nodes.Skip(result.Answers.Count).Reverse())
            {
                if (!unexecuted.Value.Answer.Task.IsCompleted)
                {
                    queue.AddFirst(unexecuted);
                }
            }
        }

        foreach (var (node, answer) in nodes.Zip(result.Answers))
        {
            node.Value.Answer.TrySetResult(answer);
        }
    }

    private void RetireLane(Exception cause)
    {
        Lane? other;
        lock (gate)
        {
            if (--running == 0)
            {
                failure = cause;
                Fail(queue, cause);
                queue.Clear();
            }

            idle.TryPop(out other);
        }

        if (other is not null)
        {
            _ = RunAsync(other);
        }
    }

    private sealed record PendingCall(Call Call)
    {
        public TaskCompletionSource<Answer> Answer { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
