using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Nodes;

/// <summary>
/// Passes a node's OUTPUTs to their handlers, and keeps those that precede the first handler. A .NET host may start the node
/// before the service that subscribes. The write-ahead log counts kept OUTPUTs as undelivered, so a restart repeats them.
/// </summary>
internal sealed class EarlyOutputs
{
    private readonly Lock gate = new();
    private readonly Node node;
    private readonly EventLoop loop;
    private volatile Action<NodeCall>? handlers;

    // Null once a handler has had them. Only the loop uses it after the start.
    private Queue<NodeCall>? kept;

    /// <summary>Listens to a node that has not started.</summary>
    internal EarlyOutputs(Node node, EventLoop loop)
    {
        (this.node, this.loop) = (node, loop);
        node.Output = Take;

        // An extension has consumed each OUTPUT already.
        if (node.Setup.Extension is null)
        {
            (kept, node.AwaitsConfirmation) = (new(), true);
        }
    }

    internal void Subscribe(Action<NodeCall>? handler)
    {
        lock (gate)
        {
            handlers += handler;
        }

        BetweenTurns(Release);
    }

    internal void Unsubscribe(Action<NodeCall>? handler)
    {
        lock (gate)
        {
            handlers -= handler;
        }
    }

    /// <summary>Before the start and the first handler: the owner keeps and confirms all OUTPUTs itself.</summary>
    internal void LeaveConfirmationToOwner() => (kept, node.AwaitsConfirmation) = (null, true);

    private void BetweenTurns(Action work) =>
        loop.Post(
            _ =>
            {
                if (!node.Ended.IsCompleted)
                {
                    work();
                }
            },
            null
        );

    private void Take(NodeCall output)
    {
        if (kept is null)
        {
            handlers?.Invoke(output);
            return;
        }

        kept.Enqueue(output);
    }

    // Between two turns, every OUTPUT that the node has passed on without counting it as delivered is in the queue.
    private void Release()
    {
        if (kept is null || handlers is null)
        {
            return;
        }

        foreach (var output in kept)
        {
            handlers?.Invoke(output);
        }

        node.AwaitsConfirmation = false;

        // Confirming gives the node a turn, and it may not have started.
        if (kept.Count > 0)
        {
            node.Confirm(kept.Count);
        }

        kept = null;
    }
}
