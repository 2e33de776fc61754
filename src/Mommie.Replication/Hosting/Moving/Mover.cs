using Microsoft.Extensions.Logging;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Handovers;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Hosting;

/// <summary>
/// Drives handovers and switches at one host. It combines hosts' facts into certificates, and has its own epochs order them. Every host runs
/// one, none needs trust, and it keeps nothing that a restart could lose.
/// </summary>
internal sealed class Mover : IDisposable
{
    private static readonly TimeSpan BusyPeriod = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan IdlePeriod = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RepeatPause = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan SlowFreeze = TimeSpan.FromMilliseconds(200);

    private static readonly TimeSpan RefusalPause = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan ObjectionPeriod = TimeSpan.FromSeconds(10);

    // A host waits this long for each host before it that makes no headway.
    private const long FrozenTakeOverMilliseconds = 600;
    private const long TakeOverMilliseconds = 3000;
    private const long HeadwayBytes = 512 << 10;

    private readonly ReplicaHost host;
    private readonly ILogger logger;
    private readonly PeerWatch peers;
    private readonly Dictionary<object, Task> jobs = [];
    private (string Epoch, long Step, long Bytes, long Time) headway = ("", 0, 0, 0);
    private (string Successor, long Step, TimeSpan Since)? trouble;
    private (long Time, long At)? objected;
    private List<Certificate> facts = [];
    private HostStatus? status;
    private bool isClockAhead;
    private CancellationToken stop;

    public Mover(ReplicaHost host, ILogger logger)
    {
        (this.host, this.logger) = (host, logger);
        peers = new(() => host.Number, host.Extend, host.Wake.Pulse);
    }

    // How long a member of the successor may be missing or behind; if the step has taken longer so far, that long.
    private static TimeSpan Patience => Simulated.Wait(TimeSpan.FromMinutes(1));

    public async Task RunAsync(CancellationToken stopping)
    {
        stop = stopping;
        while (!stop.IsCancellationRequested)
        {
            var woken = host.Wake.Next;
            try
            {
                Step();
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                ReplicationLog.HandoverFailed(logger, host.Name, e.Message);
                await Signal.PauseAsync(IdlePeriod, stop).NoContext();
            }

            var isBusy = host.Replicas.Any(r =>
                r.AwaitsFirstVersion || r.View.Current.Record is { Arrival: not null } or { Departure: not null }
            );
            await Signal.WaitAsync(woken, isBusy ? BusyPeriod : IdlePeriod, stop);
        }

        await Task.WhenAll(jobs.Values).NoContext();
    }

    public void Dispose() => peers.Dispose();

    private void Step()
    {
        foreach (var done in jobs.Where(job => job.Value.IsCompleted).Select(job => job.Key).ToList())
        {
            jobs.Remove(done);
        }

        status = host.Publish();
        facts = [.. status.Facts, .. peers.Facts];
        var (chain, records) = (host.Chain, host.Replicas.Select(r => r.View.Current.Record).ToList());
        var epochs = records
            .Select(r => r.Own)
            .Concat(records.Select(r => r.Departure?.Proposal.Epoch).OfType<Epoch>())
            .ToList();
        var watched = epochs.Where(epoch => epoch.Number > chain.Head.Number).Append(chain.Head);
        peers.Track([.. watched.SelectMany(e => e.Members, host.AddressOf).Where(address => address != host.Address)]);
        host.Extend(
            from certificate in Certificate.Collect(facts, chain.Head, fact => fact.Kind == FactKind.Sealed)
            from epoch in epochs
            select new ChainLink(epoch, certificate)
        );
        foreach (var replica in host.Replicas)
        {
            Advance(replica);
        }

        foreach (var slot in host.Slots.Where(slot => IsOver(slot) || host.IsAbandoned(slot)))
        {
            Once(slot, () => host.RetireAsync(slot));
        }
    }

    private Certificate? Find(Epoch signers, Func<Fact, bool> isWanted) =>
        Certificate.Collect(facts, signers, isWanted).MaxBy(certificate => certificate.Fact.Step);

