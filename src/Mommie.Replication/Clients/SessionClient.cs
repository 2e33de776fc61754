using System.Diagnostics.Metrics;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Monitoring;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Clients;

/// <summary>Calls a service in sessions, and follows it from epoch to epoch. It stores nothing that it needs.</summary>
internal sealed class SessionClient : IDisposable
{
    private const int SessionCount = 4;
    private const int ReaderCount = 4;

    // Raft keeps one Append in flight to each follower, so two batches are flushed one after the other. Splitting only pays once
    // each half takes clearly longer to execute than to order.
    private const int RaftSplitLoad = 512;

    // After a longer pause, an empty envelope first fetches a recent Envelope.Since.
    private const long FreshMilliseconds = 5000;
    private const long FirstPatienceMilliseconds = 500;
    private const long LongestPatienceMilliseconds = 8000;

    private static readonly TimeSpan SettlingPoll = TimeSpan.FromMilliseconds(250);

    private readonly ReadinessProbe probe;
    private readonly Meter meter = new Meter(MommieMonitoring.MeterName).UnlessSimulated();
    private readonly Lock gate = new();
    private volatile Chain chain;
    private volatile EpochRoute route;
    private volatile Credential credential;
    private volatile bool isDisposed;

    // From the newest receipt. Its time is kept as an offset from the monotonic clock, which no correction of the wall clock moves.
    private (long Executed, long TimeOffset, long At) latest = (0, 0, long.MinValue / 2);

    // The service's time in the last receipt, and when enough hosts were last asked to advance it.
    private (long Time, long AskedAt) clock = (0, long.MinValue / 2);

    /// <param name="directory">The credential.</param>
    /// <param name="preferred">The replica whose host is tried first.</param>
    /// <param name="limits">The limits.</param>
    public SessionClient(CallerDirectory directory, string? preferred, HostLimits limits)
    {
        (Directory, chain, credential) = (directory, directory.ReadChain(), directory.ReadCredential());
        var (start, count) = ((int)(Entropy.Number() % (1 << 20)), 0);
        HostChoice NewChoice() => new(() => route!.HomeIndex, start + count++);
        var sessions = Enumerable.Range(0, SessionCount).Select(_ => new Session(NewChoice()));
        var readers = Enumerable.Range(0, ReaderCount).Select(_ => new Session(NewChoice()));
        OwnReplica = preferred;
        Queries = new(
            [.. readers.Select(reader => (BatchLane)((batch, isAbandoned) => QueryAsync(reader, batch, isAbandoned)))],
            CallLimits.BatchBytes(limits)
        );
        Batcher = new(
            [.. sessions.Select(session => (BatchLane)((batch, isAbandoned) => RunAsync(session, batch, isAbandoned)))],
            CallLimits.BatchBytes(limits)
        )
        {
            Settles = true,
            SplitLoad = () => Chain.Head.Witnesses == 1 ? RaftSplitLoad : CallBatcher.DefaultSplitLoad,
        };
        lock (gate)
        {
            route = new(this, chain.Head);
        }

        probe = new(directory.Location, Readiness);
        KeyValuePair<string, object?> caller = new("caller", directory.Name);
        meter.CreateObservableGauge(
            "mommie.client.connected",
            () => new Measurement<long>(Connected, caller),
            null,
            "Number of hosts that have accepted this caller's connection"
        );
        meter.CreateObservableGauge(
            "mommie.client.epoch",
            () => new Measurement<long>(Chain.Links.Count, caller),
            null,
            "Number of the epoch that the caller uses"
        );
    }

    public CallerDirectory Directory { get; }

    public CallBatcher Batcher { get; }

    /// <summary>Batches queries. One that gets <see cref="AnswerStatus.Outdated"/> has to be sent as a command.</summary>
    public CallBatcher Queries { get; }

    /// <summary>The replica that this process may host.</summary>
    public string? OwnReplica { get; }

    public Chain Chain => chain;

    public int Connected => route.Connections.Count();

    /// <summary>Pulsed when the chain has grown.</summary>
    public Signal Moved { get; } = new();

    /// <summary>Rereads the credential, whose key may have been rotated. A directory that has gone leaves it as it was.</summary>
    public Credential ReadCredential() => credential = Credential.Load(Directory.Location) ?? credential;

    public Task FollowAsync(HostConnection connection, CancellationToken cancellation) =>
        connection.FollowAsync(() => chain.Links.Count, Extend, cancellation);

    /// <summary>Verifies links, and moves to the last of them.</summary>
    public void Extend(IReadOnlyList<ChainLink> links)
    {
        EpochRoute old;
        lock (gate)
        {
            var longer = chain.Extend(links);
            if (isDisposed || ReferenceEquals(longer, chain))
            {
                return;
            }

            (chain, old) = (longer, route);
            route = new(this, longer.Head);
        }

        old.Dispose();
        Moved.Pulse();
    }

