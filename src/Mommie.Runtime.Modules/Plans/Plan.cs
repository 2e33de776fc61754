using System.Text.Json.Serialization;

namespace Mommie.Runtime.Modules.Plans;

/// <summary>
/// A deployment as nodes read it: resolved against its program, every name replaced by the principals it stands for.
/// <c>mommie keys</c> writes it into the directory of each principal.
/// </summary>
public sealed record Plan
{
    /// <summary>The number of the format; 1.</summary>
    public required int Format { get; init; }

    /// <summary>The name of the program.</summary>
    public required string Program { get; init; }

    /// <summary>The hash of the program's text without comments and layout, as in the generated code.</summary>
    public required string ProgramHash { get; init; }

    /// <summary>The name of the deployment.</summary>
    public required string Deployment { get; init; }

    /// <summary>A hash of everything else in this plan but the epoch and addresses, as it was at revision 0.</summary>
    public required string DeploymentHash { get; init; }

    /// <summary>Names the set of keys: tokens of another epoch are refused.</summary>
    public required string Epoch { get; init; }

    /// <summary><c>proved</c>, <c>refuted</c> or <c>undecided</c>.</summary>
    public required string Verdict { get; init; }

    /// <summary>Every principal; the number of one is its index.</summary>
    public required IReadOnlyList<PlanPrincipal> Principals { get; init; }

    /// <summary>Every role of the program with its members, in the order of ORDER.</summary>
    public required IReadOnlyList<PlanRole> Roles { get; init; }

    /// <summary>By name: the value of each constant as the language writes it.</summary>
    public required IReadOnlyDictionary<string, string> Constants { get; init; }

    /// <summary>By name: each DURATION in microseconds.</summary>
    public required IReadOnlyDictionary<string, long> Timeouts { get; init; }

    /// <summary>What the program's deadlines rely on. Null: it has none, and orders no DURATIONs.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal PlanClocks? Clocks { get; init; }

    /// <summary>
    /// Whether patterns over several types match the statements themselves. False: the program has none, or its nodes send
    /// companions, as under every plan of release 0.5.0.
    /// </summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool Views { get; init; }

    /// <summary>Authenticated channels.</summary>
    public required IReadOnlyList<PlanChannel> Channels { get; init; }

    /// <summary>What convinces a verifier (<see cref="PlanLine.To"/>); the first line that matches counts.</summary>
    public required IReadOnlyList<PlanLine> Authentication { get; init; }

    /// <summary>What convinces an auditor (<see cref="PlanLine.To"/>); the first line that matches counts.</summary>
    public required IReadOnlyList<PlanLine> NonRepudiation { get; init; }

    /// <summary>By which stages statements travel; the first line that matches counts. Null: to every verifier at once.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<PlanDissemination>? Dissemination { get; init; }

    /// <summary>What is sealed in batches; the first line that matches counts. Null: nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<PlanBatching>? Batching { get; init; }

    /// <summary>Fields that are sent as their hash. Null: none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<PlanDigest>? Digests { get; init; }

    /// <summary>TYPEs whose large values are sent as Merkle roots and chunks. Null: none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<PlanChunking>? Chunking { get; init; }

    /// <summary>The SHA-256, in hexadecimal, of the backup that the application starts from. Null: it starts empty.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Backup { get; init; }

    /// <summary>The format of Mommie.Replication in which the service starts. Null: format 1, or another application.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal int? ServiceFormat { get; init; }

    /// <summary>Overrides of the host's limits by name, in bytes, microseconds or items. Null: none.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyDictionary<string, long>? Limits { get; init; }

    /// <summary>Which lines nodes trust for what. Null: as <see cref="TrustTable.Implied"/> says.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyList<PlanTrust>? Trust { get; init; }

    /// <summary>Null until the first <c>mommie keys --update</c>.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal PlanRevision? Revision { get; init; }
}

/// <summary>A principal of a plan.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Role">The type of the role whose NODE it runs or whose member it is; null for a trusted party.</param>
/// <param name="Address">Host and port at which it listens; null for one that only connects.</param>
public sealed record PlanPrincipal(string Name, string? Role, string? Address);

/// <summary>A role of a plan.</summary>
/// <param name="Name">The name of its type.</param>
/// <param name="Set">The name of its set.</param>
/// <param name="Members">Its members, in the order of ORDER.</param>
public sealed record PlanRole(string Name, string Set, IReadOnlyList<string> Members);

/// <summary>A channel that authenticates each of <paramref name="From"/> to each of <paramref name="To"/>.</summary>
/// <param name="Kind"><c>TLS</c> or <c>VPN</c>.</param>
/// <param name="From">Who is authenticated.</param>
/// <param name="To">To whom.</param>
public sealed record PlanChannel(string Kind, IReadOnlyList<string> From, IReadOnlyList<string> To);

/// <summary>A line of a section whose first matching line counts.</summary>
/// <param name="Record">The record type that it is about; null for all.</param>
/// <param name="From">The issuers.</param>
/// <param name="To">The verifiers or auditors.</param>
/// <param name="Anyone">Whether the line concerns the auditor ANYONE (<c>*</c>).</param>
/// <param name="Mechanisms">Alternatives: the issuer uses the first, a receiver accepts any.</param>
/// <param name="Text">The line as the deployment writes it.</param>
public sealed record PlanLine(
    string? Record,
    IReadOnlyList<string> From,
    IReadOnlyList<string> To,
    bool Anyone,
    IReadOnlyList<PlanMechanism> Mechanisms,
    string Text
);

/// <summary>A mechanism of a line.</summary>
/// <param name="Name">As the deployment names it: <c>HMAC-SHA256</c>.</param>
/// <param name="Keys">Whose keys make and check its tokens.</param>
/// <param name="Group">
/// For <see cref="PlanKeys.Group"/>: everybody who holds the key; for <see cref="PlanKeys.Attested"/>: everybody who attests.
/// Both are in the order of the principals.
/// </param>
/// <param name="Liars">For <see cref="PlanKeys.Attested"/>: how many of them may lie.</param>
public sealed record PlanMechanism(
    string Name,
    PlanKeys Keys,
    IReadOnlyList<string>? Group,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Liars = null
)
{
    /// <summary>
    /// The parts of the payload that tokens fix, where the deployment describes the mechanism itself: such tokens are for
    /// simulations. Null for a mechanism of the catalogue, whose tokens fix all of it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Covers { get; init; }

    /// <summary>The class that makes the tokens of a mechanism that the deployment describes itself; null for others.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Class { get; init; }
}

/// <summary>Whose keys a mechanism uses.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<PlanKeys>))]
public enum PlanKeys
{
    /// <summary>None: what arrives on the channel was said by its other end.</summary>
    Channel,

    /// <summary>One secret key for each pair of principals.</summary>
    Pair,

    /// <summary>One secret key for all that the line names.</summary>
    Group,

    /// <summary>A private key of the issuer, and a public one that everybody has.</summary>
    Issuer,

    /// <summary>None: a group says that the issuer said it.</summary>
    Attested,

    /// <summary>One secret key for each verifier, which everybody holds who says something to it: for simulations.</summary>
    Verifier,
}
