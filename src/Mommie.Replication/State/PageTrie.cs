using System.Buffers.Binary;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.State;

/// <summary>
/// A binary trie over the hashes of keys, whose leaves are pages. A subtree is one leaf exactly if its entries fit a page or
/// there is only one, so the shape is a function of the contents.
/// </summary>
internal sealed class PageTrie(int maxEntryBytes, int maxPageBytes)
{
    private const int HashBits = 64;

    private TrieNode? root;

    public int MaxEntryBytes => maxEntryBytes;

    public int Count { get; private set; }

    public long ByteCount { get; private set; }

    // Cryptographic, because callers choose the keys and could otherwise fill one page without bound.
    public static ulong Hash(ReadOnlySpan<byte> key) => BinaryPrimitives.ReverseEndianness(ShortHash.Prefix(key));

    public PageEntry? Find(ulong hash, ReadOnlySpan<byte> key)
    {
        return LeafOf(hash) is { } leaf && leaf.Locate(key) is (_, var offset, > 0)
            ? PageEntry.Read(leaf.Bytes[offset..])
            : null;
    }

    public void Set(ulong hash, PageEntry entry)
    {
        if (!TryReplace(hash, entry))
        {
            Update(ref root, 0, hash, entry.Key.Span, entry);
        }
    }

    /// <summary>Sets an entry if its key is in the leaf to which a path leads. The path need not be the key's hash.</summary>
    /// <param name="path">The path.</param>
    /// <param name="entry">The entry.</param>
    /// <param name="replacing">Is shown the bytes of the old entry, just before they are overwritten.</param>
    public bool TryReplace(ulong path, PageEntry entry, Action<ReadOnlySpan<byte>>? replacing = null)
    {
        if (LeafOf(path) is not { } leaf || leaf.Locate(entry.Key.Span) is not { Size: > 0 } slot)
        {
            return false;
        }

        replacing?.Invoke(leaf.Span.Slice(slot.Offset, slot.Size));

        // An entry that keeps its size leaves the shape as it is. A split follows no path below the leaf: it hashes the keys.
        if (slot.Size == entry.Size)
        {
            leaf.Splice(slot, entry);
        }
        else
        {
            Update(ref root, 0, path, entry.Key.Span, entry);
        }

        return true;
    }

    public bool Remove(ulong hash, ReadOnlySpan<byte> key)
    {
        var before = Count;
        Update(ref root, 0, hash, key, null);
        return Count < before;
    }

    public void AddPagesTo(List<Page> pages) => AddPages(root, pages);

    /// <summary>Pages that the trie holds already are not read again, so restoring a similar state is quick.</summary>
    public void Restore(IEnumerable<Page> pages)
    {
        var known = new Dictionary<Page, TrieLeaf>();
        AddShared(root, known);
        var leaves = pages.Select(page => known.GetValueOrDefault(page) ?? new TrieLeaf(page)).ToArray();
        var hashes = Array.ConvertAll(leaves, leaf => leaf.FirstHash);
        Array.Sort(hashes, leaves);
        root = Rebuild(hashes, leaves, 0);
        Count = leaves.Sum(leaf => leaf.Count);
        ByteCount = leaves.Sum(leaf => (long)leaf.Length);
    }

    private static int Bit(ulong hash, int depth) => (int)(hash >> (HashBits - 1 - depth)) & 1;

    private static void AddPages(TrieNode? node, List<Page> pages)
    {
        if (node is TrieBranch branch)
        {
            AddPages(branch[0], pages);
            AddPages(branch[1], pages);
        }
        else if (node is TrieLeaf leaf)
        {
            pages.Add(leaf.Share());
        }
    }

    private static void AddShared(TrieNode? node, Dictionary<Page, TrieLeaf> leaves)
    {
        if (node is TrieBranch branch)
        {
            AddShared(branch[0], leaves);
            AddShared(branch[1], leaves);
        }
        else if (node is TrieLeaf { Shared: { } page } leaf)
        {
            leaves[page] = leaf;
        }
    }

