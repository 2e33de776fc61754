using System.Collections.Concurrent;
using Mommie.Replication.Clients;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Replication.Protocols;
using Mommie.Replication.Replicas;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Hosting;

/// <summary>A host's part in one epoch: its replica's node, and the lanes through which it has calls ordered.</summary>
internal sealed class EpochReplica : IAsyncDisposable
{
    private const long TickMilliseconds = 1000;
    private const int FirstThrottledRound = 3;

    private static readonly TimeSpan CopyTime = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan OrderTime = HostConnection.AnswerTime / 2;
    private static readonly TimeSpan ThrottleTime = TimeSpan.FromSeconds(5);

    private static readonly Task<Answer> Done = Task.FromResult(Answer.Ok());

    private readonly CancellationTokenSource stopping = new();
    private readonly SlowOrders slowOrders = new(OrderTime);
    private readonly string name;
    private readonly int firstVersion;
    private readonly ServiceProtocol protocol;
    private (EpochRecord? Record, bool IsStalled, IReadOnlyList<Certificate> Facts) signed = (null, false, []);
    private long ticked;
    private volatile Advance? advance;

    /// <exception cref="SettingException">The directory or the state machine cannot be used.</exception>
    public EpochReplica(ReplicaHost host, EpochSlot slot, FrontDoor door, MachineOwnership.Lease lease)
    {
        (Slot, Lease, name) = (slot, lease, host.Name);
        var (application, directory) = (host.Application, ServiceDirectory.Read(slot.Location));
        var initial = HostDirectory.InitialRecord(directory, host.Chain)!;
        Epoch = initial.Own;
        Keys = MemberKeys.Load(slot.Location)
            ?? throw new SettingException($"{slot.Location} lacks {MemberKeys.FileName}");
        var tag = slot.Proposal?.Epoch.Tag;
        NodeSetup Placed(NodeSetup setup) =>
            setup with
            {
                Route = tag is null ? null : FrontDoor.RouteOf(tag),
                IsProbed = () => Epoch.Id == host.Chain.Head.Id,
            };

        var handoff = new PageHandoff(new(name));
        NodeSetup Joined(NodeSetup setup)
        {
            var joined = setup.WithContent();
            joined.Content?.Handoff = handoff;
            return joined;
        }

        var state = new ReplicatedState(
            host.Machine.GetOrCreate(directory.CodecFormat),
            name,
            directory.Operator,
            application.Logger
        )
        {
            Lease = lease,
        };
        state.Begin(initial);
        View = new(EpochView.Of(state), host.Wake.Pulse) { Prose = host.Prose };
        Pinned = new(View);
        firstVersion =
            directory.Plan.Backup is null && application.Options.StartsInLatestVersion
                ? state.Machine.LatestVersion
                : 1;
        Build = BuildReport.Sign(name, Keys.Signing, Epoch, application.Options.ReportedFormat, firstVersion);
        var setup = ReplicaSetup.Open(
            directory,
            name,
            state,
            View,
            host.Machine.Types,
            application.Options,
            application.Logger
        );
        (protocol, Supervisor) = (directory.Protocol, (ReplicaSupervisor)setup.Extension!);
        setup = Joined(application.Complete(Placed(setup))) with { Acceptor = door.EntranceOf(tag ?? "") };
        setup.Content?.SharePages(id => host.FindPinned(id, except: this)?.Page);
        MaxEnvelopeBytes = CallLimits.EnvelopeBytes(setup.Limits);
        try
        {
            Lanes = new(directory, Epoch.Configuration.Find(name)!.Lanes, application.Logger, (lane, externs) =>
                Joined(Placed(directory.OpenLane(lane, externs, application.Options)))
            );
            View.Answers.Added = TickIfDue;
            Node = new(setup);
        }
        catch
        {
            Lanes?.DisposeAsync().AsTask().GetAwaiter().GetResult();
            setup.Release();
            throw;
        }
    }

    private static TimeSpan FreezeTime => TimeSpan.FromMilliseconds(Simulated.Limit("thaw", 2000, 15));

    public EpochSlot Slot { get; }

    public MachineOwnership.Lease Lease { get; }

    public Proposal? Proposal => Slot.Proposal;

    public Epoch Epoch { get; }

    public ReplicaView View { get; }

