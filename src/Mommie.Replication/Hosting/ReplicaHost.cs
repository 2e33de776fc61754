using System.Collections.Immutable;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Replication.Protocols;
using Mommie.Replication.Replicas;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Hosting.Monitoring;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Hosting;

/// <summary>What a .NET host supplies to the replicas of every epoch.</summary>
/// <param name="Create">Constructs the state machine, once.</param>
/// <param name="Options">The options.</param>
/// <param name="Logger">The library's log.</param>
/// <param name="Complete">Adds the host's services to a node.</param>
/// <param name="Stop">Ends the .NET host, after a failure whose cause may be unknown.</param>
internal sealed record HostedApplication(
    Func<ICommandExecutor> Create,
    ReplicationOptions Options,
    ILogger Logger,
    Func<NodeSetup, NodeSetup> Complete,
    Action<Exception?> Stop
);

/// <summary>Runs one replica through all its epochs, behind one port. During a handover it runs two.</summary>
/// <remarks>
/// <para>The mover, the sessions of callers and peers, and the .NET host all call it concurrently. It has two locks.</para>
/// <para>
/// <c>gate</c> guards <c>firstAddresses</c>, the extension of <c>chain</c>, and the writing of cards and the host's
/// credential. A longer chain is saved before it is published, so a shorter one never overwrites it, and no epoch is erased because
/// of a link that a crash could lose. Readers need no lock, as a chain is immutable.
/// </para>
/// <para>
/// <c>installing</c> lets one epoch at a time be installed or erased, and is held across awaits. Two introductions of one epoch
/// therefore start one replica, and no directory is erased while its replica is being opened. The stop takes it and keeps it, so
/// that no replica starts afterwards. Nobody waits for it while holding <c>gate</c>.
/// </para>
/// <para>
/// <c>slots</c> and <c>replicas</c> are immutable lists that are replaced atomically, under <c>installing</c> except while the host
/// starts. Readers take no lock, and may see a slot that has no replica. Only the mover writes <c>status</c>, <c>waiting</c>,
/// <c>current</c> and <c>warmUp</c>.
/// </para>
/// </remarks>
internal sealed class ReplicaHost : IHostedService, IAsyncDisposable
{
    private static readonly TimeSpan TransferTimeAtStop = TimeSpan.FromMilliseconds(400);

    // Long enough for a lane to find the new leader, or a caller another host.
    private static readonly TimeSpan DrainTime = TimeSpan.FromMilliseconds(75);

    // An introduction waits for the survey, and must be answered in time.
    private static readonly TimeSpan SurveyTime = HostConnection.AnswerTime * 0.75;

    private readonly HostDirectory directory;
    private readonly FrontDoor door;
    private readonly HostServer server;
    private readonly ReadinessProbe probe;
    private readonly Staging staging;
    private readonly Lazy<MemberKeys> anonymous = new(() => new(MemberSecrets.Create()));
    private readonly CancellationTokenSource stopping = new();
    private readonly SemaphoreSlim installing = new(1);
    private readonly Lock gate = new();
    private volatile Chain chain;
    private volatile byte[] status = ServiceJson.Write(new HostStatus(0, [], [], []));
    private volatile IReadOnlyList<string> waiting = [];
    private ImmutableList<EpochSlot> slots;
    private ImmutableList<EpochReplica> replicas = [];
    private (byte[]? Blueprint, IReadOnlyDictionary<string, string> Addresses) firstAddresses;
    private Epoch? current;
    private Task moving = Task.CompletedTask;
    private Task? disposed;

    /// <exception cref="SettingException">The directory or the state machine cannot be used.</exception>
    public ReplicaHost(HostDirectory directory, HostedApplication application)
    {
        ServedFormats.Require(directory);
        (this.directory, Application) = (directory, application);
        chain = Chain.Load(directory.Location)
            ?? throw new SettingException(
                $"{directory.Location} lacks {Chain.FileName}: copy it from another replica's directory. Keys with fewer clients than replicas have none, and cannot be hosted"
            );
        staging = new(directory);
        Machine = new(directory, application, link => Extend([link]));
        Constants = new(this);
        server = new(this, application.Options.Limits);
        door = new(application.Options.Limits, server.Accept);
        slots = [.. directory.Slots()];
        var first =
            slots is [{ Proposal: null }, ..] || directory.Address is null
                ? ServiceDirectory.Read(directory.Location)
                : null;
        firstAddresses = (null, first?.Addresses ?? []);
        Address = first?.Addresses.GetValueOrDefault(Name)
            ?? directory.Address
            ?? throw new SettingException($"the plan has no address for {Name}");
        try
        {
            OpenAtStart();
        }
        catch
        {
            replicas.ForEach(replica => replica.DisposeAsync().AsTask().GetAwaiter().GetResult());
            Machine.Dispose();
            throw;
        }

        probe = new(directory.Location, () =>
            Current is null ? new($"{Name} is not a member of the service", []) : null
        );
    }

