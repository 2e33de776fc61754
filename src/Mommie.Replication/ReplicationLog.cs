using Microsoft.Extensions.Logging;

namespace Mommie.Replication;

/// <summary>The library's log messages: event ids 90 to 125.</summary>
internal static partial class ReplicationLog
{
    [LoggerMessage(
        90,
        LogLevel.Error,
        "{Node} has detected that the replicas' {What} differ at position {Position}{Sides}: the state machine is not deterministic, "
            + "replicas run incompatible versions of it, or a node is Byzantine"
    )]
    public static partial void Diverged(ILogger logger, string node, string what, long position, string sides);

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

    [LoggerMessage(94, LogLevel.Error, "client {Node} has stopped, and takes no more calls")]
    public static partial void ClientStopped(ILogger logger, string node, Exception cause);

    [LoggerMessage(
        95,
        LogLevel.Error,
        "{Node} stopped while executing the batch at position {Position}. That is harmless if it was killed, or if another replica has gone on. "
            + "Only if no replica gets past it, even after a restart, see \"A command that stops replicas\" in the manual"
    )]
    public static partial void DiedExecuting(ILogger logger, string node, long position);

    [LoggerMessage(
        96,
        LogLevel.Warning,
        "{Node} took {Milliseconds} ms to execute the batch at position {Position}, and did nothing else meanwhile: the machine is overloaded, or Apply or Snapshot is slow"
    )]
    public static partial void Slow(ILogger logger, string node, long position, long milliseconds);

    [LoggerMessage(
        97,
        LogLevel.Error,
        "{Node} has been executing the batch at position {Position} for {Seconds} s. An overloaded or paused replica will finish it. "
            + "Only if no replica ever does, see \"A command that stops replicas\" in the manual"
    )]
    public static partial void Hangs(ILogger logger, string node, long position, long seconds);

    [LoggerMessage(98, LogLevel.Warning, "{Node} loses data: service format {Format} does not preserve {Member}")]
    public static partial void Lossy(ILogger logger, string node, int format, string member);

    [LoggerMessage(115, LogLevel.Warning, "{Node}: {Caution}")]
    public static partial void Caution(ILogger logger, string node, string caution);

    [LoggerMessage(
        108,
        LogLevel.Information,
        "{Node} verifies values by reading them back, which takes time: {Cause}. On a running service, a new converter needs [Versioned(ConverterAddedIn = N)]"
    )]
    public static partial void Verifying(ILogger logger, string node, string cause);

    [LoggerMessage(
        109,
        LogLevel.Error,
        "{Node} cannot take a snapshot of its state machine, so it stores the last one with all commands since, and its snapshots keep growing: {Reason}"
    )]
    public static partial void Journaling(ILogger logger, string node, string reason, Exception cause);

    [LoggerMessage(100, LogLevel.Information, "{Node} uses service format {Format} from position {Position}")]
    public static partial void FormatRaised(ILogger logger, string node, int format, long position);

    [LoggerMessage(101, LogLevel.Error, "{Node} cannot take a snapshot of its state machine: {Reason}")]
    public static partial void NoSnapshot(ILogger logger, string node, string reason, Exception cause);

    [LoggerMessage(
        102,
        LogLevel.Warning,
        "{Node} is not a member of the service, and waits at {Address} for `mommie reconfigure`"
    )]
    public static partial void Standby(ILogger logger, string node, string address);

    [LoggerMessage(103, LogLevel.Information, "{Node} is staging the proposed epoch {Number} ({Epoch})")]
    public static partial void Staging(ILogger logger, string node, int number, string epoch);

    [LoggerMessage(104, LogLevel.Information, "{Node} is a replica of epoch {Number} ({Epoch})")]
    public static partial void HandedOver(ILogger logger, string node, int number, string epoch);

    [LoggerMessage(
        105,
        LogLevel.Warning,
        "{Node} has been removed from the service. Its keys and data are erased, and it can be stopped"
    )]
    public static partial void Removed(ILogger logger, string node);

    [LoggerMessage(106, LogLevel.Error, "{Node} cannot do its part of a handover: {Reason}")]
    public static partial void HandoverFailed(ILogger logger, string node, string reason);

    [LoggerMessage(107, LogLevel.Critical, "{Node} stops, because it can no longer follow handovers")]
    public static partial void MoverStopped(ILogger logger, string node, Exception cause);

    [LoggerMessage(
        110,
        LogLevel.Warning,
        "{Node} took {Milliseconds} ms to answer a batch of queries, and did nothing else meanwhile: the machine is overloaded, or Query is slow"
    )]
    public static partial void SlowQuery(ILogger logger, string node, long milliseconds);

    [LoggerMessage(
        111,
        LogLevel.Error,
        "{Node} has been answering a batch of queries for {Seconds} s. If Query never returns, restart this host"
    )]
    public static partial void QueryHangs(ILogger logger, string node, long seconds);

    [LoggerMessage(
        112,
        LogLevel.Warning,
        "{Node} sees the service's time {Seconds} s ahead of its own clock: the clock of some host is wrong, or has been"
    )]
    public static partial void Skew(ILogger logger, string node, long seconds);

    [LoggerMessage(
        119,
        LogLevel.Warning,
        "{Node} has a clock that is {Seconds} s ahead of the other replicas': synchronise the hosts' clocks"
    )]
    public static partial void ClockAhead(ILogger logger, string node, long seconds);

    [LoggerMessage(113, LogLevel.Warning, "{Node} votes to abandon the handover to epoch {Number}: {Reasons}")]
    public static partial void Abandoning(ILogger logger, string node, int number, string reasons);

    [LoggerMessage(
        114,
        LogLevel.Warning,
        "{Node} was absent from a handover, and its seat is vacant. Stop it, delete its directory, and run `mommie reconfigure --replace {Node}`"
    )]
    public static partial void Unseated(ILogger logger, string node);

    [LoggerMessage(
        121,
        LogLevel.Warning,
        "{Node} runs a build that may diverge or misread stored values, because {Reason}: {Differences}"
    )]
    public static partial void ChangedTypes(ILogger logger, string node, string reason, string differences);

    [LoggerMessage(
        122,
        LogLevel.Warning,
        "{Node} cannot record its types, so it cannot check the next build against them: {Reason}"
    )]
    public static partial void NoDescription(ILogger logger, string node, string reason);

    [LoggerMessage(
        123,
        LogLevel.Warning,
        "{Node} has a heap limit of {Own} MiB, and {Peer} one of {Theirs} MiB. A command that runs out of memory at only some replicas stops those: give all the same limit"
    )]
    public static partial void UnequalHeaps(ILogger logger, string node, long own, string peer, long theirs);

    [LoggerMessage(
        124,
        LogLevel.Warning,
        "{Node} has now finished the batch at position {Position}, so it must not be skipped"
    )]
    public static partial void Completed(ILogger logger, string node, long position);

    [LoggerMessage(
        125,
        LogLevel.Error,
        "{Node} answers no caller until a quorum confirms its digest of position {Position}, or of a later state. If none does, see \"Divergence\" in the manual"
    )]
    public static partial void Disputed(ILogger logger, string node, long position);
}
