using Mommie.Cluster.Processes;

namespace Mommie.Cluster.Loads;

/// <summary>
/// Decides that a run is over although periodic timers keep firing: the replicas agree, and what is compared has stopped changing.
/// Statements that stay in flight without changing anything are heartbeats, and only lengthen the wait to two seconds.
/// </summary>
/// <param name="variables">The variables that are compared, besides the application's state.</param>
/// <param name="failed">The principals that had a fault injected, and so may lag.</param>
internal sealed class SteadyState(IReadOnlyList<string> variables, IReadOnlySet<string> failed)
{
    private static readonly TimeSpan LongWindow = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LongestExtraQuiet = TimeSpan.FromSeconds(10);

    private readonly HashSet<string> drained = [];
    private List<string?> last = [];
    private TimeSpan changed;

    /// <summary>The longest DURATION of the plan.</summary>
    internal TimeSpan LongestTimeout { get; init; }

    /// <summary>Whether a load has been answered. Without one, replicas may agree only because no timer has fired yet.</summary>
    internal bool FollowsLoad { get; init; }

    /// <summary>
    /// How much longer than usual the cluster must be quiet to be at rest. While replicas differ, a timer may still reconcile
    /// them: a follower learns of the last commit with the next heartbeat.
    /// </summary>
    internal TimeSpan ExtraQuiet(IReadOnlyList<NodeState> states) =>
        Comparison.Of(states, variables, failed).Equal == false
            ? TimeSpan.FromTicks(Math.Min(2 * LongestTimeout.Ticks, LongestExtraQuiet.Ticks))
            : TimeSpan.Zero;

    /// <summary>Takes the next sample of all live nodes.</summary>
    internal bool IsReached(IReadOnlyList<NodeState> states, TimeSpan now)
    {
        var sample = states.SelectMany(Watched).ToList();
        if (!sample.SequenceEqual(last))
        {
            (last, changed) = (sample, now);
            drained.Clear();
        }

        drained.UnionWith(states.Where(s => s.InFlight == 0).Select(s => s.Principal));
        var agree = Comparison.Of(states, variables, failed).Equal;
        var isSettled = drained.Count == states.Count && (agree is null || FollowsLoad);
        return agree != false && now - changed >= (isSettled ? Rest.Short : LongWindow);
    }

    private IEnumerable<string?> Watched(NodeState state) =>
        [
            state.Principal,
            state.Application,
            .. variables.Select(v => state.Variables.GetValueOrDefault(v)),
            .. state.Waiting,
        ];
}
