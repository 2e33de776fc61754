namespace Mommie.Replication.Tests;

/// <summary>Values that come from static fields, and others whose treatment format 5 changes.</summary>
internal static class StaticTemplates
{
    private const string ByName = "[StoredByName]";
    private const string Card =
        "sealed class Card#(int id, int fee) { public int Id { get; } = id; public int Fee { get; } = fee; }";
    private const string Roles =
        """new Dictionary<int, string[]> { [0] = ["read"], [1] = ["read"], [2] = ["write"] }""";
    private const MachineForm OnlySent = MachineForm.Any & ~MachineForm.Applied;

    /// <summary>Format 5 must handle these rightly.</summary>
    public static readonly TypeTemplate[] Portable =
    [
        new(
            "static of the process",
            "Owner#",
            "World.PerProcess(ThisProcess#.Owner, name => new(name))",
            "v.Name",
            Declarations: """
            sealed class Owner#(string name) { public string Name { get; } = name; }
            static class ThisProcess# { public static readonly Owner# Owner = new(World.Process); }
            """
        )
        {
            Forms = OnlySent,
        },
        new(
            "static record of the process",
            "Peer#",
            "World.PerProcess(Peer#.Self, name => new([name], Sites#.Main))",
            "v.Names[0] + (v.Site == Sites#.Main)",
            "return v with { };",
            """
            sealed class Site#;
            static class Sites# { public static readonly Site# Main = new(); }
            sealed record Peer#(ImmutableList<string> Names, Site# Site) { public static readonly Peer# Self = new([World.Process], Sites#.Main); }
            """
        )
        {
            Forms = OnlySent & MachineForm.Values,
        },
        new(
            "static list of the process",
            "List<string>",
            "World.PerProcess(Labels#.Own, name => [name])",
            "v[0]",
            Declarations: "static class Labels# { public static readonly List<string> Own = [World.Process]; }"
        )
        {
            Forms = OnlySent & MachineForm.Values,
        },
        new(
            "alias that differs",
            "Card#",
            "n % 2 == 0 ? Regions#.Eu : Regions#.Us",
            "v.Id + \"\" + (v == Regions#.Eu)",
            Declarations: Card
                + """
                static class Regions# { public static readonly Card# Eu = new(1, 0), Us = new(2, 0); }
                static class Config# { public static readonly Card# Home = World.Process == "ann" ? Regions#.Eu : Regions#.Us; }
                """
        ),
        new(
            "changed default",
            "Card#",
            "World.PerBuild(Defaults#.Card, build => new(1, build))",
            "v.Fee.ToString()",
            Declarations: Card + "static class Defaults# { public static readonly Card# Card = new(1, World.Build); }"
        )
        {
            Forms = MachineForm.Any,
        },
        new(
            "changed default array",
            "int[]",
            "World.PerBuild(Defaults#.Limits, build => [build])",
            "v[0].ToString()",
            Declarations: "static class Defaults# { public static readonly int[] Limits = [World.Build]; }"
        ),
        new(
            "changed default record",
            "Terms#",
            "World.PerBuild(Terms#.Default, build => new(build))",
            "v.Rate.ToString()",
            Declarations: "sealed record Terms#(int Rate) { public static readonly Terms# Default = new(World.Build); }"
        )
        {
            Forms = MachineForm.Any,
        },
        Constant("changed constant", "public int Fee { get; } = World.Build;"),
        Constant("constant with a set", "public HashSet<int> Rights { get; } = [World.Build];"),
        Constant("constant with a delegate", "public Func<int> Fee { get; init; } = () => World.Build;"),
        Constant(
            "constant with an alias",
            "public static readonly Kind# Active = World.Process == \"ann\" ? One : Two;"
        ),
        Compared(
            "static of another class",
            "public static readonly Card# Visa = new(1, 0), Amex = new(2, 0);",
            "Visa",
            "Amex"
        ),
        Compared("equal sentinels", "public static readonly Card# Any = new(0, 0), None = new(0, 0);", "Any", "None"),
        Compared(
            "static from a factory",
            "public static Card# Visa { get; } = Of(1); public static Card# Amex { get; } = Of(2); static Card# Of(int id) => new(id, 0);",
            "Visa",
            "Amex"
        ),
        Compared(
            "item of a static array",
            "public static readonly Card#[] All = [new(1, 0), new(2, 0)];",
            "All[0]",
            "All[1]"
        ),
        Compared(
            "item of a static frozen dictionary",
            "public static readonly FrozenDictionary<int, Card#> All = new[] { 1, 2 }.ToFrozenDictionary(id => id, id => new Card#(id, 0));",
            "All[1]",
            "All[2]"
        ),
        Compared(
            "item of a static dictionary",
            "public static readonly Dictionary<int, Card#> All = new() { [1] = new(1, 0), [2] = new(2, 0) };",
            "All[1]",
            "All[2]"
        ) with
        {
            Forms = MachineForm.Small | MachineForm.Applied,
        },
        Compared(
            "part of a static",
            "public sealed record Pair(Card# A, Card# B); public static readonly Pair Both = new(new(1, 0), new(2, 0));",
            "Both.A",
            "Both.B"
        ),
        Compared(
            "lazy static",
            "public static readonly Lazy<Card#> Visa = new(() => new(1, 0)), Amex = new(() => new(2, 0));",
            "Visa.Value",
            "Amex.Value"
        ),
        new(
            "statics as keys of a dictionary",
            "Dictionary<Card#, int>",
            "new() { [Cards#.Any] = n }",
            "v[Cards#.Any] + \"/\" + v.Count",
            "v[Cards#.None] = n; return v;",
            Card + "static class Cards# { public static readonly Card# Any = new(0, 0), None = new(0, 0); }"
        ),
        Arrays("static dictionary", $"readonly Dictionary<int, string[]> All = {Roles}"),
        Arrays("static read-only dictionary", $"readonly IReadOnlyDictionary<int, string[]> All = {Roles}"),
        Arrays(
            "static immutable dictionary",
            $"readonly ImmutableDictionary<string, string[]> All = {Roles}.ToImmutableDictionary(e => \"k\" + e.Key, e => e.Value)",
            "All[\"k\" + n % 3]"
        ),
        Arrays(
            "static dictionary of interfaces",
            $"readonly Dictionary<int, IEnumerable<string>> All = {Roles}.ToDictionary(e => e.Key, e => e.Value.AsEnumerable())"
        ),
        Arrays(
            "static dictionary of objects",
            $"readonly Dictionary<int, object> All = {Roles}.ToDictionary(e => e.Key, e => (object)e.Value)"
        ),
        Arrays(
            "static dictionary by type",
            "readonly Dictionary<Type, string[]> All = new() { [typeof(int)] = [\"read\"] }",
            "All[typeof(int)]"
        ),
        Arrays("static dictionary that is not readonly", $"Dictionary<int, string[]> All = {Roles}"),
        Arrays(
            "static dictionary that the next build extends",
            "readonly Dictionary<int, string[]> All = new() { $Next [-1] = [\"read\"], $End [0] = [\"read\"], [1] = [\"read\"], [2] = [\"write\"] }"
        ),
        new(
            "comparer class",
            "SortedSet<int>",
            "new(new Descending#()) { n, 1 }",
            "string.Join(',', v)",
            "v.Add(n); return v;",
            "sealed class Descending# : IComparer<int> { public int Compare(int x, int y) => y.CompareTo(x); }"
        ),
        new(
            "object beyond its constructor",
            "Wallet#",
            "new(1)",
            "v.Balance.ToString()",
            "v.Spend(2); return v;",
            """
            sealed class Wallet#
            {
                public Wallet#(int balance) => Balance = balance >= 0 ? balance : throw new ArgumentException();
                public int Balance { get; private set; }
                public void Spend(int amount) => Balance -= amount;
            }
            """
        ),
    ];

