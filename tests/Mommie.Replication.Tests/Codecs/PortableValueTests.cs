using System.Collections.Immutable;
using System.Drawing;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Primitives;
using Mommie.Replication;
using Mommie.Replication.Codecs;
using Mommie.Runtime.Wire;
using Xunit;

[assembly: AllowInCommands(typeof(Mommie.Replication.Tests.PortableValueTests.ByRemainder))]

namespace Mommie.Replication.Tests;

/// <summary>Single values in service format 5. Edited bytes stand in for a process whose static objects differ.</summary>
public sealed class PortableValueTests
{
    [Fact]
    public void A_static_object_of_another_class_keeps_its_contents_and_its_identity()
    {
        var codec = Codec.Json<Terms[]>();
        Assert.Same(Defaults.Standard, codec.Decode(codec.Encode([Defaults.Standard]))[0]);

        var foreign = Edit(codec.Encode([Defaults.Standard]), "\"Percent\":4", "\"Percent\":9");
        var read = codec.Decode(foreign);
        Assert.Equal(9, read[0].Percent);
        Assert.Equal(foreign, codec.Encode(read));
        Assert.Same(read[0], codec.Decode(foreign)[0]);
    }

    [Fact]
    public void An_object_is_named_after_its_creator_and_not_its_alias() =>
        Assert.Contains("Defaults.Standard", Encoding.UTF8.GetString(Codec.Json<Terms>().Encode(Aliases.Chosen)));

    [Fact]
    public void A_key_has_no_hint() =>
        Assert.True(new PagedDictionary<Terms, int> { [Defaults.Standard] = 1 }.ContainsKey(new(4, [30])));

    [Fact]
    public void The_attribute_overrides_either_way()
    {
        Assert.Equal(3, AsCommand(Defaults.Increment).Run(2));
        Assert.Contains(
            "[StoredByName]",
            Assert.ThrowsAny<NotSupportedException>(() => AsCommand(Defaults.Decrement)).Message
        );
        var codec = Codec.Json<Node>();
        Assert.Equal("bob", codec.Decode(Edit(codec.Encode(Node.Self), "ann", "bob")).Name);
    }

    [Fact]
    public void An_unknown_constant_is_refused() =>
        Assert.Contains(
            "Gone",
            Assert.ThrowsAny<NotSupportedException>(() => Codec.Json<Node>().Decode("""{"$static":"Gone"}"""u8)).Message
        );

    [Fact]
    public void A_lazy_static_is_created_only_by_the_application()
    {
        var holder = new Holder<List<Shelf<int>>>([]);
        var empty = holder.Snapshot();
        Assert.False(Shelf<int>.Used.IsValueCreated);

        holder.Value.Add(Shelf<int>.Used.Value);
        holder.Value[0].Books++;
        var changed = holder.Snapshot();
        holder.Restore(empty);
        Assert.Equal(0, Shelf<int>.Used.Value.Books);
        holder.Restore(changed);
        Assert.Equal((true, 1), (holder.Value[0] == Shelf<int>.Used.Value, holder.Value[0].Books));
        Assert.False(Shelf<int>.Unused.IsValueCreated);
    }

    [Fact]
    public void Format_4_does_not_create_a_lazy_static_that_cannot_be_stored()
    {
        using var scope = new CodecContext(ServiceFormat.Verified).Enter();
        new Holder<List<Happening>>([new Happened<int>(1)]).Snapshot();
        Assert.False(Unrelated.Work.IsValueCreated);
    }

    [Fact]
    public void An_initial_state_does_not_share_the_parts_of_its_template()
    {
        new Holder<Zone>(Zone.Empty with { Name = "main" }).Value.Hosts.Add("a");
        Assert.Empty(Zone.Empty.Hosts);
    }

    [Fact]
    public void A_command_holds_plain_library_values_and_allowed_comparers_only()
    {
        Assert.Equal(3, AsCommand(Color.FromArgb(1, 2, 3)).B);
        Assert.Equal(2, AsCommand(new SortedSet<int>(new Reversed()) { 1, 2 }).Min);
        Assert.Equal(3, AsCommand(new SortedSet<int>(new ByRemainder(3)) { 1, 3 }).Min);
        Assert.Contains(
            "AllowInCommands(typeof(ByDistance))",
            Assert.ThrowsAny<NotSupportedException>(() => AsCommand(new SortedSet<int>(new ByDistance(1)))).Message
        );
        Assert.ThrowsAny<NotSupportedException>(() =>
            new JsonCodec<SortedSet<int>>(Usage.Command).Decode(
                Codec.Json<SortedSet<int>>().Encode(new(new ByDistance(1)))
            )
        );
        Assert.ThrowsAny<NotSupportedException>(() =>
            new JsonCodec<StringValues>(Usage.Command).Decode("""{"_values":{"$type":"Int32","$value":1}}"""u8)
        );
    }

