using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Delivery.Digests;

/// <summary>
/// Sends the hash of a field in the place of the field, as [References] says. Tokens cover the whole statement: a receiver puts
/// the content back before it checks anything, and asks for the whole message where it has not got it.
/// </summary>
/// <remarks>
/// What travels: the kind of the frame; how many fields are left out; for each, where it stands (four bytes), the line of the
/// plan by which it is hashed (a byte) and its hash; then the frame without these fields.
/// </remarks>
internal sealed class FieldDigests
{
    /// <summary>Stands in simulations for hash functions with collisions: everybody finds some.</summary>
    public const string Broken = "broken";

    // What a hash takes beside its own bytes.
    private const int Frame = 5;

    // A frame names a line in one byte. The fields of further lines travel whole.
    private const int MaxLines = 256;

    private readonly Line[] lines;
    private readonly INodeCore core;
    private readonly Contents contents;
    private readonly HostLimits limits;

    /// <summary>Reads the lines of a plan.</summary>
    public FieldDigests(Plan plan, IReadOnlyList<string> recordTypes, INodeCore core, HostLimits limits)
    {
        var types = recordTypes.ToList();
        this.core = core;
        this.limits = limits;
        contents = new(limits.ContentBytes);
        lines =
        [
            .. (plan.Digests ?? [])
                .OrderBy(d => types.IndexOf(d.Record))
                .ThenBy(d => d.Field)
                .Take(MaxLines)
                .Select(d => new Line(
                    types.IndexOf(d.Record),
                    d.Field,
                    d.Content is null ? -1 : types.IndexOf(d.Content),
                    new HashAlgorithmName(d.Hash.Replace("SHA-", "SHA", StringComparison.Ordinal)),
                    d.Hash switch
                    {
                        Broken => 1,
                        "MD5" => MD5.HashSizeInBytes,
                        "SHA-1" => SHA1.HashSizeInBytes,
                        "SHA-384" => SHA384.HashSizeInBytes,
                        "SHA-512" => SHA512.HashSizeInBytes,
                        _ => SHA256.HashSizeInBytes,
                    }
                )),
        ];
    }

    /// <summary>Whether nothing is sent as its hash.</summary>
    public bool IsEmpty => lines.Length == 0;

    /// <summary>Remembers what a statement holds, since others may name it by its hash.</summary>
    public void Learn(WireStatement statement)
    {
        for (var i = 0; i < lines.Length; i++)
        {
            if (lines[i].Content == statement.RecordType)
            {
                Learn(i, statement.Record);
            }

            if (lines[i].RecordType == statement.RecordType)
            {
                Learn(i, core.Field(statement, lines[i].Field));
            }
        }
    }

    /// <summary>Puts hashes into the last frame that was written, in the place of fields.</summary>
    /// <param name="output">Where the frame stands.</param>
    /// <param name="start">Where it begins.</param>
    /// <param name="statements">What it holds, in its order.</param>
    public void Shorten(FrameBuffer output, int start, IEnumerable<WireStatement> statements)
    {
        var whole = output.Since(start).ToArray();
        var parts = Parts(whole, statements);
        if (parts.Count == 0)
        {
            return;
        }

        output.Undo(start);
        output.Begin(FrameKind.Digests);
        var head = output.GetSpan(3);
        head[0] = whole[0];
        BinaryPrimitives.WriteUInt16LittleEndian(head[1..], (ushort)parts.Count);
        output.Advance(3);
        foreach (var (at, length, line) in parts)
        {
            var entry = output.GetSpan(Frame + lines[line].HashSize);
            BinaryPrimitives.WriteInt32LittleEndian(entry, at);
            entry[4] = (byte)line;
            Hash(line, whole.AsSpan(at, length), entry[Frame..]);
            output.Advance(Frame + lines[line].HashSize);
        }

        var next = 1;
        foreach (var (at, length, _) in parts)
        {
            output.Write(whole.AsSpan(next..at));
            next = at + length;
        }

        output.Write(whole.AsSpan(next));
        output.End(start);
    }

