using Mommie.Cluster.Processes;

namespace Mommie.Cluster;

/// <summary>A replica that has executed a proper prefix of another's calls, and so has not diverged from it.</summary>
/// <param name="Replica">The replica that is behind.</param>
/// <param name="Ahead">The one that is furthest ahead of it.</param>
/// <param name="Calls">How many calls of the application it lacks.</param>
internal sealed record Lag(string Replica, string Ahead, int Calls)
{
    /// <summary>The lags that the nodes' trails show. Only the stand-in application keeps a trail.</summary>
    internal static List<Lag> Among(IReadOnlyList<NodeState> states) =>
        [
            .. states
                .Where(state => state.Trail is not null)
                .GroupBy(state => state.Role)
                .SelectMany(role => role.Select(state => Of(state, role)))
                .OfType<Lag>(),
        ];

    /// <inheritdoc/>
    public override string ToString() => $"{Replica} is {Words.Count(Calls, "call")} behind {Ahead}";

    // A state is a hash of all calls so far, so one on another's trail is a prefix of that replica's calls.
    private static Lag? Of(NodeState state, IEnumerable<NodeState> role) =>
        role.Select(other => new Lag(state.Principal, other.Principal, CallsSince(state.Trail![^1], other.Trail!)))
            .Where(lag => lag.Calls > 0)
            .MaxBy(lag => lag.Calls);

    private static int CallsSince(ulong state, ulong[] trail) =>
        Array.LastIndexOf(trail, state) is >= 0 and var at ? trail.Length - 1 - at : 0;
}
