using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Wire;

/// <summary>
/// A large value as a sequence of pages. Two are equal if their Merkle roots are, that is, if they have the same bytes and
/// the same page boundaries. Only pages that no earlier value had are hashed, stored and sent.
/// </summary>
public sealed class PagedValue : IEquatable<PagedValue>
{
    /// <summary>The largest number of pages.</summary>
    public const int MaxPages = 1 << 22;

    // Up to this length it is cheaper to compare and hash the bytes than to compute the Merkle root.
    private const int LongestShort = 1024;

    private readonly Page[] pages;
    private IChunk? tree;

    /// <summary>Makes a value.</summary>
    /// <param name="pages">Its pages. The list is copied, the pages are shared.</param>
    /// <exception cref="ArgumentOutOfRangeException">There are more than <see cref="MaxPages"/>.</exception>
    public PagedValue(IReadOnlyList<Page> pages)
        : this(Copy(pages)) { }

    private PagedValue(Page[] pages)
    {
        this.pages = pages;
        foreach (var page in pages)
        {
            Length += page.Bytes.Length;
        }
    }

    /// <summary>The pages.</summary>
    public IReadOnlyList<Page> Pages => pages;

    /// <summary>The bytes in all pages.</summary>
    public long Length { get; }

    /// <summary>The root of the SHA-256 Merkle tree over the pages: 32 bytes.</summary>
    public ReadOnlyMemory<byte> Root => Tree.Id.Hash();

    internal IChunk Tree => tree ??= MerkleTree.Build(pages);

    private bool IsShort => Length + pages.Length <= LongestShort;

    /// <inheritdoc/>
    public bool Equals(PagedValue? other) =>
        ReferenceEquals(this, other)
        || (other is not null && Length == other.Length && (IsShort ? HasPagesOf(other) : Tree.Id == other.Tree.Id));

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as PagedValue);

    /// <inheritdoc/>
    public override int GetHashCode()
    {
        if (!IsShort)
        {
            return Tree.Id.GetHashCode();
        }

        var hash = default(HashCode);
        foreach (var page in pages)
        {
            hash.Add(page.Bytes.Length);
            hash.AddBytes(page.Bytes.Span);
        }

        return hash.ToHashCode();
    }

    /// <summary>The root in hexadecimal.</summary>
    /// <returns>64 digits.</returns>
    public override string ToString() => Tree.Id.ToString();

    /// <summary>A value that takes over the array.</summary>
    internal static PagedValue Owning(Page[] pages) => new(pages);

    private static Page[] Copy(IReadOnlyList<Page> pages)
    {
        ArgumentNullException.ThrowIfNull(pages);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(pages.Count, MaxPages);
        return [.. pages];
    }

    private bool HasPagesOf(PagedValue other)
    {
        var isSame = pages.Length == other.pages.Length;
        for (var i = 0; isSame && i < pages.Length; i++)
        {
            isSame = pages[i].Bytes.Span.SequenceEqual(other.pages[i].Bytes.Span);
        }

        return isSame;
    }
}
