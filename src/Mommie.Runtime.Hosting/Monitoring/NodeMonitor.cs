using System.Collections.Concurrent;
using System.Diagnostics;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Hosting.Monitoring.Status;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Runtime.Hosting.Monitoring;

/// <summary>
/// Reports on the nodes of one event loop to <c>mommie status</c>, health checks and gauges. It answers from other threads,
/// so it also answers while the loop recovers or hangs. It does no work until it is asked.
/// </summary>
internal sealed class NodeMonitor : IDisposable
{
    /// <summary>An event loop that takes longer to answer counts as unresponsive.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    private static readonly ConcurrentDictionary<NodeMonitor, bool> Monitors = new();

    private readonly EventLoop loop;
    private readonly IReadOnlyList<Node> nodes;
    private readonly List<NodeInspector> inspectors;
    private readonly Stopwatch uptime = Stopwatch.StartNew();
    private readonly Lock asking = new();
    private Task<NodeReport[]>? inspection;
    private StatusServer? server;
    private volatile bool isStarted;

    public NodeMonitor(EventLoop loop, IReadOnlyList<Node> nodes)
    {
        this.loop = loop;
        this.nodes = nodes;
        inspectors = [.. nodes.Select(node => new NodeInspector(node))];
        if (!Simulated.IsRunning)
        {
            NodeGauges.Create(nodes, Reports);
            Monitors[this] = true;
        }
    }

    /// <summary>The monitors of every <see cref="NodeHost"/> and <see cref="ClientGateway"/> of this process.</summary>
    public static ICollection<NodeMonitor> All => Monitors.Keys;

    /// <inheritdoc cref="NodeSetup.IsProbed"/>
    public bool IsProbed => nodes[0].Setup.IsProbed?.Invoke() != false;

    /// <summary>The key directories of the nodes.</summary>
    public IEnumerable<string> Directories => nodes.Select(node => node.Setup.Directory?.Location).OfType<string>();

    /// <summary>Starts the nodes; called on the loop. They are reported as starting until all have recovered.</summary>
    public void Start(CancellationToken cancellation)
    {
        server ??= Simulated.IsRunning ? null : StatusServer.Open([.. nodes.Select(node => node.Setup)], ReportsAsync);
        try
        {
            foreach (var node in nodes)
            {
                node.Start(cancellation);
            }
        }
        catch when (!isStarted)
        {
            server?.Dispose();
            server = null;
            throw;
        }

        isStarted = true;
    }

    /// <summary>A report for each node, within <see cref="Patience"/>.</summary>
    public async Task<NodeReport[]> ReportsAsync()
    {
        if (!isStarted || nodes.All(node => node.Ended.IsCompleted))
        {
            return Outlines(NodePhase.Starting);
        }

        try
        {
            return await InspectAsync().WaitAsync(Patience).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            return Outlines(NodePhase.Unresponsive);
        }
    }

    /// <summary>Called before the nodes unlock their directories.</summary>
    public void Dispose()
    {
        Monitors.TryRemove(this, out _);
        server?.Dispose();
    }

    private NodeReport[] Reports() =>
        isStarted && SynchronizationContext.Current == loop ? Inspect() : ReportsAsync().GetAwaiter().GetResult();

    // Concurrent callers share one inspection, so that probes do not pile up behind a blocked loop.
    private Task<NodeReport[]> InspectAsync()
    {
        lock (asking)
        {
            return inspection is { IsCompleted: false } ? inspection : inspection = loop.InvokeAsync(Inspect);
        }
    }

    private NodeReport[] Inspect() => [.. inspectors.Select(inspector => inspector.Report(loop.Now, uptime.Elapsed))];

    private NodeReport[] Outlines(NodePhase phase) =>
        [.. inspectors.Select(inspector => inspector.Outline(phase, uptime.Elapsed))];
}