    // Whether this host may erase an epoch's keys and data, which cannot be undone. It must erase them in the end: a caller that
    // has slept trusts the last epoch that it knows, so old keys that leak could forge a successor.
    //
    // An epoch in the chain is over once its successor has opened. The seal is not enough. The successor has loaded the state by
    // then, but serves only after it has ordered the Sealed certificate. This host may have the only copy of that, and only the
    // old replicas can sign another. An Opened certificate includes an honest replica that has executed and flushed the opening,
    // so the successor's log holds both the state and the seal. If the chain has gone further, no certificate is needed: an epoch
    // cannot seal a successor before it has opened.
    //
    // An epoch outside the chain is over once it can never be chosen. Silence or a timeout does not show that: the old epoch may
    // already be sealed on this replica's word, and then the service lives on only in the proposed one. There are two proofs:
    // - The chain has another epoch of that number, and an epoch seals only one successor.
    // - The head certifies that it has reached the proposal's serial number, and that its successor is another, or none. So it was
    //   not sealed for this one, since a sealed epoch keeps its successor. Nor can it be later, since EpochState.Propose accepts
    //   only higher serial numbers.
    //
    // Each of these stays true once it is, so a stale chain or stale facts only delay the erasure. A host that has given up a
    // proposed epoch may erase it sooner; EpochSlot.IsDispensableAt says when.
    private bool IsOver(EpochSlot slot)
    {
        var chain = host.Chain;
        var (epoch, head) = (slot.Proposal?.Epoch ?? chain.First, chain.Head);
        return chain.Contains(epoch)
            ? head.Number > epoch.Number + 1
                || (head.Number > epoch.Number && Find(head, f => f.Kind == FactKind.Opened) is not null)
            : head.Number >= epoch.Number
                || Find(head, f =>
                    f.Kind == FactKind.Superseded && f.Step >= epoch.Configuration.Serial && f.Successor != epoch.Id
                )
                    is not null;
    }

    private void Advance(EpochReplica replica)
    {
        replica.Pinned.Refresh();
        var record = replica.View.Current.Record;
        if (record is { Departure: not null } or { Arrival: not null })
        {
            LinkWarmUp.Start(record.Own);
        }

        // Only the first round is long, and a collection must not run into the pause.
        if (
            record.Departure?.Step == 1
            || (record.Arrival is { IsLoaded: false, Bytes: var bytes } && bytes > 4 * EpochState.FreezeBytes)
        )
        {
            HeapGovernor.Check();
        }

        foreach (var proposal in new[] { replica.Proposal, record.Departure?.Proposal }.OfType<Proposal>())
        {
            Introduce(proposal);
        }

        if (record.Arrival is { } arrival)
        {
            Arrive(replica, record.Own, arrival);
        }
        else if (record is { Departure: { } departure, Phase: not Phase.Sealed })
        {
            Depart(replica, record, departure);
        }

        if (record.Phase == Phase.Serving)
        {
            CheckOwnClock(replica);
            CheckClock(replica);
            Switch(replica, record);
        }
    }

    // A report counts only if it comes from its signer's host, so that a Byzantine one cannot crowd out the others'.
    private void Switch(EpochReplica replica, EpochRecord record)
    {
        var isOld = replica.View.Current.Format == ServiceFormat.Portable;
        if (record.Departure is not null || !(isOld || replica.AwaitsFirstVersion))
        {
            return;
        }

        IReadOnlyList<BuildReport> reports =
        [
            .. from member in record.Own.Members
            let build = (member.Name == host.Name ? status : peers.StatusOf(host.AddressOf(record.Own, member)))?.Build
            where build?.Member == member.Name
            select build,
        ];
        var (format, firstVersion) = BuildReport.Agreed(reports, record.Own);
        if (isOld ? format >= ServiceFormat.Atomic : firstVersion > 0)
        {
            Once(CallKind.Switch, async () =>
            {
                var answer = await replica
                    .OrderAsync(new(CallKind.Switch, ServiceJson.Write(reports)), stop)
                    .NoContext();

                // A refused attempt has cost every replica a snapshot.
                await Signal
                    .PauseAsync(isOld && answer.Status == AnswerStatus.Outdated ? RefusalPause : default, stop)
                    .NoContext();
            });
        }
    }

