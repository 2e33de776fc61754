using Microsoft.Extensions.Logging;
using Mommie.Runtime.Hosting.Delivery;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Durability;

/// <summary>
/// A core that remembers. The same calls, statements and times lead a core to the same state: so they are what its log
/// holds, and a later start plays them again.
/// </summary>
internal sealed class DurableCore : INodeCore
{
    // Each is up to 10,000 firings.
    private const int MaxRunsAtStop = 10;

    private readonly NodeSetup setup;
    private readonly IStatementLog log;
    private readonly INodeCore core;
    private readonly GroupCommit commit;
    private readonly Outbound outbound;
    private readonly OpenCalls calls;
    private readonly NodeSnapshot snapshot;
    private readonly List<IDurablePart> parts = [];
    private readonly Action<Exception?> written;
    private readonly Lives? lives;
    private readonly List<Action> afterRun = [];
    private Compactor? compactor;
    private TimeSpan past;
    private TimeSpan time;
    private TimeSpan noted;
    private TimeSpan heldUntil = TimeSpan.MinValue;
    private bool isTouched = true;
    private bool isWaiting;
    private bool isStarted;
    private bool isRunning;
    private int told;

    /// <summary>Makes a core with a log.</summary>
    /// <param name="setup">What the node is made of.</param>
    /// <param name="log">The log.</param>
    /// <param name="node">What carries out the effects of the core.</param>
    /// <param name="written">Told after each flush and compaction, on the event loop; with the reason where it failed.</param>
    public DurableCore(NodeSetup setup, IStatementLog log, INodeHost node, Action<Exception?> written)
    {
        if (setup.Trace is not null && log is ICompactableLog { HasSnapshot: true })
        {
            SnapshotLog.NoTrace(setup.Logger, setup.Self);
            setup = setup with { Trace = null };
        }

        (this.setup, this.log, this.written) = (setup, log, written);
        commit = new(log, written);
        outbound = new(node, commit);
        core = setup.CreateCore(outbound);
        calls = new(core);
        snapshot = new(setup, core, outbound, Guard, calls, parts);
        parts.Add(LoggedFlag.QuorumPruning(this));
        parts.Add(LoggedFlag.BodySpecs(this));
        parts.Add(Accounts = new(setup, this));
        if (setup.HasRestartStep(setup.Self))
        {
            parts.Add(lives = new(setup, RestartStep, Forget));
        }

        if ((Deadlines = DeadlineHost.Of(setup, core)) is not null)
        {
            parts.Add(Deadlines);
        }

        if (core is NodeCore generated)
        {
            parts.Add(new IntakeRule(generated, this));
        }

        if (core is NodeCore { Outsiders: { } outsiders })
        {
            parts.Add(new OutsiderRule(outsiders, this));
        }
    }

    /// <summary>Takes what verifiers had acknowledged before an earlier end of the node.</summary>
    public required Action<DeliveryMark> Delivered { private get; init; }

    /// <summary>Takes again a message that the node had taken, with the principal that an authenticated channel had named.</summary>
    public required Action<Principal?, byte[]> Recalled { private get; init; }

    /// <summary>The core itself.</summary>
    public INodeCore Inner => core;

    /// <summary>Logs who is charged for a message.</summary>
    public LedgerRule Accounts { get; }

    /// <summary>Null unless the core has a DEADLINE.</summary>
    public DeadlineHost? Deadlines { get; }

    /// <inheritdoc cref="Outbound.Courier"/>
    public Courier Courier
    {
        set => outbound.Courier = value;
    }

    /// <summary>Why the WAL is never compacted; null if it is.</summary>
    public string? CompactionObstacle =>
        log is not ICompactableLog { CanCompact: true } ? "its IStatementLog cannot be compacted"
        : setup.Trace is not null ? "it writes a trace, which needs all steps since the first start"
        : core.SnapshotObstacle ?? Compactor.ObstacleOf(setup.Notary);

    /// <inheritdoc cref="Compactor.Count"/>
    public long Snapshots => compactor?.Count ?? 0;

    /// <summary>The size of the snapshot with which the WAL begins; 0 if there is none.</summary>
    public long SnapshotBytes => (log as ICompactableLog)?.SnapshotEnd ?? 0;

    /// <inheritdoc cref="GroupCommit.Flushes"/>
    public long Flushes => commit.Flushes;

