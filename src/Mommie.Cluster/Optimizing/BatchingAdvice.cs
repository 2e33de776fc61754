using Mommie.Cluster.Measuring;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens.Mechanisms;

namespace Mommie.Cluster.Optimizing;

/// <summary>Tells the user of <c>run</c> when batching is likely to pay.</summary>
internal static class BatchingAdvice
{
    private const double DominantShare = 1.0 / 3;

    /// <summary>A line for the report; null unless concurrent clients ran unbatched, and tokens dominated.</summary>
    internal static string? Of(Plan plan, RunReport report)
    {
        if (
            plan.Batching is not null
            || report is not { Load: { Clients.Count: > 1 } load, Observed.CpuTime.Ticks: > 0 }
            || Cost.Of(report) is not { } cost
        )
            return null;
        var used = plan.Authentication.Concat(plan.NonRepudiation).SelectMany(line => line.Mechanisms).ToList();
        var perRequest = cost
            .Tokens.Where(t => t.Made + t.Checked > 0)
            .Sum(t =>
                used.Find(m => m.Name == t.Mechanism) is { } use
                && Mechanism.Of(use) is { TokenSize: > 0 } mechanism
                && PriceProbe.PriceOf(mechanism) is var price
                    ? (t.Made * price.Seal) + (t.Checked * price.Open)
                    : 0
            );
        var share = Math.Min(perRequest * load.Answered / report.Observed.CpuTime.TotalMicroseconds, 1);
        return share < DominantShare
            ? null
            : $"tokens take about {(int)(100 * share)}% of the CPU time and nothing is batched; "
                + $"`mommie optimize --clients {load.Clients.Count}` chooses [Batching] lines";
    }
}
