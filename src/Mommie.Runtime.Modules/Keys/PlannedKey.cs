using System.Security.Cryptography;
using System.Text;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens.Mechanisms;

namespace Mommie.Runtime.Modules.Keys;

/// <summary>A key that a plan needs.</summary>
/// <param name="Name">Its name, the same for all who hold it; it is the name of its file, too.</param>
/// <param name="Mechanism">The mechanism.</param>
/// <param name="Holders">Who holds the secret, or the private part.</param>
internal sealed record PlannedKey(string Name, Mechanism Mechanism, IReadOnlyList<string> Holders)
{
    /// <summary>The name of the key of a pair.</summary>
    /// <param name="mechanism">The name of the mechanism.</param>
    /// <param name="one">One of the pair.</param>
    /// <param name="other">The other one.</param>
    /// <returns>The same name for both orders.</returns>
    public static string OfPair(string mechanism, string one, string other) =>
        string.CompareOrdinal(one, other) < 0 ? $"{mechanism}.{one}.{other}" : $"{mechanism}.{other}.{one}";

    /// <summary>The name of the key of a group.</summary>
    /// <param name="mechanism">The name of the mechanism.</param>
    /// <param name="group">Who holds it, in the order of the plan's principals.</param>
    /// <returns>A name that no other group has.</returns>
    public static string OfGroup(string mechanism, IReadOnlyList<string> group) =>
        $"{mechanism}.{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', group))))[..32]}";

    /// <summary>The name of the key of one principal.</summary>
    /// <param name="mechanism">The name of the mechanism.</param>
    /// <param name="issuer">Whose it is.</param>
    /// <returns>The name.</returns>
    public static string OfIssuer(string mechanism, string issuer) => $"{mechanism}.{issuer}";

    /// <summary>The keys that a plan needs, each once.</summary>
    /// <param name="plan">The plan, without a problem.</param>
    /// <returns>The keys by name.</returns>
    public static SortedDictionary<string, PlannedKey> Of(Plan plan)
    {
        var keys = new SortedDictionary<string, PlannedKey>(StringComparer.Ordinal);
        foreach (var line in plan.Authentication)
        {
            Add(keys, line, line.To);
        }

        // Codes of pairs are made for those who are sent the statement, whoever audits it.
        var all = plan.Principals.Select(p => p.Name).ToList();
        foreach (var line in plan.NonRepudiation)
        {
            Add(keys, line, all);
        }

        foreach (var (one, other) in plan.Trust is null ? [] : new HandshakeRules(plan).ConnectionKeys())
        {
            var (use, ends) = (PlanTrust.ConnectionKey, new[] { all[one], all[other] });
            var name = OfPair(use.Name, ends[0], ends[1]);
            keys.TryAdd(name, new(name, Mechanism.Of(use)!, ends));
        }

        return keys;
    }

    private static void Add(SortedDictionary<string, PlannedKey> keys, PlanLine line, IReadOnlyList<string> receivers)
    {
        foreach (var use in line.Mechanisms.Where(m => m.Keys != PlanKeys.Attested))
        {
            var mechanism = Mechanism.Of(use)!;
            var needed = use.Keys switch
            {
                PlanKeys.Pair => line.From.SelectMany(a =>
                    receivers.Where(b => b != a).Select(b => new PlannedKey(OfPair(use.Name, a, b), mechanism, [a, b]))
                ),
                PlanKeys.Group => [new(OfGroup(use.Name, use.Group!), mechanism, use.Group!)],
                PlanKeys.Verifier => receivers.Select(b => new PlannedKey(
                    OfIssuer(use.Name, b),
                    mechanism,
                    [b, .. line.From]
                )),
                PlanKeys.Issuer => line.From.Select(a => new PlannedKey(OfIssuer(use.Name, a), mechanism, [a])),
                _ => [],
            };
            foreach (var key in needed)
            {
                keys[key.Name] = keys.TryGetValue(key.Name, out var known)
                    ? key with
                    {
                        Holders = [.. known.Holders.Union(key.Holders)],
                    }
                    : key;
            }
        }
    }
}
