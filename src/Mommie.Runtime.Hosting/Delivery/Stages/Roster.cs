using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Delivery.Stages;

/// <summary>The principals of a plan by their numbers, with their queues.</summary>
internal sealed class Roster(
    Plan plan,
    IReadOnlyList<string> recordTypes,
    IReadOnlyDictionary<Principal, Outbox> outboxes
)
{
    private readonly List<Principal> principals = [.. plan.Principals.Select(p => new Principal(p.Name))];
    private readonly Dictionary<Principal, int> numbers = plan
        .Principals.Select((p, i) => (new Principal(p.Name), i))
        .ToDictionary();

    /// <summary>The number of a principal.</summary>
    public int NumberOf(Principal principal) => numbers[principal];

    /// <summary>The queue of a principal; null for the node itself, and where there is none.</summary>
    public Outbox? OutboxOf(Principal principal) => outboxes.GetValueOrDefault(principal);

    /// <summary>The queue of a principal by its number.</summary>
    public Outbox? OutboxOf(int number) => number < principals.Count ? OutboxOf(principals[number]) : null;

    /// <summary>The name of a statement's record type.</summary>
    public string TypeOf(WireStatement statement) =>
        statement.RecordType < recordTypes.Count ? recordTypes[statement.RecordType] : "";
}