    public PinnedIndex Pinned { get; }

    public NodeHost Node { get; }

    public ReplicaSupervisor Supervisor { get; }

    /// <summary>The protocol clients through which this host submits calls.</summary>
    public LaneSet Lanes { get; }

    public MemberKeys Keys { get; }

    public BuildReport Build { get; }

    /// <summary>Whether the service is new, and may yet start in a later application version, for which callers should wait.</summary>
    public bool AwaitsFirstVersion => firstVersion > 1 && View.Current.IsNew;

    public int MaxEnvelopeBytes { get; }

    /// <summary>The old hosts that have failed to supply a chunk, which are asked last.</summary>
    public ConcurrentDictionary<string, bool> FailedSources { get; } = new();

    /// <summary>The step of a handover at which its host sees no point in waiting any longer.</summary>
    public (long Serial, long Step)? Hopeless { get; set; }

    /// <summary>The clock that this host reports to the service. PBFT needs no confirmation, as it takes t + 1 reports.</summary>
    public long ReportedTime =>
        Epoch is { Witnesses: 1, Members.Count: > 1 } ? View.HostClock.Now ?? 0 : ServiceClock.Local;

    public CancellationToken Stopping => stopping.Token;

    /// <summary>Whether the node, or every lane, had to stop.</summary>
    public bool HasFailed => Node.Completion.IsFaulted || Lanes.HasFailed;

    public Task StartAsync()
    {
        LeaderWarmUp.Start(protocol);
        return Task.WhenAll(Node.StartAsync(), Lanes.StartAsync());
    }

    /// <summary>What the replica vouches for now. One thread at a time may ask.</summary>
    public IReadOnlyList<Certificate> Facts()
    {
        var record = View.Current.Record;
        var patience = record is { Phase: Phase.Frozen, Departure.Thaws: var thaws }
            ? FreezeTime * (1 << thaws)
            : CopyTime;
        var isStalled =
            record.Departure is { } departure
            && (View.StepAge > patience || Hopeless == (record.Serial, departure.Step));
        if (!ReferenceEquals(record, signed.Record) || isStalled != signed.IsStalled)
        {
            if (record.Arrival is { IsLoaded: true, Target: { Kind: FactKind.Frozen, Step: var step } })
            {
                Slot.Vouch(step);
            }

            var facts = record
                .Facts(isStalled)
                .Select(fact => new Certificate(fact, [new(name, Keys.Signing.Sign(Purpose.Fact, fact.Encode()))]));
            signed = (record, isStalled, [.. facts]);
        }

        return signed.Facts;
    }

    /// <summary>Has a caller's envelope ordered. Writers are slowed if the copy for a successor does not catch up with them.</summary>
    public async Task<Answer> SubmitAsync(string caller, CallKind kind, byte[] envelope, CancellationToken cancellation)
    {
        if (
            View.Current.Record.Departure?.Rounds - FirstThrottledRound is >= 0 and var excess
            && View.StepAge < ThrottleTime
        )
        {
            await Clock.DelayAsync(TimeSpan.FromMilliseconds(5 << Math.Min(excess, 6)), cancellation).NoContext();
        }

        if (envelope.Length < sizeof(long))
        {
            return new(AnswerStatus.Denied, default);
        }

        Envelope.Stamp(envelope, ReportedTime);
        Volatile.Write(ref ticked, Clock.Milliseconds);
        return await slowOrders
            .OrderAsync(caller, envelope, time => OrderAsync(new(kind, envelope), time, cancellation), cancellation)
            .NoContext();
    }

    /// <summary>
    /// Runs queries at this replica, after a round of reads or, under PBFT, a barrier. The answer is <see cref="AnswerStatus.Late"/>
    /// if the service's time lags, and this host cannot advance it alone.
    /// </summary>
    public async Task<Answer> QueryAsync(PendingRead read, CancellationToken cancellation)
    {
        read.Time = read.Queries.Count > 0 ? ServiceClock.Local - ServiceClock.MaxReadLag : 0;
        if (read.Time > ReportedTime)
        {
            return new(AnswerStatus.Late, default);
        }

        var first = await (
            protocol.Read is null ? OrderAsync(Call.Of(CallKind.Barrier), cancellation) : AdvanceAsync(read.Time)
        ).NoContext();
        if (first.Status != AnswerStatus.Ok)
        {
            return first;
        }

        read.Barrier = protocol.Read is null ? new ByteCursor(first.Payload).ReadInt64() : null;
        Node.Post(() => Supervisor.Read(read));
        var answer = read.Answer.Task;
        do
        {
            await Signal.WaitAsync(answer, HostConnection.AnswerTime / 2, cancellation);
        } while (!answer.IsCompleted && !read.TryWithdraw() && !cancellation.IsCancellationRequested);

        return answer.IsCompleted ? await answer.NoContext() : new(AnswerStatus.Retry, default);
    }

