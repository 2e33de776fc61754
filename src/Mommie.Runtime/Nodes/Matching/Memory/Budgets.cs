namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// The balances of the accounts that the <see cref="Ledger"/> names. A full account refuses new statements, and evicts none.
/// </summary>
/// <param name="limit">The quota of each account.</param>
internal sealed class Budgets(long limit)
{
    // What a statement takes besides its record: the tables, and the matches that wait with it.
    private const int Overhead = 512;

    private readonly Dictionary<Principal, Quota> quotas = [];
    private readonly Dictionary<Account, Quota> pairs = [];

    internal long Limit { get; set; } = limit;

    internal IEnumerable<KeyValuePair<Principal, long>> Charges =>
        quotas.Values.Select(quota => KeyValuePair.Create(quota.Account, quota.Used));

    /// <summary>Whether somebody has used over a quarter of the quota since <see cref="Reassess"/>.</summary>
    internal bool IsUnderPressure { get; private set; }

    /// <summary>The same for a sixty-fourth, which is enough to keep out a statement of nearly a whole quota.</summary>
    internal bool IsInUse { get; private set; }

    internal static long Cost(WireStatement statement) => Cost(statement.Record.Length);

    internal static long Cost(int recordLength) => (long)recordLength + Overhead;

    /// <summary>The balance of the account with a name.</summary>
    internal Quota Of(Principal name) =>
        quotas.TryGetValue(name, out var quota) ? quota : quotas[name] = new(name, name);

    internal Quota Of(Account account, Ledger ledger)
    {
        if (account == Account.Of(account.Issuer, link: null))
        {
            return Of(account.Issuer);
        }

        if (!pairs.TryGetValue(account, out var quota))
        {
            quota = new(account.Sender, ledger.NameOf(account));
            pairs[account] = quotas[quota.Account] = quota;
        }

        return quota;
    }

    internal bool HasRoom(Quota quota, int recordLength) => quota.Used + Cost(recordLength) <= Limit;

    /// <summary>Adds to a principal's usage; a negative amount is a refund.</summary>
    internal void Charge(Quota quota, long bytes) => Assess(quota.Used += bytes);

    internal void Reassess()
    {
        (IsUnderPressure, IsInUse) = (false, false);
        foreach (var quota in quotas.Values)
        {
            Assess(quota.Used);
        }
    }

    internal void Clear()
    {
        foreach (var quota in quotas.Values)
        {
            quota.Clear();
        }
    }

    private void Assess(long usage)
    {
        IsUnderPressure |= usage > Limit >> 2;
        IsInUse |= usage > Limit >> 6;
    }
}
