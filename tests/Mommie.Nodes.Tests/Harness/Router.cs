using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Nodes.Tests;

/// <summary>What a <see cref="Router"/> sends, and keeps in flight.</summary>
/// <param name="AttachesCitations">Whether citations arrive with their statement, or as messages of their own.</param>
/// <param name="ReturnsCitations">Whether a citation is also sent to its own issuer.</param>
/// <param name="CancelsRetired">Whether a statement that its issuer retires is no longer delivered.</param>
internal sealed record DeliveryPolicy(
    bool AttachesCitations = false,
    bool ReturnsCitations = false,
    bool CancelsRetired = false
)
{
    /// <summary>The host's contract: a statement stays pending, with its citations, until its issuer retires it.</summary>
    public static DeliveryPolicy OfHost { get; } = new(AttachesCitations: true, CancelsRetired: true);
}

/// <summary>A statement in flight.</summary>
internal sealed record Message(
    Principal To,
    WireStatement Statement,
    IReadOnlyList<WireStatement> Citing,
    bool IsCited = false
)
{
    public Intake DeliverTo(INodeCore node)
    {
        foreach (var citation in Citing)
            node.DeliverCited(citation, Statement.Issuer);
        return node.Deliver(Statement, IsCited);
    }
}

/// <summary>Routes statements between cores in memory. Its user chooses which message arrives next.</summary>
internal sealed class Router(DeliveryPolicy policy)
{
    public List<Message> InFlight { get; } = [];

    public Action<Principal, WireStatement, IReadOnlyList<WireStatement>>? Published { get; set; }

    public Action<Principal, NodeCall>? Emitted { get; set; }

    public Action<Principal, WireStatement>? Retired { get; set; }

    public INodeHost HostOf(Principal node) => new Host(this, policy, node);

    private sealed class Host(Router router, DeliveryPolicy policy, Principal me) : INodeHost
    {
        public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
        {
            router.Published?.Invoke(me, statement, citing);
            foreach (var to in statement.Verifiers.Where(v => v != me))
            {
                var cited = citing.Where(c => policy.ReturnsCitations || c.Issuer != to).ToList();
                if (!policy.AttachesCitations)
                    router.InFlight.AddRange(cited.Select(c => new Message(to, c, [], IsCited: true)));
                router.InFlight.Add(new(to, statement, policy.AttachesCitations ? cited : []));
            }
        }

        public void Emit(NodeCall output) => router.Emitted?.Invoke(me, output);

        public void Retire(WireStatement statement)
        {
            router.Retired?.Invoke(me, statement);
            if (policy.CancelsRetired && statement.Issuer == me)
                router.InFlight.RemoveAll(message => message.Statement.Equals(statement));
        }
    }
}
