using System.Reflection;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>A member of a class or struct, as reflection describes it.</summary>
/// <param name="Field">The field; null for a property that is stored through its accessors.</param>
/// <param name="Property">The property that exposes the field, if there is one.</param>
internal sealed record StoredMember(FieldInfo? Field, PropertyInfo? Property)
{
    private const BindingFlags Declared =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    public Type Type => Field?.FieldType ?? Property!.PropertyType;

    /// <summary>Its name in C#.</summary>
    public string SourceName => Property?.Name ?? SourceNameOf(Field!);

    /// <summary>Its name in JSON.</summary>
    public string Name => Attribute<JsonPropertyNameAttribute>()?.Name ?? SourceName;

    /// <summary>Whether it is a deliberate cache.</summary>
    public bool IsIgnored =>
        Field?.IsDefined(typeof(JsonIncludeAttribute)) != true
        && Attribute<JsonIgnoreAttribute>()?.Condition is JsonIgnoreCondition.Always or JsonIgnoreCondition.WhenWriting;

    /// <summary>Whether its default value is omitted.</summary>
    public bool IsOptional =>
        Attribute<JsonIgnoreAttribute>()?.Condition
            is JsonIgnoreCondition.WhenWritingDefault
                or JsonIgnoreCondition.WhenWritingNull;

    public VersionedAttribute? Versions => Attribute<VersionedAttribute>();

    /// <summary>A static field, with the auto-property that it implements.</summary>
    public static StoredMember OfStatic(FieldInfo field) =>
        new(
            field,
            field.Name.StartsWith('<')
                ? field.DeclaringType!.GetProperty(
                    SourceNameOf(field),
                    (Declared & ~BindingFlags.Instance) | BindingFlags.Static
                )
                : null
        );

    /// <summary>The instance fields of a type and of all its base classes.</summary>
    public static IEnumerable<FieldInfo> AllFieldsOf(Type type) =>
        ApplicationTypes.Bases(type).SelectMany(owner => owner.GetFields(Declared));

    /// <summary>The instance fields of a type, without those that it inherits from the framework.</summary>
    public static IEnumerable<FieldInfo> FieldsOf(Type type) =>
        OwnersOf(type).SelectMany(owner => owner.GetFields(Declared));

    /// <summary>One member for each of <see cref="FieldsOf"/>, in the order in which System.Text.Json would write them.</summary>
    public static IEnumerable<StoredMember> Of(Type type) =>
        OwnersOf(type)
            .SelectMany(DeclaredBy)
            .OrderBy(member => member.Attribute<JsonPropertyOrderAttribute>()?.Order ?? 0);

    /// <summary>The properties that System.Text.Json would write, and that expose no field.</summary>
    public static IEnumerable<StoredMember> ComputedOf(Type type)
    {
        var exposing = Of(type).Select(member => member.SourceName).ToHashSet();
        return OwnersOf(type)
            .SelectMany(PropertiesOf)
            .Where(p => p.GetMethod!.IsPublic || p.IsDefined(typeof(JsonIncludeAttribute)))
            .Where(p => exposing.Add(p.Name) && !p.PropertyType.IsByRefLike && !p.PropertyType.IsByRef)
            .Select(property => new StoredMember(null, property));
    }

    /// <summary>Whether two names differ only in case and in the usual prefixes of fields.</summary>
    public static bool AreAlike(string one, string other) =>
        Bare(one).Equals(Bare(other), StringComparison.OrdinalIgnoreCase);

    public T? Attribute<T>()
        where T : Attribute => Field?.GetCustomAttribute<T>() ?? Property?.GetCustomAttribute<T>();

    private static ReadOnlySpan<char> Bare(ReadOnlySpan<char> name) =>
        (name is ['m', '_', ..] ? name[2..] : name).TrimStart('_');

    private static IEnumerable<Type> OwnersOf(Type type) =>
        ApplicationTypes.Bases(type).TakeWhile(owner => owner == type || !ApplicationTypes.IsFramework(owner));

    private static IEnumerable<PropertyInfo> PropertiesOf(Type owner) =>
        owner.GetProperties(Declared).Where(p => p.GetMethod is not null && p.GetIndexParameters().Length == 0);

    // The compiler names a field after what it implements: <Balance>k__BackingField, or <balance>P for a parameter.
    private static string SourceNameOf(FieldInfo field) =>
        field.Name.StartsWith('<') ? field.Name[1..field.Name.LastIndexOf('>')] : field.Name;

    private static IEnumerable<StoredMember> DeclaredBy(Type owner)
    {
        var fields = owner.GetFields(Declared);
        var properties = PropertiesOf(owner).ToList();
        return fields
            .Select(field => new StoredMember(field, properties.Find(property => Exposes(property, field, fields))))
            .OrderBy(member => member.Property is null)
            .ThenBy(member => member.Property?.MetadataToken ?? member.Field!.MetadataToken);
    }

    // Naming a field after its property keeps stored data readable when an auto-property gets a field of its own.
    private static bool Exposes(PropertyInfo property, FieldInfo field, FieldInfo[] fields) =>
        field.Name == $"<{property.Name}>k__BackingField"
        || (
            !field.IsPublic
            && !field.IsDefined(typeof(JsonIncludeAttribute))
            && property.PropertyType.IsAssignableFrom(field.FieldType)
            && fields.Where(f => AreAlike(SourceNameOf(f), property.Name)).SequenceEqual([field])
        );
}
