using System.Text.RegularExpressions;
using Mommie.Api;

namespace Mommie.Cli.Exploring;

/// <summary>One line of a step's description.</summary>
internal sealed record OfferLine(string Text, bool IsLie = false);

/// <summary>An enabled step, with the id by which the page takes it.</summary>
internal sealed record Offer(string Id, EnabledStep Step, IReadOnlyList<OfferLine> Lines, string Searchable);

/// <summary>The offers of one transition or fault at one node. <paramref name="IsCut"/>: there may be more.</summary>
internal sealed record OfferGroup(string Label, IReadOnlyList<Offer> Offers, bool IsCut);

/// <summary>The enabled steps of one state. A click pays for the first few of each group, and only a filter searches further.</summary>
internal sealed partial class StepMenu
{
    private const int MostAtFirst = 200;
    private const int MostFiltered = 20_000;

    private readonly Exploration exploration;
    private IReadOnlyList<OfferGroup> groups = [];
    private int limit;

    internal StepMenu(Exploration exploration)
    {
        this.exploration = exploration;
        List(MostAtFirst);
    }

    /// <summary>Why the steps, or the further ones, could not be listed.</summary>
    internal IReadOnlyList<Diagnostic> Problems { get; private set; } = [];

    /// <summary>The step with this id; null if there is none.</summary>
    internal EnabledStep? Find(string id) =>
        groups.SelectMany(group => group.Offers).FirstOrDefault(offer => offer.Id == id)?.Step;

    /// <summary>The steps that contain every word of the filter. A cut group stays, since it may have a match that was not listed.</summary>
    internal IReadOnlyList<OfferGroup> Matching(string filter)
    {
        var words = Normalized(filter).Split([' ', ','], StringSplitOptions.RemoveEmptyEntries);
        if (words.Length > 0 && limit < MostFiltered && groups.Any(group => group.IsCut))
            List(MostFiltered);
        bool Matches(Offer offer) => Array.TrueForAll(words, word => Contains(offer.Searchable, word));
        return
        [
            .. groups
                .Select(group => group with { Offers = [.. group.Offers.Where(Matches)] })
                .Where(group => group.Offers.Count > 0 || group.IsCut),
        ];
    }

    // Ids survive a higher limit, which only adds to the end of each group.
    private void List(int most)
    {
        var (listed, problems) = exploration.Groups(most);
        limit = most;
        Problems = problems;
        if (problems.Count == 0)
            groups = [.. listed.Select(Offers)];
    }

    private static OfferGroup Offers(StepGroup group, int number)
    {
        var described = group.Steps.Select(step => (Step: step, Told: step.Describe())).ToList();
        var causes = described.ConvertAll(one => Causes(one.Step, one.Told).ToList());
        // Steps with the same causes differ in what their bodies chose, which only their effects show.
        var isAmbiguous = causes.DistinctBy(Joined).Count() < causes.Count;
        var offers = described.Select(
            (one, index) =>
            {
                List<OfferLine> lines = [.. causes[index], .. isAmbiguous ? Effects(one.Told) : []];
                return new Offer($"{number}.{index}", one.Step, lines, Normalized($"{group.Label} {Joined(lines)}"));
            }
        );
        return new(group.Label, [.. offers], group.IsCut);
    }

    private static IEnumerable<OfferLine> Causes(EnabledStep step, TraceStep told)
    {
        if (step.Summary is { Length: > 0 } summary)
            yield return new(summary);
        foreach (var same in told.Used.GroupBy(statement => (statement.Value, statement.Lie)))
            yield return new($"{same.Key.Value} from {string.Join(", ", same.Select(s => s.Issuer))}", same.Key.Lie);
    }

    private static IEnumerable<OfferLine> Effects(TraceStep told) =>
        told
            .Changes.Select(change => $"{change.Variable} \u2192 {change.After}")
            .Concat(told.Published.Select(statement => $"publishes {statement.Text}"))
            .Concat(told.Emitted.Select(output => $"emits {output.Name}({output.Value})"))
            .Select(text => new OfferLine(text));

    private static string Joined(List<OfferLine> lines) =>
        string.Join(' ', lines.Select(line => line.IsLie ? $"LIE {line.Text}" : line.Text));

    private static string Normalized(string text) => Separator().Replace(text, "=");

    // A match must not end inside a number, so that r1 does not find r10.
    private static bool Contains(string text, string word)
    {
        const StringComparison AnyCase = StringComparison.OrdinalIgnoreCase;
        for (var at = text.IndexOf(word, AnyCase); at >= 0; at = text.IndexOf(word, at + 1, AnyCase))
        {
            var end = at + word.Length;
            if (end == text.Length || !char.IsAsciiDigit(word[^1]) || !char.IsAsciiDigit(text[end]))
                return true;
        }

        return false;
    }

    [GeneratedRegex(" *[=:] *")]
    private static partial Regex Separator();
}
