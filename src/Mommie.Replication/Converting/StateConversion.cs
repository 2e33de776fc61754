using Mommie.Replication.Codecs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Converting;

/// <summary>Takes a state machine from any service format to the latest one.</summary>
internal static class StateConversion
{
    /// <summary>Converts the state, and returns what the new encoding changes for commands.</summary>
    /// <remarks>A state without a snapshot stops at format 5, which can replay its journal. Hosts raise it once it has one.</remarks>
    public static Inspection Run(MachineRunner machine)
    {
        var (stored, format, version) = (machine.Capture(), machine.Format, machine.Version);
        if (stored.IsJournal)
        {
            return machine.Rules.IsPortable
                ? new([], [], StaticTable.Empty.Entries)
                : ConvertJournal(machine, stored, format, version);
        }

        RequireReplacing(machine, stored);
        var inspection = ToPortable(machine);
        if (!machine.Rules.IsAtomic)
        {
            machine.RaiseFormat(ServiceFormat.Atomic);
        }

        // Only older callers' commands need the table, and format 6 rejects those. It may hold secrets, and differ between runs.
        machine.Restore(
            new([new(StaticTable.Empty.Encode()), .. machine.Snapshot().Skip(1)], IsJournal: false),
            machine.Format,
            version
        );
        return inspection;
    }

    // Each step restores into the same instance. An old service may only ever have restored into a new one.
    private static void RequireReplacing(MachineRunner machine, MachinePages stored)
    {
        PagedValue Restored()
        {
            machine.Restore(stored, machine.Format, machine.Version);
            return new(machine.Snapshot());
        }

        if (Restored() is var once && !once.Equals(Restored()))
        {
            throw new InvalidDataException(
                $"{machine.Instance.GetType().Name}.Restore adds to the present state: let it replace all of it"
            );
        }
    }

    private static Inspection ToPortable(MachineRunner machine)
    {
        if (machine.Rules.IsPortable)
        {
            return new([], [], StaticTable.Empty.Entries);
        }

        List<string> copied = [];
        if (machine.IsLegacy)
        {
            machine.RaiseFormat(ServiceFormat.Exact);
            copied = machine
                .ConstantsInKeys()
                .ConvertAll(name =>
                    $"service format 1 stored copies of {name} as keys, and a lookup by that constant would miss them: mark it [StoredByName(false)]"
                );
        }

        var inspection = machine.Inspect(ServiceFormat.Portable, machine.Version);
        machine.RaiseFormat(ServiceFormat.Portable, StaticTable.AgreedBy([inspection.Statics]));
        return inspection with { Obstacles = [.. copied, .. inspection.Obstacles] };
    }

    // The journal's snapshot is converted, and its commands stay. There is no state to compare, so their answers must not change.
    private static Inspection ConvertJournal(MachineRunner machine, MachinePages journal, int format, int version)
    {
        static List<string> Digests(IEnumerable<Answer> answers) =>
            [
                .. answers.Select(answer =>
                    answer.Status == AnswerStatus.Ok ? Convert.ToHexString(answer.Digest()) : $"{answer.Status}"
                ),
            ];

        machine.Restore(journal, format, version);
        var (before, (start, startVersion, entries)) = (
            Digests(machine.JournalAnswers),
            CommandJournal.Split(journal.Pages)
        );
        machine.Restore(new(start, IsJournal: false), format, startVersion);
        RequireReplacing(machine, new(start, IsJournal: false));
        var inspection = ToPortable(machine);
        var converted = machine.Snapshot();
        machine.Restore(
            new([converted[0], .. Pages.Combine([.. converted.Skip(1)], entries)], IsJournal: true),
            machine.Format,
            version
        );
        return before.SequenceEqual(Digests(machine.JournalAnswers))
            ? inspection
            : throw new InvalidDataException(
                "it has no snapshot, and the commands since its last one give other answers in service format 5"
            );
    }
}
