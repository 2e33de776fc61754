using System.Buffers;
using System.Buffers.Binary;
using Mommie.Replication.Codecs;
using Mommie.Replication.Codecs.Shapes;
using Mommie.Replication.Messages;
using Mommie.Replication.State;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Execution;

/// <summary>
/// A recent snapshot of the state machine, and the commands since. Replaying them undoes a command that made the state unstorable or,
/// from format 6 on, that failed. Together they stand in for a snapshot that fails.
/// </summary>
/// <remarks>
/// A failed command returns to a checkpoint, which is a later snapshot whose pages may be deferred. Replicas take theirs at different
/// commands. That is safe for the same reason as their restarts are: a restored state behaves like the original.
/// </remarks>
/// <param name="machine">The state machine.</param>
/// <param name="state">Null if the state is never checked.</param>
internal sealed class CommandJournal(ICommandExecutor machine, ICheckedState? state)
{
    private const long MinBytes = 4 << 20;
    private const long MaxSpareBytes = 64 << 20;
    private const int BytesPerStateByte = 8;
    private const int PageBytes = 1 << 20;

    // Checkpoints encode this much for each command. A state that needs no more has one before every command, and so replays none.
    private const int CheckpointBytesPerCommand = 64;
    private const int SlowUndoMilliseconds = 50;

    // Ends the commands that were checked together. A check also normalises the state, so a replay repeats it there.
    private static readonly Call Checked = new(CallKind.Ping, default);

    private readonly List<Call> entries = [];
    private IReadOnlyList<Page>? start;
    private int startVersion = 1;
    private int version = 1;
    private int committed;
    private long room;
    private (IReadOnlyList<Page> Pages, int Entries, object?[] Fields)? checkpoint;
    private long debt;
    private int slowUndos;
    private bool? lacksMembers;
    private UnsupportedValueException? lost;

    /// <summary>Whether no state since the journal's start has had a snapshot.</summary>
    public bool IsStandingIn { get; private set; }

    /// <summary>The answers to the commands that <see cref="Restore"/> has replayed.</summary>
    public List<Answer> Restored { get; } = [];

    private bool IsCommitted => entries.Count == committed;

    // Whether the build has members that this version does not store. That ends with the operator's next `upgrade --to`.
    private bool LacksMembers => lacksMembers ??= ApplicationVersions.Differ(version, VersionView.Any - 1);

    /// <summary>Takes apart what <see cref="Encode"/> returned: a snapshot, its application version, and the entries since.</summary>
    public static (IReadOnlyList<Page> Start, int Version, IReadOnlyList<Page> Entries) Split(
        IReadOnlyList<Page> pages
    ) =>
        Pages.Split(pages) is [var start, [var first, ..] entries]
            ? (start, new ByteCursor(first.Bytes).ReadInt32(), entries)
            : throw new InvalidDataException("the journal of commands is malformed");

    /// <summary>Begins again from a snapshot of the present state, if there is one.</summary>
    public void Rebase(IReadOnlyList<Page>? snapshot)
    {
        if (snapshot is not null)
        {
            entries.Clear();
            (start, startVersion, committed, IsStandingIn, checkpoint) = (snapshot, version, 0, false, null);
            var size = snapshot.Sum(page => (long)page.Bytes.Length);
            room = Math.Max(MinBytes, Math.Min(BytesPerStateByte * size, size + MaxSpareBytes));
        }
    }

    public void UseVersion(int target)
    {
        machine.UseVersion(version = target);
        entries.Add(Call.Of(CallKind.Upgrade, target));
        (committed, checkpoint, debt, lacksMembers) = (entries.Count, null, 0, null);
        Recover();
    }

    public Answer Apply(Call call)
    {
        if (start is null || (room < 0 && IsCommitted))
        {
            TryRebase();
        }

        var isAtomic = CodecContext.Current!.Rules.IsAtomic;
        if (isAtomic && (debt -= CheckpointBytesPerCommand) <= 0)
        {
            TryCheckpoint();
        }

        var answer = machine.Apply(call);
        if (isAtomic && answer.Status != AnswerStatus.Ok)
        {
            Undo();
        }
        else
        {
            entries.Add(call);
            room -= call.Size;
        }

        return answer;
    }

