using System.Collections.Immutable;
using System.Collections.ObjectModel;
using System.Drawing;
using System.Numerics;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Microsoft.Extensions.Primitives;
using Mommie.Replication;
using NodaTime;

[assembly: AllowInCommands(typeof(Mommie.Replication.Tests.Fuzzed.Signed))]

// The command fuzzer runs this application in its own process, and compiles it again for a replica with other statics.
namespace Mommie.Replication.Tests.Fuzzed;

/// <summary>The valid commands that the fuzzer mutates.</summary>
internal static class Orders
{
    /// <summary>Those that every format from 2 on accepts.</summary>
    public static Order[] Common()
    {
        var shared = new Term { Left = new() };
        return
        [
            new()
            {
                Steps = [new Note("a")],
                Terms = [shared, new() { Left = shared }],
                Level = Level.High,
            },
            new()
            {
                Tags = "a",
                Point = new(1, 2),
                Names = new(StringComparer.OrdinalIgnoreCase) { "a", "b" },
            },
            new()
            {
                Counts = ImmutableSortedDictionary<int, decimal>.Empty.Add(1, 2),
                Grid = new int[1, 2],
                Anything = new List<object> { 1, "a" },
            },
            new()
            {
                Json = JsonNode.Parse("""{"a":[1,"b"]}"""),
                Link = new("https://example.org/"),
                Big = 7,
                Amount = new(5),
            },
            new()
            {
                Lines = ["a"],
                View = new List<int> { 1 }.AsReadOnly(),
                Mail = new("a@b"),
                Event = new Started(),
            },
        ];
    }

    /// <summary>Those with static objects, which each format encodes in its own way.</summary>
    public static Order[] WithStatics() =>
        [
            new() { Owners = [ThisProcess.Owner, ThisProcess.Owner, Sites.Guest], Level = Level.High },
            new()
            {
                Owners = [new("bob", Sites.Main)],
                Visited = [Sites.Main, Sites.Spare, ThisProcess.Owner.Site],
                Role = Role.Admin,
            },
        ];

    /// <summary>Those that format 4 refuses.</summary>
    public static Order[] Portable() =>
        [
            new()
            {
                Sorted = new(new Descending()) { 1, 2 },
                Colour = Color.Red,
            },
            new()
            {
                Sorted = new(new Signed(-1)) { 1, 2 },
                Days = [new(2026, 1, 2), new(2026, 1, 3)],
                Time = Instant.FromUnixTimeSeconds(5).InUtc(),
            },
            new()
            {
                Bytes = ByteString.CopyFromUtf8("ab"),
                Mask = new() { Paths = { "a", "b" } },
            },
            new()
            {
                Fields = new() { Fields = { ["a"] = Value.ForList(Value.ForNull()), ["b"] = Value.ForNumber(1) } },
            },
        ];
}

/// <summary>Keeps and returns the last two commands, and notes one that the decoder should have rejected.</summary>
internal sealed class Machine() : StateMachine<Order?[], Order, Order?[]>([null])
{
    public string? Breach { get; private set; }

    public override Order?[] Apply(Order order)
    {
        Breach ??=
            order.Steps?.Any(step => step is Wipe) == true ? "an unlisted class"
            : order.Event is Tagged<Wipe> ? "a chosen type argument"
            : order.Terms?.Any(term => Depth(term) > 128) == true ? "a deep value"
            : order.Names?.Comparer is Backwards or ReferenceEqualityComparer ? "a chosen comparer"
            : Role.Admin.Rights.Count != 1 || Sites.Main.Id != 1 ? "a changed static object"
            : order.Visited?.Any(site => site?.Id < 0) == true ? "a hint that skips a constructor"
            : order.Tags.Count > 1000 ? "a forged private field"
            : order.Amount?.Cents < 0 || order.Mail?.Address.Contains('@') == false
                ? "a value that its constructor refuses"
            : null;
        return State = [order, State[0]];
    }

    private static int Depth(Term? term) => term is null ? 0 : 1 + Depth(term.Left);
}

[JsonDerivedType(typeof(Note), "note")]
internal abstract record Step;

internal sealed record Note(string Text) : Step;

internal sealed record Wipe : Step;

internal abstract record Event;

internal sealed record Started : Event;

internal sealed record Tagged<T>(T Tag) : Event;

internal sealed class Term
{
    public Term? Left { get; set; }
}

internal sealed class Level
{
    public static readonly Level High = new();
}

internal sealed class Amount
{
    public Amount(long value) => Cents = value >= 0 ? value : throw new ArgumentOutOfRangeException(nameof(value));

    public long Cents { get; }
}

internal sealed class Mail(string text)
{
    public string Address { get; } = text.Contains('@') ? text.Trim() : throw new FormatException();
}

internal sealed class Lines : Collection<string>;

internal sealed class Backwards(int hash) : IEqualityComparer<string>
{
    public bool Equals(string? x, string? y) => x != y;

    public int GetHashCode(string obj) => hash;
}

internal sealed record Order
{
    public IReadOnlyList<Step>? Steps { get; init; }

    public List<Term>? Terms { get; init; }

    public Level? Level { get; init; }

    public StringValues Tags { get; init; }

    public Complex Point { get; init; }

    public HashSet<string>? Names { get; init; }

    public ImmutableSortedDictionary<int, decimal>? Counts { get; init; }

    public int[,]? Grid { get; init; }

    public object? Anything { get; init; }

    public JsonNode? Json { get; init; }

    public Uri? Link { get; init; }

    public BigInteger Big { get; init; }

    public Amount? Amount { get; init; }

    public Mail? Mail { get; init; }

    public Lines? Lines { get; init; }

    public ReadOnlyCollection<int>? View { get; init; }

    public Event? Event { get; init; }

    public List<Owner>? Owners { get; init; }

    public List<Site?>? Visited { get; init; }

    public Role? Role { get; init; }

    public SortedSet<int>? Sorted { get; init; }

    public Color? Colour { get; init; }

    public SortedSet<LocalDate>? Days { get; init; }

    public ZonedDateTime? Time { get; init; }

    public ByteString? Bytes { get; init; }

    public FieldMask? Mask { get; init; }

    public Struct? Fields { get; init; }
}

internal sealed class Descending : IComparer<int>
{
    public int Compare(int x, int y) => y.CompareTo(x);
}

internal sealed class Signed(int sign) : IComparer<int>
{
    public int Compare(int x, int y) => sign * x.CompareTo(y);
}

internal sealed class Role
{
    public static readonly Role Admin = new();

    private Role() { }

    public HashSet<string> Rights { get; } = ["all"];
}

internal sealed class Site(int id)
{
    public int Id { get; } = id >= 0 ? id : throw new ArgumentOutOfRangeException(nameof(id));
}

internal sealed class Owner(string name, Site site)
{
    public string Name { get; } = name;

    public Site Site { get; } = site;
}

internal static class Sites
{
    public static readonly Site Main = new(1);
    public static readonly Site Spare = new(2);
    public static readonly Owner Guest = new("guest", Main);
}

internal static class ThisProcess
{
    public static readonly Owner Owner = new(Environment.GetEnvironmentVariable("PROCESS_NAME") ?? "ann", new(3));
    public static readonly Site Home = Owner.Name == "ann" ? Sites.Main : Sites.Spare;
}
