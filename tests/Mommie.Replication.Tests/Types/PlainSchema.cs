using System.Text;

namespace Mommie.Replication.Tests;

/// <summary>Random plain types, which an edit can change. <c>Show</c> prints what a value means, whatever its members are called.</summary>
internal sealed class PlainSchema
{
    private static readonly string[] Kinds = ["sealed record", "sealed class", "record struct"];

    private static readonly string[] Containers =
    [
        "{0}",
        "{0}",
        "List<{0}>",
        "{0}[]",
        "ImmutableArray<{0}>",
        "Dictionary<string, {0}>",
    ];

    private readonly Random random;

    public PlainSchema(int seed)
    {
        random = new(seed);
        IsPaged = random.Next(2) == 0;
        Leaf = NewType("Leaf", "sealed record", ["int", "string"]);
        Leaf.Members.ForEach(member => (member.Container, member.Setter) = ("{0}", "init"));
        Subclasses =
        [
            NewType("Card", "sealed record", ["int", "Status"]),
            NewType("Cash", "sealed record", ["int", "string", "Leaf"]),
        ];
        Inner = NewType("Inner", Pick(Kinds), ["int", "string", Pick(["Payment", "Status", "Leaf"])]);
        Root = NewType("Root", Pick(Kinds), ["int", "Inner", "Payment", "Status", "Leaf", "Money"]);
    }

    public bool IsPaged { get; }

    public Declaration Leaf { get; }

    public Declaration Inner { get; }

    public Declaration Root { get; }

    public List<Declaration> Subclasses { get; }

    public List<Declaration> All => [Leaf, Inner, Root, .. Subclasses];

    /// <summary>The members of the enum. Values are made and shown by <see cref="StatusNames"/>.</summary>
    public List<string> Statuses { get; set; } = ["Open", "Paid", "Void"];

    public string[] StatusNames { get; set; } = ["Open", "Paid", "Void"];

    public string StatusAttributes { get; set; } = "";

    public string MoneyAttributes { get; set; } = "";

    public string PaymentAttributes { get; set; } = "";

    /// <summary>An expression that callers sometimes use for a Leaf, instead of the equal new object.</summary>
    public string? SharedLeaf { get; set; }

    /// <summary>The version from which the snapshot has a second dictionary; null if there is none.</summary>
    public int? NotesFrom { get; set; }

    public T Pick<T>(IReadOnlyList<T> choices) => choices[random.Next(choices.Count)];

    public string Source(string name, int latestVersion)
    {
        var statuses = string.Join(", ", StatusNames.Select(status => $"Status.{status}"));
        var listed = string.Concat(
            Subclasses.Select(one => $"[JsonDerivedType(typeof({one.Name}), \"{one.Discriminator ?? one.Name}\")]")
        );
        var shown = string.Concat(Subclasses.Take(2).Select(one => $"{one.Name} x => Show(x), "));
        return $$"""
            namespace {{name}} {
            {{StatusAttributes}} enum Status { {{string.Join(", ", Statuses)}} }
            {{MoneyAttributes}} readonly record struct Money(int Cents);
            sealed class MoneyConverter : JsonConverter<Money>
            {
                public override Money Read(ref Utf8JsonReader json, Type type, JsonSerializerOptions options) => new(json.GetInt32());
                public override void Write(Utf8JsonWriter json, Money value, JsonSerializerOptions options) => json.WriteNumberValue(value.Cents);
            }
            {{PaymentAttributes}} {{listed}} abstract record Payment;
            {{string.Concat(All.Select(Declare))}}
            static class Caller
            {
                public static {{Root.Name}} Make(int n) => Values.MakeRoot(n);
                public static string Show(string v) => v;
            }
            static class Values
            {
                public static string Show(string v) => v;
                public static string Show(long v) => $"{v}";
                public static string Show(Money v) => $"{v.Cents}c";
                public static string Show(Status v) => $"status {Array.IndexOf([{{statuses}}], v)}";
                public static string Show(Payment v) => v switch { {{shown}} _ => "other" };
                static int Makeint(int n) => n % 7;
                static long Makelong(int n) => n % 7;
                static string Makestring(int n) => new((char)('a' + n % 2), n % 3 * 300);
                static Money MakeMoney(int n) => new(n % 9);
                static Status MakeStatus(int n) => new[] { {{statuses}} }[n % 3];
                static Payment MakePayment(int n) => n % 2 == 0 ? MakeCard(n / 2) : MakeCash(n / 2);
                {{string.Concat(All.Select(Functions))}}
            }
            {{Machine(latestVersion)}}
            }

            """;
    }

    private Declaration NewType(string name, string kind, string[] types)
    {
        var members = types.Select(
            (type, i) =>
                new Member($"M{i}", type, random.Next(100))
                {
                    Setter = Pick(["init", "init", "set"]),
                    Container = i == 0 ? "{0}" : Pick(Containers),
                }
        );
        return new(name, kind, [.. members]);
    }

