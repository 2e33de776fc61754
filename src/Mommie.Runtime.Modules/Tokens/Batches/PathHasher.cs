using System.Security.Cryptography;
using Mommie.Runtime.Modules.Tokens.Texts;

namespace Mommie.Runtime.Modules.Tokens.Batches;

/// <summary>
/// Hashes leaves and Merkle paths. It remembers the last inner node of each level, so the statements of a batch cost two hashes
/// each on average, whatever the depth.
/// </summary>
internal sealed class PathHasher
{
    private const int Size = SHA256.HashSizeInBytes;

    // Per level: the two children, then their parent.
    private const int SlotSize = 3 * Size;

    private readonly ByteWriter tagged = new();
    private readonly byte[] leaf = new byte[Size];
    private readonly byte[] slots = new byte[HashTree.MostSteps * SlotSize];
    private int usedSlots;

    /// <summary>The hash of a text as a leaf; valid until the next call.</summary>
    public ReadOnlySpan<byte> Leaf(ReadOnlySpan<byte> text)
    {
        tagged.Clear();
        tagged.Take(1)[0] = HashTree.LeafTag;
        tagged.Bytes(text);
        SHA256.HashData(tagged.Written, leaf);
        return leaf;
    }

    /// <summary>The root to which a path leads from a text; valid until the next call.</summary>
    /// <param name="text">The text.</param>
    /// <param name="path">The path, of the length that <see cref="HashTree.LengthOf"/> gives.</param>
    public ReadOnlySpan<byte> Root(ReadOnlySpan<byte> text, ReadOnlySpan<byte> path)
    {
        var reached = Leaf(text);
        var lefts = HashTree.BitsOf(path);
        for (var level = 0; level < path[0]; level++)
        {
            var sibling = path.Slice(HashTree.HeadSize + (level * Size), Size);
            reached = (lefts & (1 << level)) != 0 ? Parent(level, sibling, reached) : Parent(level, reached, sibling);
        }

        return reached;
    }

    private ReadOnlySpan<byte> Parent(int level, ReadOnlySpan<byte> left, ReadOnlySpan<byte> right)
    {
        var slot = slots.AsSpan(level * SlotSize, SlotSize);
        var parent = slot[(2 * Size)..];
        if (level >= usedSlots || !slot.StartsWith(left) || !slot[Size..].StartsWith(right))
        {
            left.CopyTo(slot);
            right.CopyTo(slot[Size..]);
            HashTree.HashChildren(slot[..(2 * Size)], parent);
            usedSlots = Math.Max(usedSlots, level + 1);
        }

        return parent;
    }
}