    [Fact]
    public void A_constructor_checks_only_members_that_cannot_change()
    {
        Assert.Equal(-1, AsCommand(new Purse(5) { Balance = -1 }).Balance);
        Assert.Throws<ArgumentOutOfRangeException>(() =>
            new JsonCodec<Count>(Usage.Command).Decode("""{"Value":-1}"""u8)
        );
    }

    [Fact]
    public void A_member_that_gains_a_converter_is_still_read()
    {
        Assert.Equal(new(3), Reread<Priced, StrictlyPriced>(new(new(3))).Price);
        Assert.Equal(new(3), Reread<Priced, LenientlyPriced>(new(new(3))).Price);
    }

    [Fact]
    public void Initialising_a_new_member_changes_no_stored_one()
    {
        var ticket = Reread<OldTicket, Ticket>(new(["opened"]));
        Assert.Equal((1, 7), (ticket.History.Count, ticket.Priority));
    }

    [Fact]
    public void An_ignored_view_shows_the_restored_member()
    {
        var playlist = Reread<Playlist, Playlist>(new() { Songs = { "a" } });
        playlist.Songs.Add("b");
        Assert.Equal(["a", "b"], playlist.All);
    }

    [Fact]
    public void A_member_may_be_named_like_the_discriminator()
    {
        Notice[] notices = [new("info"), new("alarm"), new Alarm()];
        Assert.Equal(notices, Reread<Notice[], Notice[]>(notices));
    }

    [Fact]
    public void A_sorted_set_keeps_the_order_of_its_ties() =>
        Assert.Equal(
            ["z", "a"],
            Reread<SortedSet<Due>, SortedSet<Due>>(new(new Arrival()) { new(1, "z"), new(1, "a") })
                .Select(due => due.Job)
        );

    [Fact]
    public void A_restore_decodes_only_the_keys_of_changed_pages()
    {
        var (source, target) = (new PagedDictionary<CountedKey, int>(), new PagedDictionary<CountedKey, int>());
        for (var i = 0; i < 4_000; i++)
        {
            source[new(i)] = i;
        }

        target.Restore(source.Snapshot());
        source[new(1)] = 0;
        CountedKey.Reads = 0;
        target.Restore(source.Snapshot());
        Assert.InRange(CountedKey.Reads, 1, 1_000);
    }

    [Theory]
    [InlineData(ServiceFormat.Legacy)]
    [InlineData(ServiceFormat.Exact)]
    [InlineData(ServiceFormat.Verified)]
    public void A_dictionary_filled_outside_a_service_takes_its_format(int format)
    {
        var outside = new PagedDictionary<int, Terms> { [1] = Defaults.Standard };
        using var scope = new CodecContext(format).Enter();
        Assert.Equal(
            Text(new PagedDictionary<int, Terms> { [1] = Defaults.Standard }.Snapshot()),
            Text(outside.Snapshot())
        );
    }

    [Fact]
    public void Format_4_is_still_read_outside_a_service()
    {
        byte[] bytes;
        using (new CodecContext(ServiceFormat.Verified).Enter())
        {
            bytes = Codec.Json<Terms>().Encode(Defaults.Standard);
        }

        Assert.Same(Defaults.Standard, Codec.Json<Terms>().Decode(bytes));
    }

    [Fact]
    public void A_time_zone_is_refused_since_the_process_changes_its_cache() =>
        Assert.Contains(
            "store its Id",
            Assert
                .ThrowsAny<NotSupportedException>(() =>
                    Codec.Json<NodaTime.DateTimeZone>().Encode(NodaTime.DateTimeZoneProviders.Tzdb["Europe/London"])
                )
                .Message
        );

