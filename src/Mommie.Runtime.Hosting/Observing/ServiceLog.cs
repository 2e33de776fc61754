using Microsoft.Extensions.Logging;

namespace Mommie.Runtime.Hosting.Observing;

/// <summary>Messages about starting, stopping and callers: event ids 50 to 59.</summary>
internal static partial class ServiceLog
{
    [LoggerMessage(
        50,
        LogLevel.Warning,
        "{Node} has {Count} open calls from before its restart, and accepts no new ones until they are answered or abandoned (ClientGateway.AbandonAsync)"
    )]
    public static partial void OpenCalls(ILogger logger, Principal node, int count);

    [LoggerMessage(
        51,
        LogLevel.Warning,
        "{Node} could not flush its log while stopping, and may repeat OUTPUTs at its next start: {Reason}"
    )]
    public static partial void NotDrained(ILogger logger, Principal node, string reason);

    [LoggerMessage(52, LogLevel.Warning, "{Node} waits for {Address}, which is already in use")]
    public static partial void PortBusy(ILogger logger, Principal node, string address);

    [LoggerMessage(53, LogLevel.Warning, "{Node} cannot accept a connection on its call socket: {Reason}")]
    public static partial void CallerRefused(ILogger logger, Principal node, string reason);

    [LoggerMessage(54, LogLevel.Warning, "{Node} holds over {Count} unread OUTPUTs, so calls wait until they are read")]
    public static partial void OutputsUnread(ILogger logger, Principal node, int count);

    [LoggerMessage(59, LogLevel.Information, "{Node}: {Summary}")]
    public static partial void Growth(ILogger logger, Principal node, string summary);
}
