using Mommie.Runtime.Nodes.Snapshots;

namespace Mommie.Runtime.Nodes;

// The restart step of the semantics, and which firings change a STABLE variable.
public abstract partial class NodeCore : IRestartable
{
    private Action? resetApplication;
    private long stableChanges;
    private int? firingLimit;

    /// <summary>
    /// The restart step, also of an exempt node, whose log may have it from an earlier release. An application that cannot be
    /// saved cannot be emptied either.
    /// </summary>
    internal IRestartable? RestartStep => state.Restarts is not null && CanSnapshot ? this : null;

    IRestartable? INodeCore.Restartable => state is { IsExempt: false } ? RestartStep : null;

    IReadOnlyList<string> IRestartable.StableVariables => state.Restarts!.Stable;

    long IRestartable.StableChanges => stableChanges;

    int? IRestartable.FiringLimit
    {
        get => firingLimit;
        set => firingLimit = value;
    }

    void IRestartable.Prepare(Action? reset) => resetApplication = reset ?? state.Application.CaptureReset(Principals);

    bool IRestartable.Restart()
    {
        var declared = state;
        var before = Witness is not null && isInitialised ? Values() : null;
        var wasInitialised = isInitialised;
        HeldInOrder().ForEach(held => Release(held.Wire));
        Promises?.Clear();
        ResetVariables(declared);
        declared.Transitions.ForEach(part => part.Transition.ForgetFired());
        foreach (var queue in calls.Values)
        {
            queue.Clear();
        }

        ClearMatches();
        (agenda, delayed, isInitialised) = (new(), new(), false);
        Collector.Reset();
        if (before is not null)
        {
            Witness!.Restarted(new(Me, "", 0, [], before, Values(), [], []));
        }

        return wasInitialised;
    }

    /// <summary>Compares a variable with its value before a firing, without going through a collection.</summary>
    /// <typeparam name="T">Its type.</typeparam>
    /// <param name="before">Its value then.</param>
    /// <param name="after">Its value now.</param>
    /// <returns>False only if they are equal.</returns>
    protected static bool MayDiffer<T>(T before, T after) =>
        typeof(T).IsValueType ? !EqualityComparer<T>.Default.Equals(before, after) : !ReferenceEquals(before, after);

    /// <summary>Whether the firing that has just ended may have changed a STABLE variable.</summary>
    /// <returns>False only if it has not.</returns>
    protected virtual bool HasChangedStable() => false;

    // Initial values may read the application and earlier variables, as they did at the first start.
    private void ResetVariables(CoreState declared)
    {
        var kept = declared.Variables.Where(v => declared.Restarts!.Keeps(v.Name)).Select(v => v.Capture()).ToList();
        resetApplication!();
        Start(Now);
        kept.ForEach(restore => restore());
    }
}
