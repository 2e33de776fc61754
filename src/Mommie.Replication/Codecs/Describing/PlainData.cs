using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>Finds the members that are not plain data (ADR 0091). It reads declarations, and no values.</summary>
/// <remarks>Members that a version removes are left out, or an existing application could never qualify.</remarks>
internal sealed class PlainData
{
    // A generic type can refer to ever larger instances of itself.
    private const int MaxTypes = 2_000;

    private const string AddConverter = "give the member a [JsonConverter]";

    private readonly HashSet<Type> entered = [];
    private readonly Queue<(Type Type, Holder Holder)> variables = new();
    private readonly List<Objection> objections = [];
    private readonly ShapeSet shapes;
    private readonly Exemptions exempt;

    private PlainData(Type root, Exemptions exempt) =>
        (shapes, this.exempt) = (ShapeSet.For(root, ServiceFormat.Portable, VersionView.Any), exempt);

    /// <summary>One objection for each member that is neither plain nor exempt.</summary>
    public static List<Objection> ObjectionsTo(IEnumerable<StoredRoot> roots, Exemptions exempt) =>
        [
            .. roots
                .Where(root => !root.HasOwnCodec)
                .Distinct()
                .SelectMany(root => new PlainData(root.Type, exempt).Check(root))
                .Distinct(),
        ];

    // The compiler knows every subclass of a closed class, unless one of them is open again.
    private static bool IsClosedUpTo(Type subclass, Type root) =>
        !subclass.ContainsGenericParameters
        && ApplicationTypes
            .Bases(subclass)
            .Skip(1)
            .TakeWhile(root.IsAssignableFrom)
            .DefaultIfEmpty(root)
            .All(one => one.IsDefined(typeof(IsClosedTypeAttribute), inherit: false));

    private static bool IsLibraryValue(Type type) =>
        AllowedTypes.IsPlainValue(type) || type.GetInterface("Google.Protobuf.IMessage") is not null;

    private static bool IsGenerated(MethodInfo? accessor) =>
        accessor?.IsDefined(typeof(CompilerGeneratedAttribute)) != false;

    // An accessor with a body can use `field`, and so fill it on first use.
    private static bool IsVisible(StoredMember member) =>
        member.Field!.IsPublic
        || (
            member.Property is { GetMethod.IsPublic: true } property
            && member.Field.Name == $"<{property.Name}>k__BackingField"
            && IsGenerated(property.GetMethod)
            && IsGenerated(property.SetMethod)
        );

    private static string? ObjectionToClass(Type type) =>
        type switch
        {
            _ when TypeTraits.FrameworkBase(type) is var root && root != type && StoredMember.AllFieldsOf(root).Any() =>
                $"derives from {TypeNames.Short(root)}: keep that in a member instead",
            _ when TypeTraits.IsOpaque(type) || type.IsExplicitLayout =>
                "has pointers, inline elements or an explicit layout: use ordinary members and arrays",
            _ when type.IsAssignableTo(typeof(IJsonOnDeserialized)) => "runs code when it is read: remove the callback",
            _ when !ApplicationTypes.IsOwned(type)
                    && !TypeTraits.IsStructural(type)
                    && (TypeTraits.IsForeign(type) || !StoredMember.Of(type).All(IsVisible)) =>
                $"has another library's private fields: {AddConverter}",
            _ => null,
        };

    private List<Objection> Check(StoredRoot root)
    {
        variables.Enqueue((root.Type, new(root.Title, null)));
        while (entered.Count < MaxTypes && variables.TryDequeue(out var next))
        {
            var type = Nullable.GetUnderlyingType(next.Type) ?? next.Type;
            var holder = next.Holder.Entering(type);
            if (!exempt.Contains(type) && ObjectionToVariable(type, holder) is { } objection)
            {
                objections.Add(
                    new($"{holder.Name} has the type {TypeNames.Short(type)}, which {objection}", holder.Owner)
                );
            }
        }

        return objections;
    }

    private string? ObjectionToVariable(Type type, Holder holder) =>
        type switch
        {
            _ when Scalars.Contains(type) || IsLibraryValue(type) => null,
            _ when type == typeof(object) => "can hold anything: declare the value's own type",
            _ when type.IsAssignableTo(typeof(Delegate)) =>
                "is a delegate: store an enum or a record that says what to do",
            _ when shapes.Collections.Find(type) is { } collection => ObjectionToCollection(collection, holder),
            { IsInterface: true } when ApplicationTypes.IsFramework(type) =>
                "is an interface, so the stored bytes depend on the class behind it: declare that class, such as List or ImmutableArray",
            _ => ObjectionToHierarchy(type, holder) ?? ObjectionToInstance(type, holder),
        };

