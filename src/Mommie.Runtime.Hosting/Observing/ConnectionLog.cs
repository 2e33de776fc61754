using Microsoft.Extensions.Logging;

namespace Mommie.Runtime.Hosting.Observing;

/// <summary>Log messages about what a handshake has found.</summary>
internal static partial class ConnectionLog
{
    [LoggerMessage(
        30,
        LogLevel.Warning,
        "{Peer} runs an older version: until it is upgraded, its connection to {Node} has no frame MACs, rollback detection or large messages"
    )]
    public static partial void OlderPeer(ILogger logger, Principal node, Principal peer);

    [LoggerMessage(
        32,
        LogLevel.Warning,
        "{Peer} runs an older version: until it is upgraded, a relayed citation or an old attestation may not get through between it and {Node}"
    )]
    public static partial void OlderAcknowledgements(ILogger logger, Principal node, Principal peer);

    [LoggerMessage(
        33,
        LogLevel.Warning,
        "{Deployment} was proved by an earlier version, which did not cover handshakes with group keys or attestations on unused lines. {Node} runs it anyway. Run `mommie verify` again and, once all nodes are upgraded, `mommie keys --update`"
    )]
    public static partial void OutdatedProof(ILogger logger, string deployment, Principal node);

    [LoggerMessage(
        31,
        LogLevel.Warning,
        "{Node} ignores a watermark from {Peer} that it cannot verify: the peer is faulty, or this node has lost its watermark.key"
    )]
    public static partial void UnverifiableWatermark(ILogger logger, Principal node, Principal peer);
}
