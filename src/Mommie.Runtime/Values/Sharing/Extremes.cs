namespace Mommie.Runtime.Sharing;

/// <summary>The minimum and maximum of the first <paramref name="Length"/> items of a set of integers.</summary>
/// <param name="Length">How many items they cover.</param>
/// <param name="Min">The smallest.</param>
/// <param name="Max">The largest.</param>
internal sealed record Extremes(int Length, long Min, long Max)
{
    private static readonly Extremes None = new(0, long.MaxValue, long.MinValue);

    /// <summary>
    /// The extremes of a large set without removals, or else null. Versions that grew from one another cache them in their
    /// shared index, so only new members are visited.
    /// </summary>
    internal static Extremes? Of(IReadOnlyCollection<long> numbers)
    {
        if (numbers is not ValueSet<long> { Parts: { Index: { } index, Removed: null } parts })
        {
            return null;
        }

        var known = index.Extremes ?? None;
        if (known.Length >= parts.Length)
        {
            return known.Length == parts.Length ? known : null;
        }

        var (min, max) = (known.Min, known.Max);
        foreach (var number in parts.Items.AsSpan(known.Length..parts.Length))
        {
            (min, max) = (Math.Min(min, number), Math.Max(max, number));
        }

        return index.Extremes = new(parts.Length, min, max);
    }
}
