using System.Text.Json.Serialization;
using Mommie.Runtime.Nodes.Matching;

namespace Mommie.Runtime.Hosting.Monitoring;

/// <summary>Where a node is in its life.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<NodePhase>))]
internal enum NodePhase
{
    /// <summary>Not started yet, or recovering from its write-ahead log.</summary>
    Starting,

    Running,

    /// <summary>Its event loop did not answer in time.</summary>
    Unresponsive,

    /// <summary>Shutting down, or stopped by a failure.</summary>
    Stopped,
}

/// <summary>What status, health checks and gauges know of a node. Its cost does not depend on the size of the node's state.</summary>
/// <param name="Name">The principal.</param>
/// <param name="Role">The type of its role; null for a trusted party.</param>
/// <param name="IsClient">As <see cref="PeerReport.IsClient"/>.</param>
/// <param name="Phase">Only a running node has <see cref="Figures"/>.</param>
/// <param name="Program">The name of the program.</param>
/// <param name="Deployment">The name of the deployment.</param>
/// <param name="Epoch">The epoch of its keys.</param>
/// <param name="Revision">The revision of the plan that it was started with.</param>
/// <param name="ProcessId">Its process.</param>
/// <param name="UptimeSeconds">The time since its host was created.</param>
internal sealed record NodeReport(
    string Name,
    string? Role,
    bool IsClient,
    NodePhase Phase,
    string Program,
    string Deployment,
    string Epoch,
    int Revision,
    int ProcessId,
    double UptimeSeconds
)
{
    /// <summary>Why it had to stop; null if it did not.</summary>
    public string? Failure { get; init; }

    public NodeFigures? Figures { get; init; }
}

/// <summary>What the event loop reads from a running node.</summary>
/// <param name="Peers">Everybody that it may talk to.</param>
/// <param name="QuotaBytes">The quota of each issuer.</param>
/// <param name="QuotaUsed">The bytes charged to each issuer that has any.</param>
/// <param name="ChunkQuotas">The large values charged to each principal that has any.</param>
/// <param name="Progress">Those of <see cref="NodeInspector.ProgressVariables"/> that it has.</param>
/// <param name="HeldStatements">The statements in its core.</param>
/// <param name="WaitingCalls">The calls that no transition has taken.</param>
/// <param name="Storage">Null without a write-ahead log.</param>
internal sealed record NodeFigures(
    IReadOnlyList<PeerReport> Peers,
    long QuotaBytes,
    IReadOnlyDictionary<string, long> QuotaUsed,
    IReadOnlyList<QuotaReport> ChunkQuotas,
    IReadOnlyDictionary<string, long> Progress,
    long HeldStatements,
    int WaitingCalls,
    StorageReport? Storage
)
{
    /// <inheritdoc cref="Nodes.INodeExtension.Leader"/>
    public string? Leader { get; init; }

    /// <summary>How long the flush under way has taken; 0 if there is none.</summary>
    public double FlushSeconds { get; init; }

    /// <summary>How much longer it waits for the DEADLINEs of its last start; null if it does not.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? RecoverySeconds { get; init; }

    /// <summary>Whether its disk has stalled.</summary>
    public bool IsStalled() => FlushSeconds >= Observing.FlushWatch.StallTime.TotalSeconds;

    /// <summary>Every quota that is in use, for statements or for chunks.</summary>
    public IEnumerable<QuotaReport> Quotas() =>
        QuotaUsed.Select(issuer => new QuotaReport(issuer.Key, issuer.Value, QuotaBytes)).Concat(ChunkQuotas);
}

/// <summary>How many bytes of a quota a principal uses.</summary>
internal sealed record QuotaReport(string Name, long Used, long Limit)
{
    public double Share() => (double)Used / Math.Max(Limit, 1);

    /// <summary>The peer whose row of a status shows it.</summary>
    public string Peer() => Ledger.WithoutLink(Name);
}

/// <summary>A peer as one node sees it.</summary>
/// <param name="Name">The principal.</param>
/// <param name="Role">The type of its role; null for a trusted party.</param>
/// <param name="IsClient">Whether its role takes calls, answers them and does not talk to itself. Clients come and go.</param>
/// <param name="IsConnected">Whether there is an authenticated connection.</param>
/// <param name="Pending">The statements that it has not acknowledged.</param>
/// <param name="PendingBytes">Their size.</param>
/// <param name="LagSeconds">The age of the oldest of them.</param>
/// <param name="GivenUp">Why the node has stopped queueing statements for it; null if it has not.</param>
internal sealed record PeerReport(
    string Name,
    string? Role,
    bool IsClient,
    bool IsConnected,
    long Pending,
    long PendingBytes,
    double LagSeconds,
    string? GivenUp
);

/// <summary>What a node keeps on disk.</summary>
/// <param name="LogBytes">The size of the write-ahead log.</param>
/// <param name="SnapshotBytes">The size of the latest snapshot; 0 if there is none.</param>
/// <param name="Snapshots">The snapshots taken since this start.</param>
/// <param name="NotCompacted">Why the log is kept whole; null if it is compacted.</param>
internal sealed record StorageReport(long LogBytes, long SnapshotBytes, long Snapshots, string? NotCompacted);
