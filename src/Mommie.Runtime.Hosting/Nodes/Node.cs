using System.Buffers.Binary;
using Microsoft.Extensions.Logging;
using Mommie.Runtime.Hosting.Attesting;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Connections.Sharing;
using Mommie.Runtime.Hosting.Delivery;
using Mommie.Runtime.Hosting.Delivery.Stages;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Promises;

namespace Mommie.Runtime.Hosting.Nodes;

/// <summary>
/// A core with its surroundings: statements, calls and time go into it, and what it publishes leaves through the courier.
/// All of it runs on one event loop, which other nodes may share.
/// </summary>
internal sealed partial class Node : INodeHost, ILoopMember, ILinkOwner
{
    private static readonly TimeSpan BeatTime = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan MinDeadlineWait = TimeSpan.FromMilliseconds(1);

    private readonly NodeSetup setup;
    private readonly ILoop loop;
    private readonly INodeCore core;
    private readonly DurableCore? durable;
    private readonly DeadlineHost? deadlines;
    private readonly INetwork network;
    private readonly Courier courier;
    private readonly Inbox inbox;
    private readonly CutLog cuts;
    private readonly ChunkHost? chunks;
    private readonly AttestationHost? attesting;
    private readonly ExtensionHost? extension;
    private TimeSpan alarm = TimeSpan.MaxValue;
    private bool isWriteTimed;

    /// <summary>Makes a node that talks over sockets.</summary>
    /// <param name="setup">What it is made of.</param>
    /// <param name="loop">What gives it its turns.</param>
    /// <param name="trunks">The connections that it shares with other nodes of the loop; null: it has its own.</param>
    public Node(NodeSetup setup, EventLoop loop, Trunks? trunks = null)
        : this(setup, loop, (counters, owner) => new Network(setup, loop, trunks, counters, owner)) { }

    /// <summary>Makes a node.</summary>
    /// <param name="setup">What it is made of.</param>
    /// <param name="loop">What gives it its turns.</param>
    /// <param name="connect">Makes what links it with others.</param>
    public Node(NodeSetup setup, ILoop loop, Func<HostCounters, ILinkOwner, INetwork> connect)
    {
        this.setup = setup = setup.WithContent();
        this.loop = loop;
        (setup.Notary as IEvidenceHolder)?.LiftQuota();
        cuts = new(setup.Logger, setup.Self);
        Flushes = new(setup.Logger, setup.Self);
        durable = setup.Log is { } log
            ? new(setup, log, this, Written)
            {
                Delivered = mark => courier!.Recall(mark),
                Recalled = (channel, message) => inbox!.Recall(channel, message),
                Unanswered = calls => Unanswered?.Invoke(calls),
            }
            : null;
        core = durable ?? setup.CreateCore(this);
        deadlines = durable is null ? DeadlineHost.Of(setup, core) : durable.Deadlines;
        durable?.Add(new Revisions(setup, durable));
        Guard = durable?.Guard ?? new();
        Counters = new(
            setup.Self,
            setup.Plan.Epoch,
            setup.Notary,
            () => core.Counters.Firings,
            () => courier?.Owed ?? 0,
            () => core.Counters.Held
        );
        courier = new(setup, loop, this, core, Counters);
        durable?.Courier = courier;
        chunks = setup.Content is null ? null : new(setup, loop, this, core, durable, courier);
        attesting = setup.Notary.Attestations is null ? null : new(setup, loop, this, durable, courier);
        inbox = new(setup, loop, this, core, durable, courier, Counters, chunks, attesting);
        network = connect(Counters, this);
        if (setup.Extension is { } library)
        {
            extension = new(library, this, loop, durable);
            durable?.Add(extension);
            library.Attach(extension);
        }
    }

    /// <summary>The principal.</summary>
    public Principal Me => setup.Self;

    /// <summary>What it is made of.</summary>
    public NodeSetup Setup => setup;

    /// <summary>Its core, without the WAL around it.</summary>
    public INodeCore Core => durable?.Inner ?? core;

    /// <inheritdoc cref="Courier.Outboxes"/>
    public IEnumerable<Outbox> Outboxes => courier.Outboxes;

    /// <inheritdoc cref="DurableCore.CompactionObstacle"/>
    public string? SnapshotObstacle => durable?.CompactionObstacle;

    /// <inheritdoc/>
    public RollbackGuard Guard { get; }

    /// <inheritdoc cref="DurableCore.IsRelaxed"/>
    public bool IsRelaxed => durable?.IsRelaxed == true;

    /// <inheritdoc cref="DeadlineHost.RecoveryWait"/>
    public TimeSpan? RecoveryWait => deadlines?.RecoveryWait;

    /// <summary>What was counted.</summary>
    public HostCounters Counters { get; }

    /// <summary>How long its disk takes.</summary>
    public FlushWatch Flushes { get; }

    /// <summary>Whether an effect waits for the disk, for the next turn, or for a connected verifier's acknowledgement.</summary>
    public bool IsSending => durable?.HasPendingEffects == true || outputs.Count > 0 || InFlight > 0;

    private long InFlight => courier.Outboxes.Where(o => o.Link is not null).Sum(o => (long)o.Owed);

