using Mommie.Replication.Messages;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Clients;

/// <summary>One of the protocol's clients: has an <c>Op</c> executed, and returns its <c>Result</c>.</summary>
internal delegate Task<PagedValue> Lane(PagedValue op);

/// <summary>A lane or a session. It may give up, with no answers, once nobody waits for the batch.</summary>
internal delegate Task<AnswerBatch> BatchLane(CallBatch batch, Func<bool> isAbandoned);

/// <summary>
/// Packs concurrent calls into batches. Each lane has one batch in flight, and then takes the calls that have queued up, so
/// no call waits for a timer.
/// </summary>
/// <remarks>
/// A batch costs as much as a hundred calls. Under load a free lane therefore waits, as in Nagle's algorithm, until as many
/// calls are queued as are in flight. It also lets callers that were just answered resume first, since many call again.
/// </remarks>
internal sealed class CallBatcher(IReadOnlyCollection<BatchLane> lanes, int maxBatchBytes)
{
    /// <summary>The usual <see cref="SplitLoad"/>.</summary>
    public const int DefaultSplitLoad = 128;

    /// <summary>The usual <see cref="LightLoad"/>.</summary>
    public const int DefaultLightLoad = 8;

    // One timer expires all calls, since a timer for each would cost more than the call. It is set for the earliest timeout, but
    // within these bounds: the first limits how often all calls are scanned, and the second how long the timer outlives them.
    private const long ShortestSweepMilliseconds = 20;
    private const long LongestSweepMilliseconds = 1000;

    private readonly Lock gate = new();
    private readonly LinkedList<PendingCall> queue = [];
    private readonly Stack<BatchLane> idle = new(lanes.Reverse());
    private readonly HashSet<Batch> sent = [];

    // Those in flight that have a call whose caller has given up.
    private readonly HashSet<Batch> unsettled = [];
    private volatile TaskCompletionSource? settled;
    private int running = lanes.Count;
    private long nextSweep = long.MaxValue;
    private long queuedBytes;
    private int inFlight;
    private int resuming;
    private Outcome lastSeen;

    // Set when the last lane has failed.
    private Exception? failure;

    /// <summary>
    /// Whether a call that was given up must have its final outcome before later ones are sent. Each lane then returns only once
    /// its batch has been executed, or never will be.
    /// </summary>
    public bool Settles { get; init; }

    /// <summary>With no more calls than this in flight, a free lane does not wait for the queue to grow.</summary>
    public int LightLoad { private get; init; } = DefaultLightLoad;

    /// <summary>So many calls are sent as two batches, so that the replicas work on one while the callers of the other resume.</summary>
    public Func<int> SplitLoad { private get; init; } = () => DefaultSplitLoad;

    /// <summary>Completes when the calls that have been given up so far are settled; null if they are.</summary>
    public Task? Settling => settled?.Task;

    /// <summary>Whether a lane has failed, and takes no more batches.</summary>
    public bool HasLostLane => Volatile.Read(ref running) < lanes.Count;

    private bool IsBatchDue =>
        queue.Count > 0
        && settled is null
        && (queuedBytes >= maxBatchBytes || (resuming == 0 && (inFlight <= LightLoad || queue.Count >= inFlight)));

    public static CallBatcher Over(
        IReadOnlyCollection<Lane> lanes,
        int maxBatchBytes,
        int lightLoad = DefaultLightLoad
    ) =>
        new(
            [
                .. lanes.Select(lane =>
                    (BatchLane)(async (batch, _) => AnswerBatch.Decode(await lane(batch.Encode()).NoContext()))
                ),
            ],
            maxBatchBytes
        )
        {
            LightLoad = lightLoad,
        };

    public static OutcomeUnknownException TimedOut(TimeSpan timeout) =>
        new(
            $"no answer within {timeout.TotalSeconds:0.###} s: the outcome is unknown, and the command may still take effect"
        );

    /// <exception cref="OutcomeUnknownException">No answer came.</exception>
    public Task<Answer> SubmitAsync(Call call, TimeSpan timeout, CancellationToken cancellation)
    {
        if (cancellation.IsCancellationRequested)
        {
            return Task.FromCanceled<Answer>(cancellation);
        }

        var pending = new PendingCall(this, call, timeout);
        Enqueue(pending.Node);
        return cancellation.CanBeCanceled ? pending.WaitAsync(cancellation) : pending.Task;
    }