    [Fact]
    public void Nested_hints_in_a_command_cost_little()
    {
        var codec = new JsonCodec<Link>(Usage.Command);
        var command = Encoding.UTF8.GetBytes(
            string.Concat(Enumerable.Repeat("""{"$like":"x","Next":""", 120)) + "null" + new string('}', 120)
        );
        codec.Decode("""{"$like":"x","Next":null}"""u8);
        var before = GC.GetAllocatedBytesForCurrentThread();
        codec.Decode(command);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 32 << 20);
    }

    private static string Text(IReadOnlyList<Page> pages) => Encoding.UTF8.GetString(Pages.Concatenate(pages).Span);

    private static byte[] Edit(byte[] bytes, string old, string replacement) =>
        Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(bytes).Replace(old, replacement, StringComparison.Ordinal));

    private static T AsCommand<T>(T value)
    {
        var codec = new JsonCodec<T>(Usage.Command);
        return codec.Decode(codec.Encode(value));
    }

    private static TNew Reread<TOld, TNew>(TOld value)
    {
        var holder = new Holder<TNew>(default!);
        holder.Restore(new Holder<TOld>(value).Snapshot());
        return holder.Value;
    }

    internal sealed class ByRemainder(int modulus) : IComparer<int>
    {
        public int Compare(int x, int y) => (x % modulus).CompareTo(y % modulus);
    }

    private sealed class ByDistance(int origin) : IComparer<int>
    {
        public int Compare(int x, int y) => Math.Abs(x - origin).CompareTo(Math.Abs(y - origin));
    }

    private sealed class Reversed : IComparer<int>
    {
        public int Compare(int x, int y) => y.CompareTo(x);
    }

    private sealed class Arrival : IComparer<Due>
    {
        public int Compare(Due? x, Due? y) => x!.At < y!.At ? -1 : 1;
    }

    private sealed class Holder<T>(T initial) : StateMachine<T, int, int>(initial)
    {
        public T Value => State;

        public override int Apply(int command) => command;
    }

    private sealed record Terms(int Percent, ImmutableArray<int> DueDays);

    private sealed class Link(Link? next)
    {
        public Link? Next { get; } = next;
    }

    private sealed record Step(Func<int, int> Run);

    private static class Defaults
    {
        public static readonly Terms Standard = new(4, [30]);

        [StoredByName]
        public static readonly Step Increment = new(n => n + 1);

        public static readonly Step Decrement = new(n => n - 1);
    }

    private static class Aliases
    {
        public static readonly Terms Chosen = Defaults.Standard;
    }

    private sealed class Node(string name)
    {
        [StoredByName(false)]
        public static Node Self { get; } = new("ann");

        public string Name { get; } = name;
    }

    // Generic, so that only a state that names it finds its fields: other tests of this assembly use format 4, which would create them.
    private sealed class Shelf<T>
    {
        public static readonly Lazy<Shelf<T>> Used = new(() => new());
        public static readonly Lazy<Shelf<T>> Unused = new(() => new());

        public T? Books { get; set; }
    }

    private static class Unrelated
    {
        public static readonly Lazy<Task<string>> Work = new(() => Task.FromResult("done"));
    }

    private abstract record Happening;

    private sealed record Happened<T>(T What) : Happening;

    private sealed record Zone(string Name, List<string> Hosts)
    {
        public static readonly Zone Empty = new("", []);
    }

    private sealed class Purse(int balance)
    {
        public int Balance { get; set; } =
            balance >= 0 ? balance : throw new ArgumentOutOfRangeException(nameof(balance));
    }

    private sealed class Count(int value)
    {
        public int Value { get; } = value >= 0 ? value : throw new ArgumentOutOfRangeException(nameof(value));
    }

    private sealed record Money(int Cents);

    private sealed record Priced(Money Price);

    private sealed record StrictlyPriced([property: JsonConverter(typeof(AsNumber))] Money Price);

    private sealed record LenientlyPriced([property: JsonConverter(typeof(AsObject))] Money Price);

    private sealed class AsNumber : JsonConverter<Money>
    {
        public override Money Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            new(reader.GetInt32());

        public override void Write(Utf8JsonWriter writer, Money value, JsonSerializerOptions options) =>
            writer.WriteNumberValue(value.Cents);
    }

    private sealed class AsObject : JsonConverter<Money>
    {
        public override Money Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            new(JsonElement.ParseValue(ref reader).TryGetProperty("c", out var cents) ? cents.GetInt32() : 0);

        public override void Write(Utf8JsonWriter writer, Money value, JsonSerializerOptions options) =>
            JsonSerializer.Serialize(writer, new { c = value.Cents });
    }

    private sealed record OldTicket(List<string> History);

    private sealed class Ticket
    {
        public Ticket(List<string> history) => (History = history).Add("opened");

        public List<string> History { get; }

        public int Priority { get; } = 7;
    }

    private sealed class Playlist
    {
        public Playlist() => All = Songs.AsReadOnly();

        public List<string> Songs { get; } = [];

        [JsonIgnore]
        public IReadOnlyList<string> All { get; }
    }

    [JsonPolymorphic(TypeDiscriminatorPropertyName = "Kind")]
    [JsonDerivedType(typeof(Alarm), "alarm")]
    private record Notice(string Kind);

    private sealed record Alarm() : Notice("alarm");

    private sealed record Due(int At, string Job);

    private sealed record CountedKey(int Id) : IJsonOnDeserialized
    {
        public static int Reads { get; set; }

        public void OnDeserialized() => Reads++;
    }
}
