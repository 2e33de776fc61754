using System.Buffers.Binary;
using Microsoft.Extensions.Logging;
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

namespace Mommie.Runtime.Hosting.Nodes;

/// <summary>
/// A core with its surroundings: statements, calls and time go into it, and what it publishes leaves through the courier.
/// All of it runs on one event loop, which other nodes may share.
/// </summary>
internal sealed class Node : INodeHost, ILoopMember, ILinkOwner
{
    private static readonly TimeSpan BeatTime = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan DrainTime = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan LastSnapshotTime = TimeSpan.FromSeconds(20);

    private readonly NodeSetup setup;
    private readonly ILoop loop;
    private readonly INodeCore core;
    private readonly DurableCore? durable;
    private readonly INetwork network;
    private readonly Courier courier;
    private readonly Inbox inbox;
    private readonly CutLog cuts;
    private readonly ChunkHost? chunks;
    private readonly List<NodeCall> outputs = [];
    private readonly TaskCompletionSource ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource connected = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TimeSpan alarm = TimeSpan.MaxValue;
    private int waitingCalls;
    private long emitted;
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
        cuts = new(setup.Logger, setup.Self);
        durable = setup.Log is { } log
            ? new(setup, log, this, Written)
            {
                Delivered = mark => courier!.Recall(mark),
                Recalled = (channel, message) => inbox!.Recall(channel, message),
                Unanswered = calls => Unanswered?.Invoke(calls),
            }
            : null;
        core = durable ?? setup.CreateCore(this);
        durable?.Add(new Revisions(setup, durable));
        Guard = durable?.Guard ?? new();
        Counters = new(
            setup.Self,
            setup.Notary,
            () => core.Counters.Firings,
            () => courier?.Owed ?? 0,
            () => core.Counters.Held
        );
        courier = new(setup, loop, this, core, Counters);
        durable?.Courier = courier;
        chunks = setup.Content is null ? null : new(setup, loop, this, core, durable, courier);
        inbox = new(setup, loop, this, core, durable, courier, Counters, chunks);
        network = connect(Counters, this);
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

    /// <summary>What was counted.</summary>
    public HostCounters Counters { get; }

    /// <summary>Ends when the node has ended; fails where it had to stop.</summary>
    public Task Ended => ended.Task;

    /// <summary>Takes what the node notifies its application of, on the loop.</summary>
    public Action<NodeCall>? Output { get; set; }

    /// <summary>Whether an OUTPUT counts as delivered only at <see cref="Confirm"/>, not when <see cref="Output"/> returns.</summary>
    public bool AwaitsConfirmation { get; set; }

    /// <summary>How many OUTPUTs have gone to <see cref="Output"/>, or are on their way there.</summary>
    public long Emitted => durable?.Emitted ?? emitted;

    /// <inheritdoc cref="DurableCore.Unanswered"/>
    public Action<IReadOnlyCollection<NodeCall>>? Unanswered { get; set; }

    /// <inheritdoc cref="INodeCore.WaitingCalls"/>
    public IReadOnlyList<NodeCall> WaitingCalls => core.WaitingCalls;

    /// <summary>Whether an effect waits for the disk, for the next turn, or for a connected verifier's acknowledgement.</summary>
    public bool IsSending => durable?.HasPendingEffects == true || outputs.Count > 0 || InFlight > 0;

    private long InFlight => courier.Outboxes.Where(o => o.Link is not null).Sum(o => (long)o.Owed);

    /// <summary>Takes how many calls a transition has taken since it was last told.</summary>
    public Action<int>? CallsTaken { get; set; }

    /// <summary>Told that the node has ended, with the cause where it had to stop.</summary>
    public Action<Exception?>? Stopped { get; set; }

    /// <summary>Ends when everybody who has an address has been connected.</summary>
    public Task FirstConnected => connected.Task;

    /// <inheritdoc/>
    public bool IsReady { get; set; }

    /// <summary>Starts the node and its connections.</summary>
    /// <param name="cancellation">Ends recovery early.</param>
    public void Start(CancellationToken cancellation = default)
    {
        durable?.Cancellation = cancellation;
        if (setup.Plan.Verdict != "proved")
        {
            HostLog.Unproved(setup.Logger, setup.Plan.Deployment, setup.Plan.Verdict, Me);
        }

        if (setup.Directory is { } directory)
        {
            Guard.Arm(directory.Watermarks.ReadOrCreateKey(), hasLog: durable is not null);
        }

        network.Open();
        try
        {
            if (setup.Directory?.Begin(remembers: durable is not null) is { } reason)
            {
                throw new SettingException(reason);
            }

            core.Start(loop.Now);
        }
        catch
        {
            // A node that was refused, or recovered only in part, must not talk until its owner disposes of it.
            network.Close();
            throw;
        }

        NoteConnected();
        if (durable is not null)
        {
            CountLog(durable);
            loop.After(setup.Limits.GiveUpTime, durable.GoOn);
        }

        loop.Ready(this);
        Beat();
        HostLog.Started(setup.Logger, Me, setup.Plan.Program, setup.Plan.Deployment);
    }

