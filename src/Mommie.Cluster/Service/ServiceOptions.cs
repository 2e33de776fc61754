using System.Net;

namespace Mommie.Cluster.Service;

/// <summary>What <c>mommie node</c> is asked to run.</summary>
internal sealed record ServiceOptions
{
    /// <summary>The directory that <c>mommie keys</c> made for the node, or the one that holds those of all principals.</summary>
    internal required string Keys { get; init; }

    /// <summary>The assembly with the classes of the deployment's own mechanisms; null where there is none.</summary>
    internal string? Mechanisms { get; init; }

    /// <summary>The principal.</summary>
    internal required string Self { get; init; }

    /// <summary>Addresses that count instead of those of the plan; null for a principal that only connects.</summary>
    internal IReadOnlyDictionary<string, string?> Addresses { get; init; } = new Dictionary<string, string?>();

    /// <summary>Where the node listens; null for its own address.</summary>
    internal IPEndPoint? Listen { get; init; }

    /// <summary>Where health checks and metrics are served; null for nowhere.</summary>
    internal IPEndPoint? Monitor { get; init; }

    /// <summary>A file that is there as long as the node runs; null for none.</summary>
    internal string? Ready { get; init; }

    /// <summary>Whether the node keeps nothing on disk, and so cannot start again.</summary>
    internal bool IsVolatile { get; init; }

    /// <summary>Whether a deployment that is not proved may run.</summary>
    internal bool AllowUnproved { get; init; }

    /// <summary>A socket of this machine at which others call; null for none.</summary>
    internal string? Socket { get; init; }

    /// <summary>The file for the node's trace; null for none.</summary>
    internal string? Trace { get; init; }

    /// <summary>Whether standard input has calls.</summary>
    internal bool Shell { get; init; }
}