    public string Name => directory.Name;

    public string Address { get; }

    public HostedApplication Application { get; }

    public ConstantWatch Constants { get; }

    public HostedMachine Machine { get; }

    /// <inheritdoc cref="Replicas.ReplicaView.Prose"/>
    public Replicas.AnswerBoard Prose { get; } = new();

    public Chain Chain => chain;

    /// <summary>The number of the latest epoch that is known to have been chosen.</summary>
    public int Number => chain.Links.Count;

    public IReadOnlyList<EpochSlot> Slots => slots;

    public IReadOnlyList<EpochReplica> Replicas => replicas;

    /// <summary>The replica of the latest chosen epoch that has one here.</summary>
    public EpochReplica? Current => replicas.FindLast(replica => IsChosen(replica.Slot));

    /// <inheritdoc cref="Leadership.Leader"/>
    public string? Leader => Current is { Node.Completion.IsCompleted: false } replica ? replica.View.Leader : null;

    /// <summary>The encoded <see cref="HostStatus"/>.</summary>
    public byte[] Status => status;

    /// <summary>The members of a proposed successor that the mover waits for, and why.</summary>
    public IReadOnlyList<string> Waiting
    {
        get => waiting;
        set => waiting = value;
    }

    public long FreeBytes => Disk.FreeBytes(directory.Location);

    /// <summary>Pulsed when the mover may have something to do.</summary>
    public Signal Wake { get; } = new();

    /// <summary>Pulsed when a request that is being held may be answerable.</summary>
    public Signal Changed { get; } = new();

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        // The port is also the lock of a directory that has no node yet.
        door.Open(Application.Options.Listen ?? Address);
        server.Open();
        directory.Recover();

        // The epoch that serves may need their space to start.
        await Task.WhenAll(slots.Where(IsAbandoned).Select(RetireAsync)).NoContext();
        await Task.WhenAll(replicas.Select(StartAsync)).WaitAsync(cancellationToken).NoContext();
        if (Current is null)
        {
            ReplicationLog.Standby(Application.Logger, Name, Address);
        }

