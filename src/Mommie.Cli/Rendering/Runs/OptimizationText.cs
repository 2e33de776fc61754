using System.Globalization;
using Mommie.Cluster.Optimizing;
using Mommie.Simulation.Costing;

namespace Mommie.Cli.Rendering;

/// <summary>The report of <c>optimize</c>, as text.</summary>
internal static class OptimizationText
{
    /// <summary>The decided lines, the table of alternatives and the prices.</summary>
    internal static IEnumerable<string> Lines(OptimizationReport report, string file, Style style)
    {
        var all = report.Alternatives;
        // For each line, its cheapest replacement and one that is refused.
        var neighbours = all.Where(a => a.Changes.Count == 1)
            .DistinctBy(a => (a.Changes[0].Section, a.Changes[0].Subject, IsRefused(a)))
            .ToHashSet();
        var shown = all.Where(a =>
                a.Changes.Count == 0 || a.IsBaseline || neighbours.Contains(a) || a.Measured is not null
            )
            .ToList();
        var measured = all.Where(a => a.Measured is not null).ToList();
        var load = report.Clients is { } clients ? Words.Count(clients, "client") : "the calls file";
        var rest = shown.Count < all.Count ? $"; --format json lists all {all.Count} candidates" : "";
        return
        [
            .. Decisions(report, style),
            .. TableOf("SIMULATED, PER REQUEST", shown, a => a.Estimated, style),
            .. TableOf("MEASURED, PER REQUEST", measured, a => a.Measured, style),
            PricesOf(report.Prices, report.Mechanisms),
            report.Text is null
                ? $"interrupted after {Words.Count(all.Count, "candidate")}: {file} was not written{rest}"
                : $"wrote {file}: proved, optimized for {report.Objective.ToString().ToLowerInvariant()} with {load}{rest}",
        ];
    }

    private static bool IsRefused(Alternative alternative) => alternative.Obstacle is not (null or Alternative.TooSlow);

    private static IEnumerable<string> Decisions(OptimizationReport report, Style style)
    {
        if (report.Text is null)
            return [];
        if (report.Decisions.Count == 0)
            return ["no added line makes the deployment cheaper", ""];
        var table = new Table("SECTION", "line", "reason");
        foreach (var (line, reason) in report.Decisions)
            table.Add([line.Section, $"{line.Subject} : {line.Value}", reason], 1, style.Strong);
        return [.. table.Lines(style), ""];
    }

    private static IEnumerable<string> TableOf(
        string title,
        List<Alternative> alternatives,
        Func<Alternative, Figures?> figuresOf,
        Style style
    )
    {
        if (alternatives.Count == 0)
            return [];
        var table = new Table("CPU us>", "bytes>", "messages>", "latency ms>", "requests/s>", title);
        foreach (var alternative in alternatives)
        {
            string[] cells = figuresOf(alternative) is { } f
                ? [.. new[] { f.Cpu, f.Bytes, f.Messages, f.Latency, f.Throughput }.Select(RunText.Number)]
                : ["", "", "", "", ""];
            table.Add([.. cells, Describe(alternative)], alternative.Changes.Count == 0 ? 5 : -1, style.Strong);
        }

        return [.. table.Lines(style), ""];
    }

    private static string Describe(Alternative alternative)
    {
        var what =
            alternative.Changes.Count == 0 ? "chosen"
            : alternative.IsBaseline ? "starting point"
            : string.Join("; ", alternative.Changes.Select(Describe));
        return alternative.Obstacle is { } obstacle ? $"{what} (refused: {obstacle})" : what;
    }

    private static string Describe(Change change) =>
        change.Value is null ? $"no [{change.Section}] {change.Subject}" : $"{change.Subject} : {change.Value}";

    private static string PricesOf(Prices prices, IEnumerable<string> mechanisms)
    {
        var tokens = mechanisms.Select(name =>
            $"{name} seal {Price(prices.Tokens[name].Seal)} open {Price(prices.Tokens[name].Open)}, "
        );
        return $"prices in us: {string.Concat(tokens)}message {Price(prices.Message)}, "
            + $"KB {Price(1000 * prices.Byte)}, step {Price(prices.Step)}; {Words.Count(prices.Cores, "core")}";
    }

    private static string Price(double microseconds) => microseconds.ToString("0.0", CultureInfo.InvariantCulture);
}