    /// <summary>Ends the node.</summary>
    public void Stop(Exception? cause = null)
    {
        if (ended.Task.IsCompleted)
        {
            return;
        }

        network.Close();
        courier.Close();
        durable?.Close();
        Counters.Dispose();
        if (cause is null)
        {
            ended.SetResult();
        }
        else
        {
            HostLog.Stopped(setup.Logger, Me, cause.Message, cause);
            ended.SetException(cause);
        }

        connected.TrySetCanceled();
        Stopped?.Invoke(cause);
    }

    /// <summary>Ends the node in order: the rest of its log is flushed, and then replaced by a snapshot.</summary>
    /// <returns>Whether it was still running.</returns>
    public async Task<bool> StopAsync()
    {
        if (ended.Task.IsCompleted)
        {
            return false;
        }

        Stop();
        try
        {
            await (durable?.DrainAsync() ?? Task.CompletedTask).WaitAsync(DrainTime);
        }
        catch (Exception e)
        {
            // The log is then as after a crash.
            ServiceLog.NotDrained(setup.Logger, Me, e.Message);
            return true;
        }

        try
        {
            await (durable?.CompactAsync() ?? Task.CompletedTask).WaitAsync(LastSnapshotTime);
        }
        catch (Exception e)
        {
            SnapshotLog.NotWrittenAtStop(setup.Logger, Me, e.Message);
        }

        return true;
    }

    /// <summary>Lets go of keys and certificates; called when the loop has ended.</summary>
    public void Release()
    {
        setup.Socket?.Dispose();
        chunks?.Dispose();
        setup.Release();
    }

    /// <inheritdoc cref="AdmittedCall.Of"/>
    public AdmittedCall Admit(NodeCall call) => AdmittedCall.Of(call, core, setup);

    /// <summary>Passes a call on to the core, expecting no answer.</summary>
    /// <returns>Null, or why it is refused, which is also logged.</returns>
    public string? Call(NodeCall call)
    {
        try
        {
            Call(Admit(call), expectsAnswer: false);
            return null;
        }
        catch (CallRefusedException e)
        {
            HostLog.CallRefused(setup.Logger, Me, call.Port, e.Message);
            return e.Message;
        }
    }

    /// <summary>Passes a call on to the core.</summary>
    public void Call(AdmittedCall call, bool expectsAnswer)
    {
        Counters.Calls++;
        waitingCalls++;
        if (durable is null)
        {
            core.Call(call.Call);
        }
        else
        {
            durable.Call(call, expectsAnswer);
        }

        loop.Ready(this);
    }

    /// <inheritdoc cref="DurableCore.Abandon"/>
    public void Abandon()
    {
        durable?.Abandon();
        loop.Ready(this);
    }

    /// <summary>So many further OUTPUTs have reached a caller, and are not repeated after a restart.</summary>
    public void Confirm(int count)
    {
        if (durable is not null && !ended.Task.IsCompleted)
        {
            durable.Told(count);
            durable.NoteTold();
            loop.Ready(this);
        }
    }

    /// <summary>Reads a call; any thread may ask.</summary>
    public NodeCall? Parse(string text, out string? error) => core.Parse(text, out error);

    /// <summary>A call for a load; any thread may ask.</summary>
    public NodeCall Example(string input, long number) => core.Example(input, number);

