using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>The known deviations in a report of <c>replay</c> or <c>drive</c>.</summary>
internal static class DeviationList
{
    internal static IEnumerable<string> Lines(IEnumerable<KnownDeviation> deviations) =>
        deviations.Select(d =>
            $"allowed {d.Name}: {(d.Count == 0 ? "never occurred" : Words.Count(d.Count, "time"))}; leaves unchecked {d.Unchecked}"
        );

    internal static IEnumerable<object> Json(IEnumerable<KnownDeviation> deviations) =>
        deviations.Select(d => new
        {
            d.Name,
            d.Count,
            d.Unchecked,
        });
}
