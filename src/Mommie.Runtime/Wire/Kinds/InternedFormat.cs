using System.Diagnostics.CodeAnalysis;

namespace Mommie.Runtime.Wire.Kinds;

/// <summary>
/// A record that is published by itself and also inside others. A node that holds it neither decodes nor encodes it again.
/// No encoding is a prefix of another, so bytes that begin with a known encoding are that record.
/// </summary>
internal sealed class InternedFormat<T>(int recordType, Format<T> plain) : Format<T>
    where T : class
{
    public override void Write(WireWriter writer, T value)
    {
        // A logged call encodes chunked values differently from a statement.
        if (
            writer is { Interned: { } interned, InlinesValues: false }
            && interned.EncodingOf(recordType, value) is { IsEmpty: false } bytes
        )
        {
            writer.WriteBytes(bytes);
        }
        else
        {
            plain.Write(writer, value);
        }
    }

    public override bool TryRead(ref WireReader reader, [MaybeNullWhen(false)] out T value)
    {
        if (reader.Interned?.FindAtStart(recordType, reader.Rest, out var length) is T known)
        {
            value = known;
            return reader.TryReadBytes(length, out _);
        }

        return plain.TryRead(ref reader, out value);
    }

    public override bool TrySkip(ref WireReader reader, int fields) => plain.TrySkip(ref reader, fields);

    public override bool TryParse(ref ValueText text, [MaybeNullWhen(false)] out T value) =>
        plain.TryParse(ref text, out value);
}
