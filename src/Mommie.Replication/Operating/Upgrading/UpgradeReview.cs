using Mommie.Replication.Codecs;

namespace Mommie.Replication.Operating;

/// <summary>Decides from the members' inspections whether a service may switch to an application version.</summary>
/// <param name="version">The version.</param>
/// <param name="members">One inspection for each seated member.</param>
/// <param name="witnesses">How many members include an honest one. Its answer is enough, as all have the same state.</param>
internal sealed class UpgradeReview(int version, IReadOnlyList<MemberInspection> members, int witnesses)
{
    private readonly List<MemberInspection> answered = [.. members.Where(member => member.Result is not null)];

    private IEnumerable<string> Absences =>
        members
            .Where(member => member.Result is null)
            .Select(member => $"{member.Name} has not inspected its state: {member.Problem}");

    /// <summary>Passes on what the operator should know, and throws unless the switch is safe.</summary>
    /// <exception cref="ReconfigurationException">Too few members have answered.</exception>
    /// <exception cref="ChangeRefusedException">The switch would break commands or state.</exception>
    public void Approve(Action<string> note)
    {
        if (answered.Count < witnesses)
        {
            throw new ReconfigurationException($"the service is unchanged, because {string.Join("; ", Absences)}");
        }

        Absences.Concat(Merged(result => result.Notes)).ToList().ForEach(note);
        List<string> obstacles = [.. Merged(result => result.Obstacles), .. Disputes()];
        if (obstacles.Count > 0)
        {
            throw new ChangeRefusedException(
                "MOM6044",
                "",
                $"version {version} would break commands or state, so the service is unchanged",
                "Apply each fix on every replica, and run this command again. --force accepts the consequences, and cannot be undone."
            )
            {
                Causes = obstacles,
            };
        }
    }

    private IEnumerable<string> Merged(Func<Inspection, IEnumerable<string>> messages) =>
        from member in answered
        from message in messages(member.Result!).Distinct()
        group member.Name by message into sources
        select sources.Count() == answered.Count
            ? sources.Key
            : $"according to {string.Join(", ", sources)} only: {sources.Key}";

    // Stored copies of these objects take their new members from each replica's own, so a difference would make the states diverge.
    private IEnumerable<string> Disputes() =>
        from name in answered.SelectMany(member => member.Result!.Statics.Keys).Distinct().Order(StringComparer.Ordinal)
        where answered.DistinctBy(member => member.Result!.Statics.GetValueOrDefault(name)).Count() > 1
        select $"{name} gains a member, and differs between the replicas: mark it [StoredByName(false)]";
}
