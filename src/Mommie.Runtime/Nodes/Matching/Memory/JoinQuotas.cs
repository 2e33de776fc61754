namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// Bounds the waiting matches that join several elements. A join is charged to the set of principals who supplied its
/// elements, so a Byzantine node can only fill accounts that include it. A full account drops further joins,
/// except an element's first in a transition: those are no more numerous than the statements, which have their own quota.
/// </summary>
/// <param name="budgets">The quotas of single issuers.</param>
/// <param name="ledger">The node's ledger.</param>
internal sealed class JoinQuotas(Budgets budgets, Func<Ledger> ledger)
{
    private const int JoinBytes = 256;
    private const int MinJoins = 1024;
    private const int SharedFraction = 8;

    private readonly Dictionary<ValueSet<Principal>, Account> accounts = [];
    private Account free = new(ValueSet<Principal>.Empty);

    /// <summary>Takes back what the ledger charges to statement quotas (-1), or charges it (1).</summary>
    internal void Recharge(int sign)
    {
        foreach (var account in accounts.Values)
        {
            ChargeStatementQuota(account, sign * account.Joins);
        }
    }

    /// <summary>Charges a join that has begun to wait.</summary>
    /// <returns>Whether there is room for it.</returns>
    internal bool TryCharge(Match match)
    {
        var account = AccountWithRoom(match, 0, free);
        if (account is null && IsFirstOfAnElement(match))
        {
            account = free;
        }

        for (var i = 0; i < match.ElementCount; i++)
        {
            var element = match.ElementAt(i);
            if (account is null)
            {
                element.HasCutJoins = true;
            }
            else
            {
                Remember(element, match);
            }
        }

        match.Account = account;
        Change(account, 1);
        return account is not null;
    }

    /// <summary>Refunds a join that no longer waits.</summary>
    internal void Refund(Match match)
    {
        if (match.Account is null)
        {
            return;
        }

        Change(match.Account, -1);
        match.Account = null;

        // An element that stays would keep the join alive, and with it the others. Longer lists are cleaned as they grow.
        for (var i = 0; i < match.ElementCount; i++)
        {
            ref var joins = ref match.ElementAt(i).ChargedJoins;
            if (joins.Count == 1)
            {
                joins.Remove(match);
            }
        }
    }

    /// <summary>Refunds the joins of an element that is gone.</summary>
    internal void Refund(MatchElement element)
    {
        foreach (var join in element.ChargedJoins)
        {
            Refund(join);

            // Its places are then dropped by the next trimming, rather than by a sweep of the whole list.
            if (element.IsGoneForGood)
            {
                join.LeaveWaitLists();
            }
        }

        element.ChargedJoins = default;
    }

    internal void Clear()
    {
        accounts.Clear();
        free = new(ValueSet<Principal>.Empty);
    }

    private static bool IsFirstOfAnElement(Match match) =>
        Enumerable.Range(0, match.ElementCount).Any(i => !HasJoinOf(match.ElementAt(i), match.Transition));

    private static bool HasJoinOf(MatchElement element, TransitionState transition)
    {
        foreach (var join in element.ChargedJoins)
        {
            if (join.Account is not null && join.Transition == transition)
            {
                return true;
            }
        }

        return false;
    }

    // When the list is full it is built anew without the refunded joins, which takes amortised constant time.
    private static void Remember(MatchElement element, Match match)
    {
        var joins = element.ChargedJoins;
        if (joins.IsFull)
        {
            element.ChargedJoins = joins.Where(join => join.Account is not null);
        }

        element.ChargedJoins.Add(match);
    }

    // Any issuer of a group may pay, so a Byzantine member cannot starve a quorum.
    private Account? AccountWithRoom(Match match, int from, Account account)
    {
        if (from == match.ElementCount)
        {
            return account.Joins < Capacity(account) ? account : null;
        }

        var element = match.ElementAt(from);
        var payers = element.PayerCount;
        for (var i = 0; i < payers; i++)
        {
            if (AccountWithRoom(match, from + 1, Extend(account, element.PayerAt(i))) is { } found)
            {
                return found;
            }
        }

        return payers == 0 ? AccountWithRoom(match, from + 1, account) : null;
    }

    private Account Extend(Account account, Principal payer)
    {
        if (!(account.Extensions ??= []).TryGetValue(payer, out var extended))
        {
            var payers = account.Payers.Add(payer);
            extended = accounts.TryGetValue(payers, out var known) ? known : accounts[payers] = new(payers);
            account.Extensions[payer] = extended;
        }

        return extended;
    }

    private long Capacity(Account account) =>
        account.Suppliers switch
        {
            0 => long.MaxValue,
            1 => Math.Max(MinJoins, budgets.Limit / JoinBytes),
            _ => Math.Max(MinJoins, budgets.Limit / JoinBytes / SharedFraction),
        };

    private void Change(Account? account, int joins)
    {
        if (account is null)
        {
            return;
        }

        account.Joins += joins;
        ChargeStatementQuota(account, joins);
    }

    // Only logs without a ledger count one issuer's joins towards its statement quota. A few hundred statements could fill it.
    private void ChargeStatementQuota(Account account, long joins)
    {
        if (account.Payers.Count == 1 && ledger().Rights is null)
        {
            budgets.Charge(budgets.Of(account.Payers.MemberAt(0)), joins * JoinBytes);
        }
    }

    /// <summary>The waiting joins of one set of principals.</summary>
    internal sealed class Account(ValueSet<Principal> payers)
    {
        internal ValueSet<Principal> Payers => payers;

        /// <summary>The number of payers, if an issuer and its LINKs count as one.</summary>
        internal int Suppliers { get; } = payers.DistinctBy(payer => Ledger.WithoutLink(payer.Name)).Count();

        internal long Joins { get; set; }

        /// <summary>The accounts of these payers and one more, as far as they have been looked up.</summary>
        internal Dictionary<Principal, Account>? Extensions { get; set; }
    }
}
