using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Mommie.Replication.Codecs;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Changes of a type that also change its identity, its equality or its constants.</summary>
public sealed class VersionSwitchTests
{
    // Far from the versions of other tests, since an attribute makes every switch to its version re-encode the state.
    private const int Next = 70;

    [Theory]
    [InlineData(Next - 1)]
    [InlineData(Next)]
    public void A_new_caller_names_static_objects_as_every_version_does(int version)
    {
        Assert.Same(Card.Visa, Send(Card.Visa, version));
        Assert.Same(Tariffs.Free, Send(Tariffs.Free, version));
        Assert.Same(Tariffs.All[0], Send(Tariffs.All[0], version));
    }

    [Theory]
    [InlineData(Next - 1)]
    [InlineData(Next)]
    public void A_member_may_share_an_object_with_one_that_the_version_lacks(int version)
    {
        List<int> shared = [1];
        if (version == Next)
        {
            Assert.Equal(shared, Send(new Shipment(shared, null, shared), version).Kept);
        }
        else
        {
            Assert.True(
                Assert
                    .Throws<UnsupportedValueException>(() => Send(new Shipment(shared, null, shared), version))
                    .IsEarly
            );
        }

        Assert.Equal(shared, Send(new Shipment(null, shared, shared), version).Kept);
    }

    [Fact]
    public void Equal_values_that_become_mutable_stay_apart()
    {
        List<int> venue = [];
        ImmutableList<(Seat, List<int>)> Seats() =>
            [.. Enumerable.Range(0, 80).Select(number => (new Seat(number), venue))];
        var (monday, tuesday) = Switch((Seats(), Seats()));
        Assert.NotSame(monday[0].Item1.Tags, tuesday[0].Item1.Tags);
        Assert.Same(monday[0].Item2, tuesday[0].Item2);
    }

    [Fact]
    public void A_switch_that_would_damage_a_value_is_refused()
    {
        Assert.Contains(
            "no two keys differ",
            Assert
                .ThrowsAny<NotSupportedException>(() => Switch(new HashSet<Slot> { new("a", 1), new("a", 2) }))
                .Message
        );
        Assert.Contains("Account.Limit", Assert.ThrowsAny<NotSupportedException>(() => Switch(new Account(5))).Message);
    }

    [Fact]
    public void A_static_whose_copies_would_differ_from_it_is_an_obstacle()
    {
        Assert.Equal(new("JPY"), Switch(new Currency("JPY")));
        var context = Replica(Next - 1);
        using var scope = context.Enter();
        _ = new PagedDictionary<Currency, int>();
        var inspection = new Inspector(context, ServiceFormat.Of(context.Format), Next).Run();
        Assert.Contains("Currency.Asian gives", Assert.Single(inspection.Obstacles));
    }

    [Fact]
    public void The_attribute_on_a_computed_property_is_refused() =>
        Assert.Contains(
            "the field cap",
            Assert.ThrowsAny<NotSupportedException>(() => Codec.Json<Quota>().Encode(new())).Message
        );

    [Fact]
    public void A_missing_member_is_not_filled_with_a_random_value()
    {
        var codec = new JsonCodec<Stamped>(Usage.Command);
        Assert.Equal(3, codec.Decode("""{"Id":"00000000-0000-0000-0000-000000000001"}"""u8).Retries);
        Assert.Contains(
            "Stamped.Id is missing",
            Assert.ThrowsAny<NotSupportedException>(() => codec.Decode("{}"u8)).Message
        );
        Assert.Contains(
            "Stamped.Id is missing",
            Assert.ThrowsAny<NotSupportedException>(() => Switch(new Stamped())).Message
        );
    }

    [Fact]
    public void Keys_that_differ_only_in_a_later_member_are_refused()
    {
        using var scope = Replica(Next - 1).Enter();
        Assert.ThrowsAny<NotSupportedException>(() =>
            new PagedDictionary<int, HashSet<Currency>> { [0] = [new("USD", 1), new("USD", 2)] }
        );
    }

    [Fact]
    public void An_added_member_gets_its_declared_value_or_is_refused()
    {
        Assert.Equal(DayOfWeek.Friday, Switch(new Payday("ann")).Day);
        Assert.Contains("Entity.Tags", Assert.ThrowsAny<NotSupportedException>(() => Switch(new Entity("a"))).Message);
        Assert.Contains(
            "Retyped.Amount",
            Assert.ThrowsAny<NotSupportedException>(() => Send(new Retyped(12, 12.75m), Next)).Message
        );
    }

    [Fact]
    public void A_renamed_static_property_keeps_its_bytes() =>
        Assert.Equal("""{"$static":"<Old>k__BackingField"}"""u8, Codec.Json<Card>().Encode(Card.Renamed));

