using Mommie.Cluster.Optimizing;
using Mommie.Simulation.Costing;

namespace Mommie.Cli.Rendering;

/// <summary>The report of <c>optimize</c>, as JSON.</summary>
internal static class OptimizationJson
{
    /// <summary>All members but the verdict and the diagnostics.</summary>
    internal static object Of(OptimizationReport report, string file) =>
        new
        {
            report.Program,
            Output = report.Text is null ? null : file,
            Objective = report.Objective.ToString().ToLowerInvariant(),
            report.Clients,
            Decisions = report.Decisions.Select(d => JsonText.Merge(Of(d.Line), new { d.Reason })),
            Alternatives = report.Alternatives.Select(Of),
            Prices = Of(report.Prices),
        };

    private static object Of(Change line) =>
        new
        {
            line.Section,
            line.Subject,
            line.Value,
        };

    private static object Of(Alternative alternative) =>
        new
        {
            Chosen = alternative.Changes.Count == 0,
            Start = alternative.IsBaseline,
            Changes = alternative.Changes.Select(Of),
            Simulated = alternative.Estimated is { } estimated ? Of(estimated) : null,
            Measured = alternative.Measured is { } measured ? Of(measured) : null,
            alternative.Obstacle,
        };

    private static object Of(Figures figures) =>
        new
        {
            CpuMicroseconds = Math.Round(figures.Cpu, 1),
            Bytes = Math.Round(figures.Bytes, 1),
            Messages = Math.Round(figures.Messages, 2),
            LatencyMilliseconds = Math.Round(figures.Latency, 3),
            Throughput = Math.Round(figures.Throughput, 1),
        };

    private static object Of(Prices prices) =>
        new
        {
            Tokens = prices.Tokens.Select(t => new
            {
                Mechanism = t.Key,
                Seal = Math.Round(t.Value.Seal, 2),
                Open = Math.Round(t.Value.Open, 2),
            }),
            Message = Math.Round(prices.Message, 2),
            Byte = Math.Round(prices.Byte, 6),
            HashedByte = Math.Round(prices.HashedByte, 6),
            Step = Math.Round(prices.Step, 2),
            prices.Cores,
        };
}
