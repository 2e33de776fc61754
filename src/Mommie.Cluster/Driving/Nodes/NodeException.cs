using Mommie.Api;

namespace Mommie.Cluster.Driving;

/// <summary>How a node has misbehaved.</summary>
internal enum Misbehaviour
{
    /// <summary>It broke the protocol, which is a fault of the adapter.</summary>
    Protocol,

    /// <summary>It ended by itself.</summary>
    Exit,

    /// <summary>It did not finish a step in time.</summary>
    Hang,
}

/// <summary>A node cannot go on. The message is a predicate, such as <c>exited with code 2</c>.</summary>
internal sealed class NodeException(Misbehaviour kind, string message, string fix) : Exception(message)
{
    internal Misbehaviour Kind { get; } = kind;

    internal string Fix { get; } = fix;

    /// <summary>The line of a map that it concerns, if any.</summary>
    internal SourceSpan Place { get; init; } = SourceSpan.WholeFile("");
}