    /// <inheritdoc/>
    public bool IsReady { get; set; }

    /// <summary>How the node is.</summary>
    public NodeStatus Status() =>
        new(
            Me,
            core.Role,
            core.Counters,
            Counters.Calls,
            Counters.Outputs,
            Counters.Sent,
            Counters.Received,
            Counters.RefusedByNotary + Counters.RefusedAsMalformed + Counters.RefusedForRoom,
            courier.Owed,
            InFlight,
            [.. courier.Outboxes.Where(o => o.Link is not null).Select(o => o.Verifier)],
            courier.Outboxes.Where(o => o.GivenUp is not null).ToDictionary(o => o.Verifier, o => o.GivenUp!),
            [.. core.WaitingCalls],
            core.Variables(),
            core.ApplicationState()
        )
        {
            Flushes = Counters.Flushes,
            LogBytes = Counters.LogBytes,
            RefusedForRoom = Counters.RefusedForRoom,
            Leader = setup.Extension?.Leader,
            RecoveryWait = RecoveryWait,
        };

    /// <inheritdoc/>
    public void Turn()
    {
        if (early is not null || ended.Task.IsCompleted)
        {
            return;
        }

        try
        {
            // These are delivered below, before the entries of this turn are written.
            var released = outputs.Count;
            durable?.Told(AwaitsConfirmation ? 0 : released);
            inbox.Resume();
            core.Advance(loop.Now);
            if (durable is null)
            {
                deadlines?.Read();
            }

            // A node that is its own party attests what it has just published in the next turn.
            if (core.Run() || setup.Notary.Attestations is { Owed: > 0 })
            {
                loop.Ready(this);
            }

            // An OUTPUT that waits for no flush leaves in the turn that emits it.
            durable?.Told(AwaitsConfirmation ? 0 : outputs.Count - released);
            Notify();
            setup.Extension?.Turned();
            courier.Send();
            chunks?.Send();
            Write();
            Flushes.Observe(durable?.Flush, loop.Now);
        }
        catch (Exception e)
        {
            // What the core, the application or the notary throws leaves the node in a state that nobody has described.
            Stop(e);
            return;
        }

        FreeSlots();
        if (core.NextDeadline is { } deadline && deadline < alarm)
        {
            RingAt(deadline);
        }

        AwaitExpiry();
    }

    /// <inheritdoc/>
    public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
    {
        chunks?.Publish(statement, citing);
        courier.Publish(statement, citing);
    }

    /// <inheritdoc/>
    public void Retire(WireStatement statement)
    {
        // The receivers of the citation would otherwise have to ask for its attestation first.
        if (attesting is not null && courier.IsCitedAndPending(statement))
        {
            attesting.Reattesting.Remind(statement);
        }

        courier.Retire(statement);
    }

    void INodeHost.ChangePromise(WireStatement statement, PromiseChange change) =>
        courier.ChangePromise(statement, change);

    // What only acknowledgements wait for goes to disk with the next thing that the node says, or after a short time.
    private void Write()
    {
        if (durable?.Write() == false && !isWriteTimed)
        {
            isWriteTimed = true;
            var flushes = Counters.Flushes;
            loop.After(setup.Limits.AcknowledgementTime, () =>
            {
                isWriteTimed = false;
                if (flushes == Counters.Flushes)
                {
                    durable.Hurry();
                }

                loop.Ready(this);
            });
        }
    }

    private void Written(Exception? failure)
    {
        if (failure is null)
        {
            Flushes.Observe(durable!.Flush, loop.Now);
            CountLog(durable);
            loop.Ready(this);
        }
        else
        {
            Stop(failure);
        }
    }

    private void CountLog(DurableCore logged)
    {
        (Counters.Flushes, Counters.LogBytes) = (logged.Flushes, setup.Log!.Length);
        Counters.FlushSeconds = Flushes.Total.TotalSeconds;
        (Counters.Snapshots, Counters.SnapshotBytes) = (logged.Snapshots, logged.SnapshotBytes);
    }

    // The loop's clock may drift from that of the DEADLINEs, and stops during a suspension. So each beat asks again.
    private void AwaitExpiry()
    {
        if (deadlines?.TimeToWake is { } wait)
        {
            var due = loop.Now + (wait > MinDeadlineWait ? wait : MinDeadlineWait);
            if (due + MinDeadlineWait < alarm)
            {
                RingAt(due);
            }
        }
    }

    private void RingAt(TimeSpan deadline)
    {
        alarm = deadline;
        loop.At(deadline, () => Ring(deadline));
    }

    private void Ring(TimeSpan deadline)
    {
        if (alarm == deadline)
        {
            alarm = TimeSpan.MaxValue;
        }

        loop.Ready(this);
    }

    private void Beat()
    {
        if (!ended.Task.IsCompleted)
        {
            courier.Beat();
            durable?.Note(courier.Marks());
            cuts.Observe(core.Counters.Cuts, loop.Now, (Core as NodeCore)?.CutTransitions);
            Flushes.Beat(loop.Now);
            setup.Extension?.Beat(loop.Now);
            AwaitExpiry();
            loop.After(BeatTime, Beat);
        }
    }
}
