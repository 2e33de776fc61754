using System.Text.RegularExpressions;
using Mommie.Replication.Codecs;

namespace Mommie.Replication.Tests;

/// <summary>A command of a <see cref="Recipe"/>'s service: its number, its caller's build, and the version and format that executed it.</summary>
internal readonly record struct SentItem(int N, int Build, int Version, int Format)
{
    /// <summary>Whether it uses a subclass, enum value or constant that only the second build has.</summary>
    public bool IsNovel => Build == 2 && N % 2 == 1;
}

/// <summary>One build's text of a <see cref="Recipe"/>.</summary>
/// <param name="Types">Declares <c>Item</c>, which has an <c>Id</c>. The recipe's own attribute stands between ‹ and ›.</param>
/// <param name="Make">The caller's item, of <c>n</c>.</param>
/// <param name="Describe">What the machine sees of <c>item</c> in a <c>version</c>.</param>
internal sealed record RecipeBuild(string Types, string Make, string Describe);

/// <summary>A change of an application, as the manual describes it.</summary>
/// <param name="First">The application before the change.</param>
/// <param name="Next">The application after it.</param>
/// <param name="Expected">The description of an item in a version; null if its command must be rejected.</param>
internal sealed partial record Recipe(RecipeBuild First, RecipeBuild Next, Func<SentItem, int, string?> Expected)
{
    private const string Prelude = """
        using System.Text.Json;
        using System.Text.Json.Serialization;
        using Mommie.Replication;
        using Mommie.Runtime.Wire;

        """;

    private const string Money = "sealed record Money(int Cents);";
    private const string Converter = """
        sealed class AsText : JsonConverter<Money>
        {
            public override Money Read(ref Utf8JsonReader json, Type type, JsonSerializerOptions options) => new(int.Parse(json.GetString()[..^6]));
            public override void Write(Utf8JsonWriter json, Money value, JsonSerializerOptions options) => json.WriteStringValue(value.Cents + " cents");
        }
        """;

    private static readonly RecipeBuild Bare = new("record Item(int Id);", "new(n)", "\"\"");
    private static readonly RecipeBuild Named = new("record Item(int Id, string Fax);", "new(n, \"f\")", "item.Fax");
    private static readonly RecipeBuild Priced = new(
        $"record Item(int Id, Money Price); {Money}",
        "new(n, new(5))",
        "item.Price.Cents"
    );
    private static readonly RecipeBuild Ranked = new(
        "record Item(int Id, Tier Tier); enum Tier { Old, Other }",
        "new(n, Tier.Old)",
        "item.Tier"
    );

    public static IReadOnlyList<string> Stores { get; } = ["Small", "Values", "Keys"];

    public static IReadOnlyDictionary<string, Recipe> All { get; } =
        new Dictionary<string, Recipe>
        {
            ["AddMember"] = AddedMember(
                "record Item(int Id) { ‹[Versioned(AddedIn = 2)]› public int Limit { get; init; } = 100; }",
                "new(n) { Limit = 7 }",
                "item.Limit"
            ),
            ["AddParameter"] = AddedMember(
                "record Item(int Id, ‹[property: Versioned(AddedIn = 2)]› int Limit = 100);",
                "new(n, 7)",
                "item.Limit"
            ),
            ["AddMutableMember"] = AddedMember(
                "record Item(int Id) { ‹[Versioned(AddedIn = 2)]› public List<int> Limits { get; set; } = [100]; }",
                "new(n) { Limits = [7] }",
                "item.Limits.Single()"
            ),
            ["RemoveMember"] = new(
                Named,
                Named with
                {
                    Types = "record Item(int Id, ‹[property: Versioned(RemovedIn = 2)]› string Fax = null);",
                },
                (_, version) => version == 1 ? "f" : ""
            ),
            ["RenameMember"] = new(
                Named,
                new(
                    "record Item(int Id, ‹[property: JsonPropertyName(\"Fax\")]› string Phone);",
                    Named.Make,
                    "item.Phone"
                ),
                (_, _) => "f"
            ),
            ["ReorderMembers"] = new(
                Named,
                new("record Item(‹[property: JsonPropertyOrder(1)]› string Fax, int Id);", "new(\"f\", n)", "item.Fax"),
                (_, _) => "f"
            ),
            ["ReorderEnum"] = new(
                Ranked,
                Ranked with
                {
                    Types = "record Item(int Id, Tier Tier); enum Tier { Other ‹= 1›, Old ‹= 0› }",
                },
                (_, _) => "Old"
            ),
            ["ConvertMember"] = Converted(
                $"record Item(int Id, [property: JsonConverter(typeof(AsText)) ‹, Versioned(ConverterAddedIn = 2)›] Money Price); {Money}"
            ),
            ["ConvertType"] = Converted(
                $"record Item(int Id, Money Price); [JsonConverter(typeof(AsText)) ‹, Versioned(ConverterAddedIn = 2)›] {Money}"
            ),
            ["AddSubclass"] = AddedCase(
                new(
                    "abstract record Item(int Id); record Old(int Id) : Item(Id);",
                    "new Old(n)",
                    "item.GetType().Name"
                ),
                "abstract record Item(int Id); record Old(int Id) : Item(Id); ‹[Versioned(AddedIn = 2)]› record New(int Id) : Item(Id);",
                "new New(n)"
            ),
            ["AddListedSubclass"] = AddedCase(
                new(
                    "[JsonDerivedType(typeof(Old), \"old\")] abstract record Item(int Id); record Old(int Id) : Item(Id);",
                    "new Old(n)",
                    "item.GetType().Name"
                ),
                """
                [JsonDerivedType(typeof(Old), "old"), JsonDerivedType(typeof(New), "new")] abstract record Item(int Id);
                record Old(int Id) : Item(Id);
                ‹[Versioned(AddedIn = 2)]› record New(int Id) : Item(Id);
                """,
                "new New(n)"
            ),
            ["AddFirstSubclass"] = AddedCase(
                Bare with
                {
                    Describe = "item.GetType() == typeof(Item) ? \"Old\" : \"New\"",
                },
                "record Item(int Id); ‹[Versioned(AddedIn = 2)]› record New(int Id, List<int> Parts) : Item(Id);",
                "new New(n, [1])"
            ),
            ["AddEnumValue"] = AddedCase(
                Ranked,
                "record Item(int Id, Tier Tier); enum Tier { Old, Other, ‹[Versioned(AddedIn = 2)]› New }",
                "new Item(n, Tier.New)"
            ),
            ["AddConstant"] = AddedCase(
                new(
                    "record Item(int Id, Tier Tier); sealed class Tier { public static readonly Tier Old = new(); }",
                    Ranked.Make,
                    "item.Tier == Tier.Old ? \"Old\" : \"New\""
                ),
                """
                record Item(int Id, Tier Tier);
                sealed class Tier { public static readonly Tier Old = new(); ‹[Versioned(AddedIn = 2)]› public static readonly Tier New = new(); }
                """,
                "new Item(n, Tier.New)"
            ),
        };

