using System.Buffers;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Protocols;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Replicas;

/// <summary>A batch of queries that waits at a replica.</summary>
internal sealed class PendingRead(List<Call> queries)
{
    private int claim;

    private enum Claim
    {
        None,
        Running,
        Withdrawn,
    }

    public List<Call> Queries => queries;

    /// <summary>The position from which they may run; null if they need a round of reads.</summary>
    public long? Barrier { get; set; }

    /// <summary>The least service time that their state may have, so that calls which timed out before cannot run after them.</summary>
    public long Time { get; set; }

    /// <summary>The answers, or why there are none.</summary>
    public TaskCompletionSource<Answer> Answer { get; } = new(Tasks.Asynchronous);

    public bool IsRunning => Volatile.Read(ref claim) == (int)Claim.Running;

    public bool IsWithdrawn => Volatile.Read(ref claim) == (int)Claim.Withdrawn;

    /// <summary>False if they have been withdrawn.</summary>
    public bool TryBegin() => Interlocked.CompareExchange(ref claim, (int)Claim.Running, 0) == 0;

    /// <summary>Their answers now wait for a flush, which may hang, so they can be withdrawn again.</summary>
    public void End() => Volatile.Write(ref claim, (int)Claim.None);

    /// <summary>False while they run: asking again would only block another replica.</summary>
    public bool TryWithdraw() => Interlocked.CompareExchange(ref claim, (int)Claim.Withdrawn, 0) == 0;
}

/// <summary>
/// Runs queries once the replica's state reflects every write that was answered before they arrived. One round of reads is
/// open at a time, and the next serves all that arrive meanwhile. Runs on the event loop.
/// </summary>
internal sealed class ReadQueue(
    ExtensionHost host,
    ServiceProtocol protocol,
    ReplicatedState state,
    Func<List<Call>, List<Answer>> query
)
{
    private readonly List<(PendingRead Read, long Round)> waiting = [];
    private long requested;
    private long confirmed;
    private bool hasTurned;

    public void Add(PendingRead read)
    {
        // Until INIT has run, the number of the last round may be that of an earlier life.
        if (!hasTurned)
        {
            read.Answer.TrySetResult(new(AnswerStatus.Retry, default));
            return;
        }

        waiting.Add((read, read.Barrier is null ? protocol.LastRoundOf(host.Core) + 1 : 0));
        BeginRoundIfDue();
    }

    /// <summary>Takes the OUTPUT that ends a round.</summary>
    public void Confirm(NodeCall readable) => confirmed = Math.Max(confirmed, (long)readable.Arguments[0]);

    public void Turned()
    {
        hasTurned = true;
        if (waiting.Count > 0)
        {
            waiting.RemoveAll(entry => entry.Read.IsWithdrawn || TryServe(entry.Read, entry.Round));
            BeginRoundIfDue();
        }
    }

    private void BeginRoundIfDue()
    {
        if (requested <= confirmed && waiting.Count > 0 && waiting[^1].Round > confirmed)
        {
            requested = protocol.LastRoundOf(host.Core) + 1;
            host.Call(protocol.Read!);
        }
    }

    // A sealed epoch still has a leader, but its successor may have answered writes.
    private bool TryServe(PendingRead read, long round)
    {
        if (round > confirmed || read.Barrier > state.Position)
        {
            return false;
        }

        var answer =
            state.Epoch!.Record.Phase != Phase.Serving ? new Answer(AnswerStatus.Retry, default)
            : state.Sessions.Clock.Now < read.Time ? new(AnswerStatus.Late, default)
            : read.TryBegin() ? Run(read)
            : new(AnswerStatus.Retry, default);
        host.AfterFlush(() => read.Answer.TrySetResult(answer));
        return true;
    }

    private Answer Run(PendingRead read)
    {
        var answers = query(read.Queries);
        read.End();
        var buffer = new ArrayBufferWriter<byte>(1 + Answer.SizeOf(answers));
        Answer.WriteAll(buffer, answers);
        return Answer.Ok(buffer.WrittenMemory);
    }
}
