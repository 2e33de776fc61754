using System.Security.Cryptography;
using System.Text;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;
using Xunit;

namespace Mommie.Runtime.Tests.Wire;

/// <summary>Merkle roots, and the canonical bytes of chunked TYPEs.</summary>
public sealed class ChunkedValueTests
{
    private static readonly PrincipalTable Principals = new([new("p")]);

    private static readonly Format<string> Text = Formats.Opaque<string>(
        text => Encoding.UTF8.GetBytes(text),
        bytes => Encoding.UTF8.GetString(bytes.Span),
        text => text
    );

    private static readonly Format<PagedValue> Paged = Formats.Paged<PagedValue>(v => v, v => v, _ => null);

    private readonly ChunkStore store = new(["T"]);

    [Fact]
    public void The_root_is_the_documented_one_whatever_the_history()
    {
        var random = new Random(7);
        var pages = new List<Page>();
        var history = new List<PagedValue>();
        for (var step = 0; step < 120; step++)
        {
            var at = random.Next(2) == 0 ? pages.Count : random.Next(pages.Count + 1);
            pages.RemoveRange(at, Math.Min(random.Next(10), pages.Count - at));
            pages.InsertRange(at, RandomPages(random, random.Next(step < 10 ? 2 : 30)));
            history.Add(new(pages));

            Assert.Equal(ReferenceRoot(pages), history[^1].Root.ToArray());
        }
    }

    [Fact]
    public void Page_boundaries_and_levels_are_part_of_the_root()
    {
        var two = new PagedValue([new("a"u8.ToArray()), new("b"u8.ToArray())]);

        Assert.NotEqual(two, new([new("ab"u8.ToArray())]));
        Assert.NotEqual(two.ToString(), new PagedValue([new(two.Tree.Bytes)]).ToString());
        Assert.NotEqual(new PagedValue([]), new([new(default)]));
    }

    [Fact]
    public void An_insertion_makes_few_new_chunks()
    {
        var random = new Random(8);
        var pages = RandomPages(random, 20_000);
        var before = new PagedValue(pages);
        var old = ChunksOf(before.Tree).ToHashSet();
        pages.Insert(777, new("new"u8.ToArray()));

        Assert.InRange(ChunksOf(new PagedValue(pages).Tree).Count(chunk => !old.Contains(chunk)), 4, 12);
        GC.KeepAlive(before);
    }

    [Theory]
    [InlineData(4094, 4097)]
    [InlineData(4095, 48)]
    [InlineData(200_000, 48)]
    public void The_size_decides_between_inline_and_root(int length, int encoded)
    {
        var value = new string('x', length);
        var format = store.FormatOf("T", Text);
        var bytes = BytesOf(format, value);
        Assert.Equal(encoded, bytes.Length);

        var elsewhere = new ChunkStore(["T"]) { Fallback = store };
        Assert.True(elsewhere.FormatOf("T", Text).TryReadWhole(bytes, Principals, out var read, out _));
        Assert.Equal(value, read);
        GC.KeepAlive(format);
        GC.KeepAlive(value);
    }

    [Fact]
    public void Paged_values_keep_their_boundaries_on_both_sides_of_the_limit()
    {
        for (var length = 4085; length < 4095; length++)
        {
            var value = new PagedValue([new(new byte[length]), new(default), new(new byte[1])]);
            foreach (var format in new[] { Paged, store.FormatOf("T", Paged) })
            {
                Assert.True(format.TryReadWhole(BytesOf(format, value), Principals, out var read, out _));
                Assert.Equal([length, 0, 1], read.Pages.Select(page => page.Bytes.Length));
            }
        }
    }

    [Fact]
    public void Other_encodings_of_a_value_are_rejected()
    {
        var format = store.FormatOf("T", Text);
        var plain = BytesOf(Text, new string('x', 5000));

        Assert.True(Reads(new Page(plain)));
        Assert.False(format.TryReadWhole([0, .. plain], Principals, out _, out _));
        Assert.False(Reads(new Page(BytesOf(Text, "short"))));
        Assert.False(Reads(new(plain.AsMemory(..10)), new(plain.AsMemory(10..))));
        Assert.False(Reads(new(plain), new(default)));

        bool Reads(params Page[] pages)
        {
            var content = store.Add(new PagedValue(pages).Tree);
            byte[] bytes = [.. ChunkStore.RootTag, .. ChunkId.WriteAll([content.Id])];
            var isRead = format.TryReadWhole(bytes, Principals, out _, out _);
            GC.KeepAlive(content);
            return isRead;
        }
    }

    [Fact]
    public void A_scan_finds_every_root_without_its_content_and_none_in_inline_bytes()
    {
        static Format<(ValueSet<PagedValue>, ValueMap<PagedValue, Option<PagedValue>>)> Record(ChunkStore store)
        {
            var value = store.FormatOf("T", Paged);
            return Formats.Tuple(Formats.Set(value), Formats.Map(value, Formats.Option(value)));
        }

        var large = Enumerable.Range(5000, 5).Select(n => new PagedValue([new(new byte[n])])).ToArray();
        var decoy = new PagedValue([new((byte[])[.. ChunkStore.RootTag, .. new byte[ChunkId.Size]])]);
        var map = new[] { (large[2], Option.Some(large[3])), (large[4], Option.Some(large[0])) }.ToValueMap();
        var bytes = BytesOf(Record(store), (ValueSet.Of(large[0], large[1], decoy), map));
        var empty = new ChunkStore(["T"]);
        empty.Register(0, Record(empty), Principals);

        var roots = empty.RootsOf(new WireStatement(new("p"), ValueSet.Of<Principal>(), Auditors.NoOne, 0, bytes));
        Assert.Equal(large.Select(value => value.Length), roots.Select(root => root.Id.Length).Order());
        Assert.False(Record(empty).TryReadWhole(bytes, Principals, out _, out _));
    }

    private static byte[] BytesOf<T>(Format<T> format, T value)
        where T : notnull => new WireWriter(Principals).CopyOf(format, value);

    private static List<Page> RandomPages(Random random, int count) =>
        [
            .. Enumerable
                .Range(0, count)
                .Select(_ => new Page(BitConverter.GetBytes(random.Next()).AsMemory(random.Next(5)))),
        ];

    private static IEnumerable<IChunk> ChunksOf(IChunk chunk) => chunk.Children.SelectMany(ChunksOf).Prepend(chunk);

    // Written from docs/internals/wire-format.md, with none of the runtime's code.
    private static byte[] ReferenceRoot(List<Page> pages)
    {
        var row = pages.ConvertAll(p =>
            (Hash: SHA256.HashData([0, .. p.Bytes.Span]), Length: (long)p.Bytes.Length, Pages: 1)
        );
        for (byte level = 1; row.Count > 1; level++)
        {
            var (children, bytes) = (row, new List<byte> { level });
            var (count, length, leaves) = (0, 0L, 0);
            row = [];
            foreach (var (i, child) in children.Index())
            {
                bytes.AddRange([
                    .. child.Hash,
                    .. BitConverter.GetBytes(child.Length),
                    .. BitConverter.GetBytes(child.Pages),
                ]);
                (count, length, leaves) = (count + 1, length + child.Length, leaves + child.Pages);
                if (count == 64 || (count >= 8 && child.Hash[^1] % 16 == 0) || i == children.Count - 1)
                {
                    row.Add((SHA256.HashData([.. bytes]), length, leaves));
                    (bytes, count, length, leaves) = ([level], 0, 0, 0);
                }
            }
        }

        return row.Count == 0 ? SHA256.HashData([1]) : row[0].Hash;
    }
}
