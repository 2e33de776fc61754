using Microsoft.Extensions.Logging;

namespace Mommie.Runtime.Hosting.Observing;

/// <summary>Log messages about what a handshake has found.</summary>
internal static partial class ConnectionLog
{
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
