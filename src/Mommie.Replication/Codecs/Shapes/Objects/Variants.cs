using System.Collections.Concurrent;
using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>A type that a variable may hold.</summary>
/// <param name="Type">The type.</param>
/// <param name="Discriminator">Its name or number; null for the variable's default type.</param>
/// <param name="Shape">The shape of its instances.</param>
internal sealed record Variant(Type Type, object? Discriminator, Shape Shape);

/// <summary>The types that a variable of one declared type may hold. Input can select no others.</summary>
internal sealed class Variants
{
    private static readonly Type[] ObjectContainers =
    [
        typeof(object),
        typeof(object[]),
        typeof(List<object>),
        typeof(Dictionary<string, object>),
    ];

    private readonly Type declared;
    private readonly Type? untagged;
    private readonly JsonDerivedTypeAttribute[] listed;
    private readonly ConcurrentDictionary<Type, Variant> byRuntimeType = new();
    private readonly byte[] discriminatorName;
    private Variant? last;
    private Table? table;
    private Shape? untaggedShape;

    public Variants(Type declared)
    {
        this.declared = declared;
        listed = [.. declared.GetCustomAttributes<JsonDerivedTypeAttribute>(inherit: false)];
        var name = declared.GetCustomAttribute<JsonPolymorphicAttribute>(inherit: false)?.TypeDiscriminatorPropertyName;
        discriminatorName = Encoding.UTF8.GetBytes(name ?? "$type");
        var isReadable =
            !declared.IsAbstract
            || ShapeFactory.IsForeign(declared)
            || declared.IsDefined(typeof(JsonConverterAttribute), inherit: false);
        untagged =
            declared == typeof(object)
                ? typeof(JsonElement)
                : CollectionShapes.DefaultOf(declared) ?? (isReadable ? declared : null);
    }

    public ReadOnlySpan<byte> DiscriminatorName => discriminatorName;

    public IEnumerable<Shape> Shapes => Known.ByType.Values.Select(variant => variant.Shape);

    /// <summary>Whether the variable can also hold a type that has no variant.</summary>
    public bool IsOpen => Known.IsOpen;

    /// <summary>The shape of a value without a discriminator.</summary>
    public Shape Untagged =>
        untaggedShape ??= untagged is not null
            ? ShapeFactory.OfInstance(untagged)
            : throw new JsonException($"{TypeNames.Short(declared)} is abstract, and no type is named");

    private Table Known => table ??= Scan();

    /// <exception cref="UnsupportedValueException">The value's type could not be selected again.</exception>
    public Variant Of(object value, ValueWriter writer)
    {
        var type = value.GetType();
        if (writer.Usage == Usage.Key && declared.IsInterface && CollectionShapes.IsList(type))
        {
            return CollectionShapes.ViewOf(declared, type) ?? Resolve(type, writer);
        }

        return last is { } recent && recent.Type == type ? recent : Resolve(type, writer);
    }

    public Shape Named(object discriminator) =>
        (Known.ByName.GetValueOrDefault(discriminator) ?? Rescan().ByName.GetValueOrDefault(discriminator))?.Shape
        ?? throw new UnsupportedValueException(
            $"{TypeNames.Short(declared)} has no subtype '{discriminator}': "
                + "if it was renamed, give it that discriminator with [JsonDerivedType]"
        );

    private Variant Resolve(Type type, ValueWriter writer)
    {
        if (byRuntimeType.TryGetValue(type, out var variant))
        {
            return last = variant;
        }

        if (Find(type) is { } found)
        {
            return last = byRuntimeType[type] = found with { Type = type };
        }

        if (CollectionShapes.ViewOf(declared, type) is not { } view)
        {
            throw writer.Refuse(
                $"holds a {TypeNames.Short(type)} in a variable of type {TypeNames.Short(declared)}",
                Fix()
            );
        }

        return writer.Usage != Usage.State || CollectionShapes.IsList(type)
            ? view
            : throw writer.Refuse("holds a query or a view of another collection", "store a copy, with ToList()");
    }

    private string Fix() =>
        ComparerNames.ComparedBy(declared) is not null ? "use a StringComparer, or write the comparer as a class"
        : ApplicationTypes.IsFramework(declared) ? "declare its own type, or a base class of your own"
        : $"list that type in a [JsonDerivedType] on {TypeNames.Short(declared)}";

    // The framework hides the classes that implement some of its types, such as FrozenSet.
    private Variant? Find(Type type)
    {
        var visible =
            ApplicationTypes.IsFramework(type) && !type.IsArray
                ? ApplicationTypes
                    .Bases(type)
                    .FirstOrDefault(t => CollectionShapes.Find(t) is not null || Scalars.Contains(t))
                    ?? type
                : type;
        if (
            (visible == untagged && listed.Length == 0 && declared != typeof(object))
            || ShapeFactory.IsForeign(declared)
        )
        {
            return new(type, null, Untagged);
        }

        return Known.ByType.GetValueOrDefault(visible) ?? Rescan().ByType.GetValueOrDefault(visible);
    }

    private Table Rescan() => Known.Generation == ApplicationTypes.Generation ? Known : table = Scan();

    private Table Scan()
    {
        var subtypes = Subtypes().ToList();
        var byType = new Dictionary<Type, Variant>();
        foreach (var entry in listed)
        {
            Add(entry.DerivedType, entry.TypeDiscriminator ?? TypeNames.Stored(entry.DerivedType));
        }

        if (untagged is not null && declared != typeof(object) && (!untagged.IsAbstract || subtypes.Count == 0))
        {
            Add(untagged, null);
        }

        // A list of derived types is also the application's allowlist for input.
        foreach (var type in subtypes.Where(type => listed.Length == 0 && !type.ContainsGenericParameters))
        {
            Add(type, TypeNames.Stored(type));
        }

        var named = byType.Values.Where(v => v.Discriminator is not null).GroupBy(v => v.Discriminator!).ToList();
        foreach (var ambiguous in named.Where(group => group.Count() > 1).SelectMany(group => group))
        {
            byType.Remove(ambiguous.Type);
        }

        var isOpenEnded =
            ApplicationTypes.IsFramework(declared)
            && (declared.IsInterface || declared == typeof(object))
            && !CollectionShapes.IsList(declared);
        return new(
            byType,
            named.Where(group => group.Count() == 1).ToDictionary(group => group.Key, group => group.First()),
            isOpenEnded || !subtypes.TrueForAll(byType.ContainsKey),
            ApplicationTypes.Generation
        );

        void Add(Type type, object? discriminator) =>
            byType.TryAdd(type, new(type, discriminator, ShapeFactory.OfInstance(type)));
    }

    private IEnumerable<Type> Subtypes() =>
        declared == typeof(object) ? Scalars.Types.Concat(ObjectContainers)
        : declared.IsArray ? CollectionShapes.Implementations(declared)
        : declared.IsSealed || ShapeFactory.IsForeign(declared) ? []
        : !declared.IsInterface || !ApplicationTypes.IsFramework(declared) ? ApplicationTypes.Subtypes(declared)
        : CollectionShapes
            .Implementations(declared)
            .Concat(Scalars.Types.Where(declared.IsAssignableFrom))
            .Concat(declared.IsGenericType ? ApplicationTypes.Subtypes(declared) : []);

    private sealed record Table(
        Dictionary<Type, Variant> ByType,
        Dictionary<object, Variant> ByName,
        bool IsOpen,
        int Generation
    );
}
