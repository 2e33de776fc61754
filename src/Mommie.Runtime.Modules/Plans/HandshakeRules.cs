namespace Mommie.Runtime.Modules.Plans;

/// <summary>
/// The mechanism with which one principal proves its name to another, and answers for the citations in its messages. Principals
/// are numbered as in the plan.
/// </summary>
internal sealed class HandshakeRules
{
    private readonly Rule[] rules;
    private readonly (bool[] From, bool[] To)[] channels;

    public HandshakeRules(Plan plan)
    {
        var numbers = plan.Principals.Index().ToDictionary(p => p.Item.Name, p => p.Index);
        var sets = new Dictionary<IReadOnlyList<string>, bool[]>(ReferenceEqualityComparer.Instance);
        channels = [.. plan.Channels.Select(channel => (Members(channel.From), Members(channel.To)))];
        rules =
        [
            .. from entry in TrustTable.Of(plan)
            where entry.Purpose == TrustPurpose.Handshake
            let line = entry.LineIn(plan)
            select entry.Direction switch
            {
                TrustDirection.Forward => new Rule(
                    entry,
                    entry.MechanismIn(plan),
                    Members(line.From),
                    Members(line.To)
                ),
                TrustDirection.Backward => new(entry, entry.MechanismIn(plan), Members(line.To), Members(line.From)),
                _ => new(entry, entry.MechanismIn(plan), Members(line.From), null),
            },
        ];

        bool[] Members(IReadOnlyList<string> names)
        {
            if (!sets.TryGetValue(names, out var members))
            {
                sets[names] = members = new bool[numbers.Count];
                foreach (var name in names)
                {
                    members[numbers[name]] = true;
                }
            }

            return members;
        }
    }

    /// <summary>The mechanism; null if only a channel can tell who the prover is.</summary>
    public PlanMechanism? Find(int prover, int checker) => RuleFor(prover, checker)?.Mechanism;

    /// <summary>The pairs that need a connection key. A pair may occur more than once.</summary>
    public IEnumerable<(int Prover, int Checker)> ConnectionKeys() =>
        from rule in rules
        where rule.IsConnectionKey
        from prover in Numbers(rule.Provers)
        where !Array.Exists(rules, other => ServesAll(other, prover, rule.Checkers))
        from checker in Numbers(rule.Checkers!)
        where checker != prover && RuleFor(prover, checker) is { IsConnectionKey: true }
        select (prover, checker);

    private static IEnumerable<int> Numbers(bool[] members) =>
        Enumerable.Range(0, members.Length).Where(i => members[i]);

    // Spares the visit to every pair of a line that has keys of its own.
    private static bool ServesAll(Rule rule, int prover, bool[]? checkers) =>
        !rule.IsConnectionKey && rule.Provers[prover] && (rule.Checkers is null || rule.Checkers == checkers);

    private Rule? RuleFor(int prover, int checker) =>
        Array.Find(rules, rule =>
            rule.Provers[prover]
            && rule.Checkers?[checker] != false
            && !(rule.IsConnectionKey && IsServedByChannel(rule, prover, checker))
        );

    // TLS authenticates both ends of a handshake. But an issuer needs a key anyway, to answer for citations that are relayed.
    private bool IsServedByChannel(Rule rule, int prover, int checker) =>
        rule.Entry.Direction == TrustDirection.Backward && (HasChannel(prover, checker) || HasChannel(checker, prover));

    private bool HasChannel(int from, int to) =>
        Array.Exists(channels, channel => channel.From[from] && channel.To[to]);

    private sealed record Rule(PlanTrust Entry, PlanMechanism Mechanism, bool[] Provers, bool[]? Checkers)
    {
        public bool IsConnectionKey => Entry.Mechanism is null;
    }
}
