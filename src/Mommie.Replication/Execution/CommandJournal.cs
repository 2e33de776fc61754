using System.Buffers;
using System.Buffers.Binary;
using Mommie.Replication.Codecs;
using Mommie.Replication.Messages;
using Mommie.Replication.State;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Execution;

/// <summary>
/// A recent snapshot of the state machine, and the commands since. Replaying them undoes a command that made the state unstorable, and
/// together they stand in for a snapshot that fails.
/// </summary>
/// <param name="machine">The state machine.</param>
/// <param name="state">Null if the state is never checked.</param>
internal sealed class CommandJournal(ICommandExecutor machine, ICheckedState? state)
{
    private const long MinBytes = 4 << 20;
    private const long MaxSpareBytes = 64 << 20;
    private const int BytesPerStateByte = 8;
    private const int PageBytes = 1 << 20;

    // Ends the commands that were checked together. A check also normalises the state, so a replay repeats it there.
    private static readonly Call Checked = new(CallKind.Ping, default);

    private readonly List<Call> entries = [];
    private IReadOnlyList<Page>? start;
    private int startVersion = 1;
    private int version = 1;
    private int committed;
    private long room;

    /// <summary>Whether no state since the journal's start has had a snapshot.</summary>
    public bool IsStandingIn { get; private set; }

    private bool IsCommitted => entries.Count == committed;

    /// <summary>Begins again from a snapshot of the present state, if there is one.</summary>
    public void Rebase(IReadOnlyList<Page>? snapshot)
    {
        if (snapshot is not null)
        {
            entries.Clear();
            (start, startVersion, committed, IsStandingIn) = (snapshot, version, 0, false);
            var size = snapshot.Sum(page => (long)page.Bytes.Length);
            room = Math.Max(MinBytes, Math.Min(BytesPerStateByte * size, size + MaxSpareBytes));
        }
    }

    public void UseVersion(int target)
    {
        machine.UseVersion(version = target);
        entries.Add(Call.Of(CallKind.Upgrade, target));
        committed = entries.Count;
        Recover();
    }

    public Answer Apply(Call call)
    {
        if (start is null || (room < 0 && IsCommitted))
        {
            TryRebase();
        }

        entries.Add(call);
        room -= call.Size;
        return machine.Apply(call);
    }

    /// <summary>Checks the state, and undoes all commands since the last check if it fails.</summary>
    /// <returns>Null, or why they were undone.</returns>
    public string? Commit()
    {
        try
        {
            if (!IsCommitted)
            {
                var verified = state?.Check();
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
        Replay(restore);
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

    private void Replay(Action<IReadOnlyList<Page>>? restore = null, Action<int>? atCommit = null)
    {
        machine.UseVersion(version = startVersion);
        (restore ?? machine.Restore)(start!);
        foreach (var (index, entry) in entries.Index())
        {
            switch (entry.Kind)
            {
                case CallKind.Ping:
                    state?.Check();
                    break;
                case CallKind.Upgrade:
                    machine.UseVersion(version = (int)BinaryPrimitives.ReadInt64LittleEndian(entry.Payload.Span));
                    break;
                default:
                    machine.Apply(entry);
                    continue;
            }

            atCommit?.Invoke(index + 1);
        }
    }
}
