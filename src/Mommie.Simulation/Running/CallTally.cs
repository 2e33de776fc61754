using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>Counts the calls of one run at honest nodes that have an OUTPUT. Each OUTPUT answers the node's oldest open call.</summary>
internal sealed class CallTally
{
    private readonly Dictionary<Principal, Queue<NodeCall>> open = [];
    private readonly List<(Principal Node, IReadOnlyList<string> Inputs)> awaiting = [];

    internal CallTally(SimulatedSystem system, Faults faults)
    {
        foreach (var (node, role) in system.Nodes)
        {
            if (role.Outputs.Count > 0 && !faults.Lying.Contains(node))
            {
                open[node] = new();
                if (system.Callers.Awaiting.Contains(role.Name))
                {
                    awaiting.Add((node, system.CallsOf(role.Name)));
                }
            }
        }
    }

    /// <summary>How many calls were made.</summary>
    internal long Made { get; private set; }

    /// <summary>How many of them were answered.</summary>
    internal long Answered { get; private set; }

    /// <summary>The open calls of the nodes that expect an answer to each.</summary>
    internal IEnumerable<(Principal Node, NodeCall Call)> Awaited =>
        awaiting.SelectMany(a =>
            open[a.Node].Where(call => a.Inputs.Contains(call.Port)).Select(call => (a.Node, call))
        );

    /// <summary>The application calls a node.</summary>
    internal void Call(Principal node, NodeCall call)
    {
        if (open.TryGetValue(node, out var calls))
        {
            calls.Enqueue(call);
            Made++;
        }
    }

    /// <summary>A node emits an OUTPUT. One that it repeats after a restart must not be counted.</summary>
    internal void Answer(Principal node)
    {
        if (open.TryGetValue(node, out var calls) && calls.TryDequeue(out _))
        {
            Answered++;
        }
    }
}
