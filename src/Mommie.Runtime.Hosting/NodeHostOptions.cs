namespace Mommie.Runtime.Hosting;

/// <summary>What a node keeps on disk.</summary>
public enum LogMode
{
    /// <summary>Nothing: its directory is good for one start, and a node that is gone counts as faulty.</summary>
    None,

    /// <summary>
    /// Everything that goes into it, flushed in groups: nothing leaves the node before what it depends on is on disk, and a later
    /// start goes on where it was.
    /// </summary>
    Group,
}

/// <summary>What the host of a node needs to know besides its program and application.</summary>
public sealed record NodeHostOptions
{
    /// <summary>The directory that <c>mommie keys</c> made for the node, or the one that holds those of all principals.</summary>
    public required string Directory { get; init; }

    /// <summary>The name of the principal whose node it is.</summary>
    public required string Self { get; init; }

    /// <summary>Whether a deployment that is not proved may run; its log and reports say so.</summary>
    public bool AllowUnproved { get; init; }

    /// <summary>Whether the node can start again; by default it can.</summary>
    public LogMode LogMode { get; init; } = LogMode.Group;

    /// <summary>
    /// The file into which the node writes all its steps, for <c>mommie replay</c>; null for none. Each start writes it anew: a node
    /// that plays its log tells those steps, too.
    /// </summary>
    public string? Trace { get; init; }

    /// <summary>Room and time for others.</summary>
    public HostLimits Limits { get; init; } = new();
}