    private static void Fail(IEnumerable<PendingCall> calls, Exception cause)
    {
        foreach (var call in calls)
        {
            call.Fail(
                new OutcomeUnknownException(
                    $"the client has stopped, so the outcome is unknown: {cause.Message}",
                    cause
                )
            );
        }
    }

    private void Enqueue(LinkedListNode<PendingCall> node)
    {
        lock (gate)
        {
            if (failure is not null)
            {
                Fail([node.Value], failure);
                return;
            }

            queue.AddLast(node);
            queuedBytes += node.Value.Call.Size;
            SweepBy(node.Value.Due);
            if (idle.Count == 0 || !IsBatchDue)
            {
                return;
            }
        }

        Dispatch();
    }

    // Called under the lock. A timer that has been replaced by an earlier one still fires, and does nothing.
    private void SweepBy(long due)
    {
        if (due >= nextSweep - ShortestSweepMilliseconds)
        {
            return;
        }

        var now = Clock.Milliseconds;
        var at = Math.Clamp(due, now + ShortestSweepMilliseconds, now + LongestSweepMilliseconds);
        if (at < nextSweep)
        {
            nextSweep = at;
            _ = Tasks.Run(() => SweepAsync(at));
        }
    }

    private async Task SweepAsync(long at)
    {
        await Clock.DelayAsync(TimeSpan.FromMilliseconds(Math.Max(0, at - Clock.Milliseconds))).NoContext();
        lock (gate)
        {
            if (nextSweep != at)
            {
                return;
            }

            var (now, earliest) = (Clock.Milliseconds, long.MaxValue);
            foreach (var call in queue.Concat(sent.SelectMany(batch => batch.Nodes, (_, node) => node.Value)))
            {
                if (call.Task.IsCompleted)
                {
                    continue;
                }

                if (call.Due <= now)
                {
                    call.Expire();
                }
                else
                {
                    earliest = Math.Min(earliest, call.Due);
                }
            }

            nextSweep = long.MaxValue;
            SweepBy(earliest);
        }
    }

    private void Withdraw(LinkedListNode<PendingCall> node)
    {
        lock (gate)
        {
            node.Value.IsWithdrawn = true;
            if (node.List is not null)
            {
                Dequeue(node);
            }
            else if (Settles && node.Value.Batch is { } batch && sent.Contains(batch) && unsettled.Add(batch))
            {
                settled ??= new(Tasks.Asynchronous);
            }
        }
    }

    private void Finish(Batch batch)
    {
        inFlight -= batch.Nodes.Count;
        sent.Remove(batch);
        if (unsettled.Remove(batch) && unsettled.Count == 0)
        {
            (var done, settled) = (settled!, null);
            done.SetResult();
        }
    }

    private void Dequeue(LinkedListNode<PendingCall> node)
    {
        queue.Remove(node);
        queuedBytes -= node.Value.Call.Size;
    }

    private void Resume()
    {
        if (Interlocked.Decrement(ref resuming) == 0)
        {
            Dispatch();
        }
    }

    private void Dispatch()
    {
        if (TakeBatch() is { } batch)
        {
            _ = RunAsync(batch);
        }
    }

    // Goes on while batches are due, and leaves those that are due at the same time to other lanes.
    private async Task RunAsync(Batch first)
    {
        for (var batch = first; batch is not null; batch = TakeBatch())
        {
            try
            {
                var calls = new CallBatch(
                    CallBatch.NewNonce(),
                    batch.Seen,
                    batch.Nodes.ConvertAll(node => node.Value.Call)
                );
                var answering = batch.Lane(calls, batch.IsAbandoned);
                Dispatch();
                Complete(batch, await answering.NoContext());
            }
            catch (Exception e)
            {
                Fail(batch.Nodes.Select(node => node.Value), e);
                RetireLane(batch, e);
            }
        }
    }