    private void Depart(EpochReplica replica, EpochRecord record, Departure departure)
    {
        var (successor, age) = (departure.Proposal.Epoch, replica.View.StepAge);
        var roll = RollCall.Take(successor, departure.Step, m =>
            m.Address == host.Address ? status : peers.StatusOf(m.Address)
        );
        host.Waiting = roll.Waiting;
        trouble =
            !roll.IsBehind ? null
            : (trouble?.Successor, trouble?.Step) == (successor.Id, departure.Step) ? trouble
            : (successor.Id, departure.Step, age);
        if (
            replica.Hopeless != (record.Serial, departure.Step)
            && (roll.Failures.Count > 0 || (trouble is (_, _, var since) && age - since > Patience && age > 2 * since))
        )
        {
            ReplicationLog.Abandoning(
                logger,
                host.Name,
                successor.Number,
                string.Join("; ", roll.Failures.Count > 0 ? roll.Failures : roll.Waiting)
            );
            replica.Hopeless = (record.Serial, departure.Step);
            host.Wake.Pulse();
        }

        Present(
            replica,
            roll.Unanimous
                ?? Find(record.Own, f =>
                    (f.Kind, f.Successor, f.Step) == (FactKind.Stalled, successor.Id, departure.Step)
                )
        );
        if (record.Phase == Phase.Frozen && age > SlowFreeze)
        {
            Probe(replica);
        }
    }

    private void CheckOwnClock(EpochReplica replica)
    {
        var (lead, wasAhead) = (ServiceClock.Local - replica.View.HostClock.Now ?? 0, isClockAhead);
        isClockAhead = lead > ServiceClock.MaxSkew;
        if (isClockAhead && !wasAhead)
        {
            ReplicationLog.ClockAhead(logger, host.Name, lead / 1000);
        }
    }

    // The time is read before the clock, so an objection is never just a report that was delayed. One is enough while the time stands.
    private void CheckClock(EpochReplica replica)
    {
        var (time, clock) = (replica.View.Time, ServiceClock.Local);
        if (
            time - clock <= ServiceClock.MaxSkew
            || (objected is var (known, at) && (known == time || Clock.Since(at) < ObjectionPeriod))
        )
        {
            return;
        }

        objected = (time, Clock.Timestamp);
        ReplicationLog.Skew(logger, host.Name, (time - clock) / 1000);
        Once(CallKind.Rewind, ObjectAsync);

        async Task ObjectAsync()
        {
            while (
                (
                    await replica.OrderAsync(Call.Of(CallKind.Rewind, ServiceClock.Local), replica.Stopping).NoContext()
                ).Status == AnswerStatus.Retry
            )
            {
                await Clock.DelayAsync(RepeatPause, stop).NoContext();
            }
        }
    }

    private void Arrive(EpochReplica replica, Epoch own, Arrival arrival)
    {
        if (host.Chain.Contains(own))
        {
            Present(replica, host.Chain.Links[own.Number - 1].Sealed);
        }
        else if (
            arrival is not { Target: null, IsLoaded: false }
            && Find(arrival.Predecessor, f =>
                f.Kind is FactKind.Pinned or FactKind.Frozen
                && f.Successor == own.Id
                && f.Step >= arrival.Step + (arrival.IsLoaded ? 1 : 0)
            )
                is { } offer
        )
        {
            Import(replica, own, arrival, offer);
        }
        else
        {
            Probe(replica);
        }
    }