        moving = Task.WhenAll(Tasks.Run(MoveAsync), Tasks.Run(() => Constants.RunAsync(stopping.Token)));
    }

    public Task StopAsync(CancellationToken cancellationToken) => DisposeAsync().AsTask();

    public ValueTask DisposeAsync() => new(disposed ??= StopAsync());

    /// <inheritdoc cref="Leadership.TransferAsync"/>
    public async Task<bool> TransferAsync(TimeSpan patience, CancellationToken cancellation) =>
        Current?.BeginTransfer() == true
        && await Changed.UntilAsync(() => Leader is { } next && next != Name, patience, cancellation).NoContext();

    /// <inheritdoc cref="EpochReplica.InspectAsync"/>
    public Task<T> InspectAsync<T>(Func<MachineRunner, T> work, CancellationToken cancellation) =>
        Current?.InspectAsync(work, cancellation)
        ?? Task.FromException<T>(new InvalidDataException($"{Name} is not a member of the service"));

    public MemberKeys StandbyKeys() => directory.StandbyKeys ?? anonymous.Value;

    /// <summary>A chunk that a replica of this host has pinned for its successor.</summary>
    public TreeNode? FindPinned(TreeId id) => FindPinned(id, except: null);

    public TreeNode? FindPinned(TreeId id, EpochReplica? except)
    {
        foreach (var replica in replicas)
        {
            if (replica != except && replica.View.Current.Pinned is not null && replica.Pinned.Find(id) is { } chunk)
            {
                return chunk;
            }
        }

        return null;
    }

    /// <summary>The first epoch's addresses are not fixed: <c>mommie keys --update</c> may have changed them.</summary>
    public string AddressOf(Epoch epoch, Member member)
    {
        if (epoch.Number > 0)
        {
            return member.Address;
        }

        lock (gate)
        {
            var proposal = replicas
                .Select(r => r.Proposal ?? r.View.Current.Record.Departure?.Proposal)
                .LastOrDefault(p => p?.Epoch.Number == 1);
            if (proposal is not null && !ReferenceEquals(proposal.Blueprint, firstAddresses.Blueprint))
            {
                firstAddresses = (proposal.Blueprint, proposal.ReadBlueprint().PredecessorAddresses);
            }

            return firstAddresses.Addresses.GetValueOrDefault(member.Name, member.Address);
        }
    }

    /// <summary>Verifies links, and stores those that are new.</summary>
    public void Extend(IEnumerable<ChainLink> links)
    {
        lock (gate)
        {
            var longer = chain.Extend(links);
            if (ReferenceEquals(longer, chain))
            {
                return;
            }

            longer.Save(directory.Location);
            chain = longer;
        }

        Changed.Pulse();
        Wake.Pulse();
    }

    /// <summary>Whether the host has given up a proposed epoch, and can erase it at once. Only the mover calls it, or the start.</summary>
    public bool IsAbandoned(EpochSlot slot) =>
        !IsChosen(slot)
        && staging.HasGivenUp(slot.Proposal!.Epoch)
        && slot.IsDispensableAt(replicas.Find(replica => replica.Slot == slot)?.View.Current.Record.Arrival?.Step ?? 0);

    /// <summary>Brings the chain and the status up to date with the replicas. Only the mover calls it.</summary>
    public HostStatus Publish()
    {
        var facts = replicas.SelectMany(FactsOf).ToList();

        // This follows the facts, so that an epoch is said to have opened only by a host that has stored its link.
        Extend(
            replicas
                .Select(r => r.View.Current.Record)
                .Where(r => r.Origin is not null)
                .Select(r => new ChainLink(r.Own, r.Origin!))
        );
        var own = new HostStatus(
            Number,
            [.. slots.Select(slot => slot.Proposal?.Epoch.Id).OfType<string>()],
            facts,
            staging.Hitches(replicas.Where(replica => !IsChosen(replica.Slot))),
            Current?.Build
        );
        status = ServiceJson.Write(own);
        Changed.Pulse();
        NoteCurrent();
        if (Current is { View: { Leader: not null, Current.Record.Phase: Phase.Serving } } serving)
        {
            WarmUp.Once(this, () => HostSession.WarmUpAsync(this, serving));
        }

        return own;
    }

    /// <summary>Makes keys for the next epoch at the operator's request.</summary>
    /// <exception cref="InvalidDataException">The request is not the operator's, or is out of date.</exception>
    /// <exception cref="SettingException">This host cannot run the plan, or lacks the space.</exception>
    public Card MakeCard(Signed signed)
    {
        var head = chain.Head;
        if (
            !head.Configuration.IsSignedByOperator(Purpose.CardRequest, signed.Text, signed.Signature)
            || ServiceJson.Read<CardRequest>(signed.Text) is var request
                && (request.Predecessor, request.Name) != (head.Id, Name)
        )
        {
            throw new InvalidDataException(
                $"the request is not from the operator of the service and epoch that {Name} knows"
            );
        }

        var plan = Blueprint.PlanOf(request.Plan);
        _ = ServiceProtocol.Of(plan);
        var secrets = (CardSecrets.Obstacle(plan) ?? staging.LackOfSpace(request.StateBytes)) is { } obstacle
            ? throw new SettingException(obstacle)
            : CardSecrets.Create(plan, Name, request.Lanes);
        lock (gate)
        {
            return directory.SaveCard(secrets);
        }
    }

    /// <summary>Starts this host's replica of an epoch that the operator has signed, if it has a card for it.</summary>
    public async Task<Answer> IntroduceAsync(Introduction introduction)
    {
        Extend(introduction.Links);
        await installing.EnterAsync(stopping.Token).NoContext();
        try
        {
            if (introduction.Proposal is { } proposal && IsNew(proposal) && Install(proposal) is { } slot)
            {
                ImmutableInterlocked.Update(ref slots, list => list.Add(slot));
                ReplicationLog.Staging(Application.Logger, Name, proposal.Epoch.Number, proposal.Epoch.Tag);
                Open(slot, isOwner: false);
                await Task.WhenAll(replicas.Where(replica => replica.Slot == slot).Select(StartAsync)).NoContext();
                Wake.Pulse();
            }

            return Answer.Ok();
        }
        finally
        {
            installing.Release();
        }
    }

    /// <summary>Stops an epoch's nodes, and erases its keys and data.</summary>
    public async Task RetireAsync(EpochSlot slot)
    {
        await installing.EnterAsync(stopping.Token).NoContext();
        try
        {
            if (replicas.Find(r => r.Slot == slot) is { } replica)
            {
                ImmutableInterlocked.Update(ref replicas, list => list.Remove(replica));
                replica.Node.SkipFinalSnapshot();
                await replica.DisposeAsync().NoContext();
            }

            directory.SaveAddress(Address);
            await directory.EraseAsync(slot, IsChosen(slot) ? stopping.Token : new(canceled: true)).NoContext();
            ImmutableInterlocked.Update(ref slots, list => list.Remove(slot));
            if (!IsChosen(slot))
            {
                staging.NoteErased(slot.Proposal!.Epoch);
            }

            Report(slot);
            Wake.Pulse();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            ReplicationLog.HandoverFailed(Application.Logger, Name, e.Message);
        }
        finally
        {
            installing.Release();
        }
    }

    private bool IsChosen(EpochSlot slot) => slot.Proposal is null || chain.Contains(slot.Proposal.Epoch);

    private bool IsNew(Proposal proposal) =>
        chain is var known
        && proposal.Epoch.Number > 0
        && (
            known.Head.Id == proposal.Epoch.Id
                ? proposal.Follows(known.At(known.Links.Count - 1))
                : proposal.Follows(known.Head)
        )
        && slots.TrueForAll(slot => slot.Proposal?.Epoch.Id != proposal.Epoch.Id);

    private EpochSlot? Install(Proposal proposal)
    {
        try
        {
            directory.SaveAddress(Address);
            var slot =
                staging.HasGivenUp(proposal.Epoch) && !chain.Contains(proposal.Epoch)
                    ? null
                    : directory.Install(proposal);
            if (slot is null && proposal.Epoch.Configuration.Seated.Any(member => member.Name == Name))
            {
                GiveUp(proposal.Epoch, "has no keys for the epoch", null);
            }

            return slot;
        }
        catch (IOException e)
        {
            GiveUp(proposal.Epoch, staging.ReasonFor(e), e);
            return null;
        }
    }

    private void GiveUp(Epoch epoch, string reason, Exception? cause)
    {
        if (staging.GiveUp(epoch, reason))
        {
            ReplicationLog.HandoverFailed(Application.Logger, Name, cause?.Message ?? $"it {reason}");
            Wake.Pulse();
        }
    }

    // A replica that has failed, or that would fill the disk, is given up before it can sign anything more.
    private IReadOnlyList<Certificate> FactsOf(EpochReplica replica)
    {
        if (IsChosen(replica.Slot))
        {
            return replica.Facts();
        }

        var (epoch, cause) = (replica.Proposal!.Epoch, replica.Node.Completion.Exception?.InnerException);
        try
        {
            if (!replica.HasFailed && !staging.IsDiskLow && !staging.HasGivenUp(epoch))
            {
                return replica.Facts();
            }
        }
        catch (IOException e)
        {
            cause = e;
        }

        GiveUp(epoch, staging.ReasonFor(cause), cause);
        return [];
    }

    // Only the latest chosen epoch replays into the state machine. The earlier ones are not needed to finish the handover: the
    // successor has loaded their state, and the chain has the certificate of the seal. Their data stays until Mover.IsOver.
    private void OpenAtStart()
    {
        var owner = slots.FindLast(IsChosen);
        foreach (var slot in slots.Where(slot => slot == owner || !IsChosen(slot)))
        {
            Open(slot, slot == owner);
        }
    }

    // An epoch that has not been chosen must not take the host down with it.
    private void Open(EpochSlot slot, bool isOwner)
    {
        try
        {
            if (!IsChosen(slot) && staging.IsDiskLow && slot.IsDispensableAt(0))
            {
                GiveUp(slot.Proposal!.Epoch, Staging.NoSpace, null);
                return;
            }

            var lease = Machine.Ownership.LeaseFor(slot.Proposal?.Epoch.Number ?? 0, isOwner);
            var replica = new EpochReplica(this, slot, door, lease);
            ImmutableInterlocked.Update(ref replicas, list => list.Add(replica));
        }
        catch (Exception e) when (!IsChosen(slot))
        {
            GiveUp(slot.Proposal!.Epoch, staging.ReasonFor(e), e);
        }
        catch (Exception e) when (DamageAdvice.For(e, directory) is { } advice)
        {
            throw advice;
        }
    }

    private async Task StartAsync(EpochReplica replica)
    {
        try
        {
            await CompareTypesAsync(replica).NoContext();
            await replica.StartAsync().NoContext();
            replica.Node.Completion.NoThrow().GetAwaiter().OnCompleted(Wake.Pulse);
        }
        catch (Exception) when (replica.Lease.IsRevoked)
        {
            // Its successor has replayed an opening that the chain lacked.
        }
        catch (Exception e) when (!IsChosen(replica.Slot))
        {
            GiveUp(replica.Proposal!.Epoch, staging.ReasonFor(e), e);
            ImmutableInterlocked.Update(ref replicas, list => list.Remove(replica));
            await replica.DisposeAsync().NoContext();
        }
        catch (Exception e) when (DamageAdvice.For(e, directory) is { } advice)
        {
            throw advice;
        }
    }

    // A proposed epoch has no types of its own yet, so its predecessor is asked.
    private async Task CompareTypesAsync(EpochReplica replica)
    {
        var epoch = IsChosen(replica.Slot) ? replica.Epoch : chain.Head;
        if (Machine.Types.NeedsMembers)
        {
            var survey = new TypeSurvey(
                epoch,
                member => AddressOf(epoch, member),
                member => Hello.OfMember(Name, replica.Keys, epoch, member.Name)
            );
            Machine.Types.Compare(
                await survey.TakeAsync(Name, SurveyTime, stopping.Token).NoContext(),
                survey.Witnesses
            );
        }
    }

    private void NoteCurrent()
    {
        if (slots.FindLast(IsChosen) is not { } slot || (slot.Proposal?.Epoch.Number ?? 0) < Number)
        {
            return;
        }

        if (slot.Proposal?.Epoch is { } epoch && epoch != current)
        {
            lock (gate)
            {
                directory.MakeCurrent(epoch);
            }

            ReplicationLog.HandedOver(Application.Logger, Name, epoch.Number, epoch.Tag);
            current = epoch;
        }

        // While an epoch is being installed, it has a slot and no replica yet.
        var running = replicas.Find(replica => replica.Slot == slot);
        if (running?.HasFailed ?? installing.CurrentCount > 0)
        {
            Fail(running?.Node.Completion.Exception);
        }
    }

    private void Fail(Exception? cause)
    {
        if (!stopping.IsCancellationRequested)
        {
            Application.Stop(cause);
        }
    }

    private void Report(EpochSlot erased)
    {
        if (Path.Combine(erased.Location, KeyFiles.Secrets) is var secrets && Directory.Exists(secrets))
        {
            ReplicationLog.HandoverFailed(
                Application.Logger,
                Name,
                $"{secrets} cannot be deleted: destroy these keys, and every copy of them"
            );
        }

        if (slots.IsEmpty && IsChosen(erased))
        {
            var isUnseated = chain.Head.Configuration.Find(Name) is { SigningKey: null };
            (isUnseated ? (Action<ILogger, string>)ReplicationLog.Unseated : ReplicationLog.Removed)(
                Application.Logger,
                Name
            );
        }
    }

    private async Task MoveAsync()
    {
        using var mover = new Mover(this, Application.Logger);
        try
        {
            await mover.RunAsync(stopping.Token).NoContext();
        }
        catch (Exception e)
        {
            ReplicationLog.MoverStopped(Application.Logger, Name, e);
            Fail(e);
        }
    }

    // Leadership, callers and the replica leave one after another, so that no call waits for more than one of these changes.
    private async Task StopAsync()
    {
        var hasLed = await TransferAsync(TransferTimeAtStop, CancellationToken.None).NoContext();
        var drainTime = hasLed ? DrainTime : TimeSpan.Zero;
        await Clock.DelayAsync(drainTime).NoContext();
        await Tasks.CancelAsync(stopping).NoContext();
        door.Dispose();
        server.Dispose();
        probe.Dispose();
        await Clock.DelayAsync(drainTime).NoContext();
        await moving.NoContext();
        await installing.WaitAsync().NoContext();
        await Task.WhenAll(replicas.Select(replica => replica.DisposeAsync().AsTask())).NoContext();
        Machine.Dispose();
        Changed.Pulse();
    }
}
