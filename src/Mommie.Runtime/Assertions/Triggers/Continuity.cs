namespace Mommie.Runtime;

/// <summary>Finds the variables of one node that change between its firings.</summary>
internal sealed class Continuity
{
    private readonly Dictionary<string, Change> changes = [];
    private (string Transition, IReadOnlyList<(string Name, object Value)> Values)? last;
    private bool hasRestarted;

    /// <summary>Takes the variables before a firing.</summary>
    internal void Enter(IReadOnlyList<(string Name, object Value)> values)
    {
        if (last is var (transition, earlier))
        {
            foreach (var (was, now) in earlier.Zip(values).Where(v => !Equals(v.First.Value, v.Second.Value)))
            {
                changes.TryAdd(now.Name, new(transition, was.Value, now.Value, hasRestarted));
            }
        }
    }

    /// <summary>Takes the variables after a firing.</summary>
    internal void Leave(string transition, IReadOnlyList<(string Name, object Value)> values) =>
        (last, hasRestarted) = ((transition, values), false);

    /// <summary>Until the next firing, only STABLE variables must keep their values.</summary>
    internal void Restart() => hasRestarted = true;

    /// <summary>Accepts any values before the next firing.</summary>
    internal void Forget() => last = null;

    /// <summary>The changes since this was last asked, as differences of the given firing.</summary>
    internal List<Difference> TakeChanges(TransitionPlace place)
    {
        var differences = new List<Difference>();
        foreach (var (name, change) in changes)
        {
            if (!change.SpansRestart || place.Program?.NodeOf(place).Stable.Contains(name) == true)
            {
                var expected = $"{ReportText.Of(change.Was)} (after {change.After})";
                var actual = ReportText.Of(change.Now) + (change.SpansRestart ? " (after a restart)" : "");
                differences.Add(
                    new(DifferenceKind.ChangeBetweenFirings, name, expected, actual, place.Start)
                    {
                        Detail = FirstDifference.Describe(name, change.Was, change.Now),
                    }
                );
            }
        }

        changes.Clear();
        return differences;
    }

    private sealed record Change(string After, object Was, object Now, bool SpansRestart);
}
