using Mommie.Runtime.Wire;

namespace Mommie.Replication.State;

/// <summary>A node of a <see cref="PageTrie"/>.</summary>
internal abstract class TrieNode;

/// <summary>An inner node: one child for each value of the next bit of the hash.</summary>
internal sealed class TrieBranch(TrieNode? zero, TrieNode? one) : TrieNode
{
    private TrieNode? zero = zero;
    private TrieNode? one = one;

    public ref TrieNode? this[int bit] => ref bit == 0 ? ref zero : ref one;
}

/// <summary>A page that is copied on the first write after a snapshot, and changed in place until the next.</summary>
internal sealed class TrieLeaf : TrieNode
{
    private const int MaxSpareBytes = 512;

    // Exactly one of these is set.
    private Page? shared;
    private byte[]? owned;
    private ulong? firstHash;
    private PageIndex? index;

    public TrieLeaf(Page page) =>
        (shared, Length, Count) = (page, page.Bytes.Length, PageEntry.CountIn(page.Bytes.Span));

    public TrieLeaf(List<PageEntry> entries)
    {
        owned = PageEntry.Join(entries);
        (Length, Count) = (owned.Length, entries.Count);
    }

    public int Count { get; private set; }

    public int Length { get; private set; }

    /// <summary>Its page, unless it has changed since the last snapshot.</summary>
    public Page? Shared => shared;

    /// <summary>The hash of its first key.</summary>
    public ulong FirstHash => firstHash ??= PageTrie.Hash(PageEntry.Read(Bytes).Key.Span);

    /// <summary>The entries; valid until the next <see cref="Splice"/>.</summary>
    public ReadOnlyMemory<byte> Bytes => shared?.Bytes ?? owned.AsMemory(0, Length);

    /// <inheritdoc cref="Bytes"/>
    public ReadOnlySpan<byte> Span => shared is null ? owned.AsSpan(0, Length) : shared.Bytes.Span;

    /// <summary>The entries as an immutable page: the same object until the next <see cref="Splice"/>.</summary>
    public Page Share()
    {
        (shared, owned) = (shared ?? new(Bytes), null);
        return shared;
    }

    public EntrySlot Locate(ReadOnlySpan<byte> key)
    {
        var page = Span;
        return (index ??= new(page, Count)).Locate(page, key);
    }

    /// <summary>Replaces one entry, or an empty range, by another entry or by nothing.</summary>
    public void Splice(EntrySlot range, PageEntry? entry)
    {
        var old = Span;
        var size = entry?.Size ?? 0;
        firstHash = null;
        Length += size - range.Size;
        Count += (entry is null ? 0 : 1) - (range.Size == 0 ? 0 : 1);

        // A buffer that has become much too large is replaced too, or small values would pin the memory of large ones.
        var isInPlace = owned?.Length - Length is >= 0 and <= 2 * MaxSpareBytes;
        if (!isInPlace)
        {
            owned = GC.AllocateUninitializedArray<byte>(Length + Math.Min(Length / 8, MaxSpareBytes));
            shared = null;
            old[..range.Offset].CopyTo(owned);
        }

        if (!isInPlace || size != range.Size)
        {
            old[(range.Offset + range.Size)..].CopyTo(owned.AsSpan(range.Offset + size));
        }

        if (size != range.Size)
        {
            index?.Splice(range, entry);
        }

        entry?.WriteTo(owned.AsSpan(range.Offset));
    }
}
