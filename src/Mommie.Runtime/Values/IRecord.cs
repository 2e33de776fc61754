namespace Mommie.Runtime;

/// <summary>A value of a RECORD type. Emitted code implements this; equality is by content.</summary>
public interface IRecord
{
    /// <summary>The name of the RECORD as the program writes it.</summary>
    string RecordName { get; }

    /// <summary>The values of the fields in the order of the declaration.</summary>
    IReadOnlyList<object?> FieldValues { get; }

    /// <summary>The names of the fields as the program writes them, for reports. Only code with assertions has them.</summary>
    IReadOnlyList<string> FieldNames => [];

    /// <summary>If the value is what a pattern sees of a record, and so has only some of its fields: that record's type.</summary>
    string? PartOf => null;
}
