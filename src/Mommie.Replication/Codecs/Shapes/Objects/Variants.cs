using System.Collections.Concurrent;
using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>A type that a variable may hold.</summary>
/// <param name="Type">The type.</param>
/// <param name="Discriminator">Its name or number; null for the variable's default type.</param>
/// <param name="Shape">The shape of its instances.</param>
internal sealed record Variant(Type Type, object? Discriminator, Shape Shape)
{
    /// <summary>What format 4 verifies of it in this variable, beyond its shape.</summary>
    public Audit? Audit { get; init; }

    /// <summary>Whether a command may select it.</summary>
    public bool IsInput { get; init; } = true;

    /// <summary>Whether only other application versions have it.</summary>
    public bool IsAbsent { get; init; }

    /// <summary>A boxed struct is shared like an object.</summary>
    public bool HasIdentity => Shape.HasIdentity || ReferenceEquals(Audit, Audits.MutableBox);
}

/// <summary>The types that a variable of one declared type may hold. Input can select no others.</summary>
internal sealed class Variants
{
    private const string FixedListName = "ReadOnly";

    private static readonly Type[] ObjectContainers =
    [
        typeof(object),
        typeof(object[]),
        typeof(List<object>),
        typeof(Dictionary<string, object>),
    ];

    private readonly ShapeSet shapes;
    private readonly Type declared;
    private readonly Type? untagged;
    private readonly (Type Type, object? Discriminator)[] listed;
    private readonly ConcurrentDictionary<Type, Variant> byRuntimeType = new();
    private readonly byte[] discriminatorName;
    private Variant? last;
    private Table? table;
    private Shape? untaggedShape;
    private bool? isAmbiguous;

    public Variants(ShapeSet shapes, Type declared)
    {
        (this.shapes, this.declared) = (shapes, declared);
        listed = [.. ApplicationTypes.Listed(declared)];
        var name = declared.GetCustomAttribute<JsonPolymorphicAttribute>(inherit: false)?.TypeDiscriminatorPropertyName;
        discriminatorName = Encoding.UTF8.GetBytes(name ?? "$type");
        var isReadable = !declared.IsAbstract || IsIndivisible || shapes.HasConverter(declared);
        untagged =
            declared == typeof(object)
                ? typeof(JsonElement)
                : CollectionShapes.DefaultOf(declared) ?? (isReadable ? declared : null);
    }

    /// <summary>The types that this variable may hold beyond those that its declaration allows.</summary>
    public Type[] Further { get; init; } = [];

    public ReadOnlySpan<byte> DiscriminatorName => discriminatorName;

    /// <summary>Without those of later versions, which must not change what is known of the variable, and so its bytes.</summary>
    public IEnumerable<Variant> All =>
        Known.ByType.Values.Where(one => !one.IsAbsent || !shapes.View.IsBefore(one.Type));

    /// <summary>Whether the default type has a member that a reader would take for the discriminator.</summary>
    public bool IsAmbiguous =>
        isAmbiguous ??=
            discriminatorName is not [(byte)'$', ..]
            && untagged is not null
            && Untagged is IMemberwiseShape members
            && members.HasMember(discriminatorName);

    /// <summary>Whether the variable can hold instances of a generic subclass, of which there is no list.</summary>
    public bool HasGenerics => Known.Generics.Count > 0;

    /// <summary>Whether the variable can also hold a type that has no variant.</summary>
    public bool IsOpen => Known.IsOpen;

    /// <summary>The shape of a value without a discriminator.</summary>
    public Shape Untagged =>
        untaggedShape ??= untagged is not null
            ? shapes.OfInstance(untagged)
            : throw new JsonException($"{TypeNames.Short(declared)} is abstract, and no type is named");

    // One shape writes all its subclasses.
    private bool IsIndivisible =>
        TypeTraits.IsForeign(declared) || (shapes.IsVerifying && declared.IsAssignableTo(typeof(JsonNode)));

    private Table Known => table ??= Scan();

    /// <exception cref="UnsupportedValueException">The value's type could not be selected again.</exception>
    public Variant Of(object value, ValueWriter writer)
    {
        var type = value.GetType();
        if (writer.Usage == Usage.Key && declared.IsInterface && CollectionShapes.IsList(type))
        {
            return shapes.Collections.ViewOf(declared, type) ?? Resolve(type, writer);
        }

        var variant = last is { } recent && recent.Type == type ? recent : Resolve(type, writer);
        return variant.IsInput || !writer.Coding.IsGuarded || IsHintedList(variant, writer.IsHinted)
            ? variant
            : throw NotInput(type);
    }

