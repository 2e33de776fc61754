using System.Text;

namespace Mommie.Runtime;

/// <summary>What all checked firings have shown, grouped by kind. Its size depends on the program, and not on the run.</summary>
/// <param name="deviations">The known deviations.</param>
internal sealed class Findings(IReadOnlyList<KnownDeviation> deviations)
{
    private readonly Lock gate = new();
    private readonly HashSet<TransitionPlace> places = [];
    private readonly SortedSet<string> withoutTriggers = new(StringComparer.Ordinal);
    private readonly SortedSet<string> withoutOrder = new(StringComparer.Ordinal);
    private readonly SortedSet<string> withoutContinuity = new(StringComparer.Ordinal);
    private readonly Dictionary<KnownDeviation, long> occurrences = [];
    private readonly OrderedDictionary<(string Transition, string Title, SourceLine Line), Kind> kinds = [];

    /// <summary>Notes a checked firing.</summary>
    /// <param name="place">Its transition.</param>
    /// <param name="run">The run of the body spec that came closest.</param>
    /// <param name="isContinuous">Whether the state before it was compared with that after the previous one.</param>
    internal void AddFiring(TransitionPlace place, NodeRecorder run, bool isContinuous)
    {
        lock (gate)
        {
            places.Add(place);
            if (run.HasSkippedTrigger)
            {
                withoutTriggers.Add(place.FullName);
            }

            if (run.HasSkippedOrder)
            {
                withoutOrder.Add(place.FullName);
            }

            if (!isContinuous)
            {
                withoutContinuity.Add(place.Role);
            }

            foreach (var deviation in deviations)
            {
                if (deviation.Concerns(place) && run.Tolerance?.Occurred.Contains(deviation.Name) == true)
                {
                    occurrences[deviation] = occurrences.GetValueOrDefault(deviation) + 1;
                }
            }
        }
    }

    internal void AddDifferences(BodyAssertionException found)
    {
        lock (gate)
        {
            foreach (var difference in found.Differences.DistinctBy(d => (d.Title, d.SourceLine)))
            {
                var key = (found.Place.FullName, difference.Title, difference.SourceLine);
                kinds.TryAdd(key, new(found.Place, found.Node, difference));
                kinds[key].Count++;
            }
        }
    }

    internal string Describe(long firings, long differing)
    {
        lock (gate)
        {
            var text = new StringBuilder($"{firings} {(firings == 1 ? "firing" : "firings")} checked, ");
            text.Append(differing == 0 ? "no difference" : $"{differing} with differences").Append('\n');
            foreach (var kind in kinds.Values.OrderBy(kind => kind.First.Kind))
            {
                var heading = $"{kind.Place.FullName}, {Times(kind.Count)}, first at {kind.Node}: ";
                text.Append(BodyAssertionException.Describe(kind.Place, kind.First, heading));
            }

            Section(text, "Known deviations", deviations.Select(Describe));
            Section(text, "Not checked", Omissions());
            return text.ToString().TrimEnd('\n');
        }
    }

    private static string Times(long count) => count == 1 ? "once" : $"{count} times";

    private static void Section(StringBuilder text, string heading, IEnumerable<string> lines)
    {
        if (string.Concat(lines.Select(line => $"  {line}\n")) is { Length: > 0 } body)
        {
            text.Append(heading).Append('\n').Append(body);
        }
    }

    private string Describe(KnownDeviation deviation) =>
        $"{deviation} {(occurrences.TryGetValue(deviation, out var count) ? $"occurred {Times(count)}" : "never occurred")}. "
        + $"Not checked: {deviation.Unchecked}";

    private IEnumerable<string> Omissions()
    {
        var programs = places.Select(p => p.Program).Concat(deviations.Select(d => d.Program)).OfType<ProgramOutline>();
        var idle = (
            from program in programs.Distinct()
            from node in program.Nodes
            from t in node.Transitions
            where !places.Any(p => p.Program == program && p.Role == node.Role && p.Transition == t.Name)
            select $"{node.Role}.{t.Name}"
        ).ToList();
        if (idle.Count > 0)
        {
            yield return $"transitions without a checked firing: {string.Join(", ", idle)}";
        }

        if (withoutTriggers.Count > 0)
        {
            yield return $"whether the node's statements satisfied the trigger of {string.Join(", ", withoutTriggers)}";
        }

        if (withoutContinuity.Count > 0)
        {
            yield return $"whether the variables of {string.Join(", ", withoutContinuity)} changed between firings";
        }

        if (withoutOrder.Count > 0)
        {
            yield return $"the order of the messages that {string.Join(", ", withoutOrder)} took, since their issuers are unnamed";
        }

        if (withoutTriggers.Count + withoutContinuity.Count > 0)
        {
            yield return $"fix: give each node a {nameof(NodeHistory)} as its knowledge, and check every firing";
        }
    }

    private sealed record Kind(TransitionPlace Place, Principal Node, Difference First)
    {
        internal long Count { get; set; }
    }
}
