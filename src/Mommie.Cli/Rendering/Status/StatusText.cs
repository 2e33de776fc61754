using Mommie.Cluster.Status;
using Mommie.Runtime.Hosting.Monitoring;

namespace Mommie.Cli.Rendering;

/// <summary>The tables of <c>mommie status</c>.</summary>
internal static class StatusText
{
    private const string None = "-";

    internal static string NameOf(NodeCondition condition) => condition.ToString().ToLowerInvariant();

    internal static IEnumerable<string> Lines(StatusReport report, bool listsPeers, Style style)
    {
        var answered = report.Nodes.Select(node => node.Report).OfType<NodeReport>().ToList();
        var origins = answered.Select(r => Words.Printable($"{r.Program} under {r.Deployment}, epoch {r.Epoch}"));
        return
        [
            .. origins.Distinct().Select(style.Strong),
            .. Nodes(report, style),
            .. Unlisted(report).Select(style.Faint),
            .. listsPeers ? answered.SelectMany(node => Details(node, style)) : [],
        ];
    }

    private static IEnumerable<string> Unlisted(StatusReport report)
    {
        var idle = report.Nodes.Where(report.IsIdleClient).ToList();
        var credentials = idle.Count(node => node.IsCredential);
        if (idle.Count > credentials)
            yield return $"{Words.Count(idle.Count - credentials, "client")} not running";
        if (credentials > 0)
            yield return $"{Words.Count(credentials, "credential")} for callers, not listed";
    }

    // A column that no node has a value for is left out.
    private static IEnumerable<string> Nodes(StatusReport report, Style style)
    {
        var nodes = report.Nodes.Where(node => !report.IsIdleClient(node)).ToList();
        var columns = Columns(report).Where(column => nodes.Exists(node => column.Cell(node) is not null)).ToList();
        var table = new Table([.. columns.Select(column => column.Heading)]);
        foreach (var node in nodes)
            table.Add(
                [.. columns.Select(column => column.Cell(node) ?? None)],
                1,
                node.Condition == NodeCondition.Ready ? style.Good : style.Bad
            );
        return table.Lines(style);
    }

    private static (string Heading, Func<NodeFinding, string?> Cell)[] Columns(StatusReport report)
    {
        return
        [
            ("NODE", node => Words.Printable(node.Name)),
            ("STATE", node => NameOf(node.Condition)),
            ("LEADER", Figure(f => f.Leader is { } leader ? Words.Printable(leader) : null)),
            ("REVISION>", node => Number(node.Report?.Revision)),
            (
                "PEERS>",
                Figure(f => $"{f.Peers.Count(p => !p.IsClient && p.IsConnected)}/{f.Peers.Count(p => !p.IsClient)}")
            ),
            .. NodeInspector.ProgressVariables.Select(name =>
                ($"{name.ToUpperInvariant()}>", Figure(f => f.Progress.TryGetValue(name, out var n) ? Number(n) : null))
            ),
            ("LAG>", node => Number(report.LagOf(node))),
            ("PENDING>", Figure(f => Number(f.Peers.Sum(peer => peer.Pending)))),
            ("QUOTA>", Figure(f => Fullest(f.Quotas()))),
            ("WAL>", Figure(f => f.Storage is { } storage ? Words.Bytes(storage.LogBytes) : null)),
            ("SNAPSHOT>", Figure(f => f.Storage is { SnapshotBytes: > 0 and var bytes } ? Words.Bytes(bytes) : null)),
        ];

        static Func<NodeFinding, string?> Figure(Func<NodeFigures, string?> cell) =>
            node => node.Report?.Figures is { } figures ? cell(figures) : null;
    }

    private static IEnumerable<string> Details(NodeReport node, Style style)
    {
        if (node.Figures is not { } figures)
            return [];
        var summary =
            $"{node.Name}: process {node.ProcessId}, up {Words.Number((long)node.UptimeSeconds)} s, "
            + $"{Words.Count(figures.HeldStatements, "statement")} held, {Words.Count(figures.WaitingCalls, "call")} waiting, "
            + $"quota {Words.Bytes(figures.QuotaBytes)} per issuer";
        string[] storage = figures.Storage switch
        {
            null => ["no write-ahead log"],
            { NotCompacted: { } reason } => [Words.Printable($"the write-ahead log is not compacted: {reason}")],
            _ => [],
        };
        return ["", Words.Printable(summary), .. storage, .. Peers(figures, style)];
    }

    private static IEnumerable<string> Peers(NodeFigures figures, Style style)
    {
        var table = new Table("PEER", "LINK", "PENDING>", "BYTES>", "OLDEST>", "QUOTA>");
        var quotas = figures.Quotas().ToLookup(quota => quota.Peer());
        var peers = figures
            .Peers.Where(p => !p.IsClient || p.IsConnected || p.Pending > 0 || quotas.Contains(p.Name))
            .ToList();
        foreach (var peer in peers)
            table.Add(
                [
                    Words.Printable(peer.Name),
                    peer.IsConnected ? "up"
                    : peer.GivenUp is null ? "down"
                    : "given up",
                    Words.Number(peer.Pending),
                    Words.Bytes(peer.PendingBytes),
                    peer.Pending == 0 ? None : $"{Words.Seconds(peer.LagSeconds)} s",
                    Fullest(quotas[peer.Name]),
                ],
                1,
                peer.IsConnected ? style.Good : style.Doubtful
            );
        return peers.Count == 0 ? [] : table.Lines(style);
    }

    private static string? Number(long? value) => value is { } number ? Words.Number(number) : null;

    private static string Fullest(IEnumerable<QuotaReport> quotas) =>
        $"{(long)(100 * quotas.Select(quota => quota.Share()).DefaultIfEmpty().Max())}%";
}
