using Mommie.Replication.Epochs;
using Mommie.Replication.Protocols;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Migrating;

/// <summary>The slots that the logs of a quorum prove, up to the last one that the service may have answered.</summary>
internal sealed record History(long End, IReadOnlyDictionary<long, LoggedSlot> Slots)
{
    /// <summary>Takes the log that would win an election, which has every committed entry.</summary>
    /// <remarks>
    /// Raft has no proof of a commit but the other logs. If they contradict each other, one is forged or is an old copy, and nothing
    /// shows which: to drop an entry could lose a write, and to keep it could invent one.
    /// </remarks>
    /// <param name="logs">The logs of a majority, by replica.</param>
    /// <param name="members">The number of members.</param>
    /// <exception cref="InvalidDataException">No run of Raft leaves these logs.</exception>
    public static History OfRaft(IReadOnlyDictionary<string, ReplicaLog> logs, int members)
    {
        var (leader, latest) = logs.MaxBy(one => (one.Value.Term, one.Value.End));
        bool Holds(ReplicaLog log, long end) =>
            Math.Min(log.End, latest.End) >= end
            && log.Slots.Values.All(slot =>
                slot.Number > end || latest.Slots.GetValueOrDefault(slot.Number, slot).Content == slot.Content
            );

        foreach (var (name, log) in logs)
        {
            if (!Holds(log, log.Applied))
            {
                throw new InvalidDataException(
                    $"{name} has executed entries that {leader} lacks, although the log of {leader} is the later one"
                );
            }

            var lacking = logs.Where(other => !Holds(other.Value, log.Applied)).Select(other => other.Key).ToList();
            if (members - lacking.Count < Configuration.QuorumOf(members, 0))
            {
                throw new InvalidDataException(
                    $"{name} has executed entries that {string.Join(" and ", lacking)} never logged"
                );
            }
        }

        return new(latest.End, latest.Slots);
    }

    /// <summary>Begins at a slot that an honest replica has executed, and goes on while f + 1 replicas have prepared one batch.</summary>
    /// <remarks>
    /// An executed batch was prepared by 2f + 1 replicas. At most f are Byzantine or missing, so f + 1 logs have it, unless a stable
    /// checkpoint covers it, which as many have executed. Any other batch for that slot has honest support only from an earlier view.
    /// </remarks>
    /// <param name="logs">The logs of 2f + 1 replicas or more.</param>
    /// <param name="witnesses">f + 1.</param>
    public static History OfPbft(IReadOnlyCollection<ReplicaLog> logs, int witnesses)
    {
        var slots = logs.SelectMany(log => log.Slots.Values)
            .GroupBy(slot => (slot.Number, slot.Content))
            .Select(votes => votes.OrderByDescending(slot => slot.Term).ElementAtOrDefault(witnesses - 1))
            .OfType<LoggedSlot>()
            .GroupBy(slot => slot.Number)
            .ToDictionary(rivals => rivals.Key, rivals => rivals.MaxBy(slot => slot.Term)!);
        var end = logs.Select(log => log.Applied).OrderDescending().ElementAt(witnesses - 1);
        while (slots.ContainsKey(end + 1))
        {
            end++;
        }

        return new(end, slots);
    }

    /// <summary>The batches that take a replica to <see cref="End"/>; null if the others have discarded some that it lacks.</summary>
    public List<(string Client, PagedValue Op)>? After(ReplicaLog log)
    {
        List<LoggedSlot> later = [];
        for (var number = log.Applied + 1; number <= End; number++)
        {
            if (!Slots.TryGetValue(number, out var slot))
            {
                return null;
            }

            later.Add(slot);
        }

        return [.. log.Execute(later)];
    }
}
