using Mommie.Runtime;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Protocols;

/// <summary>A RECORD Request in a replica's log.</summary>
internal sealed record LoggedRequest(Principal Client, long Stamp, IPaged Op);

/// <summary>An entry of Raft's log, or a batch that PBFT has prepared.</summary>
/// <param name="Number">Its index or sequence number.</param>
/// <param name="Term">Its term or view.</param>
/// <param name="Requests">What it orders.</param>
internal sealed record LoggedSlot(long Number, long Term, IReadOnlyList<LoggedRequest> Requests)
{
    /// <summary>Is equal for slots that order the same requests.</summary>
    public string Content =>
        field ??= string.Join(
            ' ',
            Requests.Select(r => $"{r.Client.Name} {r.Stamp} {Convert.ToHexString(r.Op.Value.Root.Span)}")
        );
}

/// <summary>What the protocol of a stopped replica knows of the service's history.</summary>
/// <param name="Applied">The last slot that it has executed.</param>
/// <param name="Term">See <see cref="ServiceProtocol.TermOf"/>.</param>
/// <param name="Slots">The slots that it has not yet discarded, by number.</param>
/// <param name="Stamps">The stamp of each client's last executed request.</param>
internal sealed record ReplicaLog(
    long Applied,
    long Term,
    IReadOnlyDictionary<long, LoggedSlot> Slots,
    IReadOnlyDictionary<Principal, long> Stamps
)
{
    /// <summary>That of a replica which has never started.</summary>
    public static ReplicaLog Empty { get; } =
        new(0, 0, new Dictionary<long, LoggedSlot>(), new Dictionary<Principal, long>());

    public long End => Slots.Keys.Append(Applied).Max();

    /// <summary>What the replica would execute for the slots after <see cref="Applied"/>. It skips a repeated request.</summary>
    public IEnumerable<(string Client, PagedValue Op)> Execute(IEnumerable<LoggedSlot> later)
    {
        var last = Stamps.ToDictionary();
        foreach (var (client, stamp, op) in later.SelectMany(slot => slot.Requests))
        {
            if (stamp > last.GetValueOrDefault(client))
            {
                last[client] = stamp;
                yield return (client.Name, op.Value);
            }
        }
    }
}
