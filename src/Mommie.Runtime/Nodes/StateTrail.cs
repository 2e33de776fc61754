namespace Mommie.Runtime.Nodes;

/// <summary>
/// The latest states on the path by which a <see cref="StandIn"/> reached its present one. They tell a replica that lags from
/// one that has diverged.
/// </summary>
internal sealed class StateTrail(ulong initial)
{
    /// <summary>How many states are kept at least, once there have been so many.</summary>
    internal const int Reach = 16_384;

    private readonly List<ulong> states = [initial];

    /// <summary>Oldest first. The last is the present state.</summary>
    internal IReadOnlyList<ulong> States => states;

    internal void Advance(ulong state)
    {
        if (states.Count == 2 * Reach)
        {
            states.RemoveRange(0, Reach);
        }

        states.Add(state);
    }

    /// <summary>
    /// Moves to a restored state. The calls that a rollback undoes are no longer on the path, and the path to another
    /// replica's state is unknown.
    /// </summary>
    internal void Jump(ulong state)
    {
        var kept = Math.Max(states.LastIndexOf(state), 0);
        states.RemoveRange(kept, states.Count - kept);
        states.Add(state);
    }
}
