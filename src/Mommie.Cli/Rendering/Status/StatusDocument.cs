using System.Text.Json;
using Mommie.Cluster.Status;
using Mommie.Runtime.Hosting.Monitoring;

namespace Mommie.Cli.Rendering;

/// <summary>The JSON of <c>mommie status</c>. Every node has every key; what is unknown is null or empty.</summary>
internal static class StatusDocument
{
    internal static void Write(Utf8JsonWriter json, StatusReport report) =>
        JsonRenderer.List(json, "nodes", report.Nodes, node =>
        {
            json.WriteString("name", node.Name);
            json.WriteString("state", StatusText.NameOf(node.Condition));
            json.WriteString("directory", node.Directory);
            Number(json, "revisionOnDisk", node.RevisionOnDisk);
            Number(json, "lag", report.LagOf(node));
            WriteProcess(json, node.Report);
            WriteFigures(json, node.Report?.Figures);
            WriteStorage(json, node.Report?.Figures?.Storage);
        });

    private static void WriteProcess(Utf8JsonWriter json, NodeReport? node)
    {
        json.WriteString("role", node?.Role);
        json.WriteString("program", node?.Program);
        json.WriteString("deployment", node?.Deployment);
        json.WriteString("epoch", node?.Epoch);
        Number(json, "revision", node?.Revision);
        Number(json, "processId", node?.ProcessId);
        Number(json, "uptimeSeconds", (long?)node?.UptimeSeconds);
    }

    private static void WriteFigures(Utf8JsonWriter json, NodeFigures? figures)
    {
        json.WriteString("leader", figures?.Leader);
        Numbers(json, "progress", figures?.Progress);
        Number(json, "held", figures?.HeldStatements);
        Number(json, "waitingCalls", figures?.WaitingCalls);
        Number(json, "quotaBytes", figures?.QuotaBytes);
        Numbers(json, "quotaUsed", figures?.QuotaUsed);
        JsonRenderer.List(json, "chunkQuotas", figures?.ChunkQuotas ?? [], quota =>
        {
            json.WriteString("name", quota.Name);
            json.WriteNumber("used", quota.Used);
            json.WriteNumber("limit", quota.Limit);
        });
        JsonRenderer.List(json, "peers", figures?.Peers ?? [], peer =>
        {
            json.WriteString("name", peer.Name);
            json.WriteBoolean("client", peer.IsClient);
            json.WriteBoolean("connected", peer.IsConnected);
            json.WriteNumber("pending", peer.Pending);
            json.WriteNumber("pendingBytes", peer.PendingBytes);
            json.WriteNumber("lagSeconds", Math.Round(peer.LagSeconds, 3));
            json.WriteString("givenUp", peer.GivenUp);
        });
    }

    private static void WriteStorage(Utf8JsonWriter json, StorageReport? storage)
    {
        Number(json, "logBytes", storage?.LogBytes);
        Number(json, "snapshotBytes", storage?.SnapshotBytes);
        Number(json, "snapshots", storage?.Snapshots);
        json.WriteString("notCompacted", storage?.NotCompacted);
    }

    private static void Number(Utf8JsonWriter json, string name, long? value)
    {
        if (value is { } number)
            json.WriteNumber(name, number);
        else
            json.WriteNull(name);
    }

    private static void Numbers(Utf8JsonWriter json, string name, IReadOnlyDictionary<string, long>? values)
    {
        json.WriteStartObject(name);
        foreach (
            var (key, value) in (values ?? new Dictionary<string, long>()).OrderBy(v => v.Key, StringComparer.Ordinal)
        )
            json.WriteNumber(key, value);
        json.WriteEndObject();
    }
}
