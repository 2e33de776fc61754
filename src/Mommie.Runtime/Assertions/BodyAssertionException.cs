using System.Text;

namespace Mommie.Runtime;

/// <summary>
/// A hand-written body did something its body spec does not allow. The message names the transition, the line of the
/// program, the bindings, and for each difference what was expected beside what happened.
/// </summary>
public sealed class BodyAssertionException : Exception
{
    private const int MaxOfKind = 5;

    /// <summary>Makes the exception.</summary>
    /// <param name="place">The transition.</param>
    /// <param name="node">The local node.</param>
    /// <param name="bindings">What the trigger bound.</param>
    /// <param name="differences">What differs; at least one.</param>
    /// <param name="note">What limits the verdict, or null.</param>
    public BodyAssertionException(
        TransitionPlace place,
        Principal node,
        IReadOnlyList<Binding> bindings,
        IReadOnlyList<Difference> differences,
        string? note = null
    )
        : base(Describe(place, node, bindings, differences, note))
    {
        Place = place;
        Node = node;
        Bindings = bindings;
        Differences = differences;
    }

    /// <summary>The transition and its place in the program.</summary>
    public TransitionPlace Place { get; }

    /// <summary>The local node.</summary>
    public Principal Node { get; }

    /// <summary>What the trigger bound.</summary>
    public IReadOnlyList<Binding> Bindings { get; }

    /// <summary>What differs.</summary>
    public IReadOnlyList<Difference> Differences { get; }

    /// <summary>The lines of one difference, whose title follows <paramref name="heading"/>.</summary>
    internal static string Describe(TransitionPlace place, Difference difference, string heading = "")
    {
        var text = new StringBuilder($"  {heading}{difference.Title} ({place.At(difference.SourceLine)})\n");
        text.Append($"    expected  {Indented(difference.Expected, 14)}\n");
        text.Append($"    actual    {Indented(difference.Actual, 14)}\n");
        if (difference.Detail is not null)
        {
            text.Append($"    first at  {Indented(difference.Detail, 14)}\n");
        }
        else if (difference.Kind != DifferenceKind.Assert && difference.Expected == difference.Actual)
        {
            text.Append("    These values print alike but are not equal; check Equals and ToString of your types.\n");
        }

        return text.ToString();
    }

    private static string Describe(
        TransitionPlace place,
        Principal node,
        IReadOnlyList<Binding> bindings,
        IReadOnlyList<Difference> differences,
        string? note
    )
    {
        var text = new StringBuilder();
        text.Append($"{place.FullName} at {node} does not do what its body spec says ({place.At(place.Line)}).\n");
        var width = bindings.Select(b => b.Name.Length).DefaultIfEmpty(0).Max();
        foreach (var binding in bindings)
        {
            text.Append(
                $"  with {binding.Name.PadRight(width)} = {Indented(ReportText.Of(binding.Value), width + 10)}\n"
            );
        }

        foreach (var kind in differences.GroupBy(difference => difference.Kind))
        {
            text.AppendJoin("", kind.Take(MaxOfKind).Select(difference => Describe(place, difference)));
            if (kind.Count() > MaxOfKind)
            {
                text.Append($"  and {kind.Count() - MaxOfKind} more of this kind\n");
            }
        }

        if (note is not null)
        {
            text.Append($"  {note}\n");
        }

        return text.ToString().TrimEnd('\n');
    }

    // Lines after the first stand below the first one.
    private static string Indented(string text, int column) => text.Replace("\n", "\n" + new string(' ', column));
}
