using System.Buffers;
using Mommie.Replication.Codecs;
using Mommie.Replication.State;
using Mommie.Runtime.Wire;

namespace Mommie.Replication;

/// <summary>Builds one snapshot from those of several parts, such as two dictionaries.</summary>
public static class Pages
{
    /// <summary>Combines snapshots without copying their pages.</summary>
    /// <param name="parts">The snapshots.</param>
    /// <returns>A table of contents, then the pages of each part.</returns>
    public static IReadOnlyList<Page> Combine(params IReadOnlyList<Page>[] parts) =>
        Array.Exists(parts, part => part is DeferredPages)
            ? new CombinedPages(Array.ConvertAll(parts, part => part is DeferredPages ? part : [.. part]))
            : Flatten(parts);

    internal static List<Page> Flatten(IReadOnlyList<Page>[] parts)
    {
        var contents = new ArrayBufferWriter<byte>();
        var pages = new List<Page>(1 + parts.Sum(part => part.Count));
        foreach (var part in parts)
        {
            contents.WriteInt32(part.Count);
            pages.AddRange(part);
        }

        pages.Insert(0, new(contents.WrittenSpan.ToArray()));
        return pages;
    }

    /// <summary>Reverses <see cref="Combine"/>.</summary>
    /// <param name="pages">The combined snapshot.</param>
    /// <returns>The parts, in their order.</returns>
    /// <exception cref="InvalidDataException"><see cref="Combine"/> did not make these pages.</exception>
    public static IReadOnlyList<IReadOnlyList<Page>> Split(IReadOnlyList<Page> pages)
    {
        if (pages is CombinedPages deferred)
        {
            return deferred.Parts.AsReadOnly();
        }

        var parts = new List<IReadOnlyList<Page>>();
        var contents = new ByteCursor(pages.Count > 0 ? pages[0].Bytes : throw NotCombined());
        var next = 1;
        while (!contents.IsAtEnd)
        {
            var count = contents.ReadInt32();
            parts.Add(
                count >= 0 && count <= pages.Count - next ? pages.Skip(next).Take(count).ToArray() : throw NotCombined()
            );
            next += count;
        }

        return next == pages.Count ? parts : throw NotCombined();
    }

    internal static ReadOnlyMemory<byte> Concatenate(IReadOnlyList<Page> pages)
    {
        if (pages is [var only])
        {
            return only.Bytes;
        }

        var bytes = new ArrayBufferWriter<byte>();
        foreach (var page in pages)
        {
            bytes.Write(page.Bytes.Span);
        }

        return bytes.WrittenMemory;
    }

    private static InvalidDataException NotCombined() => new("these pages are not a result of Pages.Combine");
}
