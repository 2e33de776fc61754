using Microsoft.Extensions.Logging;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Observing;

/// <summary>Warns when the matcher drops joins or quorum choices, which can leave an enabled transition unfired.</summary>
internal sealed partial class CutLog(ILogger logger, Principal node)
{
    private readonly LogLimiter limiter = new();
    private long? reported;

    /// <summary>Takes the core's count. The first one was recovered, and has been reported by an earlier run.</summary>
    public void Observe(long cuts, TimeSpan now, IReadOnlyList<Cut>? transitions = null)
    {
        reported ??= cuts;
        if (cuts > reported && limiter.Allows(now))
        {
            var which = transitions is [_, ..] ? ": " + string.Join("; ", transitions.Reverse()) : "";
            Skipped(logger, node, cuts - reported.Value, which);
            reported = cuts;
        }
    }

    [LoggerMessage(
        41,
        LogLevel.Warning,
        "{Node} has skipped {Count} combinations of statements beyond its limits, so a transition may not fire{Transitions}"
    )]
    private static partial void Skipped(ILogger logger, Principal node, long count, string transitions);
}
