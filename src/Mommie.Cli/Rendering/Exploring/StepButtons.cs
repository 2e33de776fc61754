using Mommie.Api;
using Mommie.Cli.Exploring;

namespace Mommie.Cli.Rendering;

/// <summary>The enabled steps as buttons. A large group is folded, and shows only its first steps.</summary>
internal static class StepButtons
{
    private const int MostUnfolded = 4;
    private const int MostShown = 100;

    /// <summary>The HTML of the groups that match a filter.</summary>
    internal static string Of(IReadOnlyList<OfferGroup> groups, string filter, IReadOnlyList<Diagnostic> problems)
    {
        if (groups.Count == 0 && problems.Count == 0)
            return string.IsNullOrWhiteSpace(filter)
                ? "<p>No step is enabled.</p>"
                : "<p>No enabled step matches the filter.</p>";
        return ExploreParts.Reply(Replies.Refused(problems))
            + string.Concat(groups.Select(group => Group(group, isOpen: groups.Count == 1)));
    }

    private static string Group(OfferGroup group, bool isOpen)
    {
        var buttons = string.Concat(group.Offers.Take(MostShown).Select(offer => Button(group.Label, offer)));
        var count = group.Offers.Count;
        if (count <= MostUnfolded && !group.IsCut)
            return $"<div class=\"group\">{buttons}</div>";
        var rest =
            count > MostShown ? $"<p>These are the first {MostShown}. Use the filter to find the others.</p>"
            : group.IsCut ? "<p>This step has too many outcomes to list, so some may be missing.</p>"
            : "";
        return $"<details{(isOpen ? " open" : "")}><summary><b>{Page.Escape(group.Label)}</b> "
            + $"{(group.IsCut ? "at least " : "")}{count} {(count == 1 ? "way" : "ways")}</summary>"
            + $"{rest}<div class=\"group\">{buttons}</div></details>";
    }

    private static string Button(string label, Offer offer)
    {
        var lines = offer.Lines.Select(line =>
            $" <span>{(line.IsLie ? StepDetails.LieTag : "")}{Page.Escape(line.Text)}</span>"
        );
        return $"<button data-action=\"take\" data-argument=\"{offer.Id}\"><b>{Page.Escape(label)}</b>{string.Concat(lines)}</button>";
    }
}
