namespace Mommie.Replication;

/// <summary>
/// Gives the application versions in which a member, subclass, enum value, static object or JSON converter exists. In any other
/// version the codec behaves like a build without it, so old and new replicas agree during a rolling upgrade.
/// </summary>
/// <example><code>public sealed record Profile(string Name, [property: Versioned(RemovedIn = 2)] string? Fax = null);</code></example>
[AttributeUsage(
    AttributeTargets.Field
        | AttributeTargets.Property
        | AttributeTargets.Class
        | AttributeTargets.Struct
        | AttributeTargets.Enum,
    Inherited = false
)]
public sealed class VersionedAttribute : Attribute
{
    /// <summary>The first version that has it.</summary>
    public int AddedIn { get; set; } = 1;

    /// <summary>The first version that no longer has it. The switch to that version deletes a member's stored values.</summary>
    public int RemovedIn { get; set; } = int.MaxValue;

    /// <summary>
    /// For an added member, the name of a method or computed property of the same type that returns its first value. It runs on every
    /// stored object at the switch, while the members that this version removes still have their values, and on an older caller's commands.
    /// </summary>
    public string? From { get; set; }

    /// <summary>The first version that uses the <c>[JsonConverter]</c> of this member or type.</summary>
    public int ConverterAddedIn { get; set; } = 1;

    /// <summary>The first version that no longer uses that converter.</summary>
    public int ConverterRemovedIn { get; set; } = int.MaxValue;
}
