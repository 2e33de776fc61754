using System.Text;
using Mommie.Runtime.Wire;
using Xunit;

namespace Mommie.Runtime.Tests.Wire;

public sealed class WireRefusalTests
{
    [Fact]
    public void Integers_have_one_form()
    {
        Takes(Formats.Int, "00", 0L);
        Takes(Formats.Int, "01", -1L);
        Takes(Formats.Int, "8001", 64L);
        Takes(Formats.Int, "FEFFFFFFFFFFFFFFFF01", long.MaxValue);
        Takes(Formats.Int, "FFFFFFFFFFFFFFFFFF01", long.MinValue);
        Refuses(Formats.Int, "8000", 0, "shortest form");
        Refuses(Formats.Int, "FFFFFFFFFFFFFFFFFF03", 0, "shortest form");
        Refuses(Formats.Int, "FFFFFFFFFFFFFFFFFF8101", 0, "shortest form");
        Refuses(Formats.Int, "80", 1, "another byte");
        Refuses(Formats.Int, "", 0, "another byte");
        Refuses(Formats.Int, "0000", 1, "the end of the input");
    }

    [Fact]
    public void Truth_values_are_0_and_1()
    {
        Takes(Formats.Bool, "01", true);
        Refuses(Formats.Bool, "02", 0, "TRUE or FALSE");
        Refuses(Formats.Option(Formats.Int), "0200", 0, "TRUE or FALSE");
    }

    [Fact]
    public void Texts_are_UTF_8()
    {
        Takes(Formats.Text, "03E282AC", "€");
        Refuses(Formats.Text, "02C080", 0, "UTF-8"); // an overlong 0
        Refuses(Formats.Text, "03EDA080", 0, "UTF-8"); // half a character
        Refuses(Formats.Text, "0541", 0, "a count no larger");
        Assert.Throws<SpecificationException>(() => Shop.Bytes(Formats.Text, "\ud800"));
    }

    [Fact]
    public void Principals_are_those_of_the_role()
    {
        Takes(Shop.Types.Client, "02", Shop.C1);
        Refuses(Shop.Types.Client, "00", 0, "a principal of the role"); // r1
        Refuses(Shop.Types.Client, "04", 0, "a principal of the role"); // nobody
        Refuses(Shop.Types.Client, "FFFFFFFFFFFFFFFFFF01", 0, "a principal of the role");
        Assert.Throws<SpecificationException>(() => Shop.Bytes(Shop.Types.Client, Shop.R1));
        Assert.Throws<SpecificationException>(() => Shop.Bytes(Shop.Types.Client, default));

        // Another table, another number.
        var others = new PrincipalTable([Shop.C1, Shop.R1]);
        Assert.Equal([0], new WireWriter(others).CopyOf(Shop.Types.Client, Shop.C1));
        Assert.False(Shop.Types.Client.TryReadWhole([1], others, out _, out _));
        Takes(Shop.Types.Client, "03", Shop.C2);
    }

    [Fact]
    public void Members_of_enums_are_those_declared()
    {
        Takes(Shop.Types.Kind, "01", Kind.WRITE);
        Refuses(Shop.Types.Kind, "02", 0, "a member of Kind");
        Assert.Throws<SpecificationException>(() => Shop.Bytes(Shop.Types.Kind, (Kind)2));
    }

    [Fact]
    public void Sets_and_maps_are_sorted_and_name_each_member_once()
    {
        var set = Formats.Set(Formats.Int);
        Takes(set, "020204", ValueSet.Of(2L, 1L));
        Refuses(set, "020402", 2, "ascending order");
        Refuses(set, "020202", 2, "ascending order");
        Refuses(set, "0302", 0, "a count no larger");
        var map = Formats.Map(Formats.Int, Formats.Bool);
        Takes(map, "0202010400", ValueMap.Of((2L, false), (1L, true)));
        Refuses(map, "0204000201", 3, "ascending order");
        Refuses(map, "0202000201", 3, "ascending order");
    }

    [Fact]
    public void A_count_makes_no_memory_without_bytes_behind_it()
    {
        var bytes = new byte[100_000];
        bytes[0] = 0x80;
        bytes[1] = 0x80;
        bytes[2] = 0x04; // 65,536 members, the second of which is wrong
        var set = Formats.Set(Formats.Tuple(Formats.Int, Formats.Int, Formats.Int));
        _ = set.TryReadWhole(bytes, Shop.Principals, out _, out _);
        var before = GC.GetAllocatedBytesForCurrentThread();
        Assert.False(set.TryReadWhole(bytes, Shop.Principals, out _, out var error));
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 4_000);
        Assert.Contains("ascending order", error.ToString(), StringComparison.Ordinal);