    /// <summary>The refusal of the first member in the state that this application version does not store; null if there is none.</summary>
    public UnsupportedValueException? FindLostMember() =>
        CodecContext.Current!.Rules.IsAtomic && LacksMembers ? TryCheckpoint() : null;

    public void DropCheckpoint() => (checkpoint, debt) = (null, 0);

    /// <summary>Checks the state, and undoes all commands since the last check if it fails.</summary>
    /// <returns>Null, or why they were undone.</returns>
    public string? Commit()
    {
        try
        {
            if (!IsCommitted)
            {
                var verified = FindLostMember() is { } refusal ? throw refusal : state?.Check();
                entries.Add(Checked);
                committed = entries.Count;
                Rebase(verified);
                Recover();
            }

            return null;
        }
        catch (UnsupportedValueException e)
        {
            entries.RemoveRange(committed, entries.Count - committed);
            Replay();
            room = -1;
            return e.Message;
        }
    }

    /// <summary>The pages from which <see cref="Restore"/> reaches the present state; null if there has been no snapshot.</summary>
    public IReadOnlyList<Page>? Encode()
    {
        if (start is not null && !IsStandingIn)
        {
            StartAtLastSnapshot();
        }

        var bytes = new ArrayBufferWriter<byte>();
        bytes.WriteInt32(startVersion);
        foreach (var entry in entries)
        {
            bytes.WriteByte((byte)entry.Kind);
            bytes.WriteBlock(entry.Payload.Span);
        }

        return start is null
            ? null
            : Pages.Combine(start, [.. bytes.WrittenSpan.ToArray().Chunk(PageBytes).Select(part => new Page(part))]);
    }

    /// <param name="pages">What <see cref="Encode"/> returned.</param>
    /// <param name="restore">Restores a snapshot into the state machine.</param>
    public void Restore(IReadOnlyList<Page> pages, Action<IReadOnlyList<Page>> restore)
    {
        var parts = Pages.Split(pages);
        var cursor = new ByteCursor(Pages.Concatenate(parts[1]));
        version = cursor.ReadInt32();
        Rebase(parts[0]);
        while (!cursor.IsAtEnd)
        {
            entries.Add(new((CallKind)cursor.ReadByte(), cursor.ReadBlock()));
        }

        committed = entries.Count;
        Replay(restore, answers: Restored);
        IsStandingIn = true;
    }

    // PBFT compares snapshots, but each replica's journal began where it chose, or at its restart. They all know the last state that has
    // a snapshot, since it is no earlier than any of those.
    private void StartAtLastSnapshot()
    {
        var (last, lastVersion, count) = (start, startVersion, 0);
        Replay(atCommit: done =>
            (last, lastVersion, count) = TrySnapshot() is { } pages
                ? (pages, version, done)
                : (last, lastVersion, count)
        );
        entries.RemoveRange(0, count);
        (start, startVersion, committed, IsStandingIn) = (last, lastVersion, committed - count, true);
    }

    // Keeps the journal at the last state that has a snapshot.
    private void Recover()
    {
        if (IsStandingIn)
        {
            Rebase(TrySnapshot());
        }
    }

    private IReadOnlyList<Page>? TrySnapshot()
    {
        try
        {
            return machine.Snapshot();
        }
        catch (Exception e) when (!MachineFaults.Includes(e))
        {
            return null;
        }
    }

    private void TryRebase()
    {
        try
        {
            // The initial state is normalised like any later one, since another replica may have restored it.
            Rebase((start is null ? state?.Check() : null) ?? machine.Snapshot());
        }
        catch (Exception e) when (!MachineFaults.Includes(e) && (start is not null || state is null))
        {
            // The next attempt comes when the journal has doubled.
            room = Math.Max(MinBytes, entries.Sum(entry => (long)entry.Size));
        }
    }

