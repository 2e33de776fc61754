namespace Mommie.Runtime.Modules.Plans;

/// <summary>What a node relies on a mechanism for, beyond a verifier's or an auditor's own line.</summary>
internal enum TrustPurpose
{
    /// <summary>A peer proves its name with it. The first entry that matches counts.</summary>
    Handshake,

    /// <summary>An auditor without a line accepts it on the line to any verifier of the statement.</summary>
    Evidence,

    /// <summary>A member of the attesting set attests what more members attest than may be Byzantine.</summary>
    Echo,
}

/// <summary>Where a line names the principal that makes the token, and the one that checks it.</summary>
internal enum TrustDirection
{
    /// <summary>The maker is in <see cref="PlanLine.From"/>, the checker in <see cref="PlanLine.To"/>.</summary>
    Forward,

    /// <summary>The reverse.</summary>
    Backward,

    /// <summary>The maker is in <see cref="PlanLine.From"/>, and anyone checks.</summary>
    Anyone,
}

/// <summary>An entry of the table from which the prover has derived its obligations.</summary>
/// <param name="Purpose">What the mechanism is trusted for.</param>
/// <param name="IsNonRepudiation">Whether the line is in that section, rather than under [Authentication].</param>
/// <param name="Line">The index of the line.</param>
/// <param name="Mechanism">An index in its mechanisms; null for a connection key.</param>
/// <param name="Direction">Whom it applies to.</param>
internal sealed record PlanTrust(
    TrustPurpose Purpose,
    bool IsNonRepudiation,
    int Line,
    int? Mechanism,
    TrustDirection Direction
)
{
    /// <summary>The pairwise MAC that authenticates a connection for which no line has a key.</summary>
    public static PlanMechanism ConnectionKey { get; } = new("HMAC-SHA256", PlanKeys.Pair, null);

    public PlanLine LineIn(Plan plan) => SectionOf(plan)[Line];

    public PlanMechanism MechanismIn(Plan plan) =>
        Mechanism is { } index ? LineIn(plan).Mechanisms[index] : ConnectionKey;

    /// <summary>Whether the plan has its line and its mechanism.</summary>
    public bool Fits(Plan plan) =>
        (uint)Line < SectionOf(plan).Count && (Mechanism is null || (uint)Mechanism < LineIn(plan).Mechanisms.Count);

    private IReadOnlyList<PlanLine> SectionOf(Plan plan) =>
        IsNonRepudiation ? plan.NonRepudiation : plan.Authentication;
}
