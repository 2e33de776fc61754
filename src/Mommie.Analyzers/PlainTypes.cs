using Microsoft.CodeAnalysis;

namespace Mommie.Analyzers;

/// <summary>
/// Which declarations Mommie.Replication treats as plain. It decides that itself at run time, and logs what it verifies; this is the part
/// that source code shows.
/// </summary>
internal static class PlainTypes
{
    private const string Serialization = "System.Text.Json.Serialization";

    private static readonly HashSet<string> Listed = Syntax.Names(
        "Object String Boolean Char Byte SByte Int16 UInt16 Int32 UInt32 Int64 UInt64 Int128 UInt128 Half Single Double Decimal BigInteger "
            + "Guid TimeSpan DateTime DateTimeOffset DateOnly TimeOnly Uri Version IPAddress IPEndPoint StringBuilder BitArray Lock Index Range "
            + "Nullable ValueTuple Tuple KeyValuePair StringComparer List LinkedList Queue ConcurrentQueue Stack ConcurrentStack PriorityQueue "
            + "ImmutableArray ImmutableList ImmutableQueue ImmutableStack ReadOnlyCollection ReadOnlySet ReadOnlyDictionary"
    );

    private static readonly HashSet<string> Keyed = Syntax.Names(
        "HashSet SortedSet Dictionary ConcurrentDictionary OrderedDictionary SortedDictionary SortedList ImmutableHashSet ImmutableSortedSet "
            + "FrozenSet ImmutableDictionary ImmutableSortedDictionary FrozenDictionary"
    );

    private static readonly HashSet<string> PlainOutsideStates = Syntax.Names(
        "ReadOnlyMemory JsonElement JsonDocument"
    );

    private static readonly HashSet<string> PlainButVerified = Syntax.Names(
        "Memory ObservableCollection Collection JsonNode JsonObject JsonArray JsonValue"
    );

    /// <summary>Whether a replica accepts a type of the framework as plain data, if it accepts its type arguments.</summary>
    public static bool IsPlainFramework(INamedTypeSymbol type) =>
        type.TypeKind == TypeKind.Enum
        || Keyed.Contains(type.Name)
        || PlainButVerified.Contains(type.Name)
        || (type.Name != nameof(StringComparer) && FrameworkObjection(type, isState: false) is null);

    /// <summary>Why the values of a type are verified, whatever its parts are, and how to avoid that; null if they are not.</summary>
    public static (string Reason, string Fix)? Objection(ITypeSymbol type, bool isState) =>
        type switch
        {
            { TypeKind: TypeKind.Delegate } => (
                "holds a delegate",
                "store plain data instead, or compute it each time"
            ),
            not INamedTypeSymbol or { TypeKind: TypeKind.Interface or TypeKind.Enum or TypeKind.Error } => null,
            _ when HasConverter(type) => null,
            INamedTypeSymbol named when IsFramework(named) => FrameworkObjection(named, isState),
            _ when Bases(type).FirstOrDefault(IsFramework) is { SpecialType: SpecialType.None } root => (
                $"holds a subclass of {root.Name}",
                "keep that in a field instead"
            ),
            _ when type.AllInterfaces.Any(face => face.Name == "IJsonOnDeserialized") => (
                "runs code when it is read",
                "remove the callback"
            ),
            _ => null,
        };

    public static bool IsFramework(INamedTypeSymbol type) =>
        $"{type.ContainingAssembly?.Name}." is var name
        && (
            name.StartsWith("System.", StringComparison.Ordinal)
            || name.StartsWith("Microsoft.", StringComparison.Ordinal)
            || name is "mscorlib." or "netstandard."
        );

    public static bool HasConverter(ISymbol symbol) => AttributeOf(symbol, "JsonConverterAttribute") is not null;

    /// <summary>The instance fields of a type and its base classes, without declared caches.</summary>
    public static IEnumerable<IFieldSymbol> StoredFields(ITypeSymbol type) =>
        Bases(type)
            .TakeWhile(owner => !IsFramework(owner))
            .SelectMany(owner => owner.GetMembers().OfType<IFieldSymbol>())
            .Where(field => !field.IsStatic && !IsIgnored(field.AssociatedSymbol ?? field));

    public static bool IsIgnored(ISymbol member) =>
        AttributeOf(member, "JsonIgnoreAttribute") is { NamedArguments.IsEmpty: true };

    /// <summary>Null unless it is a set or dictionary whose keys are not plain.</summary>
    public static (string Reason, string Fix)? KeyObjection(INamedTypeSymbol type) =>
        Keyed.Contains(type.Name) && CanChange(type.TypeArguments[0])
            ? (
                "has keys that can change, or that are compared by reference",
                "use scalars, or immutable records of them, as keys"
            )
            : null;

    private static (string Reason, string Fix)? FrameworkObjection(INamedTypeSymbol type, bool isState) =>
        Keyed.Contains(type.Name) ? KeyObjection(type)
        : Listed.Contains(type.Name)
        || (!isState && PlainOutsideStates.Contains(type.Name))
        || (type.IsValueType && HasOnlyPublicFields(type))
            ? null
        : (
            $"holds a value of type {type.Name}",
            "use a type that docs/internals/codec.md lists as plain, or add a [JsonConverter], with [Versioned(ConverterAddedIn = N)] in a running service"
        );

    // A reference assembly replaces the private fields of a struct with a dummy one.
    private static bool HasOnlyPublicFields(INamedTypeSymbol type) =>
        type.ContainingNamespace.Name == "Numerics"
        && type.GetMembers()
            .OfType<IFieldSymbol>()
            .Any(field => field is { IsStatic: false, DeclaredAccessibility: Accessibility.Public });

    private static bool CanChange(ITypeSymbol key) =>
        key is IArrayTypeSymbol
        || (
            key is INamedTypeSymbol { TypeKind: TypeKind.Class } named
            && !IsFramework(named)
            && (
                StoredFields(key).Any(field => !field.IsReadOnly)
                || (!key.IsRecord && key.GetMembers("op_Equality").IsEmpty)
            )
        );

    public static IEnumerable<INamedTypeSymbol> Bases(ITypeSymbol type)
    {
        for (var current = type as INamedTypeSymbol; current is not null; current = current.BaseType)
        {
            yield return current;
        }
    }

    private static AttributeData? AttributeOf(ISymbol symbol, string name) =>
        symbol
            .GetAttributes()
            .FirstOrDefault(attribute => attribute.AttributeClass?.ToDisplayString() == $"{Serialization}.{name}");
}
