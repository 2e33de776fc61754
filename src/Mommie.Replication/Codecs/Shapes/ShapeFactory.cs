using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Chooses the shape of a type.</summary>
internal static class ShapeFactory
{
    private static readonly ConcurrentDictionary<Type, Shape> Variables = new();
    private static readonly ConcurrentDictionary<Type, Shape> Instances = new();

    /// <inheritdoc cref="Shape.Of"/>
    public static Shape OfVariable(Type declared) => Variables.GetOrAdd(declared, CreateVariable);

    /// <summary>The shape of the instances of exactly this type.</summary>
    public static Shape OfInstance(Type type) => Instances.GetOrAdd(type, CreateInstance);

    /// <summary>The shape of a field or property with a <c>[JsonConverter]</c>.</summary>
    public static Shape OfConverted(Type declared, JsonConverterAttribute attribute)
    {
        var converter =
            attribute.CreateConverter(declared) ?? (JsonConverter)Activator.CreateInstance(attribute.ConverterType!)!;
        return Serialized(declared, LegacyJson.Portable.With(converter), new(() => OfVariable(declared)));
    }

    public static Shape Create(Type definition, Type[] typeArguments, params object?[] arguments) =>
        (Shape)Activator.CreateInstance(definition.MakeGenericType(typeArguments), arguments)!;

    /// <summary>The first base class that belongs to the framework; the type itself if it does.</summary>
    public static Type FrameworkBase(Type type) =>
        ApplicationTypes.Bases(type).FirstOrDefault(ApplicationTypes.IsFramework) ?? typeof(object);

    /// <summary>Whether a type's fields belong to the framework, which may change them or keep handles in them.</summary>
    public static bool IsForeign(Type type) =>
        type is { IsClass: true, IsArray: false }
        && !Scalars.Contains(type)
        && !typeof(ITuple).IsAssignableFrom(type)
        && CollectionShapes.Find(type) is null
        && FrameworkBase(type) is var root
        && root != typeof(object)
        && (root == type || (StoredMember.AllFieldsOf(root).Any() && !CollectionShapes.CanBeBase(root)));

    private static Shape CreateVariable(Type declared) =>
        Nullable.GetUnderlyingType(declared) is { } underlying ? Create(typeof(NullableShape<>), [underlying])
        : declared.IsValueType ? OfInstance(declared)
        : ComparerNames.ComparedBy(declared) is { } item ? Create(typeof(ComparerShape<,>), [declared, item])
        : Scalars.Find(declared) is { HasIdentity: false } scalar ? Create(typeof(OptionalShape<>), [declared], scalar)
        : Create(typeof(ReferenceShape<>), [declared]);

    private static Shape CreateInstance(Type type) =>
        !ApplicationTypes.IsFramework(type) && !type.IsEnum && type.IsDefined(typeof(JsonConverterAttribute), false)
            ? Serialized(type, LegacyJson.Portable, type.IsAbstract || IsForeign(type) ? null : new(() => Plain(type)))
            : Plain(type);

    private static Shape Plain(Type type) =>
        Scalars.Find(type)
        ?? CollectionShapes.Find(type)
        ?? (
            IsForeign(type) ? Serialized(type, LegacyJson.Portable, null)
            : IsOpaque(type) ? Create(typeof(OpaqueShape<>), [type])
            : Create(typeof(ObjectShape<>), [type])
        );

    private static Shape Serialized(Type type, LegacyJson serializer, Lazy<Shape>? fallback) =>
        Create(typeof(SerializerShape<>), [type], serializer, fallback);

    public static bool IsOpaque(Type type) =>
        type.IsPrimitive
        || type.IsDefined(typeof(InlineArrayAttribute))
        || type.IsDefined(typeof(UnsafeValueTypeAttribute))
        || StoredMember.FieldsOf(type).Any(field => field.FieldType.IsPointer || field.FieldType.IsFunctionPointer);
}
