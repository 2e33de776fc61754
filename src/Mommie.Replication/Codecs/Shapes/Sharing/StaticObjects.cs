using System.Collections.Concurrent;
using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Finds what the application's static readonly fields hold, for format 4.</summary>
internal sealed class StaticObjects(ShapeSet shapes)
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    // A generic type can refer to ever larger instances of itself.
    private const int MaxReached = 500;

    private readonly ConcurrentDictionary<Assembly, FieldInfo[]> fieldsByAssembly = new();
    private readonly ConcurrentDictionary<Type, Type[]> reachedByType = new();
    private readonly ConcurrentDictionary<Shape, Lazy<HeldObjects>> byState = new();

    /// <summary>The static instances of exactly one class. This may come after some commands, so a collection that can grow is not searched.</summary>
    public HeldObjects InstancesOf(Type type) =>
        new(
            Reaching(
                    [type],
                    field => type == typeof(object) ? field == type : MayReach(field, [type]) && !CanGrow(field)
                )
                .Where(held => held.Value.GetType() == type)
        );

    /// <summary>
    /// The objects that a state could share with static fields, or with its machine's readonly ones. The first call for a type must come
    /// before any command, which might change them.
    /// </summary>
    public HeldObjects ForState(Shape state, object? machine)
    {
        var statics = byState
            .GetOrAdd(state, _ => new(() => new(Reaching(Shareable(state), null).Where(held => !IsNamed(held)))))
            .Value;
        var fields = machine is null ? [] : StoredMember.Of(machine.GetType()).Where(IsFixed).ToList();
        if (fields.Count == 0)
        {
            return statics;
        }

        var wanted = Shareable(state);
        var own = fields
            .Where(member => MayReach(member.Type, wanted))
            .SelectMany(member => HeldObjects.In(shapes, $"this.{member.SourceName}", member.Field!, machine));
        return new(statics.All.Concat(own.Where(held => statics.Find(held.Value) is null)));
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
            : type.GetFields(Declared | BindingFlags.Static).Where(field => field.IsInitOnly);

    // Reading a static field runs its class's initialiser, so only those of a fitting type are read.
    private IEnumerable<HeldObject> Reaching(List<Type> wanted, Func<Type, bool>? isFitting)
    {
        var mentioned = wanted
            .SelectMany(ApplicationTypes.Mentioned)
            .SelectMany(ApplicationTypes.Bases)
            .Distinct()
            .ToList();
        return wanted.Count == 0
            ? []
            : ApplicationTypes
                .AssembliesNear(mentioned)
                .Where(shapes.IsAtHome)
                .SelectMany(assembly =>
                    fieldsByAssembly.GetOrAdd(assembly, a => [.. ApplicationTypes.TypesIn(a).SelectMany(StaticFields)])
                )
                .Concat(
                    mentioned
                        .Where(type => type.IsConstructedGenericType && !ApplicationTypes.IsFramework(type))
                        .SelectMany(StaticFields)
                )
                .Where(field => isFitting?.Invoke(field.FieldType) ?? MayReach(field.FieldType, wanted))
                .SelectMany(field =>
                    HeldObjects.In(
                        shapes,
                        $"{TypeNames.Stored(field.DeclaringType!)}.{new StoredMember(field, null).SourceName}",
                        field,
                        null
                    )
                );
    }

    private bool MayReach(Type declared, List<Type> wanted) =>
        (wanted.Contains(typeof(object)) && (declared == typeof(byte[]) || IsData(declared)))
        || Array.Exists(reachedByType.GetOrAdd(declared, Reached), type => wanted.Exists(type.IsAssignableFrom));

    private static bool IsWrapper(Type type) =>
        type.Namespace == "System.Collections.ObjectModel"
        && type.Name is "ReadOnlyCollection`1" or "ReadOnlySet`1" or "ReadOnlyDictionary`2";

    private static Type[] Reached(Type root)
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
            foreach (
                var part in ApplicationTypes
                    .Mentioned(type)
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
