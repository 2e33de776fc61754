using Microsoft.Extensions.Logging;

namespace Mommie.Runtime.Hosting.Observing;

/// <summary>Messages about snapshots: event ids 60 to 69.</summary>
internal static partial class SnapshotLog
{
    [LoggerMessage(
        EventId = 60,
        Message = "{Node} takes no snapshots, so its write-ahead log and its recovery time keep growing: {Reason}"
    )]
    public static partial void Disabled(ILogger logger, LogLevel level, Principal node, string reason);

    [LoggerMessage(
        61,
        LogLevel.Warning,
        "{Node} could not write a snapshot. It keeps its write-ahead log, and tries again later: {Reason}"
    )]
    public static partial void Failed(ILogger logger, Principal node, string reason);

    [LoggerMessage(
        62,
        LogLevel.Warning,
        "{Node} could not write a snapshot while stopping. Its next start replays the write-ahead log, and needs the same application: {Reason}"
    )]
    public static partial void NotWrittenAtStop(ILogger logger, Principal node, string reason);

    [LoggerMessage(
        63,
        LogLevel.Warning,
        "{Node} writes no trace: a trace begins at the first start, and its write-ahead log has been compacted since. Trace a node from its first start on"
    )]
    public static partial void NoTrace(ILogger logger, Principal node);
}
