using System.ComponentModel;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// Stops a node whose hand-written body has reset a variable that collection relies on, whatever the assertions are set to.
/// If it went on, an instance that it has forgotten could fire a second time.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class BodyChecks
{
    /// <summary>Checks that an Int has not fallen.</summary>
    /// <param name="core">The node.</param>
    /// <param name="transition">The transition whose body has run.</param>
    /// <param name="variable">The name of the variable.</param>
    /// <param name="before">Its value before the body.</param>
    /// <param name="after">Its value now.</param>
    /// <exception cref="NodeStoppedException">It has.</exception>
    public static void NotLower(NodeCore core, string transition, string variable, long before, long after) =>
        Require(after >= before, core, transition, "lowered", variable);

    /// <summary>Checks that no entry of a map has fallen or gone.</summary>
    /// <typeparam name="TKey">The type of the keys.</typeparam>
    /// <param name="core">The node.</param>
    /// <param name="transition">The transition whose body has run.</param>
    /// <param name="variable">The name of the variable.</param>
    /// <param name="before">Its value before the body.</param>
    /// <param name="after">Its value now.</param>
    /// <exception cref="NodeStoppedException">One has.</exception>
    public static void NoEntryLower<TKey>(
        NodeCore core,
        string transition,
        string variable,
        ValueMap<TKey, long> before,
        ValueMap<TKey, long> after
    )
        where TKey : notnull
    {
        ArgumentNullException.ThrowIfNull(before);
        ArgumentNullException.ThrowIfNull(after);
        var changed = new List<int>();
        var holds = after.TryAddChanges(before, changed)
            ? changed.TrueForAll(position => IsKept(after.KeyAt(position)))
            : before.All(entry => IsKept(entry.Key));
        Require(holds, core, transition, "lowered or removed an entry of", variable);

        bool IsKept(TKey key) => !before.ContainsKey(key) || (after.ContainsKey(key) && after[key] >= before[key]);
    }

    /// <summary>Checks that a variable is as it was.</summary>
    /// <typeparam name="T">Its type.</typeparam>
    /// <param name="core">The node.</param>
    /// <param name="transition">The transition whose body has run.</param>
    /// <param name="variable">The name of the variable.</param>
    /// <param name="before">Its value before the body.</param>
    /// <param name="after">Its value now.</param>
    /// <exception cref="NodeStoppedException">It is not.</exception>
    public static void Unchanged<T>(NodeCore core, string transition, string variable, T before, T after) =>
        Require(EqualityComparer<T>.Default.Equals(before, after), core, transition, "changed", variable);

    private static void Require(bool holds, NodeCore core, string transition, string deed, string variable)
    {
        ArgumentNullException.ThrowIfNull(core);
        if (!holds && core.Collector.Collects)
        {
            throw new NodeStoppedException(
                $"the hand-written body of {transition} {deed} {variable} at {core.Me}, which its specification never does; "
                    + $"the node has dropped state that it would need if {variable} went back"
            );
        }
    }
}
