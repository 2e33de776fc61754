using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes;

/// <summary>
/// An application that saves its state in its node's snapshots. It is needed if the program has no READS and RESTORES pair,
/// or if the role has hand-written bodies. It takes precedence over such a pair.
/// </summary>
public interface ISnapshotable
{
    /// <summary>Captures the state, between two firings. It must not change it.</summary>
    /// <returns>The state, including that of hand-written bodies.</returns>
    PagedValue Save();

    /// <summary>Replaces the state, before the first firing of a restarted node.</summary>
    /// <param name="state">What <see cref="Save"/> returned, possibly in an older version of the application.</param>
    void Load(PagedValue state);
}