    /// <summary>Whether its time stands still until <see cref="GoOn"/>.</summary>
    public bool IsWaiting => isWaiting;

    /// <inheritdoc cref="GroupCommit.Flush"/>
    public Task? Flush => commit.Flush;

    /// <inheritdoc/>
    public Principal Me => core.Me;

    /// <inheritdoc/>
    public string Role => core.Role;

    /// <inheritdoc/>
    public TimeSpan? NextDeadline => IsHeldBack ? null : core.NextDeadline - past;

    /// <inheritdoc/>
    public IReadOnlyList<NodeCall> WaitingCalls => core.WaitingCalls;

    /// <inheritdoc/>
    public NodeCounters Counters => core.Counters;

    /// <inheritdoc/>
    public IEnumerable<WireStatement> HeldStatements => core.HeldStatements;

    string? INodeCore.LinkOf(int recordType) => core.LinkOf(recordType);

    /// <inheritdoc cref="GroupCommit.Guard"/>
    public RollbackGuard Guard => commit.Guard;

    /// <inheritdoc cref="Outbound.IsRetiring"/>
    public bool IsRetiring => outbound.IsRetiring;

    /// <inheritdoc cref="Outbound.Emitted"/>
    public long Emitted => outbound.Emitted;

    /// <inheritdoc cref="GroupCommit.HasPendingEffects"/>
    public bool HasPendingEffects => commit.HasPendingEffects;

    /// <inheritdoc cref="GroupCommit.IsRelaxed"/>
    public bool IsRelaxed => commit.IsRelaxed;

    /// <summary>Ends recovery early.</summary>
    public CancellationToken Cancellation { private get; set; }

    /// <summary>Takes the calls of earlier starts that still expect an answer, at the end of recovery.</summary>
    public Action<IReadOnlyCollection<NodeCall>>? Unanswered { private get; init; }

    private bool IsHeldBack => Deadlines is { IsHolding: true };

    private IRestartable? RestartStep => core.Restartable ?? (core as NodeCore)?.RestartStep;

    /// <summary>
    /// Starts the node, or lets it go on where its log ends. Its time stands still between two starts, and until
    /// <see cref="GoOn"/>.
    /// </summary>
    /// <exception cref="LogException">It cannot go on from its log.</exception>
    public void Start(TimeSpan now)
    {
        var recovery = new Recovery(core, outbound, Guard, calls, snapshot, parts, Recalled, Delivered)
        {
            ChecksEffects = !setup.IsOffline || setup.Extension is not null,
        };
        RestartStep?.Prepare(setup.CaptureReset?.Invoke());
        recovery.Play(log, Cancellation);
        RollbackFence.CheckAtStart(setup, Guard);
        parts.ForEach(part => part.Replayed());
        outbound.GoLive();
        if (recovery.Format < EntryWriter.CurrentFormat)
        {
            // The migration is an entry like any other: until it is flushed, nothing depends on it.
            commit.Entries.Format();
            commit.Hurry();
        }

        BeginLife();
        Unanswered?.Invoke(calls.All());
        parts.ForEach(part => part.Recovered());
        if (recovery.Time is { } last)
        {
            time = noted = last;
            past = last - now;
            isWaiting = true;
            HostLog.Recalled(setup.Logger, Me, log.Length);
        }
        else
        {
            time = noted = now;
            commit.Entries.Start(now);
            commit.Hurry();
            core.Start(now);
        }

        isStarted = true;
        if (CompactionObstacle is { } obstacle)
        {
            SnapshotLog.Disabled(
                setup.Logger,
                setup.Trace is null ? LogLevel.Warning : LogLevel.Information,
                Me,
                obstacle
            );
        }
        else
        {
            compactor = new(setup, (ICompactableLog)log, parts, written);
        }
    }

    /// <summary>Adds a part to the WAL and its snapshots; called before <see cref="Start"/>.</summary>
    public void Add(IDurablePart part) => parts.Add(part);

    /// <summary>Appends an entry for <see cref="IDurablePart.Replay"/>. It waits for the next flush, or for <see cref="Hurry"/>.</summary>
    public void Log(EntryKind kind, ReadOnlySpan<byte> payload) => commit.Entries.OfPart(kind, payload);

    /// <inheritdoc cref="GroupCommit.Want"/>
    public void Want() => commit.Want();

