using Microsoft.Extensions.Logging;

namespace Mommie.Replication;

/// <summary>The library's log messages: event ids 90 to 99.</summary>
internal static partial class ReplicationLog
{
    [LoggerMessage(
        90,
        LogLevel.Error,
        "{Node} sees that the replicas' {What} differ at position {Position}: the state machine is not deterministic, "
            + "replicas run incompatible versions of it, or a node is Byzantine"
    )]
    public static partial void Diverged(ILogger logger, string node, string what, long position);

    [LoggerMessage(91, LogLevel.Warning, "{Node} answers a command with an error: {Reason}")]
    public static partial void CommandFailed(ILogger logger, string node, string reason, Exception cause);

    [LoggerMessage(
        92,
        LogLevel.Information,
        "{Node} runs version {Version} of the state machine from position {Position}"
    )]
    public static partial void Upgraded(ILogger logger, string node, int version, long position);

    [LoggerMessage(
        93,
        LogLevel.Warning,
        "{Node} refuses all commands after position {Position}, that of the final backup"
    )]
    public static partial void Closed(ILogger logger, string node, long position);

    [LoggerMessage(94, LogLevel.Error, "client {Node} takes no more calls")]
    public static partial void ClientStopped(ILogger logger, string node, Exception cause);
}
