namespace Mommie.Replication.Tests;

/// <summary>A change from one build's types to the next's.</summary>
/// <param name="Name">Its name in reports.</param>
/// <param name="IsRecipe">Whether the manual allows it, so that it must not be refused.</param>
/// <param name="Apply">Takes the first build, which it may prepare, the second, and the index of a type.</param>
internal sealed record TypeEdit(string Name, bool IsRecipe, Action<PlainSchema, PlainSchema, int> Apply)
{
    private const string Added = "[Versioned(AddedIn = 2)]";
    private const string Converter = "[JsonConverter(typeof(MoneyConverter))]";
    private const string Names = "[JsonConverter(typeof(JsonStringEnumConverter<Status>))]";

    public static readonly TypeEdit[] All =
    [
        .. Both("add a member", Added, (_, next, type, attribute) =>
            next.All[type]
                .Members.Insert(
                    1,
                    new("Added", next.Pick(["int", "string", "Money"]), 1) { Attributes = attribute, IsShown = false }
                )
        ),
        .. Both("add a subclass", Added, (_, next, _, attribute) =>
            next.Subclasses.Add(new("Gift", "sealed record", [new("M0", "int", 0)]) { Attributes = attribute })
        ),
        .. Both("add an enum value", Added, (_, next, _, attribute) => next.Statuses.Add($"{attribute} Held")),
        .. Both("add a converter", "[Versioned(ConverterAddedIn = 2)]", (_, next, _, attribute) =>
            next.MoneyAttributes = Converter + attribute
        ),
        .. Both("rename a member", "[JsonPropertyName(\"M1\")]", (_, next, type, attribute) =>
            (next.All[type].Members[1].Name, next.All[type].Members[1].Attributes) = ("Renamed", attribute)
        ),
        .. Both("rename a subclass", "Card", (_, next, _, name) =>
            (next.Subclasses[0].Name, next.Subclasses[0].Discriminator) = ("CardPayment", name is "" ? null : name)
        ),
        .. Both("reorder members", "[JsonPropertyOrder(-1)]", (_, next, type, attribute) =>
        {
            var members = next.All[type].Members;
            members[0].Attributes = attribute;
            (members[0], members[1]) = (members[1], members[0]);
        }),
        .. Both("remove a member", "[Versioned(RemovedIn = 2)]", (first, next, type, attribute) =>
        {
            first.All[type].Members[0].IsShown = next.All[type].Members[0].IsShown = false;
            next.All[type].Members[0].Attributes = attribute;
            next.All[type].Members.RemoveRange(0, attribute is "" ? 1 : 0);
        }),
        .. Both("add a static object", Added, (_, next, _, attribute) =>
            (next.Leaf.Extra, next.SharedLeaf) = (
                $"{attribute} public static readonly Leaf Empty = new();",
                attribute is "" ? "Leaf.Empty" : null
            )
        ),
        .. Both("add a dictionary", "2", (_, next, _, version) => next.NotesFrom = version is "" ? 1 : 2),
        Recipe("nothing", (_, _, _) => { }),
        Recipe("rename a type", (_, next, type) => next.All[type % 3].Name += "Data"),
        Recipe("add a getter", (_, next, type) => next.All[type].Extra = "public int Twice => 2 * M0;"),
        Recipe("rename an enum value", (_, next, _) => RenameStatus(next)),
        Recipe("convert a member", (_, next, type) =>
        {
            var (owner, old) = (next.All[type], next.All[type].Members[0]);
            (old.Attributes, old.Shown) = ("[Versioned(RemovedIn = 2)]", "v.Wide is { } wide ? wide - 100 : v.M0");
            owner.Extra =
                "[Versioned(AddedIn = 2, From = nameof(Widen))] public long? Wide { get; init; } long? Widen() => M0 + 100L;";
        }),
        Mistake("insert an enum value", (_, next, _) => next.Statuses.Insert(0, $"{Added} Draft")),
        Mistake("swap enum values", (_, next, _) => next.Statuses.Reverse()),
        Mistake("rename a converted enum value", (first, next, _) =>
        {
            first.StatusAttributes = next.StatusAttributes = Names;
            RenameStatus(next);
        }),
        Mistake("store an enum's names", (_, next, _) => next.StatusAttributes = Names),
        Mistake("remove a converter", (first, _, _) => first.MoneyAttributes = Converter),
        Mistake("change a member's type", (_, next, type) =>
            next.All[type].Members[0].Type = next.Pick(["long", "string", "Money"])
        ),
        Mistake("change a collection", (_, next, _) =>
            next.Root.Members[1].Container = next.Pick(["List<{0}>", "{0}[]", "ImmutableList<{0}>"])
        ),
        Mistake("change a kind", (_, next, type) =>
            next.All[type % 3].Kind = next.Pick(["sealed record", "sealed class", "record struct"])
        ),
        Mistake("make a member mutable", (_, next, type) => next.All[type].Members[0].Setter = "set"),
        Mistake("omit a default", (_, next, type) =>
            next.All[type].Members[0].Attributes = "[JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]"
        ),
        Mistake("rename the discriminator", (_, next, _) =>
            next.PaymentAttributes = "[JsonPolymorphic(TypeDiscriminatorPropertyName = \"kind\")]"
        ),
    ];

    private static void RenameStatus(PlainSchema schema) => schema.Statuses[1] = schema.StatusNames[1] = "Settled";

    private static TypeEdit Recipe(string name, Action<PlainSchema, PlainSchema, int> apply) =>
        new(name, IsRecipe: true, apply);

    private static TypeEdit Mistake(string name, Action<PlainSchema, PlainSchema, int> apply) =>
        new(name, IsRecipe: false, apply);

    // An edit with the attribute that the manual gives it, and without.
    private static TypeEdit[] Both(
        string name,
        string attribute,
        Action<PlainSchema, PlainSchema, int, string> apply
    ) =>
        [
            Recipe(name, (first, next, type) => apply(first, next, type, attribute)),
            Mistake($"{name}, unmarked", (first, next, type) => apply(first, next, type, "")),
        ];
}
