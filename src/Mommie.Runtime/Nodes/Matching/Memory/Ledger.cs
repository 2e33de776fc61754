namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// Names the account that pays for a received statement, its evidence and its chunks. Each account has a quota of its own, and
/// only its two principals can put anything into it. So no third party can use up what a correct issuer needs.
/// </summary>
internal sealed class Ledger
{
    private const string OnLink = " on LINK ";

    private readonly INodeCore core;
    private readonly Principal me;
    private readonly Func<Principal, int, bool> mayCite;

    private Ledger(INodeCore core, Func<Principal, int, bool> mayCite, IReadOnlyList<CitingRight>? rights) =>
        (this.core, me, this.mayCite, Rights) = (core, core.Me, mayCite, rights);

    /// <summary>Who may cite what. Null for the ledger of logs that record none, which also ignores the size of slots.</summary>
    internal IReadOnlyList<CitingRight>? Rights { get; }

    /// <summary>The ledger in which the members of some roles may cite some types.</summary>
    internal static Ledger Of(
        INodeCore core,
        IReadOnlyList<CitingRight> rights,
        IReadOnlyDictionary<string, IReadOnlyList<Principal>> members
    )
    {
        var citers = rights
            .GroupBy(right => right.RecordType)
            .ToDictionary(type => type.Key, type => type.SelectMany(right => members[right.Set]).ToHashSet());
        return new(core, (sender, type) => citers.TryGetValue(type, out var set) && set.Contains(sender), rights);
    }

    /// <summary>The ledger of a log that records none: only relayed types have an account for each citer and issuer.</summary>
    internal static Ledger OfRelayed(INodeCore core, Func<int, bool> isRelayed) =>
        new(core, (_, type) => isRelayed(type), rights: null);

    /// <summary>The account of a statement.</summary>
    /// <param name="sender">Who has sent or cited it. The node itself stands for all relays of a dissemination stage.</param>
    /// <param name="statement">The statement.</param>
    /// <remarks>
    /// A correct node cites lies too, so they must fill neither its own account nor the one for what it cites of others. Nor may
    /// a Byzantine node fill an issuer's account with that issuer's old statements. Hence the pair. But a sender that passes on
    /// what its program would not is Byzantine, and pays for that itself: otherwise n colluding clients would have n² accounts.
    /// Relays can share an account because an issuer sends directly whatever they fail to deliver. A LINK has an account of its
    /// own, because a program may defer its messages until something else arrives from the same issuer.
    /// </remarks>
    internal Account AccountOf(Principal sender, WireStatement statement) =>
        sender == statement.Issuer ? Account.Of(sender, core.LinkOf(statement.RecordType))
        : sender == me || mayCite(sender, statement.RecordType) ? new(sender, statement.Issuer, Link: null)
        : Account.Of(sender, link: null);

    /// <summary>The name under which an account is reported.</summary>
    internal Principal NameOf(Account account) =>
        account.Link is { } link ? new($"{account.Issuer}{OnLink}{link}")
        : account.Sender == account.Issuer ? account.Issuer
        : account.Sender == me ? new($"{account.Issuer} via relays")
        : new($"{account.Issuer} via {account.Sender}");

    /// <summary>An account's name without its LINK, which groups the accounts of one peer.</summary>
    internal static string WithoutLink(string name) => name.Split(OnLink)[0];
}

/// <summary>What a node holds of one issuer through one sender, on one LINK or on none.</summary>
internal readonly record struct Account(Principal Sender, Principal Issuer, string? Link)
{
    /// <summary>The account of what a principal sends itself.</summary>
    internal static Account Of(Principal principal, string? link) => new(principal, principal, link);
}

/// <summary>The members of a role's set may cite or relay the statements of a type.</summary>
internal readonly record struct CitingRight(string Set, int RecordType);