    /// <summary>Puts the fields back.</summary>
    /// <param name="content">The content of the frame that came.</param>
    /// <param name="frame">The frame, with the byte for its kind; null where some content is not here.</param>
    /// <param name="statements">How many statements are in it.</param>
    /// <returns>Whether it was such a frame.</returns>
    public bool TryRestore(ReadOnlySpan<byte> content, out byte[]? frame, out int statements)
    {
        frame = null;
        statements = 0;
        if (content.Length < 3 || content[0] is not ((byte)FrameKind.Statement or (byte)FrameKind.Batch))
        {
            return false;
        }

        var whole = new ArrayBufferWriter<byte>(content.Length * 2);
        whole.Write(content[..1]);
        var count = BinaryPrimitives.ReadUInt16LittleEndian(content[1..]);
        var entries = content[3..];
        var rest = entries;
        for (var i = 0; i < count; i++)
        {
            if (rest.Length < Frame || rest[4] >= lines.Length || rest.Length < Frame + lines[rest[4]].HashSize)
            {
                return false;
            }

            rest = rest[(Frame + lines[rest[4]].HashSize)..];
        }

        var batch = (ushort)1;
        if (content[0] == (byte)FrameKind.Batch && !BinaryPrimitives.TryReadUInt16LittleEndian(rest, out batch))
        {
            return false;
        }

        statements = batch;

        for (var i = 0; i < count; i++)
        {
            var line = entries[4];
            var before = BinaryPrimitives.ReadInt32LittleEndian(entries) - whole.WrittenCount;
            if (before < 0 || before > rest.Length)
            {
                return false;
            }

            whole.Write(rest[..before]);
            rest = rest[before..];
            if (!contents.TryFind(KeyOf(line, entries.Slice(Frame, lines[line].HashSize)), out var field))
            {
                return true;
            }

            if (whole.WrittenCount + field.Length > limits.FrameBytes)
            {
                // A few hashes must not expand without limit: the sender has to transmit this one in full.
                return true;
            }

            whole.Write(field.Span);
            entries = entries[(Frame + lines[line].HashSize)..];
        }

        whole.Write(rest);
        frame = whole.WrittenSpan.ToArray();
        return true;
    }

    private void Learn(int line, ReadOnlyMemory<byte> content)
    {
        if (IsHashed(line, content))
        {
            Span<byte> hash = stackalloc byte[lines[line].HashSize];
            Hash(line, content.Span, hash);
            contents.Add(KeyOf(line, hash), content);
        }
    }

    // What is longer as a hash stays.
    private bool IsHashed(int line, ReadOnlyMemory<byte> field) =>
        field.Length > (limits.HashesShortFields ? Frame : lines[line].HashSize + Frame);

    // Where the fields stand in a frame.
    private List<(int At, int Length, int Line)> Parts(byte[] whole, IEnumerable<WireStatement> statements)
    {
        var parts = new List<(int, int, int)>();

        // Any occurrence of a field's bytes will do, except one that overlaps a batch's count. A receiver that lacks the content
        // refuses that many statements, and receipts go by position, so a wrong count would settle the wrong publications.
        var next = whole[0] == (byte)FrameKind.Batch ? 1 + sizeof(ushort) : 1;
        foreach (var statement in statements)
        {
            foreach (var i in Enumerable.Range(0, lines.Length).Where(i => lines[i].RecordType == statement.RecordType))
            {
                var field = core.Field(statement, lines[i].Field);
                var at = IsHashed(i, field) ? whole.AsSpan(next).IndexOf(field.Span) : -1;
                if (at >= 0 && parts.Count < ushort.MaxValue)
                {
                    parts.Add((next + at, field.Length, i));
                    next += at + field.Length;
                }
            }
        }

        return parts;
    }

    private void Hash(int line, ReadOnlySpan<byte> content, Span<byte> hash)
    {
        if (lines[line].Hash.Name == Broken)
        {
            hash[0] = (byte)(SHA256.HashData(content)[0] & 0xF);
        }
        else
        {
            CryptographicOperations.HashData(lines[line].Hash, content, hash);
        }
    }

    private static string KeyOf(int line, ReadOnlySpan<byte> hash) => $"{line}.{Convert.ToHexString(hash)}";

    private sealed record Line(int RecordType, int Field, int Content, HashAlgorithmName Hash, int HashSize);
}
