using Mommie.Replication.Epochs;

namespace Mommie.Replication.Network;

/// <summary>
/// How far the members of a proposed epoch are with one step. The handover goes on only when each has loaded it and is connected to
/// the others. With fewer, it could end with fewer failures to spare than it began with.
/// </summary>
/// <param name="Loaded">The valid votes for the step; null if there is none.</param>
/// <param name="Waiting">A sentence for each member that is not ready.</param>
/// <param name="Failures">Those of the sentences whose members have given up.</param>
/// <param name="IsBehind">Whether some member is in trouble. Otherwise all are still copying.</param>
internal sealed record RollCall(
    Certificate? Loaded,
    IReadOnlyList<string> Waiting,
    IReadOnlyList<string> Failures,
    bool IsBehind
)
{
    /// <summary>What lets the old epoch go on; null while somebody is not ready.</summary>
    public Certificate? Unanimous => Waiting.Count > 0 ? null : Loaded;

    /// <param name="next">The proposed epoch.</param>
    /// <param name="step">The step.</param>
    /// <param name="statusOf">What a member's host says; null if it does not answer.</param>
    public static RollCall Take(Epoch next, long step, Func<Member, HostStatus?> statusOf)
    {
        var hosts = next.Configuration.Seated.Select(member => (member.Name, Status: statusOf(member))).ToList();
        var loaded = (
            from host in hosts
            from part in host.Status?.Facts ?? []
            where (part.Fact.Kind, part.Fact.Epoch, part.Fact.Step) == (FactKind.Loaded, next.Id, step)
            group part by part.Fact into same
            select new Certificate(
                same.Key,
                [.. Certificate.ValidVotes(same.Key, same.SelectMany(part => part.Votes), next)]
            )
        ).MaxBy(certificate => certificate.Votes.Count);
        var (waiting, failures, isBehind) = (
            new List<string>(),
            new List<string>(),
            step == 0 || loaded?.Votes.Count >= next.Witnesses
        );
        foreach (var (name, status) in hosts)
        {
            var hitch = status is null
                ? new(next.Id, "does not answer", IsFinal: false)
                : status.Hitches.FirstOrDefault(own => own?.Epoch == next.Id);
            if (hitch is not null || loaded?.Votes.Any(vote => vote.Signer == name) != true)
            {
                waiting.Add(
                    $"{name} {Printable(hitch?.Reason ?? (step == 0 ? "has not started the epoch" : "has not loaded the state"))}"
                );
                failures.AddRange(hitch?.IsFinal == true ? [waiting[^1]] : []);
                isBehind |= hitch is not null;
            }
        }

        return new(loaded, waiting, failures, isBehind && waiting.Count > 0);
    }

    // A Byzantine host chooses the text.
    private static string Printable(string text) =>
        string.Concat(text.Take(200).Select(c => char.IsControl(c) ? '?' : c));
}
