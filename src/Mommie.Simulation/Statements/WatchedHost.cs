using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Promises;

namespace Mommie.Simulation;

/// <summary>The surroundings of an honest core: what it publishes is noted.</summary>
internal sealed class WatchedHost(Principal me, INodeHost host, StatementWatch watch) : INodeHost
{
    /// <inheritdoc/>
    public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
    {
        watch.Publish(statement, citing);
        host.Publish(statement, citing);
    }

    /// <inheritdoc/>
    public void Emit(NodeCall output) => host.Emit(output);

    /// <inheritdoc/>
    public void Retire(WireStatement statement)
    {
        // A verifier that drops a statement does not relieve the issuer of delivering it to the others.
        if (statement.Issuer == me)
        {
            watch.Retire(statement);
        }

        host.Retire(statement);
    }

    void INodeHost.ChangePromise(WireStatement statement, PromiseChange change)
    {
        if (change == PromiseChange.Ended)
        {
            watch.EndPromise(statement);
        }

        host.ChangePromise(statement, change);
    }
}
