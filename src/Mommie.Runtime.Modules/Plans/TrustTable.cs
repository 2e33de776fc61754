namespace Mommie.Runtime.Modules.Plans;

/// <summary>
/// Which lines a node trusts for what. The prover computes the table, and a plan carries it if it matters. It does not if only
/// the two ends of a line hold its keys and every pair can connect: any choice is sound then, and earlier releases can read the plan.
/// </summary>
internal static class TrustTable
{
    /// <summary>The plan's table, or else the one that earlier releases implied.</summary>
    public static IReadOnlyList<PlanTrust> Of(Plan plan) => plan.Trust ?? Implied(plan);

    /// <summary>Gives a new plan the prover's table, if it needs one.</summary>
    public static Plan Attach(Plan plan, IReadOnlyList<PlanTrust> table)
    {
        var withTable = plan with { Trust = table };
        return HasThirdParties(plan) || new HandshakeRules(withTable).ConnectionKeys().Any() ? withTable : plan;
    }

    /// <summary>The table of a revision. An epoch's keys are fixed, so a table that is added later has no connection keys.</summary>
    public static IReadOnlyList<PlanTrust>? Revise(Plan current, Plan proposed) =>
        current.Trust
        ?? (HasThirdParties(current) ? proposed.Trust?.Where(entry => entry.Mechanism is not null).ToList() : null);

    /// <summary>Whether the plan's proof predates the obligations about handshakes and attestations, and may fail them.</summary>
    public static bool HasOutdatedProof(Plan plan) =>
        plan is { Trust: null, Verdict: "proved" } && HasThirdParties(plan);

    /// <summary>The table that nodes use for a plan without one.</summary>
    public static List<PlanTrust> Implied(Plan plan)
    {
        return
        [
            .. Entries(TrustPurpose.Handshake, TrustDirection.Forward, m =>
                m.Keys is not (PlanKeys.Channel or PlanKeys.Attested)
            ),
            .. Entries(TrustPurpose.Handshake, TrustDirection.Backward, m => m.Keys is PlanKeys.Pair or PlanKeys.Group),
            .. Entries(
                TrustPurpose.Handshake,
                TrustDirection.Anyone,
                m => m.Keys is PlanKeys.Issuer,
                inBothSections: true
            ),
            .. Entries(TrustPurpose.Evidence, TrustDirection.Forward, m =>
                m.Keys is PlanKeys.Group or PlanKeys.Issuer or PlanKeys.Attested
            ),
            .. Entries(
                TrustPurpose.Echo,
                TrustDirection.Forward,
                m => m is { Keys: PlanKeys.Attested, Group.Count: > 1 },
                inBothSections: true
            ),
        ];

        IEnumerable<PlanTrust> Entries(
            TrustPurpose purpose,
            TrustDirection direction,
            Func<PlanMechanism, bool> isTrusted,
            bool inBothSections = false
        ) =>
            from isNonRepudiation in (bool[])(inBothSections ? [false, true] : [false])
            from line in (isNonRepudiation ? plan.NonRepudiation : plan.Authentication).Index()
            from mechanism in line.Item.Mechanisms.Index()
            where isTrusted(mechanism.Item)
            select new PlanTrust(purpose, isNonRepudiation, line.Index, mechanism.Index, direction);
    }

    private static bool HasThirdParties(Plan plan) =>
        plan
            .Authentication.Concat(plan.NonRepudiation)
            .SelectMany(line => line.Mechanisms)
            .Any(mechanism => mechanism.Keys is PlanKeys.Group or PlanKeys.Verifier or PlanKeys.Attested);
}