    /// <summary>A build with the services <c>RECIPE.STORE</c>, and <c>RECIPE.Careless.Small</c>, which lacks the recipe's attribute.</summary>
    public static string SourceOf(int build) =>
        Prelude
        + string.Concat(
            All.Select(entry => SourceOf(entry.Key, build == 1 ? entry.Value.First : entry.Value.Next, build))
        );

    private static string SourceOf(string name, RecipeBuild text, int build) =>
        Services(name, text with { Types = Marked().Replace(text.Types, "$1") }, build, Stores)
        + Services($"{name}.Careless", text with { Types = Marked().Replace(text.Types, "") }, build, ["Small"]);

    // A command and a small state mention each item twice, so that their bytes show whether it has an identity.
    private static string Services(string name, RecipeBuild text, int build, IEnumerable<string> stores) =>
        $$"""
        namespace {{name}}
        {
            {{text.Types}}
            sealed class Message
            {
                public Item Item, Again;
                public string Text;
                public static Message Of(int n) { Item item = {{text.Make}}; return new() { Item = item, Again = item }; }
                public Message Listing(IEnumerable<Item> items, int version, int? keys = null)
                {
                    var lines = items.Select(item => item.Id + ":" + ({{text.Describe}})).Order(StringComparer.Ordinal).ToList();
                    Text = $"{string.Join(' ', lines)} ({keys ?? lines.Distinct().Count()})";
                    return this;
                }
            }
            {{string.Concat(stores.Select(store => $$"""
                namespace {{store}}
                {
                    static class Caller
                    {
                        public static Message Make(int n) => Message.Of(n);
                        public static string Show(Message result) => result.Item.Id + " in " + result.Text;
                    }
                    {{Machine(store, build)}}
                }
                """))}}
        }
        """;

    private static string Machine(string store, int build) =>
        store switch
        {
            "Small" => $$"""
                sealed class Machine() : StateMachine<List<Item[]>, Message, Message>([])
                {
                    public override int LatestVersion => {{build}};
                    public override Message Apply(Message m) { State.Add([m.Item, m.Again]); return m.Listing(State.Select(pair => pair[1]), Version); }
                }
                """,
            "Values" => PagedMachine(
                build,
                "int, Item",
                "all[all.Count] = m.Item; return m.Listing(all.Values, version);"
            ),
            _ => PagedMachine(
                build,
                "Item, int",
                """
                all[m.Item] = all.GetValueOrDefault(m.Item) + 1;
                return m.Listing(all.Keys.SelectMany(key => Enumerable.Repeat(key, all[key])), version, all.Count);
                """
            ),
        };

    private static string PagedMachine(int build, string entry, string apply) =>
        $$"""
            sealed class Machine : IStateMachine<Message, Message>
            {
                private readonly PagedDictionary<{{entry}}> all = new();
                private int version = 1;
                public int LatestVersion => {{build}};
                public Message Apply(Message m) { {{apply}} }
                public IReadOnlyList<Page> Snapshot() => all.Snapshot();
                public void Restore(IReadOnlyList<Page> pages) => all.Restore(pages);
                public void UseVersion(int number) => version = number;
            }
            """;

    // Version 1 drops what a new caller sends, as the old replicas must.
    private static Recipe AddedMember(string types, string make, string member) =>
        new(Bare, new(types, make, $"version < 2 ? \"\" : \"\" + {member}"), (sent, version) => sent
                is { Build: 2, Version: 1, Format: >= ServiceFormat.Portable }
                ? null
            : version == 1 ? ""
            : sent is { Build: 2, Version: 2 } ? "7"
            : "100");

    private static Recipe Converted(string types) =>
        new(Priced, Priced with { Types = types + Converter }, (_, _) => "5");

    private static Recipe AddedCase(RecipeBuild first, string types, string make) =>
        new(first, first with { Types = types, Make = $"n % 2 == 1 ? (Item){make} : {first.Make}" }, (sent, _) =>
            !sent.IsNovel ? "Old"
            : sent.Version == 2 ? "New"
            : null
        );

    [GeneratedRegex("‹(.*?)›")]
    private static partial Regex Marked();
}