    // Null if no lane is free, or no batch is due.
    private Batch? TakeBatch()
    {
        lock (gate)
        {
            if (!IsBatchDue || !idle.TryPop(out var lane))
            {
                return null;
            }

            var nodes = new List<LinkedListNode<PendingCall>>();
            var (bytes, most) = (
                0,
                inFlight == 0 && idle.Count > 0 && queue.Count >= SplitLoad() ? queue.Count / 2 : int.MaxValue
            );
            while (
                queue.First is { } next
                && nodes.Count < most
                && (nodes.Count == 0 || bytes + next.Value.Call.Size <= maxBatchBytes)
            )
            {
                bytes += next.Value.Call.Size;
                nodes.Add(next);
                Dequeue(next);
            }

            inFlight += nodes.Count;
            var batch = new Batch(lane, nodes, lastSeen);
            lastSeen = default;
            sent.Add(batch);
            nodes.ForEach(node => node.Value.Batch = batch);
            return batch;
        }
    }

    private void Complete(Batch batch, AnswerBatch result)
    {
        lock (gate)
        {
            // An outcome with a state digest is rare, and stays until a batch has reported it.
            lastSeen = lastSeen.State == 0 ? result.Outcome : lastSeen;
            foreach (var unexecuted in batch.Nodes.Skip(result.Answers.Count).Reverse())
            {
                if (!unexecuted.Value.IsWithdrawn)
                {
                    queue.AddFirst(unexecuted);
                    queuedBytes += unexecuted.Value.Call.Size;
                }
            }

            Interlocked.Add(ref resuming, Math.Min(batch.Nodes.Count, result.Answers.Count));
            idle.Push(batch.Lane);
            Finish(batch);
        }

        // This thread resumes the last caller itself, which saves a lone call one wake-up.
        var count = Math.Min(batch.Nodes.Count, result.Answers.Count);
        for (var i = 0; i < count; i++)
        {
            var call = batch.Nodes[i].Value;
            call.Answer = result.Answers[i];
            if (i < count - 1)
            {
                Tasks.Queue(call);
            }
            else
            {
                call.Execute();
            }
        }
    }

    private void RetireLane(Batch lost, Exception cause)
    {
        lock (gate)
        {
            Finish(lost);
            if (--running == 0)
            {
                failure = cause;
                Fail(queue, cause);
                queue.Clear();
            }
        }
    }

    private sealed record Batch(BatchLane Lane, List<LinkedListNode<PendingCall>> Nodes, Outcome Seen)
    {
        public bool IsAbandoned() => Nodes.TrueForAll(node => node.Value.Task.IsCompleted);
    }

    private sealed class PendingCall(CallBatcher batcher, Call call, TimeSpan timeout)
        : TaskCompletionSource<Answer>,
            IThreadPoolWorkItem
    {
        public Call Call => call;

        public LinkedListNode<PendingCall> Node => field ??= new(this);

        public Answer Answer { get; set; }

        /// <summary>The last batch that it was in. Guarded by the batcher's lock.</summary>
        public Batch? Batch { get; set; }

        /// <summary>Whether it must not be queued again. Guarded by the batcher's lock.</summary>
        public bool IsWithdrawn { get; set; }

        /// <summary>When it times out, on <see cref="Clock.Milliseconds"/>.</summary>
        public long Due { get; } =
            timeout == Timeout.InfiniteTimeSpan ? long.MaxValue : Clock.Milliseconds + (long)timeout.TotalMilliseconds;

        public void Expire() => Fail(TimedOut(timeout));

        // The caller must not resume under the batcher's lock.
        public void Fail(Exception failure) =>
            Tasks.Queue(() =>
            {
                batcher.Withdraw(Node);
                TrySetException(failure);
            });

        /// <summary>Resumes the caller with <see cref="Answer"/>. The batcher learns of it first, since the caller may block.</summary>
        public void Execute()
        {
            batcher.Resume();
            TrySetResult(Answer);
        }

        public async Task<Answer> WaitAsync(CancellationToken cancellation)
        {
            using var registration = cancellation.UnsafeRegister(
                static (pending, token) => ((PendingCall)pending!).Cancel(token),
                this
            );
            return await Task.NoContext();
        }

        private void Cancel(CancellationToken token)
        {
            batcher.Withdraw(Node);
            TrySetCanceled(token);
        }
    }
}