        // Members without bytes of their own are counted by one byte each.
        Refuses(Formats.Seq(Shop.Types.Ping), "FFFFFFFF07", 0, "a count no larger");
        Takes(Formats.Seq(Shop.Types.Ping), "020000", ValueSeq.Of(new Ping(), new Ping()));
        Refuses(Formats.Seq(Shop.Types.Ping), "020001", 2, "the padding byte 0 for an empty member");
    }

    [Fact]
    public void Records_contain_themselves_as_deep_as_the_limit_says()
    {
        // The stack is small: the limit, not the stack, is what ends it.
        OnStackOf(512 << 10, () =>
        {
            var block = new Block(default, [], ValueMap<Principal, (long, Kind)>.Empty, []);
            for (var i = 0; i < WireWriter.MaxDepth; i++)
            {
                block = block with { Parent = Option.Some(block) };
            }

            var bytes = Shop.Bytes(Shop.Types.Block, block);
            Takes(Shop.Types.Block, Convert.ToHexString(bytes), block);
            Assert.True(Shop.Types.Block.TryParseWhole(Show.Text(block), out var parsed, out _));
            Assert.Equal(block, parsed);

            var deeper = block with { Parent = Option.Some(block) };
            Assert.Throws<SpecificationException>(() => Shop.Bytes(Shop.Types.Block, deeper));
            Refuses(Shop.Types.Block, "01" + Convert.ToHexString(bytes) + "000000", 257, "at most 256 deep");
            Assert.False(Shop.Types.Block.TryParseWhole(Show.Text(deeper), out _, out var error));
            Assert.Contains("at most 256 deep", error.ToString(), StringComparison.Ordinal);
        });
    }

    [Fact]
    public void The_application_may_refuse_and_throw()
    {
        var bytes = Convert.ToHexString([3, .. "put"u8]);
        Takes(Word.Format, bytes, new Word("put"));

        // Bytes that are no UTF-8 would come back as others.
        Refuses(Word.Format, "01FF", 0, "a value of Op");
        Refuses(Opaque(_ => null), bytes, 0, "a value of Op");
        Refuses(Opaque(_ => throw new InvalidOperationException()), bytes, 0, "a value of Op");
        Refuses(Opaque(_ => new Word("get")), bytes, 0, "a value of Op");
        Assert.False(Opaque(_ => null).TryParseWhole(" put", out _, out var error));
        Assert.Equal("expected a value of Op at character 1, found put", error.ToString());
    }

    [Fact]
    public void Different_members_with_the_same_bytes_are_not_written()
    {
        var blind = Formats.Opaque<Op>(_ => new byte[1], _ => null, _ => null);
        Assert.Throws<SpecificationException>(() =>
            Shop.Bytes(Formats.Set(blind), ValueSet.Of<Op>(new Word("a"), new Word("b")))
        );
    }

    [Fact]
    public void A_writer_goes_on_after_a_value_without_bytes()
    {
        var writer = new WireWriter(Shop.Principals);
        writer.WriteInteger(1);
        var sets = Formats.Set(Formats.Set(Formats.Text));
        Assert.Throws<SpecificationException>(() =>
            writer.CopyOf(
                sets,
                [
                    ["a"],
                    ["b", "\ud800"],
                ]
            )
        );
        Assert.Equal([2], writer.ToArray());
        Assert.Equal(
            [2, 1, 1, 98, 2, 1, 97, 1, 98],
            writer.CopyOf(
                sets,
                [
                    ["b", "a"],
                    ["b"],
                ]
            )
        );
        writer.Reset();
        Assert.Equal(0, writer.Length);
        Assert.Throws<SpecificationException>(() => writer.WriteBytes(new byte[WireWriter.MaxLength + 1]));
    }

    private static void OnStackOf(int bytes, Action check)
    {
        Exception? failure = null;
        var thread = new Thread(() => failure = Record.Exception(check), bytes);
        thread.Start();
        thread.Join();
        Assert.Null(failure);
    }

    private static Format<Op> Opaque(Func<string, Op?> make) =>
        Formats.Opaque(
            op => Encoding.UTF8.GetBytes(((Word)op).Name),
            bytes => make(Encoding.UTF8.GetString(bytes.Span)),
            make
        );

    private static void Takes<T>(Format<T> format, string bytes, T expected)
        where T : notnull
    {
        Assert.True(
            format.TryReadWhole(Convert.FromHexString(bytes), Shop.Principals, out var value, out var error),
            error?.ToString()
        );
        Assert.True(expected.Equals(value), $"{value}");
        Assert.Equal(bytes, Convert.ToHexString(Shop.Bytes(format, value)));
    }

    private static void Refuses<T>(Format<T> format, string bytes, int position, string expected)
        where T : notnull
    {
        Assert.False(format.TryReadWhole(Convert.FromHexString(bytes), Shop.Principals, out _, out var error));
        Assert.Contains(expected, error.Expected, StringComparison.Ordinal);
        Assert.Equal(position, error.Position);
    }
}
