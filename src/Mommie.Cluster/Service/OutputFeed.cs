using Mommie.Cluster.Processes;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Nodes;

namespace Mommie.Cluster.Service;

/// <summary>
/// Offers each OUTPUT of a node to all its callers, and keeps it until it was written to one. Only then does the write-ahead log
/// count it as delivered, so it is also kept across a restart.
/// </summary>
internal sealed class OutputFeed
{
    private readonly Lock gate = new();
    private readonly Queue<Kept> kept = new();
    private readonly List<NodeShell> callers = [];
    private readonly NodeHost node;

    /// <summary>Listens to a node that has not started yet.</summary>
    internal OutputFeed(NodeHost node)
    {
        this.node = node;
        node.AwaitConfirmation();
        node.Output += Take;
    }

    /// <summary>Adds a caller, which first gets what is kept.</summary>
    internal void Add(NodeShell caller)
    {
        lock (gate)
        {
            callers.Add(caller);
            foreach (var output in kept.Where(o => !o.IsWritten))
                caller.Show(output.Message, mayBeForeign: true, kept.Count, () => Release(output));
        }
    }

    /// <summary>Removes a caller.</summary>
    internal void Remove(NodeShell caller)
    {
        lock (gate)
            callers.Remove(caller);
    }

    private void Take(NodeCall call)
    {
        var output = new Kept(new(node.Self.Name, call.Port, [.. call.Arguments.Select(Show.Text)]));
        lock (gate)
        {
            kept.Enqueue(output);
            foreach (var caller in callers)
                caller.Show(output.Message, callers.Exists(c => c != caller && c.HasCalled), kept.Count, () =>
                    Release(output)
                );
        }
    }

    private void Release(Kept output)
    {
        lock (gate)
        {
            output.IsWritten = true;
            var count = 0;
            for (; kept.TryPeek(out var first) && first.IsWritten; count++)
                kept.Dequeue();
            if (count > 0)
                node.Confirm(count);
        }
    }

    private sealed class Kept(OutputMessage message)
    {
        internal OutputMessage Message => message;

        internal bool IsWritten { get; set; }
    }
}
