using Mommie.Api;
using Mommie.Runtime.Hosting.Monitoring;

namespace Mommie.Cluster.Status;

/// <summary>The state of a node, as <c>mommie status</c> names it.</summary>
internal enum NodeCondition
{
    Ready,

    /// <summary>Running without a majority.</summary>
    Isolated,

    /// <summary>Running, but its disk does not flush.</summary>
    Stalled,

    Starting,

    Unresponsive,

    /// <summary>Shut down, or stopped by a failure.</summary>
    Stopped,

    /// <summary>Its process ended without a shutdown.</summary>
    Killed,

    /// <summary>Never started from this directory.</summary>
    Unused,

    /// <summary>Last started on another host, or in another container.</summary>
    Elsewhere,
}

/// <summary>What was found out about one node directory.</summary>
/// <param name="Name">The principal.</param>
/// <param name="Directory">Its directory.</param>
/// <param name="Condition">Its state.</param>
/// <param name="Problem">Why it is not ready; null if it is.</param>
/// <param name="Report">Null unless its process answered.</param>
internal sealed record NodeFinding(
    string Name,
    string Directory,
    NodeCondition Condition,
    string? Problem,
    NodeReport? Report = null
)
{
    /// <summary>The revision of <c>plan.json</c>, which the next start will run; null if that cannot be read.</summary>
    internal int? RevisionOnDisk { get; init; }

    /// <summary>Whether the directory serves only as a caller's credential: no node has ever been started from it.</summary>
    internal bool IsCredential { get; init; }

    /// <summary>The last position that it has executed; null if it does not say.</summary>
    internal long? Applied =>
        Report?.Figures?.Progress.TryGetValue("applied", out var applied) == true ? applied : null;
}

/// <summary>The result of <c>mommie status</c>.</summary>
/// <param name="Nodes">The nodes that were asked.</param>
/// <param name="IsSelection">Whether the user named them. Otherwise clients that are not running are no error.</param>
internal sealed record StatusReport(IReadOnlyList<NodeFinding> Nodes, bool IsSelection)
{
    private const string DiagnosticCode = "MOM6041";

    private readonly HashSet<string> clients =
    [
        .. Nodes.SelectMany(n => n.Report?.Figures?.Peers ?? []).Where(p => p.IsClient).Select(p => p.Name),
    ];

    private readonly long? furthest = Nodes.Count(n => n.Applied is not null) > 1 ? Nodes.Max(n => n.Applied) : null;

    internal ExitCode Code =>
        Nodes
            .Where(IsFailing)
            .Select(node => node.Condition == NodeCondition.Elsewhere ? ExitCode.Undecided : ExitCode.Refuted)
            .Aggregate(ExitCode.Ok, ExitCodes.Worst);

    internal IReadOnlyList<Diagnostic> Diagnostics =>
        [.. Nodes.Where(IsFailing).Select(Error), .. Nodes.SelectMany(Warnings)];

    /// <summary>Whether a node is a client that is not running, and need not be.</summary>
    internal bool IsIdleClient(NodeFinding node) =>
        !IsSelection
        && node.Report is null
        && node.Condition != NodeCondition.Unresponsive
        && clients.Contains(node.Name);

    /// <summary>How many positions a node is behind the furthest one; null if there is nobody to compare it with.</summary>
    internal long? LagOf(NodeFinding node) => furthest - node.Applied;

    private static Diagnostic Error(NodeFinding node) =>
        Diagnose(
            Severity.Error,
            node.Problem!,
            node.Condition == NodeCondition.Elsewhere ? "Run `mommie status` there." : null
        );

    private static IEnumerable<Diagnostic> Warnings(NodeFinding node)
    {
        if (node.Report is not { } report)
            yield break;
        foreach (var warning in NodeHealth.Readiness(report).Warnings)
            yield return Diagnose(Severity.Warning, warning, null);
        if (node.RevisionOnDisk is { } next && next != report.Revision)
        {
            var message = $"{node.Name} runs revision {report.Revision}, and its directory holds revision {next}";
            yield return Diagnose(Severity.Warning, message, "Restart it while the other nodes are ready.");
        }
    }

    private static Diagnostic Diagnose(Severity severity, string message, string? fix) =>
        Diagnostic.Create(DiagnosticCode, severity, SourceSpan.WholeFile(""), message, fix);

    private bool IsFailing(NodeFinding node) => node.Condition != NodeCondition.Ready && !IsIdleClient(node);
}