    public void Dispose()
    {
        lock (gate)
        {
            isDisposed = true;
        }

        route.Dispose();
        probe.Dispose();
        meter.Dispose();
    }

    private static AnswerBatch ForAll(CallBatch batch, AnswerStatus status) =>
        new(default, [.. batch.Calls.Select(_ => new Answer(status, default))]);

    private NodeHealth Readiness()
    {
        var (connected, members) = (Connected, chain.Head.Members.Count);
        return route.IsDenied ? new($"the service does not accept the credential of {Directory.Name}", [])
            : 2 * connected <= members
                ? new($"{Directory.Name} has no majority: it reaches {connected} of {members} replicas", [])
            : new(null, connected < members ? [$"{Directory.Name} reaches {connected} of {members} replicas"] : []);
    }

    private async Task<AnswerBatch> RunAsync(Session session, CallBatch batch, Func<bool> isAbandoned)
    {
        if (Clock.Milliseconds - Latest().At > FreshMilliseconds)
        {
            var refresh = await RefreshAsync(session, leastTime: 0, isAbandoned).NoContext();
            if (refresh?.Status != AnswerStatus.Ok)
            {
                return refresh is null ? new(default, []) : ForAll(batch, AnswerStatus.Denied);
            }
        }

        // Since and the deadlines come from one receipt, so replicas can tell deadlines from before a rewind.
        var (since, serviceOffset, _) = Latest();
        var offset = Math.Max(ServiceClock.Local - Clock.Milliseconds, serviceOffset);
        var calls = batch.Calls.ConvertAll(call =>
            call.Deadline == long.MaxValue ? call : call with { Deadline = call.Deadline + offset }
        );
        var delivery = NewDelivery(session, calls, session.Choice.First, isAbandoned, since);
        var answer = await DeliverAsync(delivery).NoContext();
        Note(session, delivery, answer);
        if (answer is null && delivery.WasSent)
        {
            await FenceAsync(session).NoContext();
        }

        if (answer is { Status: AnswerStatus.Ok, Payload: var receipt })
        {
            // A host can hold an envelope until its deadlines have passed, and still answer before the next host would be tried.
            var answers = Receipt.Decode(receipt).Answers;
            if (answers is [{ Status: AnswerStatus.Late }, ..])
            {
                session.Choice.Missed(delivery.Host);
            }

            if (answers.Exists(one => one.IsWithheld))
            {
                await route.ExplainAsync(session.Id, session.Sequence, answers).NoContext();
            }

            return new(default, answers);
        }

        return answer switch
        {
            null => new(default, []),
            { Status: AnswerStatus.Denied } when !delivery.WasSent => ForAll(batch, AnswerStatus.Denied),
            _ => ForAll(batch, AnswerStatus.Expired),
        };
    }

    // Once a later envelope of the session has been executed, the abandoned one never will be. If this one is refused as too old,
    // so is the other, whose Since is no higher.
    private async Task FenceAsync(Session session)
    {
        var fence = NewDelivery(session, [Call.Of(CallKind.AskFormat)], session.Choice.First, () => false);
        Note(session, fence, await DeliverAsync(fence).NoContext());
    }

    private async Task<AnswerBatch> QueryAsync(Session reader, CallBatch batch, Func<bool> isAbandoned)
    {
        for (var settling = Batcher.Settling; settling is { IsCompleted: false } && !isAbandoned(); )
        {
            await Signal.WaitAsync(settling, SettlingPoll, default);
        }

        var (bytes, answer, isAdvanced) = (batch.Encode().Pages[0].Bytes, (Answer?)null, false);
        while (answer is null && !isAbandoned())
        {
            ObjectDisposedException.ThrowIf(isDisposed, this);
            answer = await route.QueryAsync(bytes, reader.Choice, isAbandoned).NoContext();
            if (answer?.Status is AnswerStatus.Late or AnswerStatus.Outdated && !isAdvanced)
            {
                await AdvanceAsync(reader, isAbandoned).NoContext();
                (answer, isAdvanced) = (answer.Value.Status == AnswerStatus.Late ? null : answer, true);
            }
        }

        var cursor = new ByteCursor(answer?.Payload ?? default);
        return answer?.Status is AnswerStatus.Late or AnswerStatus.Outdated
            ? ForAll(batch, AnswerStatus.Outdated)
            : new(default, Answer.ReadAll(ref cursor));
    }