    /// <summary>Runs something on the state machine, on the event loop and between two batches. It must leave the state as it was.</summary>
    /// <exception cref="InvalidDataException">This epoch does not own the machine, or its replica has stopped.</exception>
    public async Task<T> InspectAsync<T>(Func<MachineRunner, T> work, CancellationToken cancellation)
    {
        var result = new TaskCompletionSource<T>(Tasks.Asynchronous);
        Node.Post(() =>
        {
            try
            {
                result.SetResult(Supervisor.Inspect(work));
            }
            catch (Exception e) when (e is not MachineTakenException)
            {
                result.SetException(e);
            }
        });
        await Task.WhenAny(result.Task, Node.Completion).WaitAsync(cancellation).NoContext();
        return result.Task.IsCompleted
            ? await result.Task.NoContext()
            : throw new InvalidDataException($"{name} no longer runs this epoch");
    }

    /// <summary>Asks the replica to hand over its leadership.</summary>
    /// <returns>False if it does not lead, or has no successor.</returns>
    public bool BeginTransfer()
    {
        if (View.Leader != name || Node.Completion.IsCompleted || !Supervisor.HasSuccessor())
        {
            return false;
        }

        Node.Post(Supervisor.Transfer);
        return true;
    }

    /// <summary>The answer is <see cref="AnswerStatus.Retry"/> if none comes in time.</summary>
    public Task<Answer> OrderAsync(Call call, CancellationToken cancellation) =>
        OrderAsync(call, OrderTime, cancellation);

    public async ValueTask DisposeAsync()
    {
        await Tasks.CancelAsync(stopping).NoContext();
        await Task.WhenAll(Node.DisposeAsync().AsTask(), Lanes.DisposeAsync().AsTask()).NoContext();
        Lease.End();
    }

    private async Task<Answer> OrderAsync(Call call, TimeSpan timeout, CancellationToken cancellation)
    {
        try
        {
            return await Lanes.Batcher.SubmitAsync(call, timeout, cancellation).NoContext();
        }
        catch (OutcomeUnknownException)
        {
            return new(AnswerStatus.Retry, default);
        }
    }

    // Concurrent reads share one tick. It is sent halfway, so that under a steady load no read waits for it.
    private Task<Answer> AdvanceAsync(long least)
    {
        var (known, last) = (View.Time, advance);
        if (
            least > 0
            && Math.Max(known, last?.IsUsable == true ? last.Time : 0) < least + (ServiceClock.MaxReadLag / 2)
        )
        {
            var now = ReportedTime;
            last = advance = new(now, OrderAsync(Call.Of(CallKind.Tick, now), Stopping));
        }

        return known >= least ? Done : last!.Ordered;
    }

    // Under PBFT the time advances only with t + 1 hosts' clocks, so those through which nobody calls report theirs too.
    private void TickIfDue()
    {
        if (Clock.Milliseconds - Volatile.Read(ref ticked) > TickMilliseconds)
        {
            Volatile.Write(ref ticked, Clock.Milliseconds);
            _ = Tasks.Run(() => OrderAsync(Call.Of(CallKind.Tick, ReportedTime), Stopping));
        }
    }

    /// <summary>A tick for reads. A follower learns that it has been executed only from the next round of reads.</summary>
    private sealed record Advance(long Time, Task<Answer> Ordered)
    {
        // After this host's clock has jumped back, the service's time may have been rewound too.
        public bool IsUsable =>
            Time <= ServiceClock.Local
            && (!Ordered.IsCompleted || Ordered is { IsCompletedSuccessfully: true, Result.Status: AnswerStatus.Ok });
    }
}