    /// <inheritdoc cref="ExtensionHost.AfterFlush"/>
    public void AfterFlush(Action effect)
    {
        // The firing that is under way may yet change a STABLE variable.
        if (isRunning && IsRelaxed)
        {
            afterRun.Add(effect);
        }
        else
        {
            commit.Then(effect);
        }
    }

    /// <inheritdoc cref="ExtensionHost.Witness"/>
    public void Witness(long digest)
    {
        outbound.Fingerprint.Add(digest);
        commit.Want();
    }

    /// <summary>
    /// Others can reach the node again. Until then no delay ends at it: it would take its own absence for a failure of theirs.
    /// </summary>
    public void GoOn() => isWaiting = false;

    /// <summary>Stops the core's clock until a time of the loop.</summary>
    public void HoldTimers(TimeSpan until) => heldUntil = until;

    /// <summary>Notes a message of which the node has kept something.</summary>
    /// <param name="channel">Who an authenticated channel says that it came from; null where there is none.</param>
    /// <param name="message">The message.</param>
    public void Took(Principal? channel, ReadOnlySpan<byte> message)
    {
        isTouched = true;
        commit.Entries.Message(channel, message);
    }

    /// <summary>Notes what verifiers have acknowledged. Nothing waits for that.</summary>
    public void Note(IEnumerable<DeliveryMark> marks)
    {
        foreach (var mark in marks)
        {
            commit.Entries.Delivered(mark);
        }
    }

    /// <summary>Does something when all that the node has taken in so far is on disk.</summary>
    public void Then(Action effect) => commit.Then(effect);

    /// <inheritdoc cref="Outbound.LetGo"/>
    public void LetGo(WireStatement statement) => outbound.LetGo(statement);

    /// <inheritdoc cref="Outbound.Attest"/>
    public void Attest(WireStatement attestation) => outbound.Attest(attestation);

    /// <inheritdoc cref="Outbound.Unpin"/>
    public void Unpin(WireStatement statement) => outbound.Unpin(statement);

    /// <inheritdoc cref="GroupCommit.Later"/>
    public void Later(Action effect) => commit.Later(effect);

    /// <inheritdoc cref="GroupCommit.Hurry"/>
    public void Hurry() => commit.Hurry();

    /// <inheritdoc cref="GroupCommit.Write"/>
    public bool Write()
    {
        if (!isTouched && !commit.IsWriting && compactor is { IsDue: true } && RunToRest(1))
        {
            // The snapshot covers the group that is about to be written, and no later one.
            if (compactor.Take(() => Save(isLogged: true)) is { } compact)
            {
                commit.AfterEntries(compact);
            }

            commit.Hurry();
        }

        return commit.Write();
    }

    /// <summary>Nothing leaves the node any more.</summary>
    public void Close() => commit.Close();

    /// <summary>After an orderly stop: completes the log, so that the next start repeats no OUTPUT.</summary>
    public Task DrainAsync()
    {
        NoteTold();
        if (!isStarted)
        {
            return Task.CompletedTask;
        }

        lives?.End(commit.Entries);
        return commit.DrainAsync();
    }

    /// <summary>After <see cref="DrainAsync"/>: replaces the log with a snapshot, so that the next start replays nothing.</summary>
    /// <remarks>A core that is held back keeps its log, because it would have to run before it could be saved.</remarks>
    public Task CompactAsync() =>
        (IsHeldBack ? null : compactor)?.FinishAsync(() =>
            RunToRest(MaxRunsAtStop)
                ? Save(isLogged: false)
                : throw new InvalidOperationException("its transitions keep firing, so it is never idle")
        )
        ?? Task.CompletedTask;

    /// <summary>So many further OUTPUTs have reached the application. The next turn that fires logs that.</summary>
    public void Told(int count)
    {
        told += count;
        outbound.Told(count);
    }

    /// <summary>Logs <see cref="Told"/> without waiting for such a turn.</summary>
    public void NoteTold()
    {
        if (told > 0)
        {
            commit.Entries.Told(told);
            told = 0;
        }
    }

    /// <inheritdoc cref="EntryKind.Abandon"/>
    public void Abandon()
    {
        commit.Entries.Abandon();
        calls.Abandon();
        commit.Hurry();
    }

    /// <inheritdoc/>
    public Intake Deliver(WireStatement statement, bool cited) => core.Deliver(statement, cited);

    /// <inheritdoc/>
    public Intake DeliverCited(WireStatement statement, Principal citer) => core.DeliverCited(statement, citer);