    // If there is no snapshot, the last checkpoint stays, and the next attempt comes when the commands since have doubled. One that
    // lacks a member is no better: returning to it would hide the loss from Commit, which must fail the command that set the member.
    private UnsupportedValueException? TryCheckpoint()
    {
        if (checkpoint?.Entries == entries.Count)
        {
            return null;
        }

        var context = CodecContext.Current!;
        (lost, context.Lost) = (null, LacksMembers ? refusal => lost ??= refusal : null);
        var pages = TryDefer(context);
        context.Lost = null;
        (checkpoint, debt) =
            pages is null || lost is not null
                ? (checkpoint, (long)CheckpointBytesPerCommand * (entries.Count - (checkpoint?.Entries ?? 0)))
                : ((pages, entries.Count, machine.Fields?.Observe() ?? []), DeferredPages.EagerBytes(pages));
        return lost;
    }

    // The next command gets a new checkpoint, so none is replayed twice, however many fail.
    private void Undo()
    {
        var began = Clock.Timestamp;
        if (checkpoint is var (_, first, fields))
        {
            // A careful Restore succeeds at once. Any other gets a second attempt, with its fields reset.
            InvalidOperationException? fault;
            do
            {
                fault = TryReturn();
            } while (
                machine.Fields is { } own && (own.FindNeglected(fields) || (fault is not null && own.NeglectAll()))
            );

            if (fault is not null)
            {
                throw fault;
            }

            ApplyFrom(first);
        }
        else
        {
            Replay();
        }

        debt = 0;
        if (Clock.Since(began).TotalMilliseconds > SlowUndoMilliseconds && ++slowUndos == 3)
        {
            CodecContext.Caution(
                "undoing a failed command is slow, because it restores a snapshot: keep large state and its indexes in a PagedDictionary, "
                    + "or return a result instead of throwing"
            );
        }
    }

    // A Restore that only works on a new instance would corrupt all replicas alike, so no digest would show it. The log is intact.
    private InvalidOperationException? TryReturn()
    {
        var context = CodecContext.Current!;
        try
        {
            var restoring = context.Restoring();
            restoring.IsCheckpoint = true;
            using var scope = restoring.Enter();
            machine.Restore(checkpoint!.Value.Pages);
        }
        catch (Exception e) when (!MachineFaults.Includes(e))
        {
            return BadRestore($"has thrown {e.GetType().Name}", e);
        }

        return
            machine.Instance is ICheckedState || DeferredPages.AreEqual(checkpoint.Value.Pages, TryDefer(context) ?? [])
            ? null
            : BadRestore("has not returned to the state of its snapshot");
    }

    private InvalidOperationException BadRestore(string fault, Exception? cause = null) =>
        new(
            $"a failed command cannot be undone, because {machine.Instance.GetType().Name}.Restore {fault}: let it replace the whole state, "
                + "and clear each index before it rebuilds that. No data is lost, and a build that does so can start without skipping a batch",
            cause
        );

    private IReadOnlyList<Page>? TryDefer(CodecContext context)
    {
        context.IsCheckpoint = true;
        try
        {
            return TrySnapshot();
        }
        finally
        {
            context.IsCheckpoint = false;
        }
    }

    private void Replay(
        Action<IReadOnlyList<Page>>? restore = null,
        Action<int>? atCommit = null,
        List<Answer>? answers = null
    )
    {
        DropCheckpoint();
        machine.UseVersion(version = startVersion);
        (restore ?? machine.Restore)(start!);
        ApplyFrom(0, atCommit, answers);
    }

    private void ApplyFrom(int first, Action<int>? atCommit = null, List<Answer>? answers = null)
    {
        for (var index = first; index < entries.Count; index++)
        {
            var entry = entries[index];
            switch (entry.Kind)
            {
                case CallKind.Ping:
                    state?.Check();
                    break;
                case CallKind.Upgrade:
                    machine.UseVersion(version = (int)BinaryPrimitives.ReadInt64LittleEndian(entry.Payload.Span));
                    break;
                default:
                    var answer = machine.Apply(entry);
                    answers?.Add(answer);
                    if (answer.Status != AnswerStatus.Ok && CodecContext.Current!.Rules.IsAtomic)
                    {
                        throw new InvalidOperationException(
                            "a command that had succeeded fails when it is applied again: Apply is not deterministic, or uses state that Snapshot lacks"
                        );
                    }

                    continue;
            }

            atCommit?.Invoke(index + 1);
        }
    }
}
