using System.Buffers.Binary;
using Mommie.Replication.Codecs;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.State;

/// <summary>An encoded key and value. A page is a run of entries, sorted by key, each as two length-prefixed blocks.</summary>
internal readonly record struct PageEntry(ReadOnlyMemory<byte> Key, ReadOnlyMemory<byte> Value)
{
    private const int Prefix = sizeof(int);

    public int Size => Prefix + Key.Length + Prefix + Value.Length;

    public static PageEntry First(Page page) => Read(page.Bytes);

    public static PageEntry Read(ReadOnlyMemory<byte> bytes)
    {
        var cursor = new ByteCursor(bytes);
        return new(cursor.ReadBlock(), cursor.ReadBlock());
    }

    public static IEnumerable<PageEntry> All(ReadOnlyMemory<byte> page)
    {
        for (var rest = page; !rest.IsEmpty; )
        {
            var entry = Read(rest);
            rest = rest[entry.Size..];
            yield return entry;
        }
    }

    /// <exception cref="InvalidDataException">The page is malformed.</exception>
    public static int CountIn(ReadOnlySpan<byte> page)
    {
        var blocks = 0;
        for (; !page.IsEmpty || blocks % 2 == 1; blocks++)
        {
            page =
                BinaryPrimitives.TryReadUInt32LittleEndian(page, out var length) && length <= page.Length - Prefix
                    ? page[(Prefix + (int)length)..]
                    : throw new InvalidDataException("a page of a PagedDictionary ends within an entry");
        }

        return blocks / 2;
    }

    public static ReadOnlySpan<byte> KeyAt(ReadOnlySpan<byte> page, int offset) =>
        page.Slice(offset + Prefix, BinaryPrimitives.ReadInt32LittleEndian(page[offset..]));

    public static int SizeAt(ReadOnlySpan<byte> page, int offset)
    {
        var keySize = Prefix + BinaryPrimitives.ReadInt32LittleEndian(page[offset..]);
        return keySize + Prefix + BinaryPrimitives.ReadInt32LittleEndian(page[(offset + keySize)..]);
    }

    /// <summary>Sorts entries, and returns the bytes of their page.</summary>
    public static byte[] Join(List<PageEntry> entries)
    {
        entries.Sort((a, b) => a.Key.Span.SequenceCompareTo(b.Key.Span));
        var bytes = GC.AllocateUninitializedArray<byte>(entries.Sum(entry => entry.Size));
        var offset = 0;
        foreach (var entry in entries)
        {
            entry.WriteTo(bytes.AsSpan(offset));
            offset += entry.Size;
        }

        return bytes;
    }

    public void WriteTo(Span<byte> target)
    {
        BinaryPrimitives.WriteInt32LittleEndian(target, Key.Length);
        Key.Span.CopyTo(target[Prefix..]);
        target = target[(Prefix + Key.Length)..];
        BinaryPrimitives.WriteInt32LittleEndian(target, Value.Length);
        Value.Span.CopyTo(target[Prefix..]);
    }
}
