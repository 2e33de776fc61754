using System.Collections.Concurrent;
using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Finds what the application's static readonly fields hold, from format 4 on.</summary>
internal sealed class StaticObjects(ShapeSet shapes)
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    // A generic type can refer to ever larger instances of itself.
    private const int MaxReached = 500;
    private const int MaxSearched = 100_000;

    private readonly ConcurrentDictionary<Assembly, FieldInfo[]> fieldsByAssembly = new();
    private readonly ConcurrentDictionary<Type, Type[]> reachedByType = new();
    private readonly ConcurrentDictionary<Shape, Lazy<HeldObjects>> byState = new();
    private readonly ConcurrentDictionary<FieldInfo, LazyField?> lazies = new();

    /// <summary>The static fields to which a <see cref="StoredByNameAttribute"/> applies.</summary>
    public FieldInfo[] Marked =>
        field ??= [
            .. FieldsNear([])
                .Where(one =>
                    one.IsInitOnly && HeldObjects.ValueOf(() => ChoiceFor(StoredMember.OfStatic(one))) is true
                )
                .OrderBy(one => TypeNames.Stored(one.DeclaringType!), StringComparer.Ordinal)
                .ThenBy(one => one.MetadataToken),
        ];

    /// <summary>The stored name of a static field in format 5. A <c>[JsonPropertyName]</c> with a dot also replaces the class.</summary>
    public static string NameOf(StoredMember member) =>
        member.Name.Contains('.') ? member.Name : $"{TypeNames.Stored(member.Field!.DeclaringType!)}.{member.Name}";

    public static StoredByNameAttribute? AttributeOf(StoredMember member) =>
        member.Attribute<StoredByNameAttribute>()
        ?? member.Field!.DeclaringType!.GetCustomAttribute<StoredByNameAttribute>();

    /// <summary>The instances of a type that static fields reach, without those that are declared to differ between processes.</summary>
    public IEnumerable<(string Name, object Value)> ValuesOf(Type type) =>
        from field in FieldsNear([type])
        where
            MayReach(field.FieldType, [type])
            && StoredMember.OfStatic(field) is var member
            && AttributeOf(member)?.IsConstant != false
            && !shapes.View.IsBefore(member.Versions)
        from value in (HeldObjects.ValueOf(() => new Memento([ContentsOf(field)], MaxSearched)) as Memento)?.Objects
            ?? []
        where value.GetType() == type
        select (NameOf(field), value);

    /// <summary>Whether the application has made a static field a constant; null if it has not decided.</summary>
    public bool? ChoiceFor(StoredMember member) =>
        AttributeOf(member) is { } choice && choice.AddedIn <= shapes.View.Version ? choice.IsConstant : null;

    /// <summary>The shapes of the application's classes that its static fields declare.</summary>
    public IEnumerable<Shape> OwnedShapes(Type root) =>
        FieldsNear([.. ApplicationTypes.Mentioned(root)])
            .SelectMany(field => ApplicationTypes.Mentioned(field.FieldType))
            .Distinct()
            .Where(type => !type.IsValueType && !type.IsPointer && ApplicationTypes.IsOwned(type))
            .SelectMany(type => shapes.OfVariable(type).Parts);

    /// <summary>Records the static objects that documents of a type may refer to, as they are before any command.</summary>
    public void Survey(Type root)
    {
        foreach (var shape in shapes.OfVariable(root).Reachable().OfType<IMemberwiseShape>())
        {
            shape.SurveyStatics();
        }
    }

    /// <summary>The static instances of exactly one class. This may come after some commands, so a collection that can grow is not searched.</summary>
    public HeldObjects InstancesOf(Type type) =>
        Reaching(
            [type],
            field => type == typeof(object) ? field == type : MayReach(field, [type]) && !CanGrow(field),
            held => held.Value.GetType() == type
        );

    /// <summary>
    /// The objects that a state could share with static fields, or with its machine's readonly ones. The first call for a type must come
    /// before any command, which might change them.
    /// </summary>
    public HeldObjects ForState(Shape state, object? machine)
    {
        var statics = byState
            .GetOrAdd(state, _ =>
                new(() => Reaching(Shareable(state), null, held => shapes.IsPortable || !IsNamed(held)))
            )
            .Value;
        var fields = machine is null ? [] : StoredMember.Of(machine.GetType()).Where(IsFixed).ToList();
        if (fields.Count == 0)
        {
            return statics;
        }

        var wanted = Shareable(state);
        var byDeferral = fields
            .Where(member => MayReach(member.Type, wanted))
            .ToLookup(member => IsDeferred(member.Type, wanted));
        var own = byDeferral[false]
            .SelectMany(member => HeldObjects.In(shapes, $"this.{member.SourceName}", member.Field!, machine));
        return new(
            Origins.Order(shapes, statics.All.Concat(own.Where(held => statics.Find(held.Value) is null))),
            [
                .. statics.Lazies,
                .. byDeferral[true]
                    .Select(member => LazyField.Of(shapes, $"this.{member.SourceName}", member.Field!, machine))
                    .OfType<LazyField>(),
            ]
        );
    }

    /// <summary>Whether the field's name is all that is stored of an object, since its contents cannot change.</summary>
    public bool IsNamed(HeldObject held) =>
        held.IsDirect && shapes.OfInstance(held.Value.GetType()) is IMemberwiseShape { IsConstant: true };

    // C# does not mark a captured parameter of a primary constructor as readonly.
    private static bool IsFixed(StoredMember member) =>
        member.Field!.IsInitOnly || member.Field.Name.EndsWith(">P", StringComparison.Ordinal);

    // An instance of a generic subclass may hold anything, which `object` stands for.
    private static List<Type> Shareable(Shape state) =>
        [
            .. state
                .Reachable()
                .Where(shape => shape.HasUnknownParts || (shape.HasIdentity && shape.Type != typeof(object)))
                .SelectMany(shape => shape.HasUnknownParts ? [shape.Type, typeof(object)] : (Type[])[shape.Type]),
        ];

    // Such a field is rarely assigned again, and a state may share its first value.
    private static bool HasInitialiser(FieldInfo field) =>
        !field.IsDefined(typeof(ThreadStaticAttribute))
        && MethodBodies.UsedBy(field.DeclaringType!.TypeInitializer).Contains(field);

    private static object? ContentsOf(FieldInfo field) =>
        field.GetValue(null) is var value
        && TypeNames.DefinitionOf(field.FieldType) == typeof(Lazy<>)
        && field.FieldType.GetProperty(nameof(Lazy<>.IsValueCreated))!.GetValue(value) is true
            ? field.FieldType.GetProperty(nameof(Lazy<>.Value))!.GetValue(value)
            : value;

    private static bool CanGrow(Type type) =>
        CollectionShapes.CanBeBase(type) || type.Name is "IList`1" or "IDictionary`2" or "ISet`1" or "ICollection`1";

    private static bool IsData(Type type) =>
        !Scalars.Contains(type)
        && (
            type.IsArray
            || HeldObjects.IsHolder(type)
            || ApplicationTypes.IsOwned(type)
            || CollectionShapes.Definitions.Contains(TypeNames.DefinitionOf(type))
        );

    private static IEnumerable<FieldInfo> StaticFields(Type type) =>
        type.ContainsGenericParameters || TypeNames.IsGenerated(type)
            ? []
            : type.GetFields(Declared | BindingFlags.Static).Where(field => !field.IsLiteral);

    // Reading a static field runs its class's initialiser, so only those of a fitting type are read.
    private HeldObjects Reaching(List<Type> wanted, Func<Type, bool>? isFitting, Func<HeldObject, bool> isKept)
    {
        var byDeferral = (wanted.Count == 0 ? [] : FieldsNear(wanted))
            .Where(field => isFitting?.Invoke(field.FieldType) ?? MayReach(field.FieldType, wanted))
            .Where(field => field.IsInitOnly || (shapes.IsPortable && isFitting is null && HasInitialiser(field)))
            .Where(field => !shapes.View.IsBefore(StoredMember.OfStatic(field).Versions))
            .ToLookup(field => IsDeferred(field.FieldType, wanted));
        return new(
            Origins.Order(
                shapes,
                byDeferral[false].SelectMany(field => HeldObjects.In(shapes, NameOf(field), field, null)).Where(isKept)
            ),
            [
                .. byDeferral[true]
                    .OrderBy(field => TypeNames.Stored(field.DeclaringType!), StringComparer.Ordinal)
                    .ThenBy(field => field.MetadataToken)
                    .Select(field => lazies.GetOrAdd(field, one => LazyField.Of(shapes, NameOf(one), one, null)))
                    .OfType<LazyField>(),
            ]
        );
    }

    private IEnumerable<FieldInfo> FieldsNear(List<Type> types)
    {
        var mentioned = types
            .SelectMany(ApplicationTypes.Mentioned)
            .SelectMany(ApplicationTypes.Bases)
            .Distinct()
            .ToList();
        return ApplicationTypes
            .AssembliesNear(mentioned)
            .Where(shapes.IsAtHome)
            .SelectMany(assembly =>
                fieldsByAssembly.GetOrAdd(assembly, a => [.. ApplicationTypes.TypesIn(a).SelectMany(StaticFields)])
            )
            .Concat(
                mentioned
                    .Where(type => type.IsConstructedGenericType && !ApplicationTypes.IsFramework(type))
                    .SelectMany(StaticFields)
            );
    }

    private string NameOf(FieldInfo field) =>
        shapes.IsPortable
            ? NameOf(StoredMember.OfStatic(field))
            : $"{TypeNames.Stored(field.DeclaringType!)}.{new StoredMember(field, null).SourceName}";

    // In format 4, a Lazy whose value could be stored competes with other fields for an object's name, and so affects the bytes.
    private bool IsDeferred(Type field, List<Type> wanted) =>
        TypeNames.DefinitionOf(field) == typeof(Lazy<>)
        && (shapes.IsPortable || !MayReach(field.GenericTypeArguments[0], wanted));

    private bool MayReach(Type declared, List<Type> wanted) =>
        (wanted.Contains(typeof(object)) && (declared == typeof(byte[]) || IsData(declared)))
        || Array.Exists(reachedByType.GetOrAdd(declared, Reached), type => wanted.Exists(type.IsAssignableFrom));

    private static bool IsWrapper(Type type) =>
        type.Namespace == "System.Collections.ObjectModel"
        && type.Name is "ReadOnlyCollection`1" or "ReadOnlySet`1" or "ReadOnlyDictionary`2";

    private Type[] Reached(Type root)
    {
        var reached = new HashSet<Type>();
        var pending = new Stack<Type>([root]);
        while (reached.Count < MaxReached && pending.TryPop(out var type))
        {
            if (type == typeof(object) || type.IsAssignableTo(typeof(Delegate)) || !reached.Add(type))
            {
                continue;
            }

            var fields =
                type.IsArray || !ApplicationTypes.IsOwned(type)
                    ? []
                    : StoredMember.FieldsOf(type).Select(field => field.FieldType);
            // Format 4 overlooks an array that is a type argument or an element, and what a collection of `object` holds.
            Type[] items =
                !shapes.IsPortable ? []
                : type.IsArray ? [type.GetElementType()!]
                : type.GenericTypeArguments;
            if (items.Contains(typeof(object)) && IsData(type))
            {
                reached.Add(typeof(object));
            }

            foreach (
                var part in ApplicationTypes
                    .Mentioned(type)
                    .Concat(items)
                    .Concat(fields)
                    .Concat(
                        IsWrapper(type)
                            ? type.GetConstructors().Select(one => one.GetParameters()[0].ParameterType)
                            : []
                    )
            )
            {
                pending.Push(part);
            }
        }

        return [.. reached];
    }
}