    private string NameOf(string type) => All.Find(one => one.Id == type)?.Name ?? type;

    private string TypeOf(Member member) => member.Container.Replace("{0}", NameOf(member.Type));

    private string Declare(Declaration type)
    {
        var text = new StringBuilder(
            $"{type.Attributes} {type.Kind} {type.Name} {(Subclasses.Contains(type) ? ": Payment" : "")} {{\n"
        );
        foreach (var member in type.Members)
        {
            text.Append(member.Attributes)
                .Append(" public ")
                .Append(TypeOf(member))
                .Append(' ')
                .Append(member.Name)
                .Append(" { get; ")
                .Append(member.Setter)
                .Append("; }\n");
        }

        return text.Append(type.Extra).Append("}\n").ToString();
    }

    // The two items of a collection are one object, so that sharing shows in the bytes.
    private string Make(Member member)
    {
        var one = $"Make{member.Type}(n / 2 + {member.Salt})";
        return member.Container switch
        {
            "{0}" => one,
            ['D', ..] => $"Enumerable.Repeat({one}, 2).Index().ToDictionary(e => \"k\" + e.Index, e => e.Item)",
            _ => $"({TypeOf(member)})[.. Enumerable.Repeat({one}, n % 3)]",
        };
    }

    private static string Show(Member member) =>
        member.Container switch
        {
            "{0}" => $"Show({member.Shown ?? $"v.{member.Name}"})",
            ['D', ..] => $"Show(v.{member.Name}[\"k1\"])",
            _ => $"string.Concat(v.{member.Name}.Select(item => Show(item)))",
        };

    private string Functions(Declaration type)
    {
        var members = string.Join(", ", type.Members.Select(member => $"{member.Name} = {Make(member)}"));
        var shown = type
            .Members.Where(member => member.IsShown)
            .OrderBy(member => member.Id, StringComparer.Ordinal)
            .Select(Show);
        var shared = type == Leaf ? $"n % 3 == 0 ? {SharedLeaf ?? "new()"} : " : "";
        return $$"""
            public static {{type.Name}} Make{{type.Id}}(int n) => {{shared}}new() { {{members}} };
            public static string Show({{type.Name}} v) => string.Join(",", ["{{type.Id}}", {{string.Join(
                ", ",
                shown
            )}}]);

            """;
    }

    private string Machine(int latestVersion) =>
        IsPaged
            ? $$"""
                sealed class Machine : IStateMachine<{{Root.Name}}, string>
                {
                    readonly PagedDictionary<int, {{Root.Name}}> all = new();
                    public int LatestVersion => {{latestVersion}};
                    public string Apply({{Root.Name}} command) { all[all.Count] = command; return string.Join(";", all.OrderBy(e => e.Key).Select(e => Values.Show(e.Value))); }
                    {{(NotesFrom is null ? "" : "readonly PagedDictionary<int, string> notes = new();")}}
                    int version = 1;
                    bool HasNotes => version >= {{NotesFrom ?? int.MaxValue}};
                    public void UseVersion(int next) => version = next;
                    public IReadOnlyList<Page> Snapshot() => HasNotes ? Pages.Combine(all.Snapshot(), {{(
                    NotesFrom is null ? "all" : "notes"
                )}}.Snapshot()) : Pages.Combine(all.Snapshot());
                    public void Restore(IReadOnlyList<Page> pages) => all.Restore(Pages.Split(pages)[0]);
                }
                """
            : $$"""
                sealed class Machine() : StateMachine<List<{{Root.Name}}>, {{Root.Name}}, string>([])
                {
                    public override int LatestVersion => {{latestVersion}};
                    public override string Apply({{Root.Name}} command) { State.AddRange([command, command]); return string.Join(";", State.Select(v => Values.Show(v))); }
                }
                """;

    /// <summary>A record, class or struct. <see cref="Id"/> stays if it is renamed.</summary>
    internal sealed class Declaration(string id, string kind, List<Member> members)
    {
        public string Id { get; } = id;

        public string Name { get; set; } = id;

        public string Kind { get; set; } = kind;

        public List<Member> Members => members;

        public string? Discriminator { get; set; }

        public string Attributes { get; set; } = "";

        public string Extra { get; set; } = "";
    }

    /// <summary>A property. The first of each type is an <c>int</c>.</summary>
    internal sealed class Member(string id, string type, int salt)
    {
        public string Id { get; } = id;

        public string Name { get; set; } = id;

        public string Type { get; set; } = type;

        public int Salt => salt;

        public string Container { get; set; } = "{0}";

        public string Setter { get; set; } = "init";

        public string Attributes { get; set; } = "";

        public bool IsShown { get; set; } = true;

        /// <summary>The expression for its meaning, if that is not its own value.</summary>
        public string? Shown { get; set; }
    }
}
