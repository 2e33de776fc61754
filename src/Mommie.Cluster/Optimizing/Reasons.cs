using System.Globalization;
using Mommie.Api;

namespace Mommie.Cluster.Optimizing;

/// <summary>Explains decisions by what their alternatives cost.</summary>
internal sealed class Reasons(IReadOnlyList<OpenChoice> choices, Search search, Objective objective)
{
    /// <summary>The comment for each choice's line.</summary>
    internal IReadOnlyList<string> For(Trial chosen) => [.. choices.Select((_, i) => Reason(i, chosen.Picks[i]))];

    /// <summary>The lines in which a trial differs from another.</summary>
    internal IReadOnlyList<Change> Changes(Trial trial, Trial from) =>
        [
            .. choices
                .Index()
                .Where(c => trial.Picks[c.Index] != from.Picks[c.Index])
                .Select(c => new Change(c.Item.Section, c.Item.Subject, c.Item.Candidates[trial.Picks[c.Index]].Value)),
        ];

    private string Reason(int index, int pick)
    {
        var (candidates, rivals) = (choices[index].Candidates, search.RivalsOf(index));
        var purpose = candidates[pick].Purpose;
        var others = rivals.Where(t => t.Picks[index] != pick).ToList();
        var priced = others.Where(t => t is { Obstacle: null, Figures: not null }).ToList();
        var rival = priced.Find(t => candidates[t.Picks[index]].Value is null)
            ?? priced.MinBy(t => t.Figures!.For(objective));
        var parts = new List<string> { purpose };
        if (rival is not null && rivals.FirstOrDefault(t => t.Picks[index] == pick)?.Figures is { } own)
            parts.Add(Comparison(candidates[rival.Picks[index]], rival.Figures!, own));
        if (others.Find(t => t.Figures is null) is { } refused)
            parts.Add($"{Alternative(candidates[refused.Picks[index]])}, {refused.Obstacle}");
        return string.Join("; ", parts).ReplaceLineEndings(" ").Replace("*/", "* /", StringComparison.Ordinal);
    }

    private string Comparison(OpenCandidate rival, Figures theirs, Figures own)
    {
        // A rival that is better at the objective lost on latency.
        var figure =
            theirs.For(objective) <= own.For(objective) && theirs.Latency > own.Latency * 1.05
                ? Objective.Latency
                : objective;
        var percent = own.For(figure) > 0 ? Math.Round(100 * ((theirs.For(figure) / own.For(figure)) - 1)) : 0;
        var noun = figure == Objective.Cpu ? "CPU" : figure.ToString().ToLowerInvariant();
        var change =
            Math.Abs(percent) <= 2 ? "about the same" : percent.ToString("+0'%';-0'%'", CultureInfo.InvariantCulture);
        return $"{Alternative(rival)}, {noun} {change}";
    }

    private static string Alternative(OpenCandidate candidate) =>
        candidate.Value is { } value ? $"with {value}" : "without it";
}
