using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The shapes of one format. Those of format 2, which service format 3 uses too, must never change their bytes or verdicts.</summary>
internal sealed class ShapeSet
{
    private static readonly ConditionalWeakTable<AssemblyLoadContext, ShapeSet> ByContext = [];

    private readonly ConcurrentDictionary<Type, Shape> variables = new();
    private readonly ConcurrentDictionary<Type, Shape> instances = new();

    private ShapeSet(bool isVerifying, AssemblyLoadContext home)
    {
        (IsVerifying, Home) = (isVerifying, home);
        (Collections, Statics, Generics) = (new(this), new(this), new(this));
    }

    public static ShapeSet Format2 { get; } = new(isVerifying: false, AssemblyLoadContext.Default);

    public bool IsVerifying { get; }

    public AssemblyLoadContext Home { get; }

    public CollectionShapes Collections { get; }

    public StaticObjects Statics { get; }

    public GenericNames Generics { get; }

    /// <summary>Format 4 for documents of a type. Each load context has its own, since it has its own classes and statics.</summary>
    public static ShapeSet Format4For(Type root) =>
        ByContext.GetValue(
            ApplicationTypes
                .Mentioned(root)
                .Select(type => AssemblyLoadContext.GetLoadContext(type.Assembly))
                .FirstOrDefault(context => context != AssemblyLoadContext.Default)
                ?? AssemblyLoadContext.Default,
            home => new(isVerifying: true, home)
        );

    /// <summary>Whether its variables may hold the classes of an assembly.</summary>
    public bool Sees(Assembly assembly) => Home == AssemblyLoadContext.Default || IsAtHome(assembly);

    public bool IsAtHome(Assembly assembly) =>
        AssemblyLoadContext.GetLoadContext(assembly) is var context
        && (context == Home || context == AssemblyLoadContext.Default);

    /// <summary>The shape of a variable of a type, which may also hold null or a subclass.</summary>
    public Shape<T> Of<T>() => (Shape<T>)OfVariable(typeof(T));

    /// <inheritdoc cref="Of"/>
    public Shape OfVariable(Type declared) =>
        variables.GetOrAdd(declared, static (type, set) => set.CreateVariable(type), this);

    /// <summary>The shape of the instances of exactly this type.</summary>
    public Shape OfInstance(Type type) =>
        instances.GetOrAdd(type, static (exact, set) => set.CreateInstance(exact), this);

    /// <summary>The shape of a field or property with a <c>[JsonConverter]</c>.</summary>
    public Shape OfConverted(Type declared, JsonConverterAttribute attribute)
    {
        var converter =
            attribute.CreateConverter(declared) ?? (JsonConverter)Activator.CreateInstance(attribute.ConverterType!)!;
        return Serialized(declared, LegacyJson.Portable.With(converter), new(() => OfVariable(declared)));
    }

    /// <summary>The shape of a variable of a reference type, whatever else is known about that.</summary>
    public Shape OfReference(Type declared) =>
        Create(IsVerifying ? typeof(SharedReferenceShape<>) : typeof(ReferenceShape<>), [declared], this);

    /// <exception cref="PlatformNotSupportedException">The application was trimmed.</exception>
    public static Shape Create(Type definition, Type[] typeArguments, params object?[] arguments) =>
        ReflectionSupport.Instantiate<Shape>(definition, typeArguments, arguments);

    private Shape CreateVariable(Type declared) =>
        Nullable.GetUnderlyingType(declared) is { } underlying ? Create(typeof(NullableShape<>), [underlying], this)
        : declared.IsValueType ? OfInstance(declared)
        : ComparerNames.ComparedBy(declared) is { } item ? Create(typeof(ComparerShape<,>), [declared, item], this)
        : Scalars.Find(declared, IsVerifying) is { HasIdentity: false } scalar
            ? Create(typeof(OptionalShape<>), [declared], scalar)
        : OfReference(declared);

    private Shape CreateInstance(Type type) =>
        !ApplicationTypes.IsFramework(type) && !type.IsEnum && type.IsDefined(typeof(JsonConverterAttribute), false)
            ? Serialized(
                type,
                LegacyJson.Portable,
                type.IsAbstract || TypeTraits.IsForeign(type) ? null : new(() => Unconverted(type))
            )
            : Unconverted(type);

    private Shape Unconverted(Type type) =>
        Scalars.Find(type, IsVerifying)
        ?? Collections.Find(type)
        ?? (
            TypeTraits.IsForeign(type) ? Serialized(type, LegacyJson.Portable, null)
            : TypeTraits.IsOpaque(type) ? Create(typeof(OpaqueShape<>), [type])
            : Create(typeof(ObjectShape<>), [type], this)
        );

    private Shape Serialized(Type type, LegacyJson serializer, Lazy<Shape>? fallback) =>
        Create(typeof(SerializerShape<>), [type], this, serializer, fallback);
}