    [Fact]
    public void A_successor_is_computed_from_the_removed_member_or_refused()
    {
        Assert.Contains(
            "Savings.Total",
            Assert.ThrowsAny<NotSupportedException>(() => Switch(new Savings(100))).Message
        );
        using var scope = Replica(Next).ForCall(ServiceFormat.Portable, isInput: true).Enter();
        Assert.Equal(new() { Amount = 2.5m }, new JsonCodec<Deposit>(Usage.Command).Decode("""{"Cents":250}"""u8));
    }

    [Fact]
    public void A_private_constructor_for_the_codec_does_not_end_the_checks_on_commands() =>
        Assert.Throws<ArgumentException>(() => new JsonCodec<Login>(Usage.Command).Decode("""{"Name":""}"""u8));

    private static CodecContext Replica(int version) =>
        new(ServiceFormat.Portable)
        {
            Version = version,
            Table = StaticTable.Empty,
            Observer = new(_ => { }, _ => { }),
        };

    private static T Send<T>(T value, int version)
    {
        var codec = new JsonCodec<T>(Usage.Command);
        using var caller = CodecContext.Latest.ForCall(ServiceFormat.Portable, isInput: false).Enter();
        var bytes = codec.Encode(value);
        using var replica = Replica(version).ForCall(ServiceFormat.Portable, isInput: true).Enter();
        return codec.Decode(bytes);
    }

    private static T Switch<T>(T value)
    {
        var old = Replica(Next - 1);
        using var before = old.Enter();
        var entries = new PagedDictionary<int, T> { [0] = value };
        using var switching = Replica(Next).MigratingFrom(old).Enter();
        entries.Restore(entries.Snapshot());
        return entries[0];
    }

    private sealed record Stamped
    {
        [Versioned(AddedIn = Next)]
        public Guid Id { get; init; } = Guid.NewGuid();

        public int Retries { get; init; } = 3;
    }

    private sealed record Currency(string Code, [property: Versioned(AddedIn = Next)] int Digits = 2)
    {
        public static readonly ImmutableArray<Currency> Asian = [new("JPY", 0)];

        [StoredByName(false)]
        public static readonly Currency Local = new("local", 3);
    }

    private sealed record Payday(string Name, [property: Versioned(AddedIn = Next)] DayOfWeek? Day = DayOfWeek.Friday);

    private sealed record Retyped(
        [property: Versioned(RemovedIn = Next), JsonPropertyName("Amount")] int OldAmount,
        [property: Versioned(AddedIn = Next)] decimal Amount
    );

    private sealed class Entity
    {
        public Entity(string tag) => Tags = [tag];

        private Entity() { }

        [Versioned(AddedIn = Next)]
        public List<string>? Tags { get; }
    }

    private sealed record Deposit([property: Versioned(RemovedIn = Next)] int Cents = 0)
    {
        [Versioned(AddedIn = Next)]
        public decimal Amount { get; init; } = Cents / 100m;
    }

    private sealed class Savings(int opening)
    {
        [Versioned(RemovedIn = Next)]
        public int Cents { get; } = opening;

        [Versioned(AddedIn = Next)]
        public long Total { get; } = opening;
    }

    private sealed class Login
    {
        public Login(string name)
        {
            ArgumentException.ThrowIfNullOrEmpty(name);
            Name = name;
        }

        private Login() { }

        public string? Name { get; }
    }

    private sealed class Card
    {
        public static readonly Card Visa = new();

        [JsonPropertyName("Old")]
        public static Card Renamed { get; } = new();

        [Versioned(AddedIn = Next)]
        public List<string> Tags { get; } = [];
    }

    private sealed class Tariff(string name, int quota = 0)
    {
        public string Name { get; } = name;

        [Versioned(AddedIn = Next)]
        public int Quota { get; } = quota;
    }

    private static class Tariffs
    {
        [StoredByName(AddedIn = Next)]
        public static readonly Tariff Free = new("free", 1);

        public static readonly Tariff[] All = [new("gold", 9)];
    }

    private sealed record Shipment(
        [property: Versioned(AddedIn = Next)] List<int>? Added,
        [property: Versioned(RemovedIn = Next)] List<int>? Removed,
        List<int> Kept
    );

    private sealed record Seat(int Number)
    {
        [Versioned(AddedIn = Next)]
        public List<string> Tags { get; } = [];
    }

    private sealed record Slot(string Name, [property: Versioned(RemovedIn = Next)] int Rank);

    private sealed class Account
    {
        public Account(int opening)
        {
            ArgumentOutOfRangeException.ThrowIfZero(opening);
            (Balance, Limit) = (opening, 500);
        }

        public int Balance { get; }

        [Versioned(AddedIn = Next)]
        public int Limit { get; }
    }

    private sealed class Quota
    {
        private int cap;

        [Versioned(AddedIn = Next)]
        public int Limit
        {
            get => cap;
            set => cap = Math.Max(0, value);
        }
    }
}