    public bool HasName(object discriminator) => Known.ByName.ContainsKey(discriminator);

    public Shape Named(object discriminator, ValueReader reader)
    {
        var isInput = reader.Coding.IsGuarded;
        var variant = Known.ByName.GetValueOrDefault(discriminator)
            ?? (discriminator is string name ? Generic(name, isInput) : null)
            ?? Rescan().ByName.GetValueOrDefault(discriminator);
        if (variant is null || (variant.IsAbsent && reader.Usage == Usage.Command))
        {
            if (variant is not null)
            {
                CodecContext.Caution(
                    $"commands with a {TypeNames.Short(variant.Type)} are rejected, because that type does not exist in the service's current application version"
                );
            }

            throw new UnsupportedValueException(
                $"{TypeNames.Short(declared)} has no subtype '{discriminator}': "
                    + "if it was renamed, give it that discriminator with [JsonDerivedType]"
            );
        }

        return variant.IsInput || !isInput || IsHintedList(variant, reader.IsHinted)
            ? variant.Shape
            : throw NotInput(variant.Type);
    }

    /// <summary>Refuses a reference to an object that input could not have selected here.</summary>
    public void RequireInput(Type type)
    {
        if (!(Known.ByType.GetValueOrDefault(type)?.IsInput ?? InputTypes.Allow(shapes, declared, type)))
        {
            throw NotInput(type);
        }
    }

    // The copy of a static object may end up in a state, where it must have the bytes of the original.
    private static bool IsHintedList(Variant variant, bool isHinted) =>
        isHinted && variant.Discriminator is FixedListName;

    private UnsupportedValueException NotInput(Type type) =>
        new(
            $"a command cannot hold a {TypeNames.Short(type)} as a {TypeNames.Short(declared)}: list it with [JsonDerivedType]"
        );

    private Variant Resolve(Type type, ValueWriter writer)
    {
        if (byRuntimeType.TryGetValue(type, out var variant))
        {
            return last = variant;
        }

        // Only a state is changed further, so only there does it matter that the copy is immutable too.
        if (
            shapes.IsVerifying
            && CollectionShapes.IsFixedList(type)
            && Known.ByName.GetValueOrDefault(FixedListName) is { } fixedList
        )
        {
            return writer.Usage == Usage.State || (writer.IsHinted && shapes.IsPortable)
                ? fixedList
                : shapes.Collections.ViewOf(declared, type)!;
        }

        if (Find(type) is { } found)
        {
            return shapes.IsVerifying && IsHiddenView(type, found)
                ? Frozen(found, writer)
                : last = byRuntimeType[type] = found with { Type = type };
        }

        if (shapes.Collections.ViewOf(declared, type) is not { } view)
        {
            throw writer.Refuse(
                $"holds a {TypeNames.Short(type)} in a variable of type {TypeNames.Short(declared)}",
                Fix()
            );
        }

        return CollectionShapes.IsList(type) ? view : Frozen(view, writer);
    }

    private static Variant Frozen(Variant view, ValueWriter writer) =>
        writer.Usage != Usage.State
            ? view
            : throw writer.Refuse("holds a query or a view of another collection", "store a copy, with ToList()");

    // Such as the result of SortedSet.GetViewBetween.
    private static bool IsHiddenView(Type type, Variant found) =>
        found.Shape is IBaseClassShape and Shape { HasIdentity: true } && found.Shape.Type != type;

    private Variant? Generic(string name, bool isInput) =>
        shapes.Generics.Parse(name, Known.Generics, isInput) is { } type && declared.IsAssignableFrom(type)
            ? VariantOf(type, name) with
            {
                IsInput = listed.Length == 0 && shapes.Generics.Parse(name, Known.Generics, isInput: true) is not null,
            }
            : null;

    private Variant VariantOf(Type type, object? discriminator) =>
        new(type, discriminator, shapes.OfInstance(type))
        {
            IsAbsent = type != untagged && !shapes.View.Has(type),
            IsInput = type == untagged || InputTypes.Allow(shapes, declared, type),
            Audit =
                shapes.IsVerifying
                && type.IsValueType
                && ApplicationTypes.IsOwned(type)
                && !type.IsEnum
                && !TypeTraits.IsReadonly(type, shapes.View)
                    ? Audits.MutableBox
                    : null,
        };