    /// <summary>The exceptions of ADR 0074.</summary>
    public static readonly TypeTemplate[] Exceptions =
    [
        new(
            "static with a delegate",
            "Rule#",
            "Rules#.Twice",
            "v.Run(2).ToString()",
            Declarations: """
            sealed class Rule#(Func<int, int> run) { public Func<int, int> Run { get; } = run; }
            static class Rules# { $Fix public static readonly Rule# Twice = new(x => 2 * x); }
            """
        )
        {
            Fix = ByName,
        },
        Compared(
            "changed static, compared",
            "$Fix public static readonly Card# Visa = new(1, World.Build), Amex = new(2, 0);",
            "Visa",
            "Amex"
        ) with
        {
            Fix = ByName,
            Forms = MachineForm.Any,
        },
        Constant(
            "changed enumeration with Equals",
            """
            public int Fee { get; } = World.Build;
            public override bool Equals(object other) => other is Kind# kind && kind.Id == Id;
            public override int GetHashCode() => Id;
            """
        ) with
        {
            Fix = ByName,
        },
        Constant("enumeration with a private setter", "public int Fee { get; private set; } = 1;") with
        {
            Fix = ByName,
        },
        Compared(
            "equal sentinels as keys",
            "$Fix public static readonly Card# Any = new(0, 0), None = new(0, 0);",
            "Any",
            "None"
        ) with
        {
            Fix = ByName,
            Forms = MachineForm.Keys | MachineForm.Applied | MachineForm.Sent,
        },
        new(
            "time zone with rules",
            "Meeting#",
            "new() { At = Instant.FromUnixTimeSeconds(n).InZone(DateTimeZoneProviders.Tzdb[\"Europe/London\"]) }",
            "v.At.ToString()",
            Declarations: """
            sealed class Meeting# { $Fix public ZonedDateTime At { get; init; } }
            sealed class ZoneById# : JsonConverter<ZonedDateTime>
            {
                private static NodaTime.Text.ZonedDateTimePattern Pattern =>
                    NodaTime.Text.ZonedDateTimePattern.ExtendedFormatOnlyIso.WithZoneProvider(DateTimeZoneProviders.Tzdb);
                public override ZonedDateTime Read(ref Utf8JsonReader json, Type type, JsonSerializerOptions options) => Pattern.Parse(json.GetString()).Value;
                public override void Write(Utf8JsonWriter json, ZonedDateTime value, JsonSerializerOptions options) => json.WriteStringValue(Pattern.Format(value));
            }
            """
        )
        {
            Fix = "[JsonConverter(typeof(ZoneById#))]",
        },
        new(
            "static with a list, compared",
            "Plan#",
            "Plans#.Free",
            "v.Features[0] + (v == Plans#.Free)",
            Declarations: """
            sealed class Plan#(IReadOnlyList<string> features) { public IReadOnlyList<string> Features { get; } = features; }
            static class Plans# { $Fix public static readonly Plan# Free = new(new List<string> { "mail" }); }
            """
        )
        {
            Fix = ByName,
        },
        new(
            "renamed static",
            "Card#",
            "Cards#.Get()",
            "v.Id.ToString()",
            Declarations: Card
                + """
                static class Cards#
                {
                    $Next $Fix private static readonly Card# New = new(1, 0); public static Card# Get() => New;
                    $Else private static readonly Card# Old = new(1, 0); public static Card# Get() => Old; $End
                }
                """
        )
        {
            Fix = "[JsonPropertyName(\"Old\")]",
        },
        new(
            "new static",
            "Card#",
            "Cards#.Get()",
            "v.Id.ToString()",
            Declarations: Card
                + """
                static class Cards#
                {
                    $Next $Fix private static readonly Card# Usual = new(1, 0); public static Card# Get() => Usual;
                    $Else public static Card# Get() => new(1, 0); $End
                }
                """
        )
        {
            Fix = "[Versioned(AddedIn = 2)]",
            Forms = MachineForm.Paged | MachineForm.Applied,
            CanNest = false,
        },
        Cart("template with a private constructor", "World.IsModel ? Cart#.New() : Cart#.Empty") with
        {
            Forms = MachineForm.Paged | MachineForm.Applied,
            CanNest = false,
        },
        Cart("singleton that changes", "Cart#.Empty") with
        {
            Forms = MachineForm.Small | MachineForm.Applied,
        },
        new(
            "comparer with state",
            "SortedSet<int>",
            "new(new Signed#(-1)) { n, 1 }",
            "string.Join(',', v)",
            "v.Add(n); return v;",
            "sealed class Signed#(int sign) : IComparer<int> { private readonly int sign = sign; public int Compare(int x, int y) => sign * x.CompareTo(y); }"
        )
        {
            Fix = "[assembly: AllowInCommands(typeof($Namespace.Signed#))]",
        },
        new(
            "set by reference",
            "HashSet<int[]>",
            "new(ReferenceEqualityComparer.Instance) { new[] { n } }",
            "v.Single()[0].ToString()"
        )
        {
            Fix = "[assembly: AllowInCommands(typeof(ReferenceEqualityComparer))]",
        },
        new(
            "private fields of a library",
            "System.Collections.Specialized.BitVector32.Section",
            "System.Collections.Specialized.BitVector32.CreateSection((short)(n + 1))",
            "v.Mask.ToString()"
        )
        {
            Fix = "[assembly: AllowInCommands(typeof(System.Collections.Specialized.BitVector32.Section))]",
        },
    ];

