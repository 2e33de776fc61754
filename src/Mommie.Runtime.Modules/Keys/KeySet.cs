using System.Security.Cryptography;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens.Mechanisms;

namespace Mommie.Runtime.Modules.Keys;

/// <summary>All keys of a deployment, new and random: for a simulation, a test, or to be written into directories.</summary>
public sealed class KeySet
{
    private readonly IReadOnlyDictionary<string, KeyMaterial> keys;
    private readonly SortedDictionary<string, PlannedKey> planned;

    private KeySet(SortedDictionary<string, PlannedKey> planned, Func<Mechanism, KeyMaterial> make)
    {
        this.planned = planned;
        keys = planned.ToDictionary(k => k.Key, k => make(k.Value.Mechanism));
    }

    /// <summary>Makes the keys that a plan needs.</summary>
    /// <param name="plan">The plan.</param>
    /// <returns>The keys.</returns>
    /// <exception cref="ArgumentException">The plan has a problem (<see cref="PlanCheck.Problem"/>).</exception>
    public static KeySet Create(Plan plan) =>
        plan
            .Authentication.Concat(plan.NonRepudiation)
            .SelectMany(l => l.Mechanisms)
            .FirstOrDefault(m => m.Covers is not null)
            is { } described
            ? throw new ArgumentException(
                $"{described.Name} is only described by the deployment and has no implementation, so only simulated nodes can use it",
                nameof(plan)
            )
            : Create(plan, mechanism => mechanism.NewKey());

    /// <summary>
    /// The same for nodes that all run in this process: a signature is a code that only its issuer can make, and takes a hundredth
    /// of the time.
    /// </summary>
    internal static KeySet Simulate(Plan plan) =>
        Create(plan, mechanism =>
            mechanism.Keys == PlanKeys.Issuer
                ? new KeyMaterial([], []) { Simulated = RandomNumberGenerator.GetBytes(SimulatedKey.Size) }
                : mechanism.NewKey()
        );

    /// <summary>What one principal holds.</summary>
    /// <param name="principal">Its name.</param>
    /// <returns>Its secrets and all public keys.</returns>
    public KeyRing Of(string principal) => new(Held(principal).ToDictionary(k => k.Key.Name, k => k.Material));

    private static KeySet Create(Plan plan, Func<Mechanism, KeyMaterial> make) =>
        PlanCheck.Problem(plan) is { } problem
            ? throw new ArgumentException(problem, nameof(plan))
            : new(PlannedKey.Of(plan), make);

    internal IEnumerable<(PlannedKey Key, KeyMaterial Material)> Held(string principal)
    {
        foreach (var (name, key) in planned)
        {
            if (key.Holders.Contains(principal))
            {
                yield return (key, keys[name]);
            }
            else if (keys[name].Public is not null)
            {
                yield return (key, keys[name] with { Secret = null });
            }
        }
    }
}
