using Mommie.Replication.Codecs;
using Mommie.Runtime.Hosting;

namespace Mommie.Replication;

/// <summary>Which part of a replicated service runs in this process. It can be bound from configuration.</summary>
public sealed record ReplicationOptions
{
    /// <summary>The directory with a subdirectory of keys and data for each principal. Its keys select the protocol.</summary>
    public string Keys { get; init; } = "keys";

    /// <summary>The replica to host. If null, all those in <see cref="Keys"/> are hosted, which suits development.</summary>
    public string? Replica { get; init; }

    /// <summary>
    /// Its first entry names the credential with which this process calls; by default, the first in <see cref="Keys"/> other than the
    /// operator's.
    /// </summary>
    public IReadOnlyList<string> Clients { get; init; } = [];

    /// <summary>
    /// HOST:PORT at which the replica listens, such as <c>[::]:7101</c>; by default, its address in the keys. Set it where that
    /// name may not resolve to this machine at the start, as in a container.
    /// </summary>
    public string? Listen { get; init; }

    /// <summary>How long a call waits for its answer. More than 49 days means for ever.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Whether nodes keep a write-ahead log, as they do by default. Without one they cannot restart.</summary>
    public LogMode LogMode { get; init; } = LogMode.Group;

    /// <summary>
    /// Starts a replica although its build's types do not fit those that it has stored, and records them as the new ones. Stored
    /// values may then be unreadable or change their meaning, and replicas of different builds may diverge. Set it for one start only.
    /// </summary>
    public bool AcceptChangedTypes { get; init; }

    /// <summary>Quotas and connection timeouts.</summary>
    public HostLimits Limits { get; init; } = new();

    /// <summary>False in a simulation, which takes a new service through all its application versions.</summary>
    internal bool StartsInLatestVersion { get; init; } = true;

    /// <summary>The highest service format that a host reports to its peers. A simulation lowers it, to hold back their switch.</summary>
    internal int ReportedFormat { get; init; } = ServiceFormat.Latest;
}
