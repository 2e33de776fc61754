using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>A fault-free run that came to rest with calls open.</summary>
/// <param name="Seed">The seed of the run.</param>
/// <param name="Open">The calls, each with its node.</param>
internal sealed record StalledRun(long Seed, IReadOnlyList<(Principal Node, NodeCall Call)> Open);

/// <summary>A trigger that was undefined at an honest node.</summary>
/// <param name="Seed">The seed of the run.</param>
/// <param name="Node">The node.</param>
/// <param name="Error">The transition, line and cause.</param>
internal sealed record FailedTrigger(long Seed, Principal Node, UndoneFiring Error);

/// <summary>Candidates that an honest node skipped.</summary>
/// <param name="Seed">The seed of the run.</param>
/// <param name="Node">The node.</param>
/// <param name="Cut">The transition and the limit.</param>
internal sealed record CutInRun(long Seed, Principal Node, Cut Cut)
{
    internal string Transition => Cut.Transition;

    internal int Line => Cut.Line;

    internal string? File => Cut.File;

    internal bool IsOfQuorums => Cut.Kind == CutKind.Quorums;

    /// <summary>Who skipped what, and in which run.</summary>
    public override string ToString() => $"{Node} skipped {Cut} in the run with seed {Seed}";
}
