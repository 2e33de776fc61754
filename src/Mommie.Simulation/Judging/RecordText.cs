using Mommie.Runtime;
using Mommie.Runtime.Nodes.Links;
using Mommie.Runtime.Wire;

namespace Mommie.Simulation;

/// <summary>Records of one type, as bytes and as the language writes them.</summary>
internal abstract class RecordText
{
    /// <summary>The name of the type's LINK; null if it is on none.</summary>
    internal string? Link { get; private init; }

    /// <summary>Whether the type is on a LINK, so that its bytes end with a sequence number.</summary>
    internal bool IsMessage => Link is not null;

    /// <summary>For a type whose format is known.</summary>
    internal static RecordText Of<TRecord>(Format<TRecord> format, PrincipalTable principals)
        where TRecord : class, IRecord =>
        new Typed<TRecord>(format, principals) { Link = (format as MessageFormat<TRecord>)?.Link };

    /// <summary>The text of a record.</summary>
    internal abstract string? Show(ReadOnlySpan<byte> bytes);

    /// <summary>The canonical bytes of a record; null where the text is none.</summary>
    internal abstract byte[]? TryParse(string text);

    private sealed class Typed<TRecord>(Format<TRecord> format, PrincipalTable principals) : RecordText
        where TRecord : class, IRecord
    {
        private readonly WireWriter writer = new(principals);

        internal override string? Show(ReadOnlySpan<byte> bytes) =>
            format.TryReadWhole(bytes, principals, out var record, out _) ? Runtime.Show.Text(record) : null;

        internal override byte[]? TryParse(string text)
        {
            if (!format.TryParseWhole(text, out var record, out _))
            {
                return null;
            }

            try
            {
                return writer.CopyOf(format, record);
            }
            catch (SpecificationException)
            {
                return null;
            }
        }
    }
}
