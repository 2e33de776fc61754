using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Nodes.Tests.Services;

/// <summary>
/// Nodes in memory that keep the host's delivery contract: a statement stays pending for an unreachable verifier until
/// its issuer retires it.
/// </summary>
internal sealed class PartitionedCluster
{
    private readonly Dictionary<string, INodeCore> nodes = [];
    private readonly List<Message> pending = [];
    private TimeSpan now;

    internal PartitionedCluster(Generated program)
    {
        foreach (var me in program.Setting.Principals)
        {
            nodes[me.Name] = program.Program.Create(program.Setting, me, null, new Host(this, me));
            nodes[me.Name].Start(now);
        }

        Settle();
    }

    /// <summary>Whether a statement can reach the named verifier now.</summary>
    internal Func<WireStatement, string, bool> Reaches { get; set; } = (_, _) => true;

    /// <summary>Nodes that neither send, receive nor time out.</summary>
    internal HashSet<string> Down { get; } = [];

    internal int Answers { get; private set; }

    /// <summary>Every publication so far, with its number of citations.</summary>
    internal List<(WireStatement Statement, int Citations)> Published { get; } = [];

    internal int Pending => pending.Count;

    internal INodeCore this[string node] => nodes[node];

    internal long Number(string node, string variable) => (long)nodes[node].Value(variable)!;

    /// <summary>Makes one call at each client, all before any message is delivered.</summary>
    internal void Submit(params string[] clients)
    {
        foreach (var client in clients)
            nodes[client].Call(nodes[client].Example("submit", Published.Count));
        Settle();
    }

    internal void Wait(int seconds)
    {
        Settle();
        for (var i = 0; i < seconds; i++)
        {
            now += TimeSpan.FromSeconds(1);
            foreach (var (_, node) in nodes.Where(n => !Down.Contains(n.Key)))
                node.Advance(now);
            Settle();
        }
    }

    private void Settle()
    {
        foreach (var (_, node) in nodes.Where(n => !Down.Contains(n.Key)))
            Run(node);
        while (pending.FindIndex(IsDeliverable) is var next and >= 0)
        {
            var (to, statement, citing) = pending[next];
            pending.RemoveAt(next);
            var node = nodes[to.Name];
            node.Advance(now);
            foreach (var citation in citing.Where(c => c.Issuer != to))
                node.Deliver(citation, cited: true);
            node.Deliver(statement, cited: false);
            Run(node);
        }
    }

    private bool IsDeliverable(Message message) =>
        !Down.Contains(message.To.Name)
        && !Down.Contains(message.Statement.Issuer.Name)
        && Reaches(message.Statement, message.To.Name);

    private static void Run(INodeCore node)
    {
        while (node.Run()) { }
    }

    private sealed record Message(Principal To, WireStatement Statement, IReadOnlyList<WireStatement> Citing);

    private sealed class Host(PartitionedCluster cluster, Principal me) : INodeHost
    {
        public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
        {
            cluster.Published.Add((statement, citing.Count));
            foreach (var verifier in statement.Verifiers.Where(v => v != me))
                cluster.pending.Add(new(verifier, statement, citing));
        }

        public void Emit(NodeCall output) => cluster.Answers++;

        public void Retire(WireStatement statement)
        {
            if (statement.Issuer == me)
                cluster.pending.RemoveAll(message => message.Statement.Equals(statement));
        }
    }
}
