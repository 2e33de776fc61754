using System.Runtime.InteropServices;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Chunks;

/// <summary>
/// Counts, for each principal, the distinct chunks that the node keeps on its account. Reference counts make the cost of a
/// charge proportional to the chunks that are new.
/// </summary>
internal sealed class ChunkQuota(Plan plan, HostLimits limits)
{
    private readonly Dictionary<Principal, Account> accounts = [];

    /// <summary>The quota of a principal. One without an address is a client, whose values come from calls.</summary>
    public long LimitOf(Principal payer) => AccountOf(payer).Limit;

    /// <summary>What is left of it; negative if the last charge exceeded it.</summary>
    public long RoomOf(Principal payer) => AccountOf(payer).Limit - AccountOf(payer).Used;

    /// <summary>The principals that are charged anything.</summary>
    public IEnumerable<(Principal Payer, long Used, long Limit)> Usage =>
        accounts.Where(a => a.Value.Used > 0).Select(a => (a.Key, a.Value.Used, a.Value.Limit));

    public void Charge(Principal payer, Content content) => AccountOf(payer).Add(content.Root);

    public void Refund(Principal payer, Content content) => AccountOf(payer).Remove(content.Root);

    private Account AccountOf(Principal payer)
    {
        if (!accounts.TryGetValue(payer, out var account))
        {
            var isServer = plan.Principals.Any(p => p.Name == payer.Name && p.Address is not null);
            accounts[payer] = account = new(isServer ? limits.ChunkBytes : limits.IssuerBytes);
        }

        return account;
    }

    private sealed class Account(long limit)
    {
        // The store interns chunks, so equal ones are one object.
        private readonly Dictionary<IChunk, int> references = new(ReferenceEqualityComparer.Instance);

        public long Limit => limit;

        public long Used { get; private set; }

        public void Add(IChunk chunk)
        {
            if (CollectionsMarshal.GetValueRefOrAddDefault(references, chunk, out _)++ == 0)
            {
                Used += CostOf(chunk);
                foreach (var child in chunk.Children)
                {
                    Add(child);
                }
            }
        }

        public void Remove(IChunk chunk)
        {
            if (--CollectionsMarshal.GetValueRefOrNullRef(references, chunk) == 0)
            {
                references.Remove(chunk);
                Used -= CostOf(chunk);
                foreach (var child in chunk.Children)
                {
                    Remove(child);
                }
            }
        }

        private static long CostOf(IChunk chunk) =>
            ChunkSizes.Overhead + (chunk.Level == 0 ? chunk.Id.Length : chunk.Children.Length * ChunkId.Size);
    }
}