    private string? ObjectionToCollection(Shape collection, Holder holder)
    {
        var type = collection.Type;
        foreach (var item in type.IsArray ? [type.GetElementType()!] : type.GenericTypeArguments)
        {
            variables.Enqueue((item, holder));
        }

        return collection.Audit is { Reason: Audits.UnstableKeysReason } audit ? $"{audit.Reason}: {audit.Fix}" : null;
    }

    // F# closes its unions itself.
    private string? ObjectionToHierarchy(Type type, Holder holder)
    {
        if (type.IsSealed || ApplicationTypes.IsFramework(type))
        {
            return null;
        }

        var listed = ApplicationTypes.Listed(type).ConvertAll(entry => entry.Type);
        var unlisted = ApplicationTypes
            .Subtypes(type, shapes)
            .Except(listed.Concat(listed.Select(TypeNames.DefinitionOf)))
            .ToList();
        var isClosed =
            TypeTraits.IsStructural(type) || (listed is [] && unlisted.TrueForAll(one => IsClosedUpTo(one, type)));
        foreach (var subclass in listed.Concat(isClosed ? unlisted : []).Where(one => !exempt.Contains(one)))
        {
            var inner = holder.Entering(subclass) with { Name = TypeNames.Short(type) };
            if (ObjectionToInstance(subclass, inner) is { } objection)
            {
                objections.Add(new($"{TypeNames.Short(subclass)} {objection}", inner.Owner));
            }
        }

        return isClosed || unlisted is not [var first, ..] ? null
            : first.ContainsGenericParameters
                ? $"does not list its generic subclass {TypeNames.StoredDefinition(first)}: add a [JsonDerivedType] for each of its type arguments"
            : $"does not list its subclass {TypeNames.Short(first)}: add [JsonDerivedType(typeof({TypeNames.Short(first)}), \"{TypeNames.Stored(first)}\")]";
    }

    // If a converter's copy differs from a value, its fields are stored instead. A hash code that was cached later is one of them.
    private static string? ObjectionToConverted(Type type) =>
        !type.IsInterface
        && !type.IsEnum
        && ObjectComparer.OverridesEquals(type)
        && StoredMember
            .Of(type)
            .FirstOrDefault(one => one.Field is { IsInitOnly: false } && !one.IsIgnored && !IsVisible(one))
            is { } cache
            ? $"holds a {TypeNames.Short(type)}, whose hidden field {cache.SourceName} can change, as a cached hash code does: make it readonly, or compute the value each time"
            : null;

    private string? ObjectionToInstance(Type type, Holder holder)
    {
        if (
            type.IsInterface
            || (
                !ApplicationTypes.IsFramework(type)
                && type.IsDefined(typeof(JsonConverterAttribute), inherit: false)
                && shapes.View.HasConverter(type.GetCustomAttribute<VersionedAttribute>())
            )
        )
        {
            return ObjectionToConverted(type);
        }

        var objection = ObjectionToClass(type);
        if (objection is null && (entered.Add(type) || ApplicationTypes.IsFramework(type)))
        {
            foreach (
                var member in StoredMember.Of(type).Where(one => one.Versions is not { RemovedIn: < int.MaxValue })
            )
            {
                CheckMember(type, member, holder);
            }
        }

        return objection;
    }

    private void CheckMember(Type owner, StoredMember member, Holder holder)
    {
        var name = ApplicationTypes.IsFramework(owner) ? holder.Name : $"{TypeNames.Short(owner)}.{member.SourceName}";
        if (member.IsIgnored)
        {
            Object("has [JsonIgnore], so a restart loses it: remove the attribute, or compute the value each time");
        }
        else if (!IsVisible(member) && !TypeTraits.IsStructural(owner))
        {
            Object(
                "is a hidden field, which may mean something else in another process: make it a public auto-property, or compute the value each time"
            );
        }
        else if (member.Attribute<JsonConverterAttribute>() is null || !shapes.View.HasConverter(member.Versions))
        {
            foreach (var type in Unions.CasesOf(member) ?? [member.Type])
            {
                variables.Enqueue((type, holder with { Name = name }));
            }
        }

        void Object(string predicate) => objections.Add(new($"{name} {predicate}", holder.Owner));
    }

    /// <summary>What is wrong with a member, and how to fix it.</summary>
    /// <param name="Text">A sentence that says so.</param>
    /// <param name="Owner">The innermost type whose exemption lifts it; null if only the state machine's does.</param>
    public sealed record Objection(string Text, Type? Owner);

    // A variable's name in messages, and the owner of any objection to it.
    private sealed record Holder(string Name, Type? Owner)
    {
        public Holder Entering(Type type) => this with { Owner = Exemptions.NameFor(type) ?? Owner };
    }
}
