using System.Collections.Immutable;
using System.Collections.ObjectModel;
using System.Numerics;
using System.Reflection;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Microsoft.FSharp.Collections;
using Microsoft.FSharp.Core;
using Mommie.Replication.Codecs;
using Mommie.Replication.Codecs.Shapes;
using Mommie.Runtime.Wire;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>What is plain in formats 4 and 5, what is verified, and what a command may hold.</summary>
public sealed class Format4Tests
{
    private static readonly Type[] NeedVerification =
    [
        typeof(Collection<>),
        typeof(ObservableCollection<>),
        typeof(Memory<>),
        typeof(ReadOnlyMemory<>),
    ];

    public static TheoryData<Type> ListedCollections =>
        [
            .. CollectionShapes.Definitions.Distinct().Where(type => !type.IsInterface),
            typeof(FSharpList<>),
            typeof(FSharpSet<>),
            typeof(FSharpMap<,>),
        ];

    [Theory]
    [MemberData(nameof(ListedCollections))]
    public void Each_listed_collection_is_stored_by_its_contents(Type definition)
    {
        var type = definition.MakeGenericType([.. definition.GetGenericArguments().Select(_ => typeof(int))]);
        var json =
            definition.Name.Contains("Priority") ? """[{"Item1":5,"Item2":1},{"Item1":7,"Item2":2}]"""
            : type.GenericTypeArguments.Length == 2 ? """{"5":1,"7":2}"""
            : "[5,7]";
        json =
            definition.Name.StartsWith("ReadOnly", StringComparison.Ordinal) && !type.IsValueType
                ? $"{{\"$inner\":{json}}}"
                : json;
        VerifyingFormats.InEach(() =>
            Assert.Equal((json, NeedVerification.Contains(definition)), Generic(nameof(Rewrite), type, json))
        );
    }

    [Theory]
    [InlineData("true", typeof(bool))]
    [InlineData(
        "7",
        typeof(byte),
        typeof(sbyte),
        typeof(short),
        typeof(ushort),
        typeof(int),
        typeof(uint),
        typeof(long),
        typeof(ulong)
    )]
    [InlineData("7", typeof(Int128), typeof(UInt128), typeof(DayOfWeek), typeof(int?))]
    [InlineData("1.5", typeof(Half), typeof(float), typeof(double), typeof(decimal))]
    [InlineData(
        "\"1\"",
        typeof(string),
        typeof(char),
        typeof(BigInteger),
        typeof(StringBuilder),
        typeof(System.Collections.BitArray),
        typeof(Uri)
    )]
    [InlineData("\"1.2.3.4\"", typeof(Version), typeof(System.Net.IPAddress))]
    [InlineData("\"1.2.3.4:5\"", typeof(System.Net.IPEndPoint))]
    [InlineData("\"01:02:03\"", typeof(TimeSpan), typeof(TimeOnly))]
    [InlineData("\"2026-01-02\"", typeof(DateOnly))]
    [InlineData("\"2026-01-02T03:04:05Z\"", typeof(DateTime))]
    [InlineData("\"2026-01-02T03:04:05-01:00\"", typeof(DateTimeOffset))]
    [InlineData("\"00000001-0002-0003-0004-000000000005\"", typeof(Guid))]
    [InlineData("\"AQI=\"", typeof(byte[]))]
    [InlineData("\"\"", typeof(Lock))]
    [InlineData("""{"Item1":1,"Item2":2}""", typeof((int, int)), typeof(Tuple<int, int>))]
    [InlineData("""{"Key":1,"Value":2}""", typeof(KeyValuePair<int, int>))]
    [InlineData("""{"Value":1}""", typeof(FSharpOption<int>), typeof(Index))]
    public void Each_listed_scalar_is_plain(string json, params Type[] types) =>
        VerifyingFormats.InEach(() =>
            Assert.All(types, type => Assert.Equal((json, false), Generic(nameof(Rewrite), type, json)))
        );

