using Mommie.Replication.Codecs;
using Mommie.Replication.Messages;
using Mommie.Replication.State;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Replicas;

/// <summary>
/// Undoes the commands that put a value in the state that no snapshot could hold. It keeps a recent snapshot and the commands
/// since, because a snapshot after every command would cost too much.
/// </summary>
internal sealed class UndoJournal(ICommandExecutor machine, ICheckedState state)
{
    private const long MinJournalBytes = 4 << 20;
    private const int JournalBytesPerStateByte = 8;

    private readonly List<Call> journal = [];
    private readonly List<int> checks = [];
    private IReadOnlyList<Page>? start;
    private long room;

    private bool IsChecked => journal.Count == checks.LastOrDefault();

    /// <summary>Begins again from a snapshot of the present state; null to take one when it is needed.</summary>
    public void Rebase(IReadOnlyList<Page>? snapshot)
    {
        journal.Clear();
        checks.Clear();
        start = snapshot;
        room = Math.Max(
            MinJournalBytes,
            JournalBytesPerStateByte * (snapshot?.Sum(page => (long)page.Bytes.Length) ?? 0)
        );
    }

    public Answer Apply(Call call)
    {
        if (start is null || (room < 0 && IsChecked))
        {
            Rebase(machine.Snapshot());
        }

        journal.Add(call);
        room -= call.Size;
        return machine.Apply(call);
    }

    /// <summary>Checks the state, and undoes all commands since the last check if it fails.</summary>
    /// <returns>Null, or why they were undone.</returns>
    public string? Commit()
    {
        try
        {
            if (!IsChecked)
            {
                state.Check();
                checks.Add(journal.Count);
            }

            return null;
        }
        catch (UnsupportedValueException e)
        {
            Undo();
            return e.Message;
        }
    }

    // A check also normalises the state, so it is repeated at the same points.
    private void Undo()
    {
        machine.Restore(start!);
        foreach (var (from, to) in checks.Prepend(0).Zip(checks))
        {
            journal[from..to].ForEach(call => machine.Apply(call));
            state.Check();
        }

        Rebase(null);
    }
}
