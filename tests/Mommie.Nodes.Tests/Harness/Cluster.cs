using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Nodes.Tests;

/// <summary>Nodes of a generated program in memory: what is published is delivered, in order or as a seed says.</summary>
internal sealed class Cluster
{
    private readonly Router router;
    private readonly Random? random;
    private int ticks;

    /// <param name="program">The program.</param>
    /// <param name="liars">Principals that run nothing.</param>
    /// <param name="seed">In which order statements arrive; null for the order in which they were published.</param>
    /// <param name="policy">What is sent; by default, citations travel alone and everything arrives.</param>
    internal Cluster(Generated program, string liars = "", int? seed = null, DeliveryPolicy? policy = null)
    {
        router = new(policy ?? new())
        {
            Emitted = (me, output) => Outputs.Add($"{me} {output}"),
            Published = (_, statement, citing) =>
            {
                Published.Add((statement, citing.Count));
                Heard?.Invoke(statement);
            },
        };
        random = seed is { } s ? new(s) : null;
        foreach (var role in program.Program.Roles)
        foreach (var me in program.Setting.Members[role.Set].Where(m => !liars.Split(' ').Contains(m.Name)))
            if (!Nodes.ContainsKey(me.Name))
                Nodes[me.Name] = program.Program.Create(program.Setting, me, null, router.HostOf(me));
        foreach (var node in Nodes.Values)
            node.Start(TimeSpan.Zero);
        Settle();
    }

    internal SortedDictionary<string, INodeCore> Nodes { get; } = new(StringComparer.Ordinal);

    internal List<string> Outputs { get; } = [];

    /// <summary>Takes what is published.</summary>
    internal Action<WireStatement>? Heard { get; set; }

    /// <summary>Every publication so far, with its number of citations.</summary>
    internal List<(WireStatement Statement, int Citations)> Published { get; } = [];

    /// <summary>Whether a statement can reach the named verifier now. Otherwise it stays pending.</summary>
    internal Func<WireStatement, string, bool> Reaches { get; set; } = (_, _) => true;

    /// <summary>Nodes that neither send, receive nor time out.</summary>
    internal HashSet<string> Down { get; } = [];

    internal int Pending => router.InFlight.Count;

    private IEnumerable<INodeCore> Up => Nodes.Values.Where(node => !Down.Contains(node.Me.Name));

    /// <summary>Delivers everything that can arrive, and lets every node fire what is enabled.</summary>
    internal Cluster Settle()
    {
        foreach (var node in Up)
            while (node.Run()) { }
        while (Next() is { } message)
        {
            if (!Nodes.TryGetValue(message.To.Name, out var node))
                continue;
            // A node that was down has missed some ticks.
            if (ticks > 0)
                node.Advance(TimeSpan.FromSeconds(ticks));
            message.DeliverTo(node);
            while (node.Run()) { }
        }

        return this;
    }

    /// <summary>Makes one call at each client, all before any message is delivered.</summary>
    internal void Submit(params string[] clients)
    {
        foreach (var client in clients)
            Nodes[client].Call(Nodes[client].Example("submit", Published.Count));
        Settle();
    }

    /// <summary>Lets time pass, one second at a time.</summary>
    internal void Tick(int seconds)
    {
        Settle();
        for (var i = 0; i < seconds; i++)
            Wait(++ticks);
    }

    internal long Number(string node, string variable) => (long)Nodes[node].Value(variable)!;

    internal Cluster Call(string node, string call)
    {
        Nodes[node].Call(Nodes[node].Parse(call, out var error) ?? throw new ArgumentException(error));
        return Settle();
    }

    internal Cluster Deliver(string node, params WireStatement[] statements)
    {
        foreach (var statement in statements)
            Nodes[node].Deliver(statement, cited: false);
        return Settle();
    }

    internal Cluster Wait(double seconds)
    {
        foreach (var node in Up)
            node.Advance(TimeSpan.FromSeconds(seconds));
        return Settle();
    }

    /// <summary>The value of <c>n1.x</c>.</summary>
    internal string this[string node, string variable] => Nodes[node].Variables().Single(v => v.Name == variable).Value;

    private Message? Next()
    {
        var first = Pending == 0 ? 0 : random?.Next(Pending) ?? 0;
        var next = router.InFlight.FindIndex(first, IsDeliverable) is >= 0 and var later
            ? later
            : router.InFlight.FindIndex(IsDeliverable);
        if (next < 0)
            return null;
        var message = router.InFlight[next];
        router.InFlight.RemoveAt(next);
        return message;
    }

    private bool IsDeliverable(Message message) =>
        !Down.Contains(message.To.Name)
        && !Down.Contains(message.Statement.Issuer.Name)
        && Reaches(message.Statement, message.To.Name);
}
