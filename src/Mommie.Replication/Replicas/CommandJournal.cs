using System.Buffers;
using System.Buffers.Binary;
using Mommie.Replication.Codecs;
using Mommie.Replication.Messages;
using Mommie.Replication.State;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Replicas;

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

    // A check also normalises the state, so a replay repeats it at the same points.
    private static readonly Call Checked = new(CallKind.Ping, default);

    private readonly List<Call> entries = [];
    private IReadOnlyList<Page>? start;
    private IReadOnlyList<Page>? latest;
    private int startVersion = 1;
    private int version = 1;
    private int committed;
    private long room;

    private bool IsCommitted => state is null || entries.Count == committed;

    /// <summary>Notes a snapshot of the present state.</summary>
    public void Note(IReadOnlyList<Page> snapshot) => latest = snapshot;

    /// <summary>Begins again from the snapshot that was noted last, unless a command has followed it.</summary>
    public void Rebase()
    {
        if (latest is not null)
        {
            entries.Clear();
            (start, startVersion, committed) = (latest, version, 0);
            var size = latest.Sum(page => (long)page.Bytes.Length);
            room = Math.Max(MinBytes, Math.Min(BytesPerStateByte * size, size + MaxSpareBytes));
        }
    }

    public void UseVersion(int target)
    {
        machine.UseVersion(version = target);
        latest = null;
        entries.Add(Call.Of(CallKind.Upgrade, target));
        committed = entries.Count;
    }

    public Answer Apply(Call call)
    {
        if (start is null || (room < 0 && IsCommitted))
        {
            TryRebase();
        }

        latest = null;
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
                latest = state!.Check();
                entries.Add(Checked);
                committed = entries.Count;
                Rebase();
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
        (latest, version) = (parts[0], cursor.ReadInt32());
        Rebase();
        while (!cursor.IsAtEnd)
        {
            entries.Add(new((CallKind)cursor.ReadByte(), cursor.ReadBlock()));
        }

        committed = entries.Count;
        Replay(restore);
    }

    private void TryRebase()
    {
        try
        {
            // The initial state is normalised like any later one, since another replica may have restored it.
            latest = (start is null ? state?.Check() : null) ?? machine.Snapshot();
            Rebase();
        }
        catch (Exception e) when (!MachineFaults.Includes(e) && (start is not null || state is null))
        {
            // The next attempt comes when the journal has doubled.
            room = Math.Max(MinBytes, entries.Sum(entry => (long)entry.Size));
        }
    }

    private void Replay(Action<IReadOnlyList<Page>>? restore = null)
    {
        machine.UseVersion(version = startVersion);
        (restore ?? machine.Restore)(start!);
        latest = null;
        foreach (var entry in entries)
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
                    break;
            }
        }
    }
}
