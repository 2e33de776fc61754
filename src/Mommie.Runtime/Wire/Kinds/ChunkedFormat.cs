using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Wire.Kinds;

/// <summary>
/// A TYPE that the deployment chunks. A short value is a zero byte and its plain encoding; any other is a tagged Merkle root.
/// The size decides, so each value still has exactly one encoding.
/// </summary>
internal sealed class ChunkedFormat<T>(string type, Format<T> plain, ChunkStore store) : Format<T>
    where T : class
{
    private const byte InlineTag = 0;

    // A live value pins its content, and is cut and hashed only once.
    private readonly ConditionalWeakTable<T, Content> contents = [];
    private readonly PagedFormat<T>? paged = plain as PagedFormat<T>;
    private readonly string expected = "a value of " + type + " in its canonical form";

    public override void Write(WireWriter writer, T value)
    {
        if (writer.InlinesValues)
        {
            plain.Write(writer, value);
            return;
        }

        if (!contents.TryGetValue(value, out var content))
        {
            if (WriteIfShort(writer, value) is not { } pages)
            {
                return;
            }

            content = store.Add(pages.Tree);
            Bind(value, content);
        }

        Span<byte> id = stackalloc byte[ChunkId.Size];
        content.Id.Write(id);
        writer.WriteBytes(ChunkStore.RootTag);
        writer.WriteBytes(id);
        store.Written?.Invoke(content);
    }

    public override bool TryRead(ref WireReader reader, [MaybeNullWhen(false)] out T value)
    {
        var start = reader.Position;
        value = null;
        return reader.InlinesValues ? plain.TryRead(ref reader, out value)
            : reader.Rest is [InlineTag, ..] ? TryReadInline(ref reader, out value) || reader.Fail(expected, start)
            : TryReadRoot(ref reader, out value) || reader.Fail(expected, start);
    }

    public override bool TryParse(ref ValueText text, [MaybeNullWhen(false)] out T value) =>
        plain.TryParse(ref text, out value);

    private static int VarintSize(int number) => (int.Log2(number) / 7) + 1;

    // Whether the plain encoding is short, without writing it.
    private bool IsShort(PagedValue pages)
    {
        if (paged is null || pages.Length + pages.Pages.Count > store.InlineBytes)
        {
            return paged is null && pages.Length <= store.InlineBytes;
        }

        var framing = VarintSize(pages.Pages.Count) + pages.Pages.Sum(page => VarintSize(page.Bytes.Length));
        return pages.Length + framing <= store.InlineBytes;
    }

    // Returns the pages of a value that is too long to be written.
    private PagedValue? WriteIfShort(WireWriter writer, T value)
    {
        if (paged?.ToPages(value) is { } pages)
        {
            if (!IsShort(pages))
            {
                return pages;
            }

            writer.WriteByte(InlineTag);
            PagedFormat<T>.WritePages(writer, pages);
            return null;
        }

        var start = writer.Length;
        writer.WriteByte(InlineTag);
        plain.Write(writer, value);
        var bytes = writer.Written[(start + 1)..];
        if (bytes.Length <= store.InlineBytes)
        {
            return null;
        }

        writer.Truncate(start);
        return Cut(bytes);
    }

    private PagedValue Cut(ReadOnlySpan<byte> bytes)
    {
        var pages = new List<Page>();
        for (var at = 0; at < bytes.Length; at += store.PageBytes)
        {
            pages.Add(new(bytes.Slice(at, Math.Min(store.PageBytes, bytes.Length - at)).ToArray()));
        }

        return new(pages);
    }

    private bool TryReadInline(ref WireReader reader, [MaybeNullWhen(false)] out T value)
    {
        reader.TryReadByte(out _);
        var start = reader.Position;
        return plain.TryRead(ref reader, out value) && reader.Position - start <= store.InlineBytes;
    }

    private bool TryReadRoot(ref WireReader reader, [MaybeNullWhen(false)] out T value)
    {
        value = null;
        var tag = ChunkStore.RootTag;
        if (!reader.Rest.StartsWith(tag) || !reader.TryReadBytes(tag.Length + ChunkId.Size, out var bytes))
        {
            return false;
        }

        var id = ChunkId.Read(bytes[tag.Length..]);
        if (reader.Roots is { } roots)
        {
            // The record around this null is discarded.
            roots.Add(new(id, type));
            value = null!;
            return id.IsPlausible;
        }

        if (store.Find(id) is not { } content)
        {
            return reader.Fail("a Merkle root whose content is present");
        }

        value = content.Value as T ?? Decode(content, reader.Principals);
        return value is not null;
    }

    private T? Decode(Content content, PrincipalTable principals)
    {
        var pages = new PagedValue(MerkleTree.PagesOf(content.Root));
        if (IsShort(pages))
        {
            return null;
        }

        var value = paged is null ? Join(pages, principals) : paged.FromPages(pages);
        if (value is not null)
        {
            Bind(value, content);
        }

        return value;
    }

    private T? Join(PagedValue pages, PrincipalTable principals)
    {
        if (pages.Length > WireWriter.MaxLength)
        {
            return null;
        }

        var bytes = new byte[pages.Length];
        var at = 0;
        foreach (var page in pages.Pages)
        {
            if (at == bytes.Length || page.Bytes.Length != Math.Min(store.PageBytes, bytes.Length - at))
            {
                return null;
            }

            page.Bytes.CopyTo(bytes.AsMemory(at));
            at += page.Bytes.Length;
        }

        return plain.TryReadWhole(bytes, principals, out var value, out _) ? value : null;
    }

    private void Bind(T value, Content content)
    {
        contents.AddOrUpdate(value, content);
        content.Value = value;
    }
}