    private string Fix() =>
        ComparerNames.ComparedBy(declared) is not null ? "use a StringComparer, or write the comparer as a class"
        : ApplicationTypes.IsFramework(declared) ? "declare its own type, or a base class of your own"
        : $"list that type in a [JsonDerivedType] on {TypeNames.Short(declared)}";

    /// <summary>The variant of a runtime type. The framework hides the classes that implement some of its types, such as FrozenSet.</summary>
    public Variant? Find(Type type)
    {
        var visible =
            ApplicationTypes.IsFramework(type) && !type.IsArray
                ? ApplicationTypes
                    .Bases(type)
                    .FirstOrDefault(t => shapes.Collections.Find(t) is not null || Scalars.Contains(t))
                    ?? type
                : type;
        if ((visible == untagged && listed.Length == 0 && declared != typeof(object)) || IsIndivisible)
        {
            return new(type, null, Untagged);
        }

        return Known.ByType.GetValueOrDefault(visible)
            ?? (
                type.IsGenericType
                && Generic(TypeNames.Stored(type), isInput: false) is { } generic
                && generic.Type == type
                    ? generic
                    : null
            )
            ?? Rescan().ByType.GetValueOrDefault(visible);
    }

    private Table Rescan() => Known.Generation == ApplicationTypes.Generation ? Known : table = Scan();

    private Table Scan()
    {
        var subtypes = Subtypes()
            .Concat(Further)
            .Where(type => !type.ContainsGenericParameters || !shapes.View.IsBefore(type))
            .ToList();
        var byType = new Dictionary<Type, Variant>();
        foreach (var entry in listed)
        {
            Add(entry.Type, entry.Discriminator ?? NameOf(entry.Type));
        }

        if (untagged is not null && declared != typeof(object) && (!untagged.IsAbstract || subtypes.Count == 0))
        {
            Add(untagged, null);
        }

        // A list of derived types is the application's allowlist for input. Format 2 applies it to every value.
        foreach (
            var type in subtypes.Where(type =>
                (listed.Length == 0 || shapes.IsVerifying) && !type.ContainsGenericParameters
            )
        )
        {
            Add(type, NameOf(type));
        }

        if (shapes.IsVerifying && shapes.Collections.FixedListOf(declared) is { } fixedList)
        {
            byType[fixedList.Type] = new(fixedList.Type, FixedListName, fixedList) { IsInput = false };
        }

        var named = byType.Values.Where(v => v.Discriminator is not null).GroupBy(v => v.Discriminator!).ToList();
        foreach (var ambiguous in named.Where(group => group.Count() > 1).SelectMany(group => group))
        {
            byType.Remove(ambiguous.Type);
        }

        var isOpenEnded =
            ApplicationTypes.IsFramework(declared)
            && (declared.IsInterface || declared == typeof(object))
            && (shapes.IsVerifying || !CollectionShapes.IsList(declared));
        return new(
            byType,
            named.Where(group => group.Count() == 1).ToDictionary(group => group.Key, group => group.First()),
            isOpenEnded || !subtypes.TrueForAll(byType.ContainsKey),
            shapes.IsVerifying ? subtypes.FindAll(type => type.ContainsGenericParameters) : [],
            ApplicationTypes.Generation
        );

        void Add(Type type, object? discriminator) => byType.TryAdd(type, VariantOf(type, discriminator));
    }

    private string NameOf(Type type) => shapes.IsVerifying ? TypeNames.Stored(type) : TypeNames.StoredInFormat2(type);

    private IEnumerable<Type> Subtypes() =>
        declared == typeof(object) ? Scalars.Types.Concat(ObjectContainers)
        : declared.IsArray ? shapes.Collections.Implementations(declared)
        : declared.IsSealed || IsIndivisible ? []
        : !declared.IsInterface || !ApplicationTypes.IsFramework(declared) ? ApplicationTypes.Subtypes(declared, shapes)
        : shapes
            .Collections.Implementations(declared)
            .Concat(Scalars.Types.Where(declared.IsAssignableFrom))
            .Concat(declared.IsGenericType ? ApplicationTypes.Subtypes(declared, shapes) : []);

    private sealed record Table(
        Dictionary<Type, Variant> ByType,
        Dictionary<object, Variant> ByName,
        bool IsOpen,
        List<Type> Generics,
        int Generation
    );
}
