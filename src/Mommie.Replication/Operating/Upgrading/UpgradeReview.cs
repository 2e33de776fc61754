using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;

namespace Mommie.Replication.Operating;

/// <summary>Decides from the members' inspections whether an upgrade may go ahead.</summary>
/// <param name="step">The upgrade.</param>
/// <param name="members">One inspection for each seated member.</param>
/// <param name="quorum">The size of the epoch's quorums.</param>
/// <param name="maxByzantine">How many members may lie.</param>
internal sealed class UpgradeReview(
    UpgradeStep step,
    IReadOnlyList<MemberInspection> members,
    int quorum,
    int maxByzantine
)
{
    private readonly List<MemberInspection> answered = [.. members.Where(member => member.Result is not null)];

    /// <summary>The static objects on whose contents all members that answered agree.</summary>
    public StaticTable Table => StaticTable.AgreedBy(answered.Select(member => member.Result!.Statics));

    private bool NeedsTable => step.IsFormat && ServiceFormat.Of(step.Target).IsPortable;

    private IEnumerable<string> Absences =>
        members
            .Where(member => member.Result is null)
            .Select(member => $"{member.Name} has not inspected its state: {member.Problem}");

    /// <summary>Passes on what the operator should know, and throws unless the step may be taken.</summary>
    /// <exception cref="ReconfigurationException">Too few members have answered.</exception>
    /// <exception cref="ChangeRefusedException">The step would break commands or state, and is not forced.</exception>
    public void Approve(bool isForced, Action<string> note)
    {
        RequireAnswers(isForced);
        var disputes = Disputes().ToLookup(dispute => dispute.IsSuspect, dispute => dispute.Message);
        List<string> obstacles = [.. Merged(result => result.Obstacles), .. disputes[true], .. VersionDisputes()];
        List<string> notes =
        [
            .. Absences,
            .. Merged(result => result.Notes),
            .. disputes[false],
            .. isForced ? obstacles : [],
        ];
        notes.ForEach(note);
        if (obstacles.Count > 0 && !isForced)
        {
            throw new ChangeRefusedException(
                "MOM6044",
                "",
                $"{step} would break commands or state, so the service is unchanged",
                "Apply each fix on every replica, and run this command again. --force accepts the consequences, and cannot be undone."
            )
            {
                Causes = obstacles,
            };
        }
    }

    private static string NamesOf(IEnumerable<MemberInspection> some) =>
        string.Join(", ", some.Select(member => member.Name));

    // The table replaces names in the stored state for good. Even if forced, it therefore needs quorum - t answers. That many
    // honest members are up in any service that runs, and since it exceeds t, an honest member has vouched for every entry.
    // For other steps one honest answer is enough, as all have the same state.
    private void RequireAnswers(bool isForced)
    {
        var least = quorum - maxByzantine;
        var needed = NeedsTable ? (isForced ? least : members.Count) : maxByzantine + 1;
        if (answered.Count < needed)
        {
            var alternative = answered.Count >= least ? ". With --force, the other members' answers are enough" : "";
            throw new ReconfigurationException(
                $"the service is unchanged, because {string.Join("; ", Absences)}{alternative}"
            );
        }
    }

    private IEnumerable<string> Merged(Func<Inspection, IEnumerable<string>> messages) =>
        from member in answered
        from message in messages(member.Result!).Distinct()
        group member by message into sources
        select sources.Count() == answered.Count ? sources.Key : $"according to {NamesOf(sources)} only: {sources.Key}";

    // Stored copies of these objects take their new members from each replica's own, so a difference would make the states diverge.
    private IEnumerable<string> VersionDisputes() =>
        from name in answered
            .SelectMany(member => member.Result!.Statics.Keys)
            .Except(Table.Entries.Keys)
            .Order(StringComparer.Ordinal)
        where !step.IsFormat
        select $"{name} gains a member, and differs between the replicas: mark it [StoredByName(false)]";

    // A Byzantine member cannot add to the table, but it could empty it, and so cut off old callers for good. So the operator has
    // to decide if at most t members dissent. The contents may be secret, and are never shown.
    private IEnumerable<(string Message, bool IsSuspect)> Disputes() =>
        from name in answered.SelectMany(member => member.Result!.Statics.Keys).Distinct().Order(StringComparer.Ordinal)
        let sides = answered.GroupBy(member => member.Result!.Statics.GetValueOrDefault(name)).ToList()
        where NeedsTable && sides.Count > 1
        let isSuspect = sides.Exists(side => side.Key is not null && answered.Count - side.Count() <= maxByzantine)
        let fix = isSuspect
            ? "If a member is faulty, stop it first. Otherwise upgrade those callers. Then pass --force"
            : "Upgrade those callers"
        select (
            $"the members disagree on the contents of {name} ({string.Join(" against ", sides.Select(NamesOf))}), "
                + $"so commands of callers before 0.6.0 that use it will be rejected. {fix}",
            isSuspect
        );
}
