using Mommie.Cluster.Status;
using Mommie.Runtime.Hosting.Monitoring;

namespace Mommie.Cli.Rendering;

/// <summary>The JSON of <c>mommie status</c>. Every node has every key; what is unknown is null or empty.</summary>
internal static class StatusDocument
{
    internal static object Of(StatusReport report) =>
        new
        {
            Nodes = report.Nodes.Select(node =>
                JsonText.Merge(
                    new
                    {
                        node.Name,
                        State = StatusText.NameOf(node.Condition),
                        node.Directory,
                        node.RevisionOnDisk,
                        Lag = report.LagOf(node),
                    },
                    Of(node.Report),
                    Of(node.Report?.Figures)
                )
            ),
        };

    private static object Of(NodeReport? node) =>
        new
        {
            node?.Role,
            node?.Program,
            node?.Deployment,
            node?.Epoch,
            node?.Revision,
            node?.ProcessId,
            UptimeSeconds = (long?)node?.UptimeSeconds,
        };

    private static object Of(NodeFigures? figures) =>
        new
        {
            figures?.Leader,
            Progress = Sorted(figures?.Progress),
            Held = figures?.HeldStatements,
            figures?.WaitingCalls,
            figures?.QuotaBytes,
            QuotaUsed = Sorted(figures?.QuotaUsed),
            ChunkQuotas = (figures?.ChunkQuotas ?? []).Select(quota => new
            {
                quota.Name,
                quota.Used,
                quota.Limit,
            }),
            Peers = (figures?.Peers ?? []).Select(peer => new
            {
                peer.Name,
                Client = peer.IsClient,
                Connected = peer.IsConnected,
                peer.Pending,
                peer.PendingBytes,
                LagSeconds = Math.Round(peer.LagSeconds, 3),
                peer.GivenUp,
            }),
            figures?.Storage?.LogBytes,
            figures?.Storage?.SnapshotBytes,
            figures?.Storage?.Snapshots,
            figures?.Storage?.NotCompacted,
        };

    private static SortedDictionary<string, long> Sorted(IReadOnlyDictionary<string, long>? values) =>
        new(values?.ToDictionary() ?? [], StringComparer.Ordinal);
}
