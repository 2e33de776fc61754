namespace Mommie.Replication.Tests.Linearizability;

/// <summary>
/// Decides whether a history of registers with unique written values is linearizable, in O(n log n), by the zones of Gibbons
/// and Korach. Linearizability is local, so each key is checked by itself.
/// </summary>
internal static class RegisterChecker
{
    /// <summary>Describes a violation, or returns null if the history is linearizable.</summary>
    public static string? FindViolation(IEnumerable<Operation> history) =>
        history.GroupBy(o => o.Key).Select(FindViolationOfKey).FirstOrDefault(violation => violation is not null);

    private static string? FindViolationOfKey(IGrouping<string, Operation> operations)
    {
        var initial = new Operation(operations.Key, IsWrite: true, null, long.MinValue, long.MinValue);
        var zones = new List<Zone>();
        foreach (var cluster in operations.Prepend(initial).GroupBy(o => o.Value))
        {
            var first = cluster.MinBy(o => o.End)!;
            if (cluster.SingleOrDefault(o => o.IsWrite) is not { } write || first.End < write.Start)
                return $"{first} read a value that had not been written";
            zones.Add(new(first, cluster.MaxBy(o => o.Start)!));
        }

        return FindConflict(zones);
    }

    // A value must be current throughout a forward zone, and at some moment of a backward one.
    private static string? FindConflict(List<Zone> zones)
    {
        Zone? forward = null;
        foreach (var zone in zones.OrderBy(z => z.From).ThenBy(z => z.IsForward))
        {
            if (forward is not null && (zone.IsForward ? zone.From : zone.To) < forward.To)
                return $"{forward.LastToStart} is stale: {zone.LastToStart} began after {forward.FirstToEnd}, and {zone.FirstToEnd} ended before it";
            forward = zone.IsForward ? zone : forward;
        }

        return null;
    }

    /// <summary>The span between the first return and the last invocation among the operations with one value.</summary>
    private sealed record Zone(Operation FirstToEnd, Operation LastToStart)
    {
        public bool IsForward => FirstToEnd.End < LastToStart.Start;

        public long From => Math.Min(FirstToEnd.End, LastToStart.Start);

        public long To => Math.Max(FirstToEnd.End, LastToStart.Start);
    }
}
