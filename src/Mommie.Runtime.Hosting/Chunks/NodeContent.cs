using System.Runtime.CompilerServices;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Promises;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Chunks;

/// <summary>The chunks of one start of a node, with the statements that pin them and the principals that pay for them.</summary>
internal sealed class NodeContent(Plan plan, HostLimits limits)
{
    private readonly ConditionalWeakTable<WireStatement, List<(string Type, Content Value)>> pins = [];
    private readonly Dictionary<
        WireStatement,
        (Principal Payer, List<(string Type, Content Value)> Contents)
    > charged = [];

    public ChunkStore Store { get; } =
        new([.. plan.Chunking!.Select(line => line.Type)], limits.HashesShortFields, keepsAll: Simulated.IsRunning);

    public ChunkQuota Quota { get; } = new(plan, limits);

    /// <summary>Shared by the nodes of a process that pass values to one of them; set before the node is made.</summary>
    public PageHandoff? Handoff { get; set; }

    /// <summary>Ignores <see cref="ChunkAccess"/>; for a simulation's Byzantine nodes, whose lies are in no publication.</summary>
    public bool ServesAnyone { get; set; }

    /// <summary>Keeps the content of a statement for as long as this object is alive: in the core, a queue or a citation.</summary>
    /// <returns>As much of the content as is present.</returns>
    public IReadOnlyList<Content> Pin(WireStatement statement, IReadOnlyList<RootReference> roots)
    {
        if (roots.Count == 0)
        {
            return [];
        }

        var present = new List<(string Type, Content Value)>(roots.Count);
        foreach (var root in roots)
        {
            if (Store.Find(root.Id) is { } value)
            {
                present.Add((root.Type, value));
            }
        }

        pins.AddOrUpdate(statement, present);
        return present.ConvertAll(content => content.Value);
    }

    /// <inheritdoc cref="ChunkStore.SharedPages"/>
    public void SharePages(Func<TreeId, Page?> find) => Store.SharedPages = id => find(new(id));

    /// <summary>Lets transfers find pages for as long as the application holds them.</summary>
    public void Intern(IEnumerable<Page> pages)
    {
        foreach (var page in pages)
        {
            Store.Intern(page);
        }
    }

    public bool IsCharged(WireStatement statement) => charged.ContainsKey(statement);

    /// <summary>Charges the pinned content of a statement until the core retires it.</summary>
    public void Charge(WireStatement statement, Principal payer)
    {
        if (pins.TryGetValue(statement, out var contents) && charged.TryAdd(statement, (payer, contents)))
        {
            contents.ForEach(content => Quota.Charge(payer, content.Type, content.Value));
        }
    }

    /// <summary>Observes the effects of a core as they happen, before any of them waits for the disk.</summary>
    public INodeHost Observe(INodeHost host) => new Observer(this, host);

    private void Refund(WireStatement statement)
    {
        if (charged.Remove(statement, out var charge))
        {
            charge.Contents.ForEach(content => Quota.Refund(charge.Payer, content.Type, content.Value));
        }
    }

    private sealed class Observer(NodeContent content, INodeHost host) : INodeHost
    {
        public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
        {
            content.Pin(statement, content.Store.RootsOf(statement));
            host.Publish(statement, citing);
        }

        public void Emit(NodeCall output) => host.Emit(output);

        public void Retire(WireStatement statement)
        {
            content.Refund(statement);
            host.Retire(statement);
        }

        void INodeHost.ChangePromise(WireStatement statement, PromiseChange change) =>
            host.ChangePromise(statement, change);
    }
}
