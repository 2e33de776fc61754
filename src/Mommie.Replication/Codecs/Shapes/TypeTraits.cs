using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>What the declaration of a class or struct says, regardless of the types of its fields.</summary>
internal static class TypeTraits
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    /// <summary>The first base class that belongs to the framework; the type itself if it does.</summary>
    public static Type FrameworkBase(Type type) =>
        ApplicationTypes.Bases(type).FirstOrDefault(ApplicationTypes.IsFramework) ?? typeof(object);

    /// <summary>Whether a type's fields belong to the framework, which may change them or keep handles in them.</summary>
    public static bool IsForeign(Type type) =>
        type is { IsClass: true, IsArray: false }
        && !Scalars.Contains(type)
        && !typeof(ITuple).IsAssignableFrom(type)
        && ShapeSet.Format2.Collections.Find(type) is null
        && FrameworkBase(type) is var root
        && root != typeof(object)
        && (root == type || (StoredMember.AllFieldsOf(root).Any() && !CollectionShapes.CanBeBase(root)));

    /// <summary>Whether a type's instances cannot be stored, but cannot change either.</summary>
    public static bool IsCode(Type type) =>
        type.IsAssignableTo(typeof(Delegate))
        || type == typeof(Type)
        || type == typeof(Regex)
        || type == typeof(TimeZoneInfo);

    /// <summary>Whether its fields change when any code of the process uses it. A copy agrees with it, so verification cannot notice.</summary>
    public static bool IsProcessCache(Type type) =>
        type.FullName
            is "NodaTime.TimeZones.CachedDateTimeZone"
                or "NodaTime.TimeZones.BclDateTimeZone"
                or "NodaTime.CalendarSystem";

    public static bool HasFinalizer(Type type) =>
        ApplicationTypes
            .Bases(type)
            .Any(owner =>
                owner != typeof(object) && owner.GetMethod("Finalize", Declared | BindingFlags.Instance) is not null
            );

    /// <summary>Whether code outside a class can make instances of it with <c>new</c>.</summary>
    public static bool HasPublicConstructor(Type type) => !type.IsNestedPrivate && type.GetConstructors().Length > 0;

    public static bool IsOpaque(Type type) =>
        type.IsPrimitive
        || type.IsDefined(typeof(InlineArrayAttribute))
        || type.IsDefined(typeof(UnsafeValueTypeAttribute))
        || StoredMember.FieldsOf(type).Any(field => field.FieldType.IsPointer || field.FieldType.IsFunctionPointer);

    /// <summary>Whether no code can assign a field after construction. F# does not mark its immutable fields as readonly.</summary>
    public static bool IsReadonly(Type type, VersionView view) =>
        IsAlgebraic(type)
            ? !type.GetProperties(Declared | BindingFlags.Instance).Any(property => property.CanWrite)
            : StoredMember
                .Of(type)
                .All(member => member.IsIgnored || !view.Has(member.Versions) || member.Field!.IsInitOnly);

    /// <summary>Whether both <c>Equals</c> and the language's equality operator compare contents.</summary>
    public static bool HasValueEquality(Type type) =>
        type.IsValueType
        || (
            ObjectComparer.OverridesEquals(type)
            && (
                IsStructural(type)
                || ApplicationTypes
                    .Bases(type)
                    .Any(owner => owner.GetMember("op_Equality", Declared | BindingFlags.Static).Length > 0)
            )
        );

    /// <summary>Whether its <c>Equals</c> may look deeper than the <c>Equals</c> of its fields.</summary>
    public static bool HasOwnEquals(Type type) =>
        !IsStructural(type)
        && ApplicationTypes
            .Bases(type)
            .TakeWhile(owner => owner != typeof(object) && owner != typeof(ValueType))
            .SelectMany(owner => owner.GetMember(nameof(Equals), Declared | BindingFlags.Instance))
            .Any(method => !method.IsDefined(typeof(CompilerGeneratedAttribute)));

    /// <summary>Whether a member is a private part of somebody else's library, whose names and invariants are unknown.</summary>
    public static bool IsLibraryInternal(StoredMember member) =>
        member.Field is { IsPublic: false, DeclaringType: { } owner } field
        && !ApplicationTypes.IsOwned(owner)
        && !IsStructural(owner)
        && !(member.Property?.SetMethod is { IsPublic: true } && field.IsDefined(typeof(CompilerGeneratedAttribute)));

    /// <summary>Whether a type is nothing but its parts, so that any values of those make a valid instance.</summary>
    public static bool IsStructural(Type type) =>
        IsAlgebraic(type)
        || type == typeof(Index)
        || type == typeof(Range)
        || (
            ApplicationTypes.IsFramework(type)
            && (typeof(ITuple).IsAssignableFrom(type) || type.Name == typeof(KeyValuePair<,>).Name)
        );

    // An F# union or record, which have the source construct flags 1 and 2.
    private static bool IsAlgebraic(Type type) =>
        ApplicationTypes
            .Bases(type)
            .SelectMany(owner => owner.GetCustomAttributesData())
            .Any(attribute =>
                attribute.AttributeType.FullName == "Microsoft.FSharp.Core.CompilationMappingAttribute"
                && attribute.ConstructorArguments is [{ Value: int flags }, ..]
                && (flags & 31) is 1 or 2
            );
}
