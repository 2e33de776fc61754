using System.Reflection;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The kinds of value that format 4 verifies. Everything else that it stores is plain.</summary>
internal static class Audits
{
    public const string UnstableKeysReason = "has keys that can change, or that are compared by reference";

    private const string UsePlainData = Cautions.UsePlainData;

    private static readonly Usage[] Stored = [Usage.State, Usage.Value];

    public static Audit Delegate { get; } = Omitted("holds a delegate", UsePlainData);

    public static Audit Comparer { get; } =
        new("has a comparer of its own", "use the default comparer or a StringComparer");

    public static Audit Callbacks { get; } =
        new(
            "runs code when it is read",
            "store its fields, without a constructor that takes objects, setters or callbacks"
        );

    public static Audit Ties { get; } =
        new(
            "has a comparison that never returns 0 for ties",
            "break ties by another member, such as a sequence number"
        );

    public static Audit PartialKeys { get; } =
        new(
            "has keys with a member that this application version does not store",
            "let no two keys differ in that member alone"
        );

    public static Audit Overlaid { get; } = new("has an explicit layout", "give each field a place of its own");

    public static Audit MutableBox { get; } =
        new("holds a mutable struct behind an interface", "make it a class, or readonly");

    public static Audit Matrix { get; } = new("is a multidimensional array of objects", "use an array of arrays");

    public static Audit ConvertedEnum { get; } = new("is an enum with a converter", "remove the converter");

    public static Audit JsonElement { get; } = new("holds a JsonElement", "store its text") { Usages = [Usage.State] };

    /// <summary>A node must not also be stored as a part of its parent.</summary>
    public static Audit JsonNode { get; } =
        new("holds a JsonNode", "store its text, or a DeepClone()", (comparer, a, b) =>
            System.Text.Json.Nodes.JsonNode.DeepEquals((JsonNode)a, (JsonNode)b)
            && HasNoStoredAncestor(comparer, (JsonNode)a)
        );

    public static Audit ListView { get; } =
        new("holds a view of another collection", "store a copy, with ToList()", (comparer, view, _) =>
            !comparer.IsStored(view) && !comparer.ShowsStoredCollection(view)
        )
        {
            Usages = [Usage.State],
            HasPlainCopy = true,
        };

    public static Audit UnstableKeys(Func<object, bool> findsItsItems) =>
        new(UnstableKeysReason, "use scalars, or immutable records of them, as keys", (_, _, copy) =>
            findsItsItems(copy)
        );

    public static Audit ConstructedCache(Func<object, object, bool> hasCaches) =>
        new(
            "has a cache, and a constructor that may refuse its stored members",
            "add a constructor without parameters, which may be private",
            (_, a, b) => hasCaches(a, b)
        );

    public static Audit CollectionSubclass(Type root) =>
        new($"holds a subclass of {TypeNames.Short(root)}", "keep the collection in a field instead");

    /// <summary>A member that is not written, in the hope that its owner's constructor makes it again.</summary>
    public static Audit Omitted(string reason, string fix) =>
        new(reason, fix, (comparer, a, b) => comparer.AreAlike(a, b));

    public static Audit Serialized(Type type, bool hasConverter) =>
        Omitted(
            type.IsAssignableTo(typeof(System.Delegate))
                ? "holds a delegate"
                : $"holds a {TypeNames.Short(type)}{(hasConverter ? " with a converter" : "")}",
            hasConverter ? "make the type immutable, or remove the converter" : UsePlainData
        );

    /// <summary>Its copy must be equal, unless it only differs in arrays and collections, which are compared by reference.</summary>
    public static Audit Library(Type type) =>
        new(
            $"holds a {TypeNames.Short(type)}, whose private fields its library may rename",
            "give it a [JsonConverter]",
            (_, a, b) => !ObjectComparer.OverridesEquals(type) || a.Equals(b) || !HoldsLibraryObject(a)
        );

    /// <summary>A <c>Collection</c> presents a list that it may share, and an <c>ObservableCollection</c> has handlers.</summary>
    public static Audit Presenting(Type type)
    {
        var fields = StoredMember.AllFieldsOf(type).ToList();
        var handlers = fields.FindAll(field => field.FieldType.IsAssignableTo(typeof(System.Delegate)));
        var list = type.GetProperty("Items", BindingFlags.Instance | BindingFlags.NonPublic)!;
        return new(
            $"holds a {TypeNames.Short(type)}, which may have handlers or wrap another list",
            "use a List",
            (comparer, a, b) =>
                list.GetValue(a) is { } items
                && items.GetType() == list.GetValue(b)!.GetType()
                && comparer.IsExclusive(items)
                && handlers.TrueForAll(field => comparer.AreAlike(field.GetValue(a), field.GetValue(b)))
        );
    }

    public static Audit Memory<T>() =>
        new("holds a Memory, which may show another array", "use an array", (comparer, a, _) =>
            IsExclusive<T>(comparer, (Memory<T>)a, isWritable: true)
        )
        {
            Usages = Stored,
        };

    public static Audit ReadOnlyMemory<T>() =>
        new(
            "holds a ReadOnlyMemory, which may show another array",
            "use an array or an ImmutableArray",
            (comparer, a, _) => IsExclusive(comparer, (ReadOnlyMemory<T>)a, isWritable: false)
        )
        {
            Usages = [Usage.State],
        };

    private static bool IsExclusive<T>(CopyComparer comparer, ReadOnlyMemory<T> memory, bool isWritable) =>
        !MemoryMarshal.TryGetArray(memory, out var window) || comparer.IsExclusive(window, isWritable);

    private static bool HasNoStoredAncestor(CopyComparer comparer, JsonNode node)
    {
        for (var parent = node.Parent; parent is not null; parent = parent.Parent)
        {
            if (comparer.IsStored(parent))
            {
                return false;
            }
        }

        return true;
    }

    private static bool HoldsLibraryObject(object value) =>
        StoredMember
            .FieldsOf(value.GetType())
            .Select(field => field.GetValue(value))
            .OfType<object>()
            .Any(part =>
                part is not System.Collections.IEnumerable
                && !Scalars.Contains(part.GetType())
                && !ApplicationTypes.IsOwned(part.GetType())
                && (!part.GetType().IsValueType || HoldsLibraryObject(part))
            );
}
