using System.Diagnostics;
using System.Diagnostics.Metrics;
using Mommie.Runtime.Hosting.Nodes;

namespace Mommie.Runtime.Hosting.Monitoring;

/// <summary>The gauges that need a <see cref="NodeReport"/>. One inspection serves all gauges of a scrape.</summary>
internal sealed class NodeGauges
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromMilliseconds(500);

    private readonly Func<NodeReport[]> inspect;
    private readonly Lock reading = new();
    private NodeReport[]? reports;
    private long inspected;

    private NodeGauges(Func<NodeReport[]> inspect) => this.inspect = inspect;

    /// <summary>Adds the gauges to each node's meter, with which they end.</summary>
    /// <param name="nodes">The nodes.</param>
    /// <param name="inspect">Reports on them, in the same order.</param>
    public static void Create(IReadOnlyList<Node> nodes, Func<NodeReport[]> inspect)
    {
        var gauges = new NodeGauges(inspect);
        foreach (var (index, node) in nodes.Index())
        {
            Create(node.Counters.Meter, () => gauges.Latest()[index]);
        }
    }

    private static void Create(Meter meter, Func<NodeReport> report)
    {
        meter.CreateObservableGauge(
            "mommie.ready",
            () => NodeHealth.Readiness(report()).IsHealthy ? 1L : 0L,
            null,
            "1 if the node is ready"
        );
        meter.CreateObservableGauge(
            "mommie.plan.revision",
            () => (long)report().Revision,
            null,
            "Revision of the running plan"
        );
        Gauge("mommie.progress", null, "Term, view and last applied position", f =>
            f.Progress.Select(v => Tagged(v.Value, "variable", v.Key))
        );
        Gauge("mommie.leader", null, "1, labelled with the current leader as this replica sees it", f =>
            f.Leader is null ? [] : [Tagged(1, "leader", f.Leader)]
        );
        Gauge("mommie.log.flush.age", "s", "Age of the write-ahead log flush in progress", f => [new(f.FlushSeconds)]);
        Gauge("mommie.peer.connected", null, "1 if the peer is connected", f =>
            Servers(f, peer => peer.IsConnected ? 1 : 0)
        );
        Gauge("mommie.peer.pending", "{statement}", "Statements that the peer has not acknowledged", f =>
            Servers(f, peer => peer.Pending)
        );
        Gauge("mommie.peer.lag", "s", "Age of the oldest unacknowledged statement", f =>
            Servers(f, peer => peer.LagSeconds)
        );
        Gauge("mommie.quota.used", "By", "Bytes used of the fullest statement quota", f =>
            [new(f.QuotaUsed.Values.DefaultIfEmpty().Max())]
        );
        Gauge("mommie.quota.utilization", null, "Utilization of the fullest quota, from 0 to 1", f =>
            [new(f.Quotas().Select(q => q.Share()).DefaultIfEmpty().Max())]
        );
        Gauge("mommie.quota.limit", "By", "Statement quota of each issuer", f => [new(f.QuotaBytes)]);

        void Gauge(
            string name,
            string? unit,
            string description,
            Func<NodeFigures, IEnumerable<Measurement<double>>> measure
        ) =>
            meter.CreateObservableGauge(
                name,
                () => report().Figures is { } figures ? measure(figures) : [],
                unit,
                description
            );
    }

    // A series for each client would be thousands.
    private static IEnumerable<Measurement<double>> Servers(NodeFigures figures, Func<PeerReport, double> value) =>
        figures.Peers.Where(peer => !peer.IsClient).Select(peer => Tagged(value(peer), "peer", peer.Name));

    private static Measurement<double> Tagged(double value, string tag, string text) =>
        new(value, new KeyValuePair<string, object?>(tag, text));

    private NodeReport[] Latest()
    {
        lock (reading)
        {
            if (reports is null || Stopwatch.GetElapsedTime(inspected) > MaxAge)
            {
                reports = inspect();
                inspected = Stopwatch.GetTimestamp();
            }

            return reports;
        }
    }
}
