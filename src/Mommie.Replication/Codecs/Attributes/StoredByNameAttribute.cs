namespace Mommie.Replication;

/// <summary>
/// Says whether the object in a <c>static readonly</c> field is a constant, which is stored and sent by name. Any other object travels
/// with its contents. On a class, it applies to all static fields of that class. Needs service format 5.
/// </summary>
/// <param name="isConstant">False for an object that differs between processes or builds, such as a setting or a default.</param>
[AttributeUsage(AttributeTargets.Field | AttributeTargets.Property | AttributeTargets.Class, Inherited = false)]
public sealed class StoredByNameAttribute(bool isConstant = true) : Attribute
{
    /// <summary>Whether the object travels by name.</summary>
    public bool IsConstant => isConstant;

    /// <summary>The first application version to which this attribute applies.</summary>
    public int AddedIn { get; set; } = 1;
}
