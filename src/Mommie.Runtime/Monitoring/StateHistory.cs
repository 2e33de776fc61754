namespace Mommie.Runtime.Monitoring;

/// <summary>One variable in a snapshot.</summary>
/// <param name="Name">Its name in the program.</param>
/// <param name="Json">Its value, or how that differs from the previous one.</param>
/// <param name="IsNew">Whether it differs from the previous snapshot's.</param>
internal readonly record struct Reading(string Name, string Json, bool IsNew);

/// <summary>The snapshots of one node. It keeps what has changed, so that a long log is not stored again and again.</summary>
/// <param name="values">Writes values.</param>
/// <param name="mayTear">Whether a snapshot may show a step that is half done.</param>
internal sealed class StateHistory(PlainValues values, bool mayTear)
{
    private readonly Dictionary<string, (object Value, string Unchanged)> latest = [];

    // Consecutive snapshots that are equal form a stage. This has the variables that changed at the start of each.
    private readonly List<HashSet<string>> stages =
    [
        [],
    ];

    /// <summary>The number of the latest stage.</summary>
    internal int Stage => stages.Count - 1;

    /// <summary>How many variables the snapshots have had.</summary>
    internal int Variables => latest.Count;

    /// <summary>Takes the next snapshot, in which null stands for a variable that is left out.</summary>
    internal Reading[] Add(IEnumerable<(string Name, object? Value)> snapshot)
    {
        // Nothing is stored until all is written, since a value may be refused.
        var read = snapshot
            .Where(v => v.Value is not null)
            .Select(v => (v.Value, Read: Read(v.Name, v.Value!)))
            .ToList();
        foreach (var (value, (reading, unchanged)) in read)
            latest[reading.Name] = (value!, unchanged);
        Reading[] readings = [.. read.Select(v => v.Read.Reading)];
        if (readings.Any(reading => reading.IsNew))
            stages.Add([.. readings.Where(reading => reading.IsNew).Select(reading => reading.Name)]);
        return readings;
    }

    /// <summary>
    /// Whether a variable's old value at this stage may belong to a step that was half done. Such a step goes on to change other
    /// variables, each once. A new value is never in doubt, so a change still shows as early as it was seen.
    /// </summary>
    internal bool MayLag(int stage, string name)
    {
        if (!mayTear)
            return false;
        HashSet<string> changed = [.. stages[stage]];
        foreach (var next in stages.Skip(stage + 1))
        {
            if (next.Overlaps(changed))
                return false;
            if (next.Contains(name))
                return true;
            changed.UnionWith(next);
        }

        return !changed.Contains(name);
    }

    private (Reading Reading, string Unchanged) Read(string name, object value)
    {
        var isKnown = latest.TryGetValue(name, out var before);
        if (isKnown && before.Value.Equals(value))
            return (new(name, before.Unchanged, IsNew: false), before.Unchanged);
        if (PlainValues.InOrder(value) is not { } items)
        {
            var json = values.Json(value);
            return (new(name, json, IsNew: true), json);
        }

        var earlier = (isKnown ? PlainValues.InOrder(before.Value) : null) ?? [];
        var kept = earlier.Zip(items).TakeWhile(pair => Equals(pair.First, pair.Second)).Count();
        var added = PlainValues.Array(items[kept..].Select(values.Json));
        return (
            new(name, $$"""{"$keep":{{kept}},"$append":{{added}}}""", IsNew: true),
            $$"""{"$keep":{{items.Length}}}"""
        );
    }
}
