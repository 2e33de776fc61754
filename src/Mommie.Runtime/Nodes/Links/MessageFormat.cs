using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes.Links;

/// <summary>The sequence number that ends the bytes of a message. The record comes first, so its fields keep their offsets.</summary>
internal static class SequenceNumber
{
    internal const int Size = sizeof(long);

    /// <summary>No honest issuer gets this far, and arithmetic on smaller numbers cannot overflow.</summary>
    internal const long Limit = 1L << 62;

    internal static long Of(ReadOnlySpan<byte> message) => BinaryPrimitives.ReadInt64BigEndian(message[^Size..]);

    /// <summary>A copy of the message with another number.</summary>
    internal static byte[] With(ReadOnlySpan<byte> message, long number)
    {
        var bytes = message.ToArray();
        BinaryPrimitives.WriteInt64BigEndian(bytes.AsSpan(^Size), number);
        return bytes;
    }
}

/// <summary>The format of a linked type in statements. It writes the number 0, which <see cref="LinkEnd"/> replaces.</summary>
internal sealed class MessageFormat<T>(Format<T> record, string link, bool isOrdered) : Format<T>
    where T : notnull
{
    internal string Link => link;

    internal bool IsOrdered => isOrdered;

    public override void Write(WireWriter writer, T value)
    {
        record.Write(writer, value);
        writer.WriteBytes(stackalloc byte[SequenceNumber.Size]);
    }

    public override bool TryRead(ref WireReader reader, [MaybeNullWhen(false)] out T value) =>
        record.TryRead(ref reader, out value)
        && reader.TryReadBytes(SequenceNumber.Size, out var number)
        && (SequenceNumber.Of(number) is >= 0 and < SequenceNumber.Limit || reader.Fail("a sequence number"));

    public override bool TrySkip(ref WireReader reader, int fields) => record.TrySkip(ref reader, fields);

    public override bool TryParse(ref ValueText text, [MaybeNullWhen(false)] out T value) =>
        record.TryParse(ref text, out value);
}