    [Theory]
    [ClassData<VerifyingFormats>]
    public void The_bytes_of_values_do_not_show_which_copies_are_shared(int format)
    {
        using var context = new CodecContext(format).Enter();
        static ImmutableList<int> Long() => [.. Enumerable.Range(0, 300)];
        var (list, tree) = (Long(), Tree.Of(8, isShared: true));
        Assert.Equal(Text(new[] { Long(), Long() }), Text(new[] { list, list }));
        Assert.Equal(Text(Tree.Of(8, isShared: false)), Text(tree));
        Assert.Equal(tree, Restored(tree));
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_heavily_shared_value_stays_small(int format)
    {
        using var context = new CodecContext(format).Enter();
        var tree = Tree.Of(60, isShared: true);
        Assert.InRange(Text(tree).Length, 1, 50_000);
        Assert.Equal(Text(tree), Text(Restored(tree)));
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void Sets_of_deep_values_have_one_order(int format)
    {
        using var context = new CodecContext(format).Enter();
        static Nest Chain(int depth, int leaf) =>
            depth == 0 ? new(leaf, []) : new(0, [Chain(depth - 1, leaf), new(1, [])]);
        Nest[] items = [Chain(40, 2), Chain(40, 3)];
        Assert.Equal(Text(new HashSet<Nest>(items)), Text(new HashSet<Nest>(items.Reverse())));
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_record_that_compares_a_list_by_reference_is_still_found_in_another_place(int format)
    {
        using var context = new CodecContext(format).Enter();
        var user = new User("ann", ["reader"]);
        var (all, current) = Restored((new List<User> { user }, user));
        Assert.Contains(current, all);
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_default_in_a_field_of_the_machine_keeps_its_identity(int format)
    {
        using var context = new CodecContext(format).Enter();
        var (live, restored) = (new Defaults(), new Defaults());

        // A replica takes a snapshot before its first command.
        live.Snapshot();
        live.Apply(0);
        restored.Restore(live.Snapshot());
        Assert.Equal(live.Apply(0), restored.Apply(0));
        Assert.Equal(new PagedValue(live.Snapshot()), new PagedValue(restored.Snapshot()));
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_machine_that_keeps_its_initial_state_in_a_field_gets_its_new_parts_back(int format)
    {
        using var context = new CodecContext(format).Enter();
        var (live, restored) = (new Carts([new()]), new Carts([new()]));
        live.Snapshot();
        live.Apply(0);
        restored.Restore(live.Snapshot());
        Assert.Equal(new PagedValue(live.Snapshot()), new PagedValue(restored.Snapshot()));
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void Commands_that_are_replayed_find_a_default_as_it_was(int format)
    {
        using var context = new CodecContext(format).Enter();
        var machine = new Defaults();
        var start = machine.Snapshot();
        var first = machine.Apply(0);
        machine.Restore(start);
        Assert.Equal(first, machine.Apply(0));
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void An_array_in_a_cycle_through_its_wrapper_comes_back(int format)
    {
        using var context = new CodecContext(format).Enter();
        Player[] players = [new()];
        var view = players[0].Mates = Array.AsReadOnly(players);
        var copy = Restored(view);
        Assert.Same(copy[0], copy[0].Mates![0]);
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_static_key_has_the_bytes_of_format_2(int format)
    {
        using var context = new CodecContext(format).Enter();
        var keys = new JsonCodec<(Currency, Plan)>(Usage.Key);
        var latest = keys.Encode((Currency.Dollar, Plan.Basic));
        Assert.Same(Plan.Basic, keys.Decode(latest).Item2);
        using var scope = new CodecContext(ServiceFormat.Exact).Enter();
        Assert.Equal(keys.Encode((new("USD"), Plan.Basic)), latest);
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_subclass_of_a_collection_gets_its_cache(int format)
    {
        using var context = new CodecContext(format).Enter();
        Assert.NotNull(Restored(new Tallies()).Cache);
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void Replicas_in_one_process_do_not_share_a_static_initial_state(int format)
    {
        using var context = new CodecContext(format).Enter();
        var (one, other) = (new Holder<Ledger>(Ledger.Initial), new Holder<Ledger>(Ledger.Initial));
        one.Apply(0).Balances["a"] = 1;
        Assert.Empty(other.Apply(0).Balances);
        var accounts = new PagedDictionary<int, Ledger> { [0] = Ledger.Initial };

        // Its constructor is private, which makes it a constant in format 5.
        Assert.Equal(format == ServiceFormat.Portable, ReferenceEquals(Ledger.Initial, accounts[0]));
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void An_enumeration_with_a_list_keeps_its_identity_in_a_dictionary(int format)
    {
        using var context = new CodecContext(format).Enter();
        Assert.Same(Plan.Basic, new PagedDictionary<int, Plan> { [0] = Plan.Basic }[0]);
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void What_a_copy_would_lose_is_refused(int format)
    {
        using var context = new CodecContext(format).Enter();
        var (array, list, json) = (new int[2], new List<int>(), new JsonObject { ["a"] = new JsonArray() });
        var (key, keys) = (new Mutable(), new HashSet<Mutable> { new() { N = 1 } });
        keys.Add(key);
        key.N = 1;
        Assert.Contains("holds a Memory", RefusalOf((array, array.AsMemory(1))));
        Assert.Contains(
            "view of another collection",
            RefusalOf<(int[], IReadOnlyList<int>)>((array, new ArraySegment<int>(array)))
        );
        Assert.Contains("wrap another list", RefusalOf((list, new Collection<int>(list))));
        Assert.Contains("holds a JsonNode", RefusalOf((json, json["a"])));
        Assert.Contains("cannot be written", RefusalOf(JsonValue.Create(double.NaN)));
        Assert.Contains("cannot be written", RefusalOf(JsonNode.Parse("""["\ud800"]""")));
        Assert.Contains("keys that can change", RefusalOf(keys));
        Assert.Contains("keys that can change", RefusalOf<HashSet<Hinted>>([new("a"), new("a") { Hint = 1 }]));
        Assert.Contains("a constructor that may refuse", RefusalOf(new Indexed("ann")));
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_changed_key_type_is_re_encoded_or_refused(int format)
    {
        using var context = new CodecContext(format).Enter();
        var pages = new PagedDictionary<Key, int> { [new("a")] = 100 }.Snapshot();
        var extended = new PagedDictionary<ExtendedKey, int>();
        extended.Restore(pages);
        Assert.Equal((100, 1), (extended[new("a")], extended.Count));
        Assert.Contains(
            "'Name'",
            Assert.ThrowsAny<NotSupportedException>(() => new PagedDictionary<Mutable, int>().Restore(pages)).Message
        );
        var numbered = new PagedDictionary<int, int> { [1] = 1 }.Snapshot();
        Assert.ThrowsAny<NotSupportedException>(() => new PagedDictionary<string, int>().Restore(numbered));
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_command_cannot_skip_what_its_constructor_normalises(int format)
    {
        using var context = new CodecContext(format).Enter();
        var commands = new JsonCodec<Key>(Usage.Command);
        Assert.Equal("a", commands.Decode("""{"Name":"a"}"""u8).Name);
        Assert.Contains(
            "constructor would change",
            Assert.ThrowsAny<NotSupportedException>(() => commands.Decode("""{"Name":" a"}"""u8)).Message
        );
        Assert.Equal(500, new JsonCodec<Price>(Usage.Command).Decode("""{"Amount":500}"""u8).Amount);
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_command_passes_the_public_constructor_only_with_its_own_arguments(int format)
    {
        using var context = new CodecContext(format).Enter();

        // Format 5 skips it, since a valid Payment may come from the other constructor.
        Assert.Equal(
            format == ServiceFormat.Verified ? typeof(ArgumentOutOfRangeException) : null,
            Record
                .Exception(() => new JsonCodec<Payment>(Usage.Command).Decode("""{"Amount":-5,"Tags":[]}"""u8))
                ?.GetType()
        );
        Assert.Equal("b", new JsonCodec<Invite>(Usage.Command).Decode("""{"Domain":"b"}"""u8).Domain);
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void The_encodings_of_older_callers_get_the_same_checks(int format)
    {
        using var scope = new CodecContext(format).ForCall(ServiceFormat.Exact, isInput: true).Enter();
        Assert.Throws<ArgumentOutOfRangeException>(() =>
            new JsonCodec<Quantity>(Usage.Command).Decode(""" {"Value":-5}"""u8).Value
        );
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_command_cannot_flood_one_bucket_of_a_set(int format)
    {
        using var context = new CodecContext(format).Enter();
        var bytes = Codec
            .Json<HashSet<long>>()
            .Encode([.. Enumerable.Range(0, 1100).Select(i => (long)i * new HashSet<int>().EnsureCapacity(1100))]);
        Assert.Contains(
            "hash codes collide",
            Assert
                .ThrowsAny<NotSupportedException>(() => new JsonCodec<HashSet<long>>(Usage.Command).Decode(bytes))
                .Message
        );
    }

    [Theory]
    [ClassData<VerifyingFormats>]
    public void A_command_may_hold_a_generic_subclass_of_scalars(int format)
    {
        using var context = new CodecContext(format).Enter();
        var commands = new JsonCodec<Event>(Usage.Command);
        Assert.Equal(new Set<int>(1), commands.Decode(commands.Encode(new Set<int>(1))));
        Assert.ThrowsAny<NotSupportedException>(() => commands.Encode(new Set<Key>(new("a"))));
        Assert.Equal(new Set<(Key, int?)>((new("a"), 1)), Restored<Event>(new Set<(Key, int?)>((new("a"), 1))));
    }

    [Fact]
    public void What_an_application_stored_in_format_2_still_decodes()
    {
        var value = (ListModule.OfSeq([1, 2]), Plan.Basic, new Uri("https://example.org/"));
        var codec = Codec.Json<(FSharpList<int>, Plan, Uri)>();
        byte[] stored;
        using (new CodecContext(ServiceFormat.Exact).Enter())
        {
            stored = codec.Encode(value);
        }

        Assert.NotEqual(codec.Encode(value), stored);
        Assert.Equal(value, codec.Decode(stored));
    }

    private static object? Generic(string method, Type type, string json) =>
        typeof(Format4Tests)
            .GetMethod(method, BindingFlags.Static | BindingFlags.NonPublic)!
            .MakeGenericMethod(type)
            .Invoke(null, [json]);

    private static (string Json, bool IsVerified) Rewrite<T>(string json)
    {
        var value = VerifyingJson<T>.Decode(Encoding.UTF8.GetBytes(json), Usage.State);
        var written = ValueWriter.Write(VerifyingJson<T>.Shape, value, new(VerifyingJson<T>.Shapes, Usage.State));
        return (Encoding.UTF8.GetString(written.Bytes), written.Audited is not null);
    }

    private static string Text<T>(T state) =>
        string.Concat(new Holder<T>(state).Snapshot().Select(page => Encoding.UTF8.GetString(page.Bytes.Span)));

    private static T Restored<T>(T state)
    {
        var copy = new Holder<T>(default!);
        copy.Restore(new Holder<T>(state).Snapshot());
        return copy.Apply(0);
    }

    private static string RefusalOf<T>(T state) => Assert.ThrowsAny<NotSupportedException>(() => Text(state)).Message;

    private sealed record Tree(Tree? Left, Tree? Right)
    {
        public static Tree? Of(int depth, bool isShared) =>
            depth == 0 ? null
            : Of(depth - 1, isShared) is var left && isShared ? new(left, left)
            : new(left, Of(depth - 1, isShared));
    }

    private sealed record Nest(int Leaf, ImmutableHashSet<Nest> Inner)
    {
        public bool Equals(Nest? other) => other is not null && Leaf == other.Leaf && Inner.SetEquals(other.Inner);

        public override int GetHashCode() => Leaf;
    }

    private sealed record User(string Name, IReadOnlyList<string> Roles);

    private sealed record Mutable
    {
        public int N { get; set; }
    }

    private sealed record Key(string Name)
    {
        public string Name { get; } = Name.Trim();
    }

    private sealed record ExtendedKey(string Name, int Region = 0);

    private sealed class Price(int amount)
    {
        public int Amount { get; } = amount * 100;
    }

    private abstract record Event;

    private sealed record Set<T>(T Value) : Event;

    private sealed class Ledger
    {
        public static readonly Ledger Initial = new();

        private Ledger() { }

        public Dictionary<string, int> Balances { get; } = [];
    }

    private sealed class Plan
    {
        public static readonly Plan Basic = new(["mail"]);

        private Plan(string[] features) => Features = features;

        public string[] Features { get; }
    }

    private sealed record Hinted(string Name)
    {
        [JsonIgnore]
        public int Hint { get; init; }
    }

    private sealed class Indexed
    {
        public Indexed(string owner) => (Name, Cache) = (owner.Trim(), []);

        public string Name { get; }

        [JsonIgnore]
        public List<int> Cache { get; }
    }

    private sealed class Tallies : List<int>
    {
        [JsonIgnore]
        public List<int> Cache { get; } = [];
    }

    private sealed class Player
    {
        public ReadOnlyCollection<Player>? Mates { get; set; }
    }

    private sealed class Currency(string code)
    {
        public static readonly Currency Dollar = new("USD");

        public string Code { get; } = code;

        public override bool Equals(object? obj) => obj is Currency other && other.Code == Code;

        public override int GetHashCode() => Code.Length;
    }

    private sealed class Cart
    {
        public List<int> Items { get; set; } = [];
    }

    private sealed class Carts(Cart[] initial) : StateMachine<Cart[], int, int>(initial)
    {
        private readonly Cart[] carts = initial;

        public override int Apply(int command) => (carts[0].Items = []).Count;
    }

    private readonly record struct Quantity
    {
        public Quantity(int value) => Value = value > 0 ? value : throw new ArgumentOutOfRangeException(nameof(value));

        public int Value { get; init; }
    }

    private sealed class Payment
    {
        public Payment(in short amount, List<string> tags) =>
            (Amount, Tags) = (amount > 0 ? amount : throw new ArgumentOutOfRangeException(nameof(amount)), tags);

        private Payment() => Tags = [];

        public int Amount { get; }

        public IReadOnlyList<string> Tags { get; }
    }

    private sealed class Invite(string email)
    {
        public string Domain { get; } = email.Split('@')[1];
    }

    private sealed class Defaults() : StateMachine<List<List<int>>, int, int>([])
    {
        private readonly List<int> none = [];

        public override int Apply(int command)
        {
            State.Add(none);
            State[0].Add(command);
            return State[^1].Count;
        }
    }
}
