using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Mommie.Runtime.Modules.Tokens.Batches;

/// <summary>
/// A binary tree of hashes over the texts of a batch: one token over its root stands for each of them. Leaves and nodes are
/// hashed with tags of their own, so that none is ever taken for the other.
/// </summary>
/// <remarks>
/// A path has its length in a byte, a bit for each step that says whether the other half stands to the left (two bytes), and
/// the hashes of the other halves, from the leaf to the root.
/// </remarks>
internal static class HashTree
{
    /// <summary>The bytes of a path without steps.</summary>
    public const int HeadSize = 3;

    /// <summary>How many steps a path has at most.</summary>
    public const int MostSteps = 16;

    /// <summary>Precedes the text of a leaf.</summary>
    public const byte LeafTag = 0;

    private const byte NodeTag = 1;
    private const int Size = SHA256.HashSizeInBytes;

    /// <summary>Builds the tree.</summary>
    /// <param name="leaves">The hashes of the texts, side by side: 1 to 65,536.</param>
    /// <returns>Its levels, from the leaves to the root.</returns>
    public static List<byte[]> Build(ReadOnlySpan<byte> leaves)
    {
        List<byte[]> levels = [leaves.ToArray()];
        while (levels[^1] is { Length: > Size } level)
        {
            var pairs = level.Length / (2 * Size);
            var parents = new byte[level.Length - (pairs * Size)];
            for (var i = 0; i < pairs; i++)
            {
                HashChildren(level.AsSpan(2 * i * Size, 2 * Size), parents.AsSpan(i * Size, Size));
            }

            // The last of an odd number goes up by itself.
            level.AsSpan(2 * pairs * Size).CopyTo(parents.AsSpan(pairs * Size));
            levels.Add(parents);
        }

        return levels;
    }

    /// <summary>The path of a leaf, followed by the token over the root.</summary>
    /// <param name="levels">The tree.</param>
    /// <param name="index">The number of the leaf.</param>
    /// <param name="token">The token.</param>
    /// <returns>The bytes.</returns>
    public static byte[] TokenOf(List<byte[]> levels, int index, ReadOnlySpan<byte> token)
    {
        Span<byte> path = stackalloc byte[HeadSize + (MostSteps * Size)];
        var (steps, lefts) = (0, 0);
        for (var level = 0; level < levels.Count - 1; level++, index /= 2)
        {
            var sibling = index ^ 1;
            if (sibling * Size < levels[level].Length)
            {
                levels[level].AsSpan(sibling * Size, Size).CopyTo(path[(HeadSize + (steps * Size))..]);
                lefts |= (index & 1) << steps++;
            }
        }

        path[0] = (byte)steps;
        BinaryPrimitives.WriteUInt16LittleEndian(path[1..], (ushort)lefts);
        return [.. path[..(HeadSize + (steps * Size))], .. token];
    }

    /// <summary>How long a path is that begins with some bytes.</summary>
    /// <param name="bytes">The bytes.</param>
    /// <returns>Its length; 0 where there is none.</returns>
    public static int LengthOf(ReadOnlySpan<byte> bytes) =>
        bytes.Length >= HeadSize && bytes[0] <= MostSteps && BitsOf(bytes) >> bytes[0] == 0
            ? HeadSize + (bytes[0] * Size)
            : 0;

    /// <summary>For each step of a path, whether the sibling is the left child.</summary>
    public static int BitsOf(ReadOnlySpan<byte> path) => BinaryPrimitives.ReadUInt16LittleEndian(path[1..]);

    /// <summary>Hashes two hashes that stand side by side.</summary>
    public static void HashChildren(ReadOnlySpan<byte> children, Span<byte> parent)
    {
        Span<byte> text = stackalloc byte[1 + (2 * Size)];
        text[0] = NodeTag;
        children.CopyTo(text[1..]);
        SHA256.HashData(text, parent);
    }
}
