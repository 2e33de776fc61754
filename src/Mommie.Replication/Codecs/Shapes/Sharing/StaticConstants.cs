using System.Collections.Concurrent;
using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>
/// For format 2: the objects that the application's static readonly fields hold, directly or through readonly fields. A default such as
/// <c>static readonly string[] Roles</c> is shared by accident, and is encoded by value.
/// </summary>
internal static class StaticConstants
{
    private const int MaxDepth = 3;
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly ConcurrentDictionary<Type, HashSet<object>> ByType = new();

    public static bool Contains(object value) => ByType.GetOrAdd(value.GetType(), Find).Contains(value);

    /// <summary>The static readonly fields of a type or its base classes that may hold an instance of it.</summary>
    public static IEnumerable<FieldInfo> InstancesOf(Type type) =>
        ApplicationTypes.Bases(type).SelectMany(StaticFields).Where(field => MayHold(field.FieldType, type));

    private static HashSet<object> Find(Type wanted)
    {
        var mentioned = ApplicationTypes.Mentioned(wanted).ToList();
        var fields = ApplicationTypes
            .AssembliesNear(mentioned)
            .SelectMany(ApplicationTypes.TypesIn)
            .Where(type => !type.ContainsGenericParameters && !type.Name.StartsWith('<'))
            .Concat(mentioned.Where(type => type.IsConstructedGenericType && !ApplicationTypes.IsFramework(type)))
            .SelectMany(StaticFields);
        return new(fields.SelectMany(field => Reached(field, null, wanted, 0)), ReferenceEqualityComparer.Instance);
    }

    private static IEnumerable<FieldInfo> StaticFields(Type type) =>
        type.GetFields(Declared | BindingFlags.Static).Where(field => field.IsInitOnly);

    // Reading a static field runs its class's initialiser, so only those of a fitting type are read.
    private static IEnumerable<object> Reached(FieldInfo field, object? owner, Type wanted, int depth)
    {
        if (!MayReach(field.FieldType, wanted, depth) || field.GetValue(owner) is not { } value)
        {
            return [];
        }

        return value.GetType() == wanted
            ? [value]
            : ReadonlyFields(value.GetType(), depth).SelectMany(part => Reached(part, value, wanted, depth + 1));
    }

    private static bool MayReach(Type type, Type wanted, int depth) =>
        MayHold(type, wanted) || ReadonlyFields(type, depth).Any(field => MayReach(field.FieldType, wanted, depth + 1));

    private static bool MayHold(Type declared, Type wanted) =>
        declared != typeof(object) && declared.IsAssignableFrom(wanted);

    private static IEnumerable<FieldInfo> ReadonlyFields(Type type, int depth) =>
        depth >= MaxDepth || ApplicationTypes.IsFramework(type) || type.IsArray
            ? []
            : StoredMember.FieldsOf(type).Where(field => field.IsInitOnly);
}
