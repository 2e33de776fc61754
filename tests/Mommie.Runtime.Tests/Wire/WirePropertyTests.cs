using Mommie.Runtime.Wire;
using Xunit;

namespace Mommie.Runtime.Tests.Wire;

public sealed class WirePropertyTests
{
    private const int Values = 300;

    // Each kind of type with values of it, under its name.
    private static readonly (string Name, IKind Kind)[] Kinds =
    [
        ("Bool", new Kind<bool>(Formats.Bool, v => v.Bool())),
        ("Int", new Kind<long>(Formats.Int, v => v.Int())),
        ("Text", new Kind<string>(Formats.Text, v => v.Text())),
        ("Principal", new Kind<Principal>(Shop.Types.Anybody, v => v.Anybody())),
        ("Enum", new Kind<Kind>(Shop.Types.Kind, v => v.Kind())),
        ("Set", new Kind<ValueSet<long>>(Formats.Set(Formats.Int), v => v.Set(v.Int))),
        (
            "Sets",
            new Kind<ValueSet<ValueSet<string>>>(Formats.Set(Formats.Set(Formats.Text)), v =>
                v.Set(() => v.Set(v.Text))
            )
        ),
        ("Seq", new Kind<ValueSeq<bool>>(Formats.Seq(Formats.Bool), v => v.Seq(v.Bool))),
        ("Empty", new Kind<ValueSeq<Ping>>(Formats.Seq(Shop.Types.Ping), v => v.Seq(() => new Ping()))),
        ("EmptySet", new Kind<ValueSet<Ping>>(Formats.Set(Shop.Types.Ping), v => v.Set(() => new Ping()))),
        (
            "EmptyKey",
            new Kind<ValueMap<Ping, Ping>>(Formats.Map(Shop.Types.Ping, Shop.Types.Ping), v =>
                v.Map(() => new Ping(), () => new Ping())
            )
        ),
        (
            "Option",
            new Kind<Option<Option<long>>>(Formats.Option(Formats.Option(Formats.Int)), v =>
                v.Option(() => v.Option(v.Int))
            )
        ),
        (
            "Map",
            new Kind<ValueMap<string, ValueSet<long>>>(Formats.Map(Formats.Text, Formats.Set(Formats.Int)), v =>
                v.Map(v.Text, () => v.Set(v.Int))
            )
        ),
        (
            "Tuple",
            new Kind<(long, bool, string, Kind, long, long, bool)>(
                Formats.Tuple(
                    Formats.Int,
                    Formats.Bool,
                    Formats.Text,
                    Shop.Types.Kind,
                    Formats.Int,
                    Formats.Int,
                    Formats.Bool
                ),
                v => (v.Int(), v.Bool(), v.Text(), v.Kind(), v.Int(), v.Int(), v.Bool())
            )
        ),
        ("Request", new Kind<Request>(Shop.Types.Request, v => v.Request())),
        ("Block", new Kind<Block>(Shop.Types.Block, v => v.Block())),
    ];

    private interface IKind
    {
        void ComesBack(WireValues values);

        void HasTheBytesOfItsContent(WireValues values);

        void ReadsOnlyWhatItWrites(byte[] bytes);

        byte[] Example(WireValues values);
    }

    public static TheoryData<string> Names => new(Kinds.Select(k => k.Name));

    [Theory]
    [MemberData(nameof(Names))]
    public void Values_come_back_from_their_bytes_and_from_their_text(string name) =>
        Repeat(name, (kind, values) => kind.ComesBack(values));

    [Theory]
    [MemberData(nameof(Names))]
    public void Values_are_equal_exactly_when_their_bytes_are(string name) =>
        Repeat(name, (kind, values) => kind.HasTheBytesOfItsContent(values));

    [Theory]
    [MemberData(nameof(Names))]
    public void Whatever_the_bytes_they_are_refused_or_canonical(string name) => Repeat(name, (kind, values) =>
        {
            for (var i = 0; i < 10; i++)
            {
                kind.ReadsOnlyWhatItWrites(values.Mutate(kind.Example(values)));
                kind.ReadsOnlyWhatItWrites(values.Bytes());
            }
        });

    private static void Repeat(string name, Action<IKind, WireValues> check)
    {
        var kind = Kinds.Single(k => k.Name == name).Kind;
        for (var seed = 0; seed < Values; seed++)
        {
            check(kind, new WireValues(seed));
        }
    }

    private sealed class Kind<T>(Format<T> format, Func<WireValues, T> make) : IKind
        where T : notnull
    {
        private readonly WireWriter writer = new(Shop.Principals);

        public byte[] Example(WireValues values) => writer.CopyOf(format, make(values));

        public void ComesBack(WireValues values)
        {
            var value = make(values);
            Assert.True(
                format.TryReadWhole(writer.CopyOf(format, value), Shop.Principals, out var read, out var error),
                $"{value}: {error}"
            );
            Assert.True(value.Equals(read), $"{value} came back from bytes as {read}");
            Assert.True(
                format.TryParseWhole(Show.Text(value), out var parsed, out error),
                $"{Show.Text(value)}: {error}"
            );
            Assert.True(value.Equals(parsed), $"{value} came back from text as {parsed}");
        }

        public void HasTheBytesOfItsContent(WireValues values)
        {
            var (one, other) = (make(values), make(values));
            Assert.Equal(
                one.Equals(other),
                writer.CopyOf(format, one).AsSpan().SequenceEqual(writer.CopyOf(format, other))
            );
        }

        public void ReadsOnlyWhatItWrites(byte[] bytes)
        {
            if (format.TryReadWhole(bytes, Shop.Principals, out var value, out var error))
            {
                Assert.Equal(bytes, writer.CopyOf(format, value));
            }
            else
            {
                Assert.InRange(error.Position, 0, bytes.Length);
            }
        }
    }
}
