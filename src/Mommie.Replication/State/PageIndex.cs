using System.Numerics;
using System.Runtime.InteropServices;

namespace Mommie.Replication.State;

/// <summary>Where an entry is in a page. If there is none, the size is 0 and it would go there.</summary>
internal readonly record struct EntrySlot(int Index, int Offset, int Size);

/// <summary>
/// The offset of each entry of a page, and a one-byte tag of its key, so that a lookup reads one entry instead of half the page.
/// It is never stored. Colliding tags cost no more than that scan.
/// </summary>
internal sealed class PageIndex
{
    private readonly List<byte> tags;
    private readonly List<int> offsets;

    public PageIndex(ReadOnlySpan<byte> page, int count)
    {
        (tags, offsets) = (new(count), new(count));
        for (var offset = 0; offset < page.Length; offset += PageEntry.SizeAt(page, offset))
        {
            tags.Add(TagOf(PageEntry.KeyAt(page, offset)));
            offsets.Add(offset);
        }
    }

    public EntrySlot Locate(ReadOnlySpan<byte> page, ReadOnlySpan<byte> key)
    {
        var tag = TagOf(key);
        for (var index = 0; CollectionsMarshal.AsSpan(tags)[index..].IndexOf(tag) is >= 0 and var skipped; index++)
        {
            index += skipped;
            if (PageEntry.KeyAt(page, offsets[index]).SequenceEqual(key))
            {
                return new(index, offsets[index], PageEntry.SizeAt(page, offsets[index]));
            }
        }

        var (low, high) = (0, offsets.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) =
                PageEntry.KeyAt(page, offsets[middle]).SequenceCompareTo(key) < 0 ? (middle + 1, high) : (low, middle);
        }

        return new(low, low < offsets.Count ? offsets[low] : page.Length, 0);
    }

    /// <summary>Follows <see cref="TrieLeaf.Splice"/>.</summary>
    public void Splice(EntrySlot slot, PageEntry? entry)
    {
        if (entry is null)
        {
            tags.RemoveAt(slot.Index);
            offsets.RemoveAt(slot.Index);
        }
        else if (slot.Size == 0)
        {
            tags.Insert(slot.Index, TagOf(entry.Value.Key.Span));
            offsets.Insert(slot.Index, slot.Offset);
        }

        var growth = (entry?.Size ?? 0) - slot.Size;
        foreach (ref var offset in CollectionsMarshal.AsSpan(offsets)[(slot.Index + (entry is null ? 0 : 1))..])
        {
            offset += growth;
        }
    }

    private static byte TagOf(ReadOnlySpan<byte> key)
    {
        var crc = 0u;
        foreach (var part in key)
        {
            crc = BitOperations.Crc32C(crc, part);
        }

        return (byte)crc;
    }
}