    // The leaves are sorted by their hashes.
    private static TrieNode? Rebuild(ReadOnlySpan<ulong> hashes, ReadOnlySpan<TrieLeaf> leaves, int depth)
    {
        if (leaves.Length <= 1)
        {
            return leaves.IsEmpty ? null : leaves[0];
        }

        if (depth == HashBits)
        {
            throw new InvalidDataException("two pages of a PagedDictionary hold the same key");
        }

        var zeros = 0;
        while (zeros < hashes.Length && Bit(hashes[zeros], depth) == 0)
        {
            zeros++;
        }

        return new TrieBranch(
            Rebuild(hashes[..zeros], leaves[..zeros], depth + 1),
            Rebuild(hashes[zeros..], leaves[zeros..], depth + 1)
        );
    }

    private TrieLeaf? LeafOf(ulong hash)
    {
        var node = root;
        for (var depth = 0; node is TrieBranch branch; depth++)
        {
            node = branch[Bit(hash, depth)];
        }

        return (TrieLeaf?)node;
    }

    private void Update(ref TrieNode? node, int depth, ulong hash, ReadOnlySpan<byte> key, PageEntry? entry)
    {
        if (node is not TrieBranch branch)
        {
            node = Update((TrieLeaf?)node, depth, key, entry);
            return;
        }

        var before = ByteCount;
        Update(ref branch[Bit(hash, depth)], depth + 1, hash, key, entry);
        if (ByteCount < before)
        {
            node = Merge(branch);
        }
    }

    private TrieNode? Update(TrieLeaf? leaf, int depth, ReadOnlySpan<byte> key, PageEntry? entry)
    {
        var old = leaf?.Locate(key) ?? default;
        if (old.Size == 0 && entry is null)
        {
            return leaf;
        }

        var (added, grown) = ((entry is null ? 0 : 1) - (old.Size == 0 ? 0 : 1), (entry?.Size ?? 0) - old.Size);
        var count = (leaf?.Count ?? 0) + added;
        Count += added;
        ByteCount += grown;
        if (leaf is null || count == 0)
        {
            return count == 0 ? null : new TrieLeaf([entry!.Value]);
        }

        if (!IsLeaf(count, leaf.Length + grown, depth))
        {
            return Split(leaf, entry!.Value, depth);
        }

        leaf.Splice(old, entry);
        return leaf;
    }

    private bool IsLeaf(int count, long bytes, int depth) => count == 1 || bytes <= maxPageBytes || depth == HashBits;

    private TrieNode? Split(TrieLeaf leaf, PageEntry added, int depth)
    {
        var entries = PageEntry.All(leaf.Bytes).Where(e => !e.Key.Span.SequenceEqual(added.Key.Span)).Append(added);
        return Build([.. entries.Select(entry => (Hash(entry.Key.Span), entry))], depth);

        TrieNode? Build(List<(ulong Hash, PageEntry Entry)> items, int at)
        {
            if (items.Count == 0)
            {
                return null;
            }

            if (!IsLeaf(items.Count, items.Sum(item => (long)item.Entry.Size), at))
            {
                TrieNode? Side(int side) => Build(items.FindAll(item => Bit(item.Hash, at) == side), at + 1);
                return new TrieBranch(Side(0), Side(1));
            }

            // A large value that only moves down keeps its page, and so its cached hash.
            var part = items.ConvertAll(item => item.Entry);
            return part.Count == leaf.Count && !part.Contains(added) ? leaf : new TrieLeaf(part);
        }
    }

    private TrieNode? Merge(TrieBranch branch) =>
        (branch[0], branch[1]) switch
        {
            (TrieLeaf only, null) => only,
            (null, TrieLeaf only) => only,
            (TrieLeaf a, TrieLeaf b) when (long)a.Length + b.Length <= maxPageBytes => new TrieLeaf([
                .. PageEntry.All(a.Bytes),
                .. PageEntry.All(b.Bytes),
            ]),
            _ => branch,
        };
}
