using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Matching;

namespace Mommie.Nodes.Tests;

/// <summary>A single node, with a transcript of its firings and of all that it does to others.</summary>
internal sealed class ObservedNode : INodeHost, INodeWitness
{
    private const int MaxFirings = 2_000;

    private int firings;

    internal ObservedNode(Generated program, string me, bool keepsDeadState = false, byte[]? snapshot = null)
    {
        Core = (NodeCore)program.Create(new(me), [], this);
        Core.Witness = this;
        Core.Collector.KeepsDeadState = keepsDeadState;
        if (snapshot is null)
            Core.Start(TimeSpan.Zero);
        else
            Core.LoadSnapshot(snapshot);
    }

    internal NodeCore Core { get; }

    internal List<string> Transcript { get; } = [];

    /// <summary>The statements of others whose evidence the node has given up.</summary>
    internal List<WireStatement> Released { get; } = [];

    /// <summary>The fired instances that it remembers, of the transitions that it can collect.</summary>
    internal int Instances => Core.Collector.Collectables.Where(c => c is TransitionState).Sum(c => c.Count);

    /// <summary>Fires what is enabled; false if that does not end.</summary>
    internal bool Run()
    {
        firings = 0;
        try
        {
            while (Core.Run()) { }
            return true;
        }
        catch (NodeStoppedException) when (firings > MaxFirings)
        {
            return false;
        }
    }

    void INodeHost.Publish(WireStatement statement, IReadOnlyList<WireStatement> citing) =>
        Transcript.Add($"publish {Text(statement)} citing {string.Join(", ", citing.Select(Text))}");

    void INodeHost.Emit(NodeCall output) => Transcript.Add($"emit {output}");

    void INodeHost.Retire(WireStatement statement)
    {
        if (statement.Issuer == Core.Me)
            Transcript.Add($"retire {Text(statement)}");
        else
            Released.Add(statement);
    }

    void INodeWitness.Fired(NodeFiring firing)
    {
        Transcript.Add($"fire {firing.Transition} {string.Join(" ", firing.Bindings.Select(b => Show.Text(b.Value)))}");
        if (++firings > MaxFirings)
            throw new NodeStoppedException("the node does not come to rest");
    }

    void INodeWitness.Held(Principal node, Statement statement) { }

    private static string Text(WireStatement statement) =>
        $"{statement.Issuer}:{statement.RecordType}:{Convert.ToHexString(statement.Record.Span)}";
}
