using System.ComponentModel;

namespace Mommie.Runtime.Monitoring;

/// <summary>What a generated monitor knows of its program and of one run's constants.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class MonitoredProgram
{
    /// <summary>The program's file and then those that it imports, each with its relative path.</summary>
    public required IReadOnlyList<(string Path, string[] Lines)> Files { get; init; }

    /// <summary>Every name of a known deviation.</summary>
    public required IReadOnlyList<string> Deviations { get; init; }

    /// <summary>The names of each record's fields, and of each enumeration's members.</summary>
    public required IReadOnlyDictionary<Type, string[]> Parts { get; init; }

    /// <summary>The TYPEs, each with its class.</summary>
    public required IReadOnlyList<(string Name, Type Class)> Types { get; init; }

    /// <summary>Each role's set, its members, and whether the role has a NODE.</summary>
    public required IReadOnlyList<(string Set, ValueSet<Principal> Members, bool HasNode)> Roles { get; init; }

    /// <summary>The constants with their values.</summary>
    public required IReadOnlyList<(string Name, object Value)> Constants { get; init; }
}
