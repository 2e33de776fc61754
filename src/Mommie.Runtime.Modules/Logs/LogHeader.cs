using System.Security.Cryptography;
using System.Text;
using Mommie.Runtime.Modules.Tokens.Texts;

namespace Mommie.Runtime.Modules.Logs;

/// <summary>What a log begins with.</summary>
/// <param name="Owner">Whose it is.</param>
/// <param name="Incarnation">Names the memory.</param>
/// <param name="Mark">
/// Stands before each group. Nobody else knows it: nothing that others send, and the log keeps, can look like the beginning
/// of a group.
/// </param>
internal sealed record LogHeader(LogOwner Owner, Guid Incarnation, byte[] Mark)
{
    public const int MarkSize = 8;

    // The byte after the magic is the file version.
    private const byte PlainVersion = 1;
    private const byte SnapshotVersion = 2;

    private static ReadOnlySpan<byte> Magic => "MOMMIE\0"u8;

    private const int GuidSize = 16;

    /// <summary>How long a header is at most.</summary>
    public const int MostBytes = 4096;

    /// <summary>Whether the first group is a snapshot, without which the file is invalid.</summary>
    public bool HasSnapshot { get; init; }

    /// <summary>The header as bytes; the last ones are their checksum.</summary>
    public byte[] ToBytes()
    {
        var writer = new ByteWriter();
        writer.Bytes(Magic);
        writer.Bytes([HasSnapshot ? SnapshotVersion : PlainVersion]);
        writer.Bytes(Mark);
        writer.Bytes(Incarnation.ToByteArray());
        foreach (var text in (string[])[Owner.Program, Owner.Deployment, Owner.Epoch, Owner.Principal])
        {
            var bytes = Encoding.UTF8.GetBytes(text);
            writer.Short(bytes.Length);
            writer.Bytes(bytes);
        }

        writer.Bytes(Check(writer.Written));
        return writer.Written.ToArray();
    }

    /// <summary>Reads a header.</summary>
    /// <param name="bytes">The beginning of the log.</param>
    /// <param name="length">How much of it is the header.</param>
    /// <returns>The header; null where there is none whole.</returns>
    public static LogHeader? Read(ReadOnlySpan<byte> bytes, out int length)
    {
        length = 0;
        var reader = new ByteReader(bytes);
        if (
            !reader.Bytes(Magic.Length, out var magic)
            || !magic.SequenceEqual(Magic)
            || !reader.Bytes(1, out var version)
            || version[0] is not (PlainVersion or SnapshotVersion)
            || !reader.Bytes(MarkSize, out var mark)
            || !reader.Bytes(GuidSize, out var incarnation)
        )
        {
            return null;
        }

        var texts = new string[4];
        for (var i = 0; i < texts.Length; i++)
        {
            if (!reader.Short(out var count) || !reader.Bytes(count, out var text))
            {
                return null;
            }

            texts[i] = Encoding.UTF8.GetString(text);
        }

        var end = reader.Position;
        if (!reader.Bytes(LogGroup.CheckSize, out var check) || !check.SequenceEqual(Check(bytes[..end])))
        {
            return null;
        }

        length = reader.Position;
        return new(new(texts[0], texts[1], texts[2], texts[3]), new(incarnation), mark.ToArray())
        {
            HasSnapshot = version[0] == SnapshotVersion,
        };
    }

    /// <summary>The version of a file that only a later runtime reads; null for any other file.</summary>
    public static int? NewerVersion(ReadOnlySpan<byte> bytes)
    {
        var at = Magic.Length;
        if (bytes.Length <= at || !bytes.StartsWith(Magic) || bytes[at] <= SnapshotVersion)
        {
            return null;
        }

        return bytes[at];
    }

    private static ReadOnlySpan<byte> Check(ReadOnlySpan<byte> bytes) =>
        SHA256.HashData(bytes).AsSpan(0, LogGroup.CheckSize);
}