    private static TypeTemplate Constant(string feature, string members) =>
        new(
            feature,
            "Kind#",
            "n % 2 == 0 ? Kind#.One : Kind#.Two",
            "v.Id + \"\" + (v == Kind#.One)",
            Declarations: $$"""
            sealed class Kind#
            {
                $Fix public static readonly Kind# One = new(1), Two = new(2);
                private Kind#(int id) => Id = id;
                public int Id { get; }
                {{members}}
            }
            """
        )
        {
            Forms = MachineForm.Any,
        };

    private static TypeTemplate Compared(string feature, string members, string one, string other) =>
        new(
            feature,
            "Card#",
            $"n % 2 == 0 ? Cards#.{one} : Cards#.{other}",
            $"v.Id + \"\" + (v == Cards#.{one})",
            Declarations: $"{Card} static class Cards# {{ {members} }}"
        );

    private static TypeTemplate Arrays(string origin, string field, string lookup = "All[n % 3]") =>
        new(
            $"array from a {origin}",
            "string[]",
            $"(string[])Roles#.{lookup}",
            "string.Concat(v)",
            Declarations: $"static class Roles# {{ public static {field}; }}"
        );

    private static TypeTemplate Cart(string feature, string make) =>
        new(
            feature,
            "Cart#",
            make,
            "string.Join(',', v.Items)",
            "v.Items.Add(n); return v;",
            """
            sealed class Cart#
            {
                $Fix public static readonly Cart# Empty = new();
                private Cart#() { }
                public List<int> Items { get; } = [];
                public static Cart# New() => new();
            }
            """
        )
        {
            Fix = "[StoredByName(false)]",
        };
}
