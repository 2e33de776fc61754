namespace Mommie.Runtime.Wire;

/// <summary>Records that a node has decoded lately, with their encodings.</summary>
internal interface IInternedRecords
{
    /// <summary>The record whose encoding the bytes begin with; null if it is not known.</summary>
    object? FindAtStart(int recordType, ReadOnlySpan<byte> bytes, out int length);

    /// <summary>The bytes from which this very object was decoded; empty if they are not known.</summary>
    ReadOnlySpan<byte> EncodingOf(int recordType, object record);
}
