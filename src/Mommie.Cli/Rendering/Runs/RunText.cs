using System.Globalization;
using Mommie.Cluster;
using Mommie.Cluster.Measuring;

namespace Mommie.Cli.Rendering;

/// <summary>What came of a run, as text for people.</summary>
internal static class RunText
{
    // More principals of a role without an application share a line.
    private const int MostAlone = 4;

    /// <summary>The table of principals, what was measured and what was compared.</summary>
    internal static IEnumerable<string> Lines(RunReport report, Style style)
    {
        var table = new Table("PRINCIPAL", "role", "firings>", "statements held>", "state");
        foreach (var role in report.Principals.GroupBy(p => p.Role))
        {
            var all = role.ToList();
            if (all.Count > MostAlone && all.TrueForAll(p => p is { Condition: "live", State.Application: null }))
                table.Add(Row($"{all[0].Name} to {all[^1].Name}", all), 0, style.Strong);
            else
                foreach (var principal in all)
                    table.Add(Row(principal.Name, [principal]), 0, style.Strong);
        }

        return
        [
            .. table.Lines(style),
            "",
            .. Summary(report),
            .. Cost.Of(report) is { } cost ? Lines(cost) : [],
            .. report.Advice is { } advice ? [advice] : Array.Empty<string>(),
        ];
    }

    /// <summary>What happened, what was compared and what was measured.</summary>
    internal static IEnumerable<string> Summary(RunReport report)
    {
        foreach (var note in report.Notes.Concat(report.StatesEqual == false ? [] : report.Compared))
            yield return note;
        if (report.Load is { } load)
        {
            yield return $"throughput  {Number(load.Throughput)} requests/s "
                + $"({Words.Number(load.Answered)} of {Words.Number(load.Made)} in {Words.Seconds(load.Elapsed / 1000)} s)";
            var percentiles =
                load.Answered == 0
                    ? "no request was answered"
                    : $"p50 {Number(load.Latency.P50)} ms, p95 {Number(load.Latency.P95)} ms, p99 {Number(load.Latency.P99)} ms";
            yield return $"latency     {percentiles}; longest stall {Number(load.LongestGap)} ms";
        }
        else if (report.Requests > 0)
        {
            yield return $"{report.Answered} of {Words.Count(report.Requests, "OUTPUT")} came as expected";
        }
    }

    private static IEnumerable<string> Lines(Cost cost)
    {
        yield return $"traffic     {Number(cost.Messages)} messages, {Number(cost.Statements)} statements and "
            + $"{Number(cost.Bytes)} bytes per request";
        var width = cost.Tokens.Select(t => t.Mechanism.Length).DefaultIfEmpty().Max();
        foreach (var (index, (mechanism, made, tested)) in cost.Tokens.Index())
            yield return (index == 0 ? "tokens" : "").PadRight(12)
                + $"{mechanism.PadRight(width)}  {Number(made)} created, {Number(tested)} verified per request";
        if (cost.Resent > 0)
            yield return $"{Words.Count(cost.Resent, "statement")} retransmitted";
    }

    private static string[] Row(string name, List<PrincipalReport> principals)
    {
        var states = principals.Select(p => p.State).OfType<Cluster.Processes.NodeState>().ToList();
        var condition = principals[0].Condition;
        return
        [
            name,
            principals[0].Role,
            states.Count == 0 ? "" : Words.Number(states.Sum(s => s.Firings)),
            states.Count == 0 ? "" : Words.Number(states.Sum(s => s.Held)),
            condition == "live" ? Words.Short(states.FirstOrDefault()?.Application ?? "") : condition,
        ];
    }

    /// <summary>A number with one digit where it is small.</summary>
    internal static string Number(double n) => n.ToString(n < 10 ? "0.0" : "#,0", CultureInfo.InvariantCulture);
}
