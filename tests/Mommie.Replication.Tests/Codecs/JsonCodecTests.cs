using System.Collections.ObjectModel;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Mommie.Replication.Codecs;
using Mommie.Runtime.Wire;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>What <see cref="RandomTypes"/> does not generate: identity, attributes, hostile input and changed types.</summary>
public sealed class JsonCodecTests
{
    private static readonly string[] DefaultRoles = ["user"];

    [Theory]
    [ClassData<VerifyingFormats>]
    public void Plain_types_keep_the_JSON_of_format_1(int format)
    {
        using var context = new CodecContext(format).Enter();
        var plain = new Plain(
            "é\"",
            1.5m,
            [1, 2],
            new() { ["b"] = 1, ["a"] = 2 },
            (1, DayOfWeek.Monday),
            [3],
            new Listed.One(4)
        );
        Assert.Equal(Text(LegacyJson.Format1.Encode(plain)), Text(Codec.Json<Plain>().Encode(plain)));
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void Shared_objects_stay_shared_and_cycles_close(int format)
    {
        using var context = new CodecContext(format).Enter();
        var (a, b) = (new Vertex { Name = "a" }, new Vertex { Name = "b" });
        (a.Edges, b.Edges, a.All) = ([a, b], [b, a], [a, b]);
        b.All = a.All;
        var list = new List<int> { 1 };
        var (byName, all, items, view) = Restored(
            (new Dictionary<string, Vertex> { ["b"] = b, ["a"] = a }, a.All, list, list.AsReadOnly())
        );
        Assert.Same(byName["a"], all[0]);
        Assert.Same(all, all[1].All);
        Assert.All(all, vertex => Assert.True(vertex.Edges.SetEquals(all)));
        items.Add(2);
        Assert.Equal([1, 2], view);
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_restored_replica_writes_the_same_pages_although_it_holds_copies_of_static_defaults(int format)
    {
        using var context = new CodecContext(format).Enter();
        List<string[]> live = [DefaultRoles, DefaultRoles];
        var restored = Restored(live);
        live.Add(DefaultRoles);
        restored.Add(DefaultRoles);
        Assert.Equal(PagesOf(live), PagesOf(restored));
        Assert.Same(Level.High, Restored(Level.High));
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_priority_queue_and_its_copy_break_ties_alike_then_and_later(int format)
    {
        using var context = new CodecContext(format).Enter();
        var random = new Random(1);
        var live = new PriorityQueue<int, int>();
        for (var round = 0; round < 200; round++)
        {
            var copy = Restored(live);
            for (var i = random.Next(6); i > 0; i--)
            {
                var (item, priority) = (random.Next(), random.Next(12));
                live.Enqueue(item, priority);
                copy.Enqueue(item, priority);
            }

            for (var i = random.Next(live.Count + 1); i > 0; i--)
            {
                Assert.Equal(live.Dequeue(), copy.Dequeue());
            }
        }
    }

    [Theory]
    [Long]
    [ClassData<VerifyingFormats>]
    public void A_long_chain_needs_no_deep_stack_and_is_no_command(int format)
    {
        using var context = new CodecContext(format).Enter();
        var chain = Enumerable.Range(0, 100_000).Aggregate((Link?)null, (next, i) => new(next, i));
        var length = 0;
        for (var link = Restored(chain); link is not null; link = link.Next)
        {
            length++;
        }

        Assert.Equal(100_000, length);
        var commands = new JsonCodec<Link?>(Usage.Command);
        Assert.Contains(
            "Link.Next is cyclic or nested",
            Assert.ThrowsAny<NotSupportedException>(() => commands.Encode(chain)).Message
        );
        Assert.ThrowsAny<JsonException>(() => commands.Decode(Codec.Json<Link?>().Encode(chain)));
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_command_is_not_cyclic_does_not_explode_and_passes_its_constructor(int format)
    {
        using var context = new CodecContext(format).Enter();
        var commands = new JsonCodec<Vertex>(Usage.Command);
        var loop = new Vertex();
        loop.All = [loop];
        var bomb = Enumerable.Range(0, 40).Aggregate(new Vertex(), (inner, _) => new() { All = [inner, inner] });
        Assert.All([loop, bomb], vertex =>
            Assert.ThrowsAny<NotSupportedException>(() => commands.Decode(Codec.Json<Vertex>().Encode(vertex)))
        );
        Assert.Throws<ArgumentOutOfRangeException>(() =>
            new JsonCodec<Positive>(Usage.Command).Decode("""{"Value":-1}"""u8)
        );
    }

    [Theory]
    [InlineData("Mommie.Replication.Tests.JsonCodecTests+Vertex")]
    [InlineData("Mommie.Replication.Tests.JsonCodecTests+Listed+Unlisted")]
    [InlineData("System.IO.FileInfo")]
    public void Input_selects_no_type_outside_the_declared_ones_subclasses(string name)
    {
        var json = Encoding.UTF8.GetBytes($$"""{"$type":"{{name}}"}""");
        VerifyingFormats.InEach(() =>
        {
            Assert.ThrowsAny<NotSupportedException>(() => new JsonCodec<Listed>(Usage.Command).Decode(json));
            Assert.ThrowsAny<NotSupportedException>(() => new JsonCodec<object>(Usage.Command).Decode(json));
            Assert.ThrowsAny<NotSupportedException>(() => new JsonCodec<IEnumerable<int>>(Usage.Command).Decode(json));
        });
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void What_cannot_come_back_is_refused_with_its_member(int format)
    {
        using var context = new CodecContext(format).Enter();
        var list = new List<int>();
        Assert.Contains("Box<Func<Int32>>.Value holds a delegate", RefusalOf<Func<int>>(() => list.Count));
        Assert.Contains(
            "write the comparer as a class",
            RefusalOf(new SortedSet<int>(Comparer<int>.Create((a, b) => b - a)))
        );
        Assert.Contains("ToList()", RefusalOf(Enumerable.Range(1, 2).Where(list.Contains)));
        Assert.Contains("holds a Vertex in a variable of type Object", RefusalOf<object>(new Vertex()));
        Assert.Contains("inline elements", RefusalOf(default(Pair)));
        Assert.Contains("holds a Random", RefusalOf(new Random(1)));
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_type_that_format_1_preserves_is_never_refused(int format)
    {
        using var context = new CodecContext(format).Enter();
        var guarded = Restored(new Guarded { Text = "x" });
        Assert.True(guarded.IsValid());
        var dated = Restored(
            new Dated
            {
                When = new(2026, 1, 2),
                Tags = ["a"],
                Day = DayOfWeek.Friday,
            }
        );
        Assert.Equal((2, "a", DayOfWeek.Friday), (dated.When.Day, dated.Tags.Single(), dated.Day));
        Assert.Empty(dated.Cache);
        Assert.Contains("Friday", Text(Codec.Json<Dated>().Encode(dated)));
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_lossy_converter_is_bypassed(int format)
    {
        using var context = new CodecContext(format).Enter();
        Assert.Equal(1.25, Restored(new Rounded(1.25)).Value);
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_stored_member_that_the_type_lacks_is_refused_and_a_new_one_gets_its_initialiser(int format)
    {
        using var context = new CodecContext(format).Enter();
        var pages = new Holder<Box<int>>(new(7)).Snapshot();
        Assert.Contains(
            "'Value'",
            Assert.ThrowsAny<NotSupportedException>(() => new Holder<Link>(new(null, 0)).Restore(pages)).Message
        );
        var extended = new Holder<Extended>(new(0));
        extended.Restore(pages);
        Assert.Equal((7, "new"), (extended.Apply(0).Renamed, extended.Apply(0).Added));
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_local_time_keeps_its_clock_time_in_every_zone(int format)
    {
        using var context = new CodecContext(format).Enter();
        var time = Codec.Json<DateTime>().Decode("\"2026-03-01T00:30:00+01:00\""u8);
        Assert.Equal((new DateTime(2026, 2, 28, 23, 30, 0), DateTimeKind.Local), (time, time.Kind));
        Assert.Equal(
            "\"2026-02-28T23:30:00+00:00\"",
            Text(Codec.Json<DateTime>().Encode(time)).Replace("\\u002B", "+")
        );
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void Matrices_generic_subclasses_and_objects_come_back(int format)
    {
        using var context = new CodecContext(format).Enter();
        var (grid, option, values) = Restored<(int[,], Maybe<string>, List<object>)>(
            (
                new[,]
                {
                    { 1, 2, 3 },
                    { 4, 5, 6 },
                },
                new Just<string>("x"),
                [1L, "a", 2.5m]
            )
        );
        Assert.Equal((6, 2, new Just<string>("x")), (grid[1, 2], grid[0, 1], option));
        Assert.Equal([1L, "a", 2.5m], values);
    }

    private static string Text(byte[] bytes) => Encoding.UTF8.GetString(bytes);

    private static PagedValue PagesOf<T>(T state) => new(new Holder<T>(state).Snapshot());

    private static T Restored<T>(T state)
    {
        var copy = new Holder<T>(default!);
        copy.Restore(PagesOf(state).Pages);
        Assert.Equal(PagesOf(state), new(copy.Snapshot()));
        return copy.Apply(0);
    }

    private static string RefusalOf<T>(T value) =>
        Assert.ThrowsAny<NotSupportedException>(() => PagesOf(new Box<T>(value))).Message;

    private sealed class Box<T>(T value)
    {
        public T Value { get; private set; } = value;
    }

    private sealed record Plain(
        string Name,
        decimal Price,
        List<int> Items,
        Dictionary<string, int> Counts,
        (int, DayOfWeek)? Pair,
        byte[] Data,
        Listed Choice
    );

    [JsonDerivedType(typeof(One), "one")]
    private abstract record Listed
    {
        public sealed record One(int N) : Listed;

        public sealed record Unlisted : Listed;
    }

    private abstract record Maybe<T>;

    private sealed record Just<T>(T Value) : Maybe<T>;

    private sealed record Link(Link? Next, int Weight = 0);

    private sealed record Positive(int Value)
    {
        public int Value { get; } = Value > 0 ? Value : throw new ArgumentOutOfRangeException(nameof(Value));
    }

    private sealed record Extended([property: JsonPropertyName("Value")] int Renamed)
    {
        public string Added { get; init; } = "new";
    }

    private sealed class Vertex
    {
        public string Name { get; init; } = "";

        public HashSet<Vertex> Edges { get; set; } = [];

        public Vertex[] All { get; set; } = [];
    }

    private sealed class Level
    {
        public static readonly Level High = new(2);

        private Level(int rank) => Rank = rank;

        public int Rank { get; }
    }

    [InlineArray(2)]
    private struct Pair
    {
        private int first;
    }

    private sealed class Guarded
    {
        private static readonly Regex Word = new("^[a-z]+$");

        private readonly Lock gate = new();
        private readonly Regex pattern = Word;
        private readonly Func<string, string> clean = text => text.Trim();

        public string Text { get; set; } = "";

        public bool IsValid()
        {
            lock (gate)
            {
                return pattern.IsMatch(clean(Text));
            }
        }
    }

    private sealed class Tags : Collection<string>;

    private sealed class Dated
    {
        [JsonIgnore]
        public DateTime When { get; set; }

        public long Ticks
        {
            get => When.Ticks;
            set => When = new(value);
        }

        public Tags Tags { get; set; } = [];

        [JsonConverter(typeof(JsonStringEnumConverter))]
        public DayOfWeek Day { get; set; }

        [JsonIgnore]
        public List<int> Cache { get; } = [];
    }

    private sealed record Rounded([property: JsonConverter(typeof(Rounding))] double Value);

    private sealed class Rounding : JsonConverter<double>
    {
        public override double Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            reader.GetDouble();

        public override void Write(Utf8JsonWriter writer, double value, JsonSerializerOptions options) =>
            writer.WriteNumberValue(Math.Round(value));
    }
}