    /// <summary>Takes back a call that still waits.</summary>
    public bool Drop(string input)
    {
        loop.Ready(this);
        return core.Drop(input);
    }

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
        };

    /// <inheritdoc/>
    public void Turn()
    {
        if (ended.Task.IsCompleted)
        {
            return;
        }

        try
        {
            // These are delivered below, before the entries of this turn are written.
            durable?.Told(AwaitsConfirmation ? 0 : outputs.Count);
            inbox.Resume();
            inbox.Attest();
            core.Advance(loop.Now);
            if (core.Run())
            {
                loop.Ready(this);
            }

            Notify();
            courier.Send();
            chunks?.Send();
            Write();
        }
        catch (Exception e)
        {
            // What the core, the application or the notary throws leaves the node in a state that nobody has described.
            Stop(e);
            return;
        }

        CountCalls();
        if (core.NextDeadline is { } deadline && deadline < alarm)
        {
            RingAt(deadline);
        }
    }

    /// <inheritdoc/>
    public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
    {
        chunks?.Publish(statement);
        courier.Publish(statement, citing);
    }

    /// <inheritdoc/>
    public void Emit(NodeCall output)
    {
        emitted++;
        outputs.Add(output);
    }

    /// <inheritdoc/>
    public void Retire(WireStatement statement) => courier.Retire(statement);

    /// <inheritdoc/>
    public void Connected(Link link)
    {
        HostLog.Connected(setup.Logger, Me, link.Peer.Principal);
        link.Traffic = Counters.Traffic;
        courier.Connected(link);
        if (!connected.Task.IsCompleted)
        {
            NoteConnected();
        }
    }

    /// <inheritdoc/>
    public void Disconnected(Link link)
    {
        HostLog.Disconnected(setup.Logger, Me, link.Peer.Principal, link.Closed ?? "");
        courier.Disconnected(link);
    }

    /// <inheritdoc/>
    public string? Receive(Link link, FrameKind kind, ReadOnlySpan<byte> content)
    {
        switch (kind)
        {
            case FrameKind.Statement:
                inbox.Take(link, ChannelOf(link), content, 1);
                return null;
            case FrameKind.Batch when content.Length > sizeof(ushort):
                var count = BinaryPrimitives.ReadUInt16LittleEndian(content);
                inbox.Take(link, ChannelOf(link), content[sizeof(ushort)..], count);
                return null;
            case FrameKind.Digests:
                return inbox.Restore(link, content, out var frame) is { } reason ? reason
                    : frame is null ? null
                    : Receive(link, (FrameKind)frame[0], frame.AsSpan(1));
            case FrameKind.Acknowledgement:
                if (waitingCalls > 0)
                {
                    // The application may be waiting for this.
                    loop.Ready(this);
                }

                return courier.Acknowledged(link, content);
            case FrameKind.Watermark when content.Length == RollbackGuard.WatermarkSize:
                Guard.Store(link.Peer.Principal, content);
                return null;
            case FrameKind.Alive:
                return null;
            case FrameKind.Envelopes or FrameKind.Accepted or FrameKind.Announcement or FrameKind.Question:
                return Staged(link, kind, content);
            case var _ when chunks is not null && FrameBuffer.IsAboutChunks(kind):
                return chunks.Receive(link, kind, content);
            default:
                return $"a frame of the unknown kind {(byte)kind} came";
        }
    }

    private string? Staged(Link link, FrameKind kind, ReadOnlySpan<byte> content) =>
        courier.Staged(link, kind, content, message => inbox.Take(link, ChannelOf(link), message), Then);

    private Principal? ChannelOf(Link link) =>
        link.Peer.Channel && network.Authenticates(link.Peer.Principal) ? link.Peer.Principal : null;

    // Nothing leaves a node before what it depends on is on disk.
    private void Then(Action effect)
    {
        if (durable is null)
        {
            effect();
        }
        else
        {
            durable.Then(effect);
        }
    }

    // What only acknowledgements wait for goes to disk with the next thing that the node says, or after a short time.
    private void Write()
    {
        if (durable?.Write() == false && !isWriteTimed)
        {
            isWriteTimed = true;
            var flushes = Counters.Flushes;
            loop.After(
                setup.Limits.AcknowledgementTime,
                () =>
                {
                    isWriteTimed = false;
                    if (flushes == Counters.Flushes)
                    {
                        durable.Hurry();
                    }

                    loop.Ready(this);
                }
            );
        }
    }

    private void Written(Exception? failure)
    {
        if (failure is null)
        {
            CountLog(durable!);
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
        (Counters.Snapshots, Counters.SnapshotBytes) = (logged.Snapshots, logged.SnapshotBytes);
    }

    private void Notify()
    {
        Counters.Outputs += outputs.Count;
        foreach (var output in outputs)
        {
            Output?.Invoke(output);
        }

        outputs.Clear();
    }

    private void CountCalls()
    {
        if (CallsTaken is not null && waitingCalls > 0 && !courier.IsCongested)
        {
            var left = core.WaitingCalls.Count;
            var taken = waitingCalls - left;
            waitingCalls = left;
            if (taken > 0)
            {
                CallsTaken(taken);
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

    private void NoteConnected()
    {
        var reached = courier.Outboxes.Where(o => o.Link is not null).Select(o => o.Verifier).ToHashSet();
        if (reached.IsSupersetOf(network.Servers))
        {
            durable?.GoOn();
            connected.TrySetResult();
        }
    }

    private void Beat()
    {
        if (!ended.Task.IsCompleted)
        {
            courier.Beat();
            durable?.Note(courier.Marks());
            cuts.Observe(core.Counters.Cuts, loop.Now);
            loop.After(BeatTime, Beat);
        }
    }
}
