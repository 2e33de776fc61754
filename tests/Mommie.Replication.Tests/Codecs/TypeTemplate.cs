namespace Mommie.Replication.Tests;

/// <summary>
/// A way to declare and use a type in <see cref="RandomMachines"/>. <c>#</c> is a fresh number, and <c>$I</c> an inner type with the
/// functions <c>$Make</c>, <c>$Show</c> and <c>$Touch</c>. Nothing removes a value, since a changed static object that the state no
/// longer holds is state outside the machine. <c>$Next … $Else … $End</c> gives the text of the second build and of the first.
/// </summary>
/// <param name="Feature">Its name in reports.</param>
/// <param name="Name">The type.</param>
/// <param name="Make">An expression for a value, of <c>n</c>.</param>
/// <param name="Show">An expression for all that the program can observe of <c>v</c>.</param>
/// <param name="Touch">Statements that change <c>v</c>, or derive a value from it, and return that.</param>
/// <param name="Declarations">The types that it needs.</param>
internal sealed record TypeTemplate(
    string Feature,
    string Name,
    string Make,
    string Show,
    string Touch = "return v;",
    string Declarations = ""
)
{
    private const string Items = "\"[\" + string.Join(\",\", v.Select($Show)) + \"]\"";
    private const string Entries =
        "string.Join(\",\", v.OrderBy(e => e.Key, StringComparer.Ordinal).Select(e => e.Key + \"=\" + $Show(e.Value)))";

    public static readonly TypeTemplate[] Leaves =
    [
        new("int", "int", "n", "v.ToString()", "return v + 1;") { Forms = MachineForm.Any },
        new("long string", "string", "new string((char)('a' + n % 2), 600)", "v[..1] + v.Length"),
        new("decimal", "decimal", "n / 8.00m", "v.ToString()"),
        new(
            "Uri",
            "Uri",
            "n % 2 == 0 ? new Uri(\"/etc/\" + n) : new Uri(\"/a\", UriKind.Relative)",
            "v.IsAbsoluteUri + v.OriginalString"
        ),
        new("framework struct", "System.Numerics.Complex", "new(n, 1)", "v.ToString()", "return v + 1;"),
        new("StringBuilder", "System.Text.StringBuilder", "new()", "v.ToString()", "return v.Append(n);"),
        new(
            "IPEndPoint",
            "System.Net.IPEndPoint",
            "new(System.Net.IPAddress.Loopback, 1)",
            "v.ToString()",
            "v.Port++; return v;"
        ),
        new("byte array", "byte[]", "new byte[n % 3]", "Convert.ToHexString(v)", "if (v.Length > 0) v[0]++; return v;"),
        new(
            "JsonObject",
            "JsonObject",
            "new(new JsonNodeOptions { PropertyNameCaseInsensitive = n % 2 == 0 }) { [\"$ref\"] = 1, [\"a\"] = n }",
            "v.ToJsonString() + v.ContainsKey(\"A\")",
            "v[\"k\" + n] = n; return v;"
        ),
        new(
            "enumeration",
            "Card#",
            "n % 3 == 0 ? Card#.Visa : n % 3 == 1 ? Card#.Others[1] : new(1)",
            "v.Id + \"\" + (v == Card#.Visa) + (v == Card#.Others[1])",
            Declarations: """
            sealed class Card#(int id)
            {
                public static readonly Card# Visa = new(1);
                public static readonly Card#[] Others = [new(2), new(3)];
                public int Id { get; } = id;
                public override bool Equals(object other) => other is Card# card && card.Id == Id;
                public override int GetHashCode() => Id;
            }
            """
        ),
        new(
            "static array",
            "string[]",
            "n % 2 == 0 ? Roles#.Default : [\"own\"]",
            "string.Concat(v)",
            Declarations: "static class Roles# { public static readonly string[] Default = [\"user\"]; }"
        ),
        new(
            "static list that changes",
            "List<int>",
            "n % 2 == 0 ? Tags#.None : []",
            "string.Join(',', v)",
            "v.Add(n); return v;",
            "static class Tags# { public static List<int> None { get; } = []; }"
        )
        {
            Forms = MachineForm.Small | MachineForm.Applied,
        },
        new(
            "static of a generic base",
            "Maybe#<int>",
            "n % 2 == 0 ? Maybe#<int>.None : new Maybe#<int>.Nothing()",
            "(v == Maybe#<int>.None).ToString()",
            Declarations: "abstract class Maybe#<T> { public static readonly Maybe#<T> None = new Nothing(); public sealed class Nothing : Maybe#<T>; }"
        ),
        new(
            "enumeration with code",
            "Op#",
            "Op#.Twice",
            "v.Run(2) + v.Kind.Name + (v == Op#.Twice)",
            Declarations: "sealed record Op#(Func<int, int> Run, Type Kind) { public static readonly Op# Twice = new(x => 2 * x, typeof(int)); }"
        )
        {
            Forms = MachineForm.Any,
        },
        new(
            "static wrapper",
            "ReadOnlyCollection<string>",
            "Names#.All.Value",
            "string.Concat(v)",
            Declarations: "static class Names# { public static readonly Lazy<ReadOnlyCollection<string>> All = new(() => new List<string> { \"a\" }.AsReadOnly()); }"
        ),
        new(
            "constructor with an effect",
            "List<Line#>",
            "[]",
            "v.Count.ToString()",
            "_ = new Line#(v); return v;",
            """
            sealed class Line#
            {
                public Line#(List<Line#> order) => (Order = order).Add(this);
                public List<Line#> Order { get; }
                [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public ImmutableArray<int> Extra { get; set; }
            }
            """
        )
        {
            Forms = MachineForm.Values & ~MachineForm.Sent,
        },
        new(
            "set of equal objects",
            "Hall#",
            "new()",
            "v.Free.Count + \"\" + v.All.Count(v.Free.Contains)",
            "v.All.Add(new()); v.Free.Add(v.All[^1]); v.Free.Remove(v.All[n % v.All.Count]); v.Free.Add(v.All[0]); return v;",
            "sealed class Seat#; sealed class Hall# { public HashSet<Seat#> Free = []; public List<Seat#> All = []; }"
        ),
        new(
            "overriding collection",
            "Distinct#",
            "[\"a\"]",
            "string.Concat(v)",
            "v.Add(\"\" + n % 4); return v;",
            """
            sealed class Distinct# : Collection<string>
            {
                private readonly HashSet<string> seen = [];
                protected override void InsertItem(int at, string item) { if (seen.Add(item)) base.InsertItem(at, item); }
            }
            """
        ),
        new(
            "set with a comparer",
            "HashSet<string>",
            "new(n % 2 == 0 ? StringComparer.OrdinalIgnoreCase : null) { \"a\" }",
            "v.Count + \"\" + v.Contains(\"A\")",
            "v.Add(\"k\" + n); return v;"
        ),
        new(
            "boxed struct",
            "ICount#",
            "new Count#()",
            "v.ToString()",
            "v.Add(); return v;",
            """
            interface ICount# { void Add(); }
            struct Count# : ICount# { private int n; public void Add() => n++; public override string ToString() => "" + n; }
            """
        ),
    ];

    public static readonly TypeTemplate[] Containers =
    [
        Growing("List<$I>", "Add"),
        Growing("LinkedList<$I>", "AddFirst"),
        Growing("Queue<$I>", "Enqueue"),
        Growing("ConcurrentStack<$I>", "Push"),
        Growing("ObservableCollection<$I>", "Add"),
        Growing("Bag#", "Add") with
        {
            Feature = "subclass of List",
            Declarations = "sealed class Bag# : List<$I>;",
        },
        new("array", "$I[]", "n % 3 == 0 ? [] : [$Make(n)]", Items, "return [.. v, .. v.Select(x => $Touch(x, n))];"),
        new(
            "collection expression",
            "IReadOnlyList<$I>",
            "n % 3 == 0 ? [$Make(n)] : [$Make(n), $Make(1)]",
            Items,
            "return [.. v, $Touch(v[0], n)];"
        ),
        new("ImmutableList", "ImmutableList<$I>", "n % 3 == 0 ? [] : [$Make(n)]", Items, "return v.Add($Make(n));"),
        new(
            "ImmutableStack",
            "ImmutableStack<$I>",
            "[$Make(n), $Make(n)]",
            Items,
            "return v.Pop().Push($Touch(v.Peek(), n));"
        ),
        new("ImmutableArray", "ImmutableArray<$I>", "[$Make(n)]", Items, "return v.Add($Touch(v[0], n));"),
        new(
            "read-only wrapper",
            "ReadOnlyCollection<$I>",
            "n % 3 == 0 ? ReadOnlyCollection<$I>.Empty : new([$Make(n)])",
            Items
        ),
        new("empty dictionary", "IReadOnlyDictionary<string, $I>", "ReadOnlyDictionary<string, $I>.Empty", Entries),
        new("Dictionary", "Dictionary<string, $I>", "[]", Entries, "v.TryAdd(\"k\" + n % 5, $Make(n)); return v;"),
        new(
            "ImmutableDictionary",
            "ImmutableDictionary<string, $I>",
            "ImmutableDictionary<string, $I>.Empty",
            Entries,
            "return v.Add(\"k\" + v.Count, $Make(n));"
        ),
        new(
            "tuple",
            "($I, $I)",
            "($Make(n), $Make(n + 1))",
            "$Show(v.Item1) + $Show(v.Item2)",
            "return ($Touch(v.Item2, n), v.Item1);"
        )
        {
            Forms = MachineForm.Any,
        },
        new(
            "record",
            "User#",
            "new(\"u\", $Make(n))",
            "v.Name + $Show(v.Part)",
            "return n % 2 == 0 ? v with { Name = \"\" + n } : v with { Part = $Touch(v.Part, n) };",
            "sealed record User#(string Name, $I Part);"
        )
        {
            Forms = MachineForm.Any,
        },
        new(
            "static record",
            "Guest#",
            "n % 2 == 0 ? Guest#.Default : new(n, $Make(n))",
            "v.Id + $Show(v.Part)",
            "return v with { Id = n };",
            "sealed record Guest#(int Id, $I Part) { public static readonly Guest# Default = new(0, $Make(1)); }"
        )
        {
            Forms = MachineForm.Any,
        },
        new(
            "class with a cycle",
            "Node#",
            "new($Make(n))",
            "v.Count + $Show(v.Part) + v.Next.Count",
            "v.Count++; $Touch(v.Part, n); return new($Make(n)) { Next = v };",
            """
            sealed class Node#
            {
                public Node#($I part) { Part = part; Next = this; }
                public int Count;
                public $I Part { get; }
                public Node# Next { get; init; }
            }
            """
        )
        {
            Forms = MachineForm.Values & ~MachineForm.Sent,
        },
        Hierarchy("inheritance", "sealed record Sub#($I Part) : Event#", "Sub#"),
        Hierarchy("file type", "file sealed record Sub#($I Part) : Event#", "Sub#"),
        Hierarchy(
            "generic subclass",
            "sealed record Sub#<T>($I Part, T Tag = default) : Event#",
            "Sub#<(int, string)>"
        ) with
        {
            Forms = MachineForm.Values & ~MachineForm.Sent,
        },
        new(
            "delegate from the constructor",
            "Tidy#",
            "new()",
            "v.Show()",
            "v.Parts.TryAdd(\"k\" + (9 - v.Parts.Count), $Make(n)); return v;",
            """
            sealed class Tidy#
            {
                private readonly Func<$I, string> show = part => $Show(part);
                public IDictionary<string, $I> Parts { get; set; } = new Dictionary<string, $I>();
                public string Show() => string.Concat(Parts.OrderBy(e => e.Key).Select(e => show(e.Value)));
            }
            """
        ),
        new(
            "declared cache",
            "Cached#",
            "new() { Part = $Make(n) }",
            "$Show(v.Part) + v.Cache.Capacity",
            Declarations: "sealed class Cached# { public $I Part { get; init; } [JsonIgnore] public List<int> Cache { get; } = new(3); }"
        ),
    ];

    /// <summary>Types whose values cannot come back, so that some command must be refused.</summary>
    public static readonly TypeTemplate[] Unstorable =
    [
        new("closure", "Func<int>", "() => n", "v().ToString()"),
        new(
            "event handler",
            "Basket#",
            "new()",
            "v.Total.ToString()",
            "v.Prices.Add(n); return v;",
            """
            sealed class Basket#
            {
                public Basket#() => Prices.CollectionChanged += (_, _) => Total++;
                public ObservableCollection<int> Prices { get; } = [];
                public int Total { get; private set; }
            }
            """
        ),
        View(
            "covariant view",
            "List<List<int>>",
            "IReadOnlyList<IReadOnlyList<int>>",
            "new()",
            "all",
            "v.Shown.Count",
            "v.All.Add([]);"
        ),
        View("Memory", "int[]", "Memory<int>", "new int[1]", "all", "v.Shown.Span[0]", "v.All[0]++;"),
        View(
            "set view",
            "SortedSet<int>",
            "SortedSet<int>",
            "new()",
            "all.GetViewBetween(0, 999)",
            "v.Shown.Count",
            "v.All.Add(n);"
        ),
        View(
            "wrapping Collection",
            "List<int>",
            "Collection<int>",
            "new()",
            "new(all)",
            "v.Shown.Count",
            "v.All.Add(n);"
        ),
    ];

    /// <summary>The forms of machine in which it has a right answer.</summary>
    public MachineForm Forms { get; init; } = MachineForm.Values;

    /// <summary>Whether it also has one inside a container.</summary>
    public bool CanNest { get; init; } = true;

    /// <summary>If format 5 may get it wrong, the attribute that a message must name. It belongs at <c>$Fix</c>.</summary>
    public string? Fix { get; init; }

    /// <summary>Whether its values depend on the process or the build that makes them.</summary>
    public bool Varies => Make.Contains("World.Per", StringComparison.Ordinal);

    public bool HasInner => $"{Name}{Declarations}".Contains("$I", StringComparison.Ordinal);

    private static TypeTemplate Growing(string name, string add) =>
        new(
            name.Replace("<$I>", ""),
            name,
            "new()",
            Items,
            $"v.{add}(v.Count % 2 == 0 ? $Make(n) : $Touch(v.First(), n)); return v;"
        );

    private static TypeTemplate Hierarchy(string feature, string declaration, string subclass) =>
        new(
            feature,
            "Event#",
            $"n % 3 == 0 ? new Event#() : new {subclass}($Make(n))",
            $"v is {subclass} sub ? $Show(sub.Part) : \"base\"",
            $"return v is {subclass} sub ? sub with {{ Part = $Touch(sub.Part, n) }} : v;",
            $"record Event#; {declaration};"
        );

    private static TypeTemplate View(
        string feature,
        string whole,
        string view,
        string make,
        string show,
        string read,
        string change
    ) =>
        new(
            feature,
            "View#",
            $"new({make})",
            $"{read}.ToString()",
            $"{change} return v;",
            $"sealed class View#({whole} all) {{ public {whole} All = all; public {view} Shown = {show}; }}"
        )
        {
            // Anywhere else, a view is copied as a collection of its own.
            Forms = MachineForm.Small | MachineForm.Applied,
        };
}