    // A query must see the deadlines pass of all calls that have timed out before it. Under PBFT its own host cannot ensure that.
    private async Task AdvanceAsync(Session reader, Func<bool> isAbandoned)
    {
        var (now, (time, askedAt)) = (Clock.Milliseconds, Locked(() => clock));
        if (
            chain.Head.Witnesses > 1
            && ServiceClock.Local - time > ServiceClock.MaxReadLag
            && now - askedAt > ServiceClock.MaxReadLag
        )
        {
            var answer = await RefreshAsync(reader, ServiceClock.Local, isAbandoned).NoContext();
            Locked(() =>
                clock.AskedAt = answer?.Status == AnswerStatus.Ok ? Math.Max(clock.AskedAt, now) : clock.AskedAt
            );
        }
    }

    private (long Executed, long TimeOffset, long At) Latest() => Locked(() => latest);

    private T Locked<T>(Func<T> work)
    {
        lock (gate)
        {
            return work();
        }
    }

    // An idle service's clock stands still until t + 1 correct hosts have stamped an envelope, which 2t + 1 hosts include.
    private async Task<Answer?> RefreshAsync(Session session, long leastTime, Func<bool> isAbandoned)
    {
        var asked = new HashSet<int>();
        for (var (host, spare) = (session.Choice.First, 2 * chain.Head.Members.Count); ; spare--)
        {
            var (delivery, answer) = await DeliverEmptyAsync(session, host, isAbandoned).NoContext();
            var isStale =
                answer is { Status: AnswerStatus.Ok, Payload: var receipt } && Receipt.Decode(receipt).Time < leastTime;
            asked.Add(delivery.Host);
            if (!isStale || spare == 0 || asked.Count > 2 * chain.Head.Configuration.MaxByzantine)
            {
                Note(session, delivery, answer);
                return answer;
            }

            host = delivery.Host + 1;
        }
    }

    // A Byzantine host that holds an empty envelope can have it ordered again and again, so that no vote matches any answer. So if
    // one takes long, a new one races it through the next host, where the votes are asked for before anybody could replay it. Only
    // those rivals are replaced. The first stays open, since the service may just be slow.
    private async Task<(Delivery, Answer?)> DeliverEmptyAsync(Session session, int host, Func<bool> isAbandoned)
    {
        var isOver = false;
        var first = NewDelivery(session, [], host, () => Volatile.Read(ref isOver) || isAbandoned());
        var original = DeliverAsync(first);
        var patience = FirstPatienceMilliseconds;
        await Signal.WaitAsync(original, TimeSpan.FromMilliseconds(patience), default);
        try
        {
            while (chain.Head.Witnesses > 1 && !original.IsCompleted && !isAbandoned())
            {
                patience = Math.Min(2 * patience, LongestPatienceMilliseconds);
                var limit = Clock.Milliseconds + patience;
                var rival = NewDelivery(session, [], ++host, () => original.IsCompleted || Clock.Milliseconds >= limit);
                var answering = DeliverAsync(rival);
                if (
                    await Task.WhenAny(original, answering).NoContext() == answering
                    && await answering.NoContext() is { } answer
                )
                {
                    return (rival, answer);
                }
            }

            return (first, await original.NoContext());
        }
        finally
        {
            Volatile.Write(ref isOver, true);
        }
    }

    private Delivery NewDelivery(
        Session session,
        List<Call> calls,
        int host,
        Func<bool> isAbandoned,
        long? since = null
    ) =>
        new(new(credential.Name, session.Id, ++session.Sequence, since ?? Latest().Executed, calls), host, isAbandoned);

    private async Task<Answer?> DeliverAsync(Delivery delivery)
    {
        Answer? answer = null;
        while (answer is null && !delivery.IsAbandoned())
        {
            ObjectDisposedException.ThrowIf(isDisposed, this);
            answer = await route.SubmitAsync(delivery).NoContext();
        }

        return answer;
    }

    private void Note(Session session, Delivery delivery, Answer? answer)
    {
        if (answer is { Status: AnswerStatus.Ok, Payload: var payload })
        {
            var cursor = new ByteCursor(payload);
            var (executed, time) = (cursor.ReadInt64(), cursor.ReadInt64());
            lock (gate)
            {
                latest = (
                    Math.Max(latest.Executed, executed),
                    executed >= latest.Executed ? time - Clock.Milliseconds : latest.TimeOffset,
                    Math.Max(latest.At, delivery.Created)
                );
                clock.Time = time;
            }
        }

        LinkWarmUp.Start(chain.Head);
        if (delivery.WasInTime)
        {
            session.Choice.Answered(delivery.Host);
        }
        else
        {
            session.Choice.Missed(delivery.Host);
        }
    }

    private sealed class Session(HostChoice choice)
    {
        public Guid Id { get; } = Entropy.NewGuid();

        public long Sequence { get; set; }

        public HostChoice Choice => choice;
    }
}
