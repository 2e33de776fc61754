using Microsoft.Extensions.Logging;

namespace Mommie.Runtime.Hosting.Observing;

/// <summary>Every message of the host.</summary>
internal static partial class HostLog
{
    [LoggerMessage(1, LogLevel.Information, "{Node} runs {Program} under {Deployment}")]
    public static partial void Started(ILogger logger, Principal node, string program, string deployment);

    [LoggerMessage(
        2,
        LogLevel.Warning,
        "{Deployment} is {Verdict}, not proved: {Node} runs it because unproved deployments are allowed"
    )]
    public static partial void Unproved(ILogger logger, string deployment, string verdict, Principal node);

    [LoggerMessage(3, LogLevel.Critical, "{Node} has stopped: {Reason}")]
    public static partial void Stopped(ILogger logger, Principal node, string reason, Exception cause);

    [LoggerMessage(4, LogLevel.Information, "{Node} is connected to {Peer}")]
    public static partial void Connected(ILogger logger, Principal node, Principal peer);

    [LoggerMessage(5, LogLevel.Information, "{Node} has lost the connection to {Peer}: {Reason}")]
    public static partial void Disconnected(ILogger logger, Principal node, Principal peer, string reason);

    [LoggerMessage(6, LogLevel.Warning, "{Node} cannot talk with {Peer}: {Reason}")]
    public static partial void Unreachable(ILogger logger, Principal node, Principal peer, string reason);

    [LoggerMessage(7, LogLevel.Warning, "{Node} has refused a connection: {Reason} ({Count} so far)")]
    public static partial void ConnectionRefused(ILogger logger, Principal node, string reason, long count);

    [LoggerMessage(8, LogLevel.Warning, "{Node} has refused a statement from {Peer}: {Reason} ({Count} so far)")]
    public static partial void StatementRefused(
        ILogger logger,
        Principal node,
        Principal peer,
        string reason,
        long count
    );

    [LoggerMessage(9, LogLevel.Warning, "{Peer} has refused a statement of {Node}: it is not retransmitted")]
    public static partial void RefusedThere(ILogger logger, Principal node, Principal peer);

    [LoggerMessage(EventId = 10, Message = "{Node} stops waiting for {Peer}, which {Reason}")]
    public static partial void GivenUp(ILogger logger, LogLevel level, Principal node, Principal peer, string reason);

    [LoggerMessage(
        11,
        LogLevel.Error,
        "{Peer} needs {Node} to retransmit all its statements, but {Count} of them are not kept any more"
    )]
    public static partial void Forgotten(ILogger logger, Principal node, Principal peer, long count);

    [LoggerMessage(
        12,
        LogLevel.Error,
        "A statement of {Node} takes {Length} bytes, more than may be sent to {Peer}. It stays pending until that peer is upgraded or has a larger quota"
    )]
    public static partial void TooLong(ILogger logger, Principal node, Principal peer, int length);

    [LoggerMessage(13, LogLevel.Error, "{Node} has trouble accepting connections")]
    public static partial void AcceptFailed(ILogger logger, Principal node, Exception cause);

    [LoggerMessage(14, LogLevel.Error, "{Node} hit an unexpected exception while handling a connection")]
    public static partial void Fault(ILogger logger, Principal node, Exception cause);

    [LoggerMessage(15, LogLevel.Information, "{Node} recovered from its write-ahead log of {Bytes} bytes")]
    public static partial void Recalled(ILogger logger, Principal node, long bytes);

    [LoggerMessage(16, LogLevel.Error, "{Node} rejects a call of {Input}: {Reason}")]
    public static partial void CallRefused(ILogger logger, Principal node, string input, string reason);

    [LoggerMessage(17, LogLevel.Error, "{Node} continues without its trace, which cannot be written: {Reason}")]
    public static partial void TraceEnded(ILogger logger, Principal node, string reason);

    [LoggerMessage(
        18,
        LogLevel.Warning,
        "{Node} no longer makes its calls wait for {Peer}, whose backpressure has delayed them for {Seconds:0.#} s. Statements for that peer stay pending"
    )]
    public static partial void LeftBehind(ILogger logger, Principal node, Principal peer, double seconds);

    [LoggerMessage(19, LogLevel.Warning, "The calls of {Node} wait for {Peer}, which has {Count} statements pending")]
    public static partial void CallsWait(ILogger logger, Principal node, Principal peer, int count);

    [LoggerMessage(
        40,
        LogLevel.Warning,
        "{Node} undid a firing of {Transition} at line {Line}: {Cause} ({Count} so far)"
    )]
    public static partial void Undone(
        ILogger logger,
        Principal node,
        string transition,
        int line,
        string cause,
        long count
    );
}

/// <summary>Lets one message of a kind into the log each second, whatever others do.</summary>
internal sealed class LogLimiter
{
    private TimeSpan? last;

    /// <summary>Whether a message may be written.</summary>
    public bool Allows(TimeSpan now)
    {
        if (last is { } before && now - before < TimeSpan.FromSeconds(1))
        {
            return false;
        }

        last = now;
        return true;
    }
}
