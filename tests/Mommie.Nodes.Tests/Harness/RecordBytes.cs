using Mommie.Runtime;
using Mommie.Runtime.Wire;

namespace Mommie.Nodes.Tests;

/// <summary>How the records of one type are written.</summary>
internal abstract class RecordBytes
{
    internal static RecordBytes Of(object format, WireWriter writer) =>
        (RecordBytes)
            Activator.CreateInstance(
                typeof(Typed<>).MakeGenericType(format.GetType().BaseType!.GetGenericArguments()[0]),
                format,
                writer
            )!;

    /// <summary>Whether the type is on a LINK. In a statement, a sequence number then follows these bytes.</summary>
    internal abstract bool IsMessage { get; }

    internal abstract object Read(ReadOnlyMemory<byte> bytes);

    /// <summary>The bytes; null for a value that no reader would take.</summary>
    internal abstract byte[]? Write(object record);

    /// <summary>The bytes of a record as the language writes it; null where the text is none.</summary>
    internal abstract byte[]? TryParse(string text);

    private sealed class Typed<T>(Format<T> format, WireWriter writer) : RecordBytes
        where T : notnull
    {
        internal override bool IsMessage => typeof(T).IsAssignableTo(typeof(IMessage));

        internal override object Read(ReadOnlyMemory<byte> bytes) =>
            format.TryReadWhole(bytes.Span, writer.Principals, out var value, out var error)
                ? value
                : throw new ArgumentException(error.ToString());

        internal override byte[]? Write(object record)
        {
            try
            {
                return writer.CopyOf(format, (T)record);
            }
            catch (SpecificationException)
            {
                return null;
            }
        }

        internal override byte[]? TryParse(string text) =>
            format.TryParseWhole(text, out var value, out _) ? writer.CopyOf(format, value) : null;
    }
}
