using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>Reports whether each firing changes a STABLE variable. It compares values, independently of the node's own test.</summary>
internal sealed class StableWatch(IReadOnlyList<string> stable, Action<bool> fired) : INodeWitness
{
    /// <inheritdoc/>
    public void Fired(NodeFiring firing) =>
        fired(
            firing
                .Before.Zip(firing.After)
                .Any(v => stable.Contains(v.First.Name) && !v.First.Value.Equals(v.Second.Value))
        );

    /// <inheritdoc/>
    public void Held(Principal node, Statement statement) { }
}
