using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Mommie.Runtime.Hosting.Monitoring;

/// <summary>A liveness or readiness check over the nodes of this process; the worst node decides.</summary>
/// <param name="judge">Checks one node.</param>
/// <param name="withoutNodes">The result while no node exists.</param>
/// <param name="directories">Select nodes by their key directory; null selects all.</param>
internal sealed class NodeHealthCheck(
    Func<NodeReport, NodeHealth> judge,
    HealthStatus withoutNodes,
    List<string?> directories
) : IHealthCheck
{
    private const int MostReasons = 10;

    /// <summary>The factory of its registration.</summary>
    public IHealthCheck Instance(IServiceProvider services) => this;

    /// <summary>Also checks the nodes of another check.</summary>
    public void Include(NodeHealthCheck other) => directories.AddRange(other.Directories);

    private List<string?> Directories => directories;

    /// <inheritdoc/>
    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context,
        CancellationToken cancellationToken = default
    )
    {
        var reports = await Task.WhenAll(NodeMonitor.All.Where(IsSelected).Select(monitor => monitor.ReportsAsync()))
            .WaitAsync(cancellationToken)
            .ConfigureAwait(false);
        var nodes = reports.SelectMany(report => report).Select(judge).ToList();
        if (withoutNodes == HealthStatus.Unhealthy)
        {
            var probes = ReadinessProbe.All.Where(probe => IsSelected(probe.Directory));
            nodes.AddRange(probes.Select(probe => probe.Check()).OfType<NodeHealth>());
        }

        var errors = nodes.Select(node => node.Error).OfType<string>().ToList();
        var warnings = nodes.SelectMany(node => node.Warnings).ToList();
        return nodes.Count == 0 ? new(withoutNodes, "no node runs in this process")
            : errors.Count > 0 ? HealthCheckResult.Unhealthy(Describe(errors))
            : warnings.Count > 0 ? HealthCheckResult.Degraded(Describe(warnings))
            : HealthCheckResult.Healthy();
    }

    private static string Describe(List<string> reasons) =>
        string.Join("; ", reasons.Take(MostReasons))
        + (reasons.Count > MostReasons ? $"; and {reasons.Count - MostReasons} more" : "");

    private static string Normalised(string path) => Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));

    private bool IsSelected(NodeMonitor monitor) =>
        monitor.IsProbed && (directories.Contains(null) || monitor.Directories.Any(IsSelected));

    private bool IsSelected(string own) => directories.Exists(directory => directory is null || IsIn(own, directory));

    private static bool IsIn(string own, string directory) =>
        (Normalised(own) + Path.DirectorySeparatorChar).StartsWith(
            Normalised(directory) + Path.DirectorySeparatorChar,
            StringComparison.Ordinal
        );
}
