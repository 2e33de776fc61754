namespace Mommie.Replication;

/// <summary>
/// Lets commands set the private fields of a library's type, or hold a comparer class that has state. A caller can give those fields
/// any values, so allow only types for which that is harmless. Needs service format 5.
/// </summary>
/// <param name="type">The type, or its generic definition. The types of its fields are included, if the same assembly has them.</param>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
public sealed class AllowInCommandsAttribute(Type type) : Attribute
{
    /// <summary>The allowed type.</summary>
    public Type Type => type;

    /// <summary>Whether every other type of its assembly is allowed too.</summary>
    public bool WholeAssembly { get; set; }

    /// <summary>The first application version to which this attribute applies.</summary>
    public int AddedIn { get; set; } = 1;
}
