using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens.Mechanisms;

namespace Mommie.Runtime.Modules.Tokens.Lines;

/// <summary>A mechanism as a plan uses it: codes of two groups are two schemes.</summary>
/// <param name="Number">Its number, the same at every node of the deployment.</param>
/// <param name="Mechanism">The mechanism.</param>
/// <param name="Group">For a group's key: the names of its holders, in the order of the principals.</param>
/// <param name="Holders">For a group's key: by principal, whether it is a holder.</param>
/// <param name="Attesters">For what others attest: who they are.</param>
/// <param name="Liars">For what others attest: how many of them may lie.</param>
internal sealed record Scheme(
    int Number,
    Mechanism Mechanism,
    IReadOnlyList<string>? Group,
    bool[] Holders,
    IReadOnlySet<int> Attesters,
    int Liars
)
{
    /// <summary>Stands in a line for the channel, which makes no tokens.</summary>
    public const int Channel = -1;

    /// <summary>Whether others than the one whom a token was made for can check it.</summary>
    public bool IsShown => Mechanism.Keys is not (PlanKeys.Pair or PlanKeys.Verifier);

    /// <summary>Whether others attest what was said: there is no token then.</summary>
    public bool IsAttested => Mechanism.Keys == PlanKeys.Attested;

    /// <summary>Whether tokens are signatures, which cost much to make or to check.</summary>
    public bool IsSignature => Mechanism.Keys == PlanKeys.Issuer;

    /// <summary>Whether tokens are MACs under a key that a group shares.</summary>
    public bool IsGroup => Mechanism.Keys == PlanKeys.Group;

    /// <summary>Whether a line's mechanism is this scheme.</summary>
    public bool Is(PlanMechanism use) => Mechanism.Name == use.Name && (Group ?? []).SequenceEqual(use.Group ?? []);

    /// <summary>Whether a principal has the key to check a token with.</summary>
    /// <param name="principal">The principal.</param>
    /// <param name="isReceiver">Whether it is one that the token was made for.</param>
    /// <returns>Whether it can check it.</returns>
    public bool CanCheck(int principal, bool isReceiver) =>
        Mechanism.Keys switch
        {
            PlanKeys.Pair or PlanKeys.Verifier => isReceiver,
            PlanKeys.Group => Holders[principal],
            PlanKeys.Issuer or PlanKeys.Attested => true,
            _ => false,
        };
}
