using System.Buffers.Binary;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Replication.Handovers;
using Mommie.Replication.Messages;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Execution;

/// <summary>
/// The application that the protocol replicates: the user's state machine, its format and version, the backup in progress
/// and, from format 3 on, its sessions and epoch. It executes batches of calls.
/// </summary>
/// <param name="machine">The user's state machine.</param>
/// <param name="node">The name of this replica.</param>
/// <param name="operatorName">The only client that may upgrade or back up.</param>
/// <param name="logger">The log.</param>
internal sealed partial class ReplicatedState(MachineRunner machine, string node, string operatorName, ILogger logger)
    : IReplicatedState,
        ISessionApplication
{
    private const int StateDigestPeriod = 1024;

    private readonly SessionRules rulesOfKeys = machine.Rules.SessionRules;
    private bool isClosed;
    private PinnedSnapshot? pinned;

    /// <summary>Says when this epoch may use the machine, which the other epochs of its host share.</summary>
    public MachineOwnership.Lease Lease { get; init; } = MachineOwnership.Sole();

    /// <summary>The initial state of a restored epoch. It is read on first use, unless a snapshot has replaced it by then.</summary>
    public Func<Backup>? Origin { private get; set; }

    /// <summary>The positions of the batches that the operator has skipped.</summary>
    public HashSet<long> Skipped { get; set; } = new HashSet<long>();

    /// <summary>In a host, another epoch may be using it: see <see cref="Inspect"/>.</summary>
    public MachineRunner Machine => machine;

    public bool IsStaging => Epoch?.Staged is not null;

    public bool IsLegacy => !IsStaging && machine.IsLegacy;

    /// <summary>How many batches have been executed.</summary>
    public long Position { get; private set; }

    /// <summary>The size of the last snapshot that was taken or restored.</summary>
    public long Bytes { get; private set; }

    /// <summary>Null before format 3.</summary>
    public EpochState? Epoch { get; private set; }

    public SessionTable Sessions { get; private set; } = new();

    /// <summary>Is given the machine when it holds a rehearsal. An exception stops the staging replica.</summary>
    public Action<MachineRunner>? Rehearsed { private get; set; }

    /// <summary>Is given the digest and the final answer of each envelope.</summary>
    public Action<byte[], Answer>? Observer { private get; set; }

    /// <summary>Is given each envelope that has withheld messages, with its answers.</summary>
    public Action<Envelope, List<Answer>>? Explained { private get; set; }

    /// <summary>Whether hosts may still choose its application version: it began in format 6, and has executed no envelope.</summary>
    public bool IsNew => Sessions.Executed == 0 && !IsStaging && Epoch is not null && machine.Rules.IsAtomic;

    // While an epoch is staging, the machine holds another epoch's state or a rehearsal, in which replicas differ.
    public int Format =>
        Epoch is null ? machine.Format
        : Epoch.Staged is null ? Math.Max(machine.Format, ServiceFormat.Sessions)
        : ServiceFormat.Sessions;

    bool IPortableState.NeedsUnanimity => Sessions.Rules.NeedsUnanimity;

    /// <summary>Begins an epoch, with no sessions.</summary>
    public void Begin(EpochRecord? record)
    {
        (Epoch, Sessions) = (record is null ? null : new(record), new());
        if (record?.Phase == Phase.Serving)
        {
            Sessions.Callers = Sessions.Callers.With(record.Own.Configuration.Callers);
            RaiseSessions(hasOldCallers: !rulesOfKeys.SignsEpoch);
        }
    }

    public PagedValue Execute(string client, PagedValue op) =>
        Leased(() =>
        {
            LoadOrigin();
            var answers = Run(new(client, client == operatorName, Skipped.Contains(Position + 1), op));

            // Often at first, so that a non-deterministic state machine shows in development; rarely later, when it costs more.
            var isSampled = long.IsPow2(Position) || Position % StateDigestPeriod == 0;
            return AnswerBatch.Of(Position, isSampled ? StateDigest() : 0, answers).Encode();
        });

    public PagedValue Snapshot()
    {
        LoadOrigin();
        var snapshot = CaptureAll();
        Bytes = snapshot.Length;
        return snapshot;
    }

    public void Restore(PagedValue snapshot) =>
        Leased(() =>
        {
            var parts = ServiceSnapshot.Split(snapshot);
            (Origin, Epoch) = (null, parts.Epoch is [] ? null : EpochState.Restore(parts.Epoch));
            RestoreLibrary(parts);
            Bytes = snapshot.Length;
            if (!IsStaging)
            {
                Lease.Acquire(Epoch?.Record is { Origin: { } seal, Own: var own } ? new(own, seal) : null);
                RestoreMachine(parts);
            }
        });

    // The backup of a restored epoch stays unread.
    public Action CaptureReset()
    {
        var (origin, empty) = (Origin, CaptureAll());
        return () =>
        {
            Restore(empty);
            Origin = origin;
        };
    }

    /// <summary>Answers queries until the answers fill a message. It changes nothing.</summary>
    public List<Answer> Query(List<Call> queries) =>
        Leased(() =>
        {
            LoadOrigin();
            using var scope = machine.Enter();
            return RunCalls(queries, query => Refusal(query) ?? machine.Query(query));
        });

    /// <summary>Runs something on the machine between two batches. It must leave the state as it was.</summary>
    /// <remarks>It does not load <see cref="Origin"/>: a failure of that must stop the replica, and an inspection's does not.</remarks>
    /// <exception cref="InvalidDataException">The machine does not hold this epoch's state yet.</exception>
    public T Inspect<T>(Func<MachineRunner, T> work) =>
        IsStaging || Origin is not null
            ? throw new InvalidDataException($"{node} has not yet loaded the service's state")
            : Leased(() => work(machine));

    PagedValue IPortableState.Export() => Capture([]);

    void IPortableState.Rehearse(PagedValue state, string root)
    {
        var parts = ServiceSnapshot.Split(state);
        SessionTable.Restore(parts.Sessions!);
        machine.RequireVersion(parts.Header.Version);
        if (Lease.TryBorrow())
        {
            RestoreMachine(parts);
            Rehearsed?.Invoke(machine);
            Lease.NoteRoot(root);
        }
    }

    void IPortableState.Open(PagedValue state, ChainLink link)
    {
        var (parts, staged) = (ServiceSnapshot.Split(state), Position);
        if (Lease.Acquire(link) != link.Sealed.Fact.Root)
        {
            RestoreMachine(parts);
        }

        RestoreLibrary(parts);
        Position += staged;
        Sessions.HandOver(link.Epoch.Configuration);
    }

    /// <summary>The state that a migration gives the next epoch. It has sessions even if its format had none.</summary>
    public PagedValue Carry()
    {
        if (Sessions.Rules != SessionRules.Strict)
        {
            Sessions.BecomeStrict([]);
        }

        pinned = null;
        return (ServiceSnapshot.Split(Capture([])) with { Sessions = Sessions.Snapshot() }).Combine();
    }

    public void LoadOrigin()
    {
        if (Origin?.Invoke() is { } backup)
        {
            Origin = null;
            Leased(() => Load(backup.Header, backup.Pages));
        }
    }

    /// <summary>A digest of the whole state; 0 if the state machine cannot take a snapshot.</summary>
    public long StateDigest()
    {
        try
        {
            return BinaryPrimitives.ReadInt64LittleEndian(Snapshot().Root.Span);
        }
        catch (Exception e) when (e is not MachineTakenException && !MachineFaults.Includes(e))
        {
            ReplicationLog.NoSnapshot(logger, node, e.Message, e);
            return 0;
        }
    }

    // Encloses every use of the machine. A frozen or sealed epoch executes no call, so the machine then holds what was pinned.
    private T Leased<T>(Func<T> work) =>
        Lease.Run(() =>
        {
            if (!IsStaging)
            {
                Lease.Acquire();
            }

            var result = work();
            if (!IsStaging)
            {
                Lease.NoteRoot(
                    Epoch?.Record is { Phase: Phase.Frozen or Phase.Sealed } record ? record.Departure!.Root : null
                );
            }

            return result;
        });

    private void Leased(Action work) =>
        Leased(() =>
        {
            work();
            return true;
        });

    private PagedValue CaptureAll() => Leased(() => Capture(Epoch?.Snapshot() ?? []));

    private PagedValue Capture(IReadOnlyList<Page> epoch)
    {
        var own = IsStaging ? new([], IsJournal: false) : machine.Capture();
        var header = new ServiceHeader(
            Format,
            Position,
            IsStaging ? 1 : machine.Version,
            isClosed,
            pinned?.Position ?? 0
        )
        {
            IsJournal = own.IsJournal,
        };
        return new ServiceSnapshot(
            header,
            own.Pages,
            pinned?.Pages ?? [],
            Epoch is null ? null : Sessions.Snapshot(),
            epoch
        ).Combine();
    }

    private void RestoreLibrary(ServiceSnapshot parts)
    {
        (Position, isClosed) = (parts.Header.Position, parts.Header.IsClosed);
        pinned = parts.Header.PinnedAt > 0 ? new(parts.Header.PinnedAt, parts.Backup) : null;
        Sessions = parts.Sessions is null ? new() : SessionTable.Restore(parts.Sessions);
    }

    private void RestoreMachine(ServiceSnapshot parts) =>
        machine.Restore(new(parts.Machine, parts.Header.IsJournal), parts.Header.CodecFormat, parts.Header.Version);

    private void Load(BackupHeader header, IReadOnlyList<Page> pages)
    {
        if (!header.IsRescue)
        {
            machine.Restore(new(pages, IsJournal: false), header.Format, header.Version);
            return;
        }

        var (rescue, own) = (Rescue.Of(pages), Epoch?.Record);
        Begin(rescue.Epoch);
        if (rescue.Snapshot is { } snapshot)
        {
            Restore(snapshot);
        }
        else if (rescue.Origin is var (first, firstPages))
        {
            Load(first, firstPages);
        }

        rescue.Batches.ForEach(batch => Run(batch));
        if (IsStaging)
        {
            throw new SettingException(
                "the backup is of a replica that had not yet received the service's state: use another replica's directory"
            );
        }

        (Position, pinned) = (0, null);
        if (own?.Own is { Number: > 0 } migrated)
        {
            // A migration is a handover. Its sessions must survive, or a call that is sent again would be executed twice.
            Epoch = new(own);
            Sessions.HandOver(migrated.Configuration);
        }
        else
        {
            Begin(own);
            isClosed = false;
        }
    }
}
