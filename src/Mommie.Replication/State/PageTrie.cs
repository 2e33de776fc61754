using System.Buffers.Binary;
using System.Security.Cryptography;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.State;

/// <summary>
/// A binary trie over the hashes of keys, whose leaves are pages. A subtree is one leaf exactly if its entries fit a page or
/// there is only one, so the shape is a function of the contents.
/// </summary>
internal sealed class PageTrie(int maxEntryBytes, int maxPageBytes)
{
    private const int HashBits = 64;

    private Node? root;

    public int MaxEntryBytes => maxEntryBytes;

    public int Count { get; private set; }

    public long ByteCount { get; private set; }

    // Cryptographic, because callers choose the keys and could otherwise fill one page without bound.
    public static ulong Hash(ReadOnlySpan<byte> key)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(key, hash);
        return BinaryPrimitives.ReadUInt64BigEndian(hash);
    }

    public PageEntry? Find(ulong hash, ReadOnlySpan<byte> key)
    {
        var node = root;
        for (var depth = 0; node is Branch branch; depth++)
        {
            node = branch.Children[Bit(hash, depth)];
        }

        return node is Leaf leaf && PageEntry.Locate(leaf.Page.Bytes.Span, key) is (var offset, > 0)
            ? PageEntry.Read(leaf.Page.Bytes[offset..])
            : null;
    }

    public void Set(ulong hash, PageEntry entry) => root = Update(root, 0, hash, entry.Key, entry);

    public bool Remove(ulong hash, ReadOnlyMemory<byte> key)
    {
        var before = Count;
        root = Update(root, 0, hash, key, null);
        return Count < before;
    }

    public void AddPagesTo(List<Page> pages) => AddPages(root, pages);

    public void Restore(IEnumerable<Page> pages)
    {
        var leaves = pages.Select(page => new Leaf(page, PageEntry.All(page).Count())).ToList();
        root = Rebuild([.. leaves.Select(leaf => (Hash(PageEntry.First(leaf.Page).Key.Span), leaf))], 0);
        Count = leaves.Sum(leaf => leaf.Count);
        ByteCount = leaves.Sum(leaf => (long)leaf.Page.Bytes.Length);
    }

    private static int Bit(ulong hash, int depth) => (int)(hash >> (HashBits - 1 - depth)) & 1;

    private static void AddPages(Node? node, List<Page> pages)
    {
        if (node is Branch branch)
        {
            AddPages(branch.Children[0], pages);
            AddPages(branch.Children[1], pages);
        }
        else if (node is Leaf leaf)
        {
            pages.Add(leaf.Page);
        }
    }

    private static Node? Rebuild(List<(ulong Hash, Leaf Leaf)> leaves, int depth) =>
        leaves.Count <= 1 ? leaves.FirstOrDefault().Leaf
        : depth == HashBits ? throw new InvalidDataException("two pages of a PagedDictionary hold the same key")
        : new Branch(side => Rebuild(leaves.FindAll(leaf => Bit(leaf.Hash, depth) == side), depth + 1));

    private Node? Update(Node? node, int depth, ulong hash, ReadOnlyMemory<byte> key, PageEntry? entry)
    {
        if (node is Branch branch)
        {
            ref var child = ref branch.Children[Bit(hash, depth)];
            child = Update(child, depth + 1, hash, key, entry);
            return Merge(branch);
        }

        var leaf = (Leaf?)node;
        var page = leaf is null ? [] : leaf.Page.Bytes.Span;
        var old = PageEntry.Locate(page, key.Span);
        if (old.Size == 0 && entry is null)
        {
            return leaf;
        }

        var (added, grown) = ((entry is null ? 0 : 1) - (old.Size == 0 ? 0 : 1), (entry?.Size ?? 0) - old.Size);
        var count = (leaf?.Count ?? 0) + added;
        Count += added;
        ByteCount += grown;
        return count == 0 ? null
            : IsLeaf(count, page.Length + grown, depth) ? new Leaf(PageEntry.Splice(page, old, entry), count)
            : Split(leaf!, entry!.Value, depth);
    }

    private bool IsLeaf(int count, long bytes, int depth) => count == 1 || bytes <= maxPageBytes || depth == HashBits;

    private Node? Split(Leaf leaf, PageEntry added, int depth)
    {
        var entries = PageEntry.All(leaf.Page).Where(e => !e.Key.Span.SequenceEqual(added.Key.Span)).Append(added);
        return Build([.. entries.Select(entry => (Hash(entry.Key.Span), entry))], depth);

        Node? Build(List<(ulong Hash, PageEntry Entry)> items, int at)
        {
            if (items.Count == 0)
            {
                return null;
            }

            if (!IsLeaf(items.Count, items.Sum(item => (long)item.Entry.Size), at))
            {
                return new Branch(side => Build(items.FindAll(item => Bit(item.Hash, at) == side), at + 1));
            }

            // A large value that only moves down keeps its page, and so its cached hash.
            var part = items.ConvertAll(item => item.Entry);
            return part.Count == leaf.Count && !part.Contains(added)
                ? leaf
                : new Leaf(PageEntry.ToPage(part), part.Count);
        }
    }

    private Node? Merge(Branch branch) =>
        (branch.Children[0], branch.Children[1]) switch
        {
            (Leaf only, null) => only,
            (null, Leaf only) => only,
            (Leaf a, Leaf b) when (long)a.Page.Bytes.Length + b.Page.Bytes.Length <= maxPageBytes => new Leaf(
                PageEntry.ToPage([.. PageEntry.All(a.Page), .. PageEntry.All(b.Page)]),
                a.Count + b.Count
            ),
            _ => branch,
        };

    private abstract class Node;

    private sealed class Leaf(Page page, int count) : Node
    {
        public Page Page => page;

        public int Count => count;
    }

    private sealed class Branch(Func<int, Node?> child) : Node
    {
        public Node?[] Children { get; } = [child(0), child(1)];
    }
}
