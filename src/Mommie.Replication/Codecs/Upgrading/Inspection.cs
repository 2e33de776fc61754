namespace Mommie.Replication.Codecs;

/// <summary>What one replica expects of a step to another service format or application version.</summary>
/// <param name="Obstacles">What the step would break, each with its fix.</param>
/// <param name="Notes">What it changes otherwise.</param>
/// <param name="Statics">The replica's entries for the <see cref="StaticTable"/>; for a version, the static objects that must be equal at all members.</param>
internal sealed record Inspection(
    IReadOnlyList<string> Obstacles,
    IReadOnlyList<string> Notes,
    IReadOnlyDictionary<string, string> Statics
);
