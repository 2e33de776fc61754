using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Nodes.Tests;

/// <summary>One step of a trace.</summary>
/// <param name="Node">Where it happened.</param>
/// <param name="Time">When, in virtual time.</param>
/// <param name="Transition">What fired; null for a delivery or a call.</param>
internal sealed record TraceStep(Principal Node, TimeSpan Time, string? Transition)
{
    /// <summary>The firing, if it is one.</summary>
    internal NodeFiring? Firing { get; init; }

    /// <summary>The statement, if it is a delivery.</summary>
    internal Statement? Received { get; init; }
}

/// <summary>A firing of a generated node.</summary>
/// <param name="Firing">Its bindings and effects.</param>
/// <param name="Knowledge">What the node held when it began.</param>
/// <param name="Retired">The part of that which it keeps only for tests of absence. A node leaves these out of any citation.</param>
internal sealed record ObservedFiring(NodeFiring Firing, StatementPool Knowledge, IReadOnlyList<Statement> Retired)
{
    /// <summary>What it cited, with the statement that carried each citation.</summary>
    internal List<(Statement Carrier, Statement Cited)> Citations { get; } = [];
}