    // Shows that an epoch orders commands. PBFT suspects a primary only while a request waits, and the two epochs take turns:
    // without probes, the loss of a host that leads both would cost two view changes in series. A probe after a load
    // also tells Raft's followers of its commit, which they would otherwise learn from the next heartbeat.
    private void Probe(EpochReplica replica) =>
        Once(
            (replica.Epoch.Id, replica.View.Current.Record.Arrival is { IsLoaded: true } loaded ? loaded.Step : -1),
            () => replica.OrderAsync(Call.Of(CallKind.Tick, replica.ReportedTime), stop)
        );

    private void Import(EpochReplica replica, Epoch own, Arrival arrival, Certificate offer)
    {
        var (step, now) = (offer.Fact.Step, Clock.Milliseconds);
        var bytes = arrival.Step == step ? arrival.Bytes : 0;
        if ((headway.Epoch, headway.Step) != (own.Id, step) || bytes >= headway.Bytes + HeadwayBytes)
        {
            headway = (own.Id, step, bytes, now);
        }

        // Hosts that are in both epochs come first, since they have the pages.
        var rank = own
            .Members.OrderBy(member => arrival.Predecessor.Configuration.Find(member.Name) is null)
            .TakeWhile(member => member.Name != host.Name)
            .Count(member => peers.StatusOf(member.Address)?.Epochs.Contains(own.Id) == true);
        if (
            now - headway.Time
                >= rank * (offer.Fact.Kind == FactKind.Frozen ? FrozenTakeOverMilliseconds : TakeOverMilliseconds)
            && Find(own, f => f.Kind == FactKind.Loaded && f.Step >= step) is null
        )
        {
            Once(offer.Fact, async () =>
            {
                using var importer = new Importer(host, replica, offer, isReversed: rank % 2 == 1);
                using var ended = CancellationTokenSource.CreateLinkedTokenSource(stop, replica.Stopping);
                await importer.RunAsync(ended.Token).NoContext();
            });
        }
    }

    private void Present(EpochReplica replica, Certificate? certificate)
    {
        if (certificate is not null)
        {
            Once((replica.Epoch.Id, certificate.Fact), () =>
                replica.OrderAsync(new(CallKind.Certificate, ServiceJson.Write(certificate)), stop)
            );
        }
    }

    // Tells each member that does not run the epoch yet. That includes one that was down during the whole handover.
    private void Introduce(Proposal proposal)
    {
        var epoch = proposal.Epoch;
        foreach (var member in epoch.Configuration.Seated.Where(_ => epoch.Number >= host.Number))
        {
            if (member.Address == host.Address && member.Name == host.Name)
            {
                if (host.Slots.All(slot => slot.Proposal?.Epoch.Id != epoch.Id))
                {
                    Once((epoch.Id, member.Name), () => host.IntroduceAsync(new([], proposal)));
                }
            }
            else if (peers.StatusOf(member.Address) is { } peer && !peer.Epochs.Contains(epoch.Id))
            {
                var introduction = new Introduction(host.Chain.After(Math.Max(peer.Number, 0)), proposal);
                Once((epoch.Id, member.Name), () => TellAsync(member.Address, introduction));
            }
        }
    }

    private async Task TellAsync(string address, Introduction introduction)
    {
        using var connection = await HostConnection.OpenAsync(address, FrontDoor.Standby, stop).NoContext();
        await connection.AskAsync(Request.Introduce, ServiceJson.Write(introduction), stop).NoContext();
    }

    // Starts a job unless it is running or has just ended: its effect may take a moment to reach this host's replica.
    private void Once(object key, Func<Task> job)
    {
        if (!jobs.ContainsKey(key))
        {
            jobs[key] = Tasks.Run(RunAsync);
        }

        async Task RunAsync()
        {
            try
            {
                await job().NoContext();
            }
            catch (Exception e) when (FrameStream.IsLoss(e) || e is Runtime.Nodes.NodeStoppedException)
            {
                // It is started again for as long as it is needed.
            }
            catch (Exception e)
            {
                ReplicationLog.HandoverFailed(logger, host.Name, e.Message);
            }

            await Signal.PauseAsync(RepeatPause, stop).NoContext();
        }
    }
}