    Intake INodeCore.DeliverForwarded(WireStatement statement, bool cited, Principal issuer, Principal sender) =>
        core.DeliverForwarded(statement, cited, issuer, sender);

    /// <inheritdoc/>
    public void Call(NodeCall call) => Call(new(call, core.Encode(call)), expectsAnswer: true);

    /// <summary>Logs a call, and passes it on.</summary>
    public void Call(AdmittedCall call, bool expectsAnswer)
    {
        isTouched = true;
        commit.Entries.Call(call.Bytes.Span, expectsAnswer);
        if (!IsRelaxed)
        {
            commit.Hurry();
        }

        core.Call(call.Call);
        calls.Add(call.Call, expectsAnswer);
    }

    /// <inheritdoc/>
    public ReadOnlyMemory<byte> Encode(NodeCall call) => core.Encode(call);

    /// <inheritdoc/>
    public NodeCall? Decode(ReadOnlySpan<byte> bytes) => core.Decode(bytes);

    /// <inheritdoc/>
    public bool Drop(string input)
    {
        if (!core.Drop(input))
        {
            return false;
        }

        isTouched = true;
        calls.Drop(input);
        commit.Entries.Drop(input);
        commit.Hurry();
        return true;
    }

    /// <inheritdoc/>
    public void Advance(TimeSpan now)
    {
        if (isWaiting || now < heldUntil || IsHeldBack)
        {
            past = time - now;
        }

        time = now + past;
        if (core.NextDeadline <= time)
        {
            isTouched = true;
            NoteTime();
        }

        core.Advance(time);
    }

    /// <inheritdoc/>
    public bool Run()
    {
        // A core with DEADLINEs never runs without a fresh, logged reading.
        if (Deadlines is not null)
        {
            isTouched = isTouched || Deadlines.TimeToWake <= TimeSpan.Zero;
            if (!isTouched || !Deadlines.TryResume())
            {
                return false;
            }
        }

        // Where nothing came and no delay is over, there is nothing to fire.
        if (isTouched)
        {
            NoteTime();
            Deadlines?.Read(commit.Entries);
            commit.Entries.Run(told);
            told = 0;
        }

        var before = Emitted;
        var wasTouched = isTouched;
        isRunning = true;
        isTouched = core.Run();
        isRunning = false;
        afterRun.ForEach(commit.Then);
        afterRun.Clear();
        if (wasTouched)
        {
            calls.Ran(Emitted - before);
        }

        if (outbound.Fingerprint.Take() is { } effects)
        {
            commit.Entries.Effects(effects);
        }

        return isTouched;
    }

    /// <inheritdoc/>
    public NodeCall? Parse(string text, out string? error) => core.Parse(text, out error);

    /// <inheritdoc/>
    public NodeCall Example(string input, long number) => core.Example(input, number);

    /// <inheritdoc/>
    public IReadOnlyList<(string Name, string Value)> Variables() => core.Variables();

    /// <inheritdoc/>
    public object? Value(string variable) => core.Value(variable);

    /// <inheritdoc/>
    public ReadOnlyMemory<byte> Field(WireStatement statement, int field) => core.Field(statement, field);

    /// <inheritdoc/>
    public string? ApplicationState() => core.ApplicationState();

    private void BeginLife()
    {
        lives?.Begin(commit.Entries);
        if (lives is { IsRelaxed: true })
        {
            commit.Relax(core.Restartable!);
        }
    }

    private void Forget()
    {
        calls.Clear();
        outbound.EndPromises();
    }

    // The core is saved right after a logged run, so that replay reaches it in the same state.
    private bool RunToRest(int maxRuns)
    {
        isTouched = true;
        for (var i = 0; i < maxRuns && Run(); i++) { }

        return !isTouched;
    }

    // After a stop, the entries since the last flush are never written: the snapshot alone holds their outcome.
    private SnapshotWriter Save(bool isLogged)
    {
        var state = core.SaveSnapshot();
        isTouched = true;
        if (isLogged)
        {
            commit.Entries.Rebuild();
            Guard.AppendTo(commit.Entries);
        }

        return snapshot.Save(state, unflushedGroups: isLogged ? 1 : 0);
    }

    private void NoteTime()
    {
        if (time != noted)
        {
            commit.Entries.Time(time - noted);
            noted = time;
        }
    }
}
