namespace Mommie.Runtime.Wire.Chunks;

/// <summary>
/// The canonical Merkle tree over a sequence of pages. A child's hash decides whether it ends its branch, so inserting or
/// removing a page changes only the branches near it.
/// </summary>
internal static class MerkleTree
{
    private const int BoundaryMask = 0xF;

    /// <summary>The root over some pages. A single page is its own root.</summary>
    public static IChunk Build(IChunk[] pages)
    {
        if (pages.Length == 0)
        {
            return new Branch(1, []);
        }

        var row = pages;
        for (var level = 1; row.Length > 1; level++)
        {
            var parents = new List<IChunk>();
            for (var start = 0; start < row.Length; start += parents[^1].Children.Length)
            {
                var rest = new ReadOnlySpan<IChunk>(row, start, row.Length - start);
                parents.Add(Unchanged(rest) ?? FirstBranch(level, rest));
            }

            row = [.. parents];
        }

        return row[0];
    }

    /// <summary>The pages below a root, in order.</summary>
    public static List<Page> PagesOf(IChunk root)
    {
        var pages = new List<Page>(root.Id.Pages);
        Collect(root);
        return pages;

        void Collect(IChunk chunk)
        {
            if (chunk is Page page)
            {
                pages.Add(page);
            }

            foreach (var child in chunk.Children)
            {
                Collect(child);
            }
        }
    }

    private static bool EndsBranch(int count, IChunk last) =>
        count == Branch.MaxChildren || (count >= Branch.MinChildren && ((int)last.Id.Low & BoundaryMask) == 0);

    private static Branch? Unchanged(ReadOnlySpan<IChunk> rest)
    {
        if (rest[0].Parent is not { } parent || !parent.TryGetTarget(out var branch))
        {
            return null;
        }

        var children = branch.Children;
        for (var i = 0; i < children.Length; i++)
        {
            if (i == rest.Length || !ReferenceEquals(children[i], rest[i]))
            {
                return null;
            }
        }

        return children.Length == rest.Length || EndsBranch(children.Length, children[^1]) ? branch : null;
    }

    private static Branch FirstBranch(int level, ReadOnlySpan<IChunk> rest)
    {
        var count = 1;
        while (count < rest.Length && !EndsBranch(count, rest[count - 1]))
        {
            count++;
        }

        var branch = new Branch(level, rest[..count].ToArray());
        rest[0].Parent = new(branch);
        return branch;
    }
}
