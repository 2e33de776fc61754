using System.ComponentModel;

namespace Mommie.Runtime;

/// <summary>The names in one transition, or INIT, that a known deviation may concern, apart from variables.</summary>
/// <param name="Name">The transition.</param>
/// <param name="Fields">
/// The fields of what it publishes and outputs, each with its record. The parameters of an output are in their order, with
/// <c>OUTPUT name</c> for a record.
/// </param>
/// <param name="Conjuncts">The conjuncts of its WHERE: the name of a FUNCTION that is called, or else the text.</param>
/// <param name="Unassigned">
/// The variables that it does not assign, and that share their name with a field or a conjunct. The name does not mean them, or allowing the
/// <c>commit</c> in a heartbeat would let the heartbeat commit anything.
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record TransitionOutline(
    string Name,
    IReadOnlyList<(string Record, string Field)> Fields,
    IReadOnlyList<string> Conjuncts,
    IReadOnlyList<string> Unassigned
)
{
    internal IReadOnlyList<string> ParametersOf(string output) =>
        [.. Fields.Where(f => f.Record == $"OUTPUT {output}").Select(f => f.Field)];
}

/// <summary>The names in one NODE.</summary>
/// <param name="Role">Its role.</param>
/// <param name="Variables">Its variables, without ghosts.</param>
/// <param name="Stable">Those that a restart keeps.</param>
/// <param name="Transitions">The transitions that have assertions.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record NodeOutline(
    string Role,
    IReadOnlyList<string> Variables,
    IReadOnlyList<string> Stable,
    IReadOnlyList<TransitionOutline> Transitions
);

/// <summary>The names in a program, against which known deviations are resolved and coverage is reported.</summary>
/// <param name="nodes">Its NODEs.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ProgramOutline(params IReadOnlyList<NodeOutline> nodes)
{
    internal IReadOnlyList<NodeOutline> Nodes => nodes;

    /// <summary>Adds known deviations to assertions.</summary>
    /// <param name="assertions">The assertions, which stay as they are.</param>
    /// <param name="deviations">Each as <c>Transition.name</c>.</param>
    /// <returns>Assertions with the same settings otherwise, and counters of their own.</returns>
    /// <exception cref="ArgumentException">The program has no such transition, or that has no such name.</exception>
    public Assertions Allow(Assertions assertions, IEnumerable<string> deviations)
    {
        ArgumentNullException.ThrowIfNull(assertions);
        return assertions.WithDeviations([.. deviations.Select(name => KnownDeviation.Resolve(this, name))]);
    }

    internal NodeOutline NodeOf(TransitionPlace place) => nodes.First(node => node.Role == place.Role);

    internal TransitionOutline? TransitionOf(TransitionPlace place) =>
        NodeOf(place).Transitions.FirstOrDefault(t => t.Name == place.Transition);
}
