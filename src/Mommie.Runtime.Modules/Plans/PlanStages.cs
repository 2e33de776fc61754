using System.Text.Json.Serialization;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Modules.Plans;

/// <summary>How statements travel: one stage after the other, and at last to every verifier that has not got them.</summary>
/// <param name="Record">The record type that it is about; null for all.</param>
/// <param name="From">The issuers.</param>
/// <param name="To">The verifiers.</param>
/// <param name="Stages">The stages.</param>
public sealed record PlanDissemination(
    string? Record,
    IReadOnlyList<string> From,
    IReadOnlyList<string> To,
    IReadOnlyList<PlanStage> Stages
)
{
    /// <summary>Whether delivery stops when the publisher's UNTIL holds. Older runtimes refuse a plan that has it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Until { get; init; }
}

/// <summary>A stage of dissemination.</summary>
/// <param name="Kind">What happens in it.</param>
/// <param name="Time">After how many microseconds the next one begins.</param>
/// <param name="Holders">
/// Who relays (<see cref="PlanStageKind.Relay"/>) or is asked (<see cref="PlanStageKind.Pull"/>, empty for the issuer), by the
/// role of the publisher; the empty name stands for all roles.
/// </param>
/// <param name="Sizes">For <see cref="PlanStageKind.Quorum"/>: how many verifiers are served first, by record type.</param>
public sealed record PlanStage(
    PlanStageKind Kind,
    long Time,
    IReadOnlyDictionary<string, Computation> Holders,
    IReadOnlyDictionary<string, long> Sizes
);

/// <summary>What happens in a stage of dissemination.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<PlanStageKind>))]
public enum PlanStageKind
{
    /// <summary>The issuer sends to one principal, which passes on to every verifier.</summary>
    Relay,

    /// <summary>As many verifiers are served as the publisher waits for.</summary>
    Quorum,

    /// <summary>The issuer sends to every verifier, and each that accepts passes on to all others, once.</summary>
    Flood,

    /// <summary>The issuer announces the statement by its hash, and a verifier that misses it asks for it.</summary>
    Pull,
}

/// <summary>Batches of statements that one principal sends to another.</summary>
/// <param name="Record">The record type that it is about; null for all.</param>
/// <param name="From">The issuers.</param>
/// <param name="To">The verifiers.</param>
/// <param name="Count">How many statements fill a batch.</param>
/// <param name="Delay">After how many microseconds it is sealed in any case; null where only a full one is.</param>
public sealed record PlanBatching(
    string? Record,
    IReadOnlyList<string> From,
    IReadOnlyList<string> To,
    long Count,
    long? Delay
);

/// <summary>A field that is sent as its hash.</summary>
/// <param name="Record">The record type.</param>
/// <param name="Field">The place of the field in it, from 0.</param>
/// <param name="Content">The record type of the field; null for another type.</param>
/// <param name="Hash">The hash function: <c>SHA-256</c>.</param>
public sealed record PlanDigest(string Record, int Field, string? Content, string Hash);
