using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Delivery.Windows;

/// <summary>One of the quotas that a verifier keeps for this sender.</summary>
/// <param name="Issuer">Whose statements it holds.</param>
/// <param name="Link">The LINK whose messages it holds; null for other statements.</param>
/// <param name="ChunkedType">The TYPE whose chunks it holds; null for the statements themselves.</param>
/// <param name="RecordTypes">The types of carrier and statement, if each pair has a window of its own.</param>
internal readonly record struct Resource(Principal Issuer, string? Link, string? ChunkedType, (int, int) RecordTypes);

/// <summary>How much of a resource's window a message takes, out of <see cref="SendWindows.Size"/>.</summary>
internal readonly record struct Demand(Resource Resource, long Share);

/// <summary>Estimates what messages will cost their verifier, assuming that it has this node's limits.</summary>
/// <param name="limits">This node's limits.</param>
/// <param name="chunks">Its chunks; null if the deployment chunks no TYPE.</param>
/// <param name="chunkLimitOf">An issuer's quota for the chunks of one TYPE.</param>
/// <param name="linkOf">The LINK of a record type, if it has one.</param>
/// <param name="mayAwaitParties">
/// Whether a statement can be deferred for lack of attestations. A party that is down must not stop the types that do without it.
/// </param>
internal sealed class DemandMeter(
    HostLimits limits,
    ChunkStore? chunks,
    Func<Principal, long> chunkLimitOf,
    Func<int, string?> linkOf,
    bool mayAwaitParties
)
{
    /// <summary>A statement with a view is charged twice, and a verifier holds other statements beside a stream.</summary>
    public const int WindowsPerQuota = 4;

    /// <summary>The demands of a statement without its citations; none if no quota could hold it.</summary>
    public Demand[] Of(WireStatement statement) => Of(statement, statement);

    /// <summary>The demands of some citations, one for each resource.</summary>
    public Demand[] OfCitations(Publication carrier, IReadOnlyList<WireStatement> citing) =>
        citing.Count == 0 || carrier.Demands.Length == 0 ? []
        : citing is [var only] ? Of(carrier.Statement, only)
        :
        [
            .. citing
                .SelectMany(statement => Of(carrier.Statement, statement))
                .AggregateBy(demand => demand.Resource, 0L, (sum, demand) => sum + demand.Share)
                .Select(total => new Demand(total.Key, total.Value)),
        ];

    /// <summary>The largest share of any window that one citation takes.</summary>
    public long ShareOf(Publication carrier, WireStatement cited) =>
        Of(carrier.Statement, cited) is [_, ..] demands ? demands.Max(demand => demand.Share) : SendWindows.Size;

    private static long ShareOf(long bytes, long quota) =>
        (long)Math.Ceiling(Math.Min(bytes / (double)quota, 2) * WindowsPerQuota * SendWindows.Size);

    // What can never be accepted demands nothing, or it would stop its windows for good.
    private Demand[] Of(WireStatement carrier, WireStatement statement)
    {
        var types = mayAwaitParties ? (carrier.RecordType, statement.RecordType) : default;
        var resource = new Resource(statement.Issuer, linkOf(statement.RecordType), null, types);
        Demand[] demands = [new(resource, ShareOf(Budgets.Cost(statement), limits.IssuerBytes))];
        if (chunks?.RootsOf(statement) is [_, ..] roots)
        {
            var limit = chunkLimitOf(statement.Issuer);
            demands =
            [
                .. demands,
                .. roots
                    .AggregateBy(root => root.Type, 0L, (sum, root) => sum + root.Id.Cost())
                    .Select(total => new Demand(
                        resource with
                        {
                            ChunkedType = total.Key,
                        },
                        ShareOf(total.Value, limit)
                    )),
            ];
        }

        return Array.Exists(demands, demand => demand.Share > WindowsPerQuota * SendWindows.Size) ? [] : demands;
    }
}
