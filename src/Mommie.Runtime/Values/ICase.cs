using System.ComponentModel;

namespace Mommie.Runtime;

/// <summary>A value of an ENUM whose cases have fields. Emitted code implements this; equality is by content.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ICase
{
    /// <summary>The zero-based position of the case in its ENUM.</summary>
    int Index { get; }

    /// <summary>The name of the case as the program writes it.</summary>
    string Label { get; }

    /// <summary>The names of its fields as the program writes them.</summary>
    IReadOnlyList<string> FieldNames => [];

    /// <summary>The values of its fields in the order of the declaration.</summary>
    IReadOnlyList<object?> FieldValues => [];
}
