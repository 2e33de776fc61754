namespace Mommie.Runtime.Modules.Plans;

/// <summary>A TYPE whose large values are sent as Merkle roots and chunks.</summary>
/// <param name="Type">The name of the TYPE.</param>
/// <param name="Hash">The hash function: <c>SHA-256</c>.</param>
/// <param name="Computed">Whether an EXTERN returns its values, so that the nodes of a role are likely to compute the same ones.</param>
public sealed record PlanChunking(string Type, string Hash, bool Computed);
