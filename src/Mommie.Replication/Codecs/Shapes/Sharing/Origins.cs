using System.Reflection;
using System.Runtime.CompilerServices;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Chooses the name of an object that several fields reach.</summary>
internal static class Origins
{
    private static readonly ConditionalWeakTable<Type, HashSet<Type?>> ReadClasses = [];

    /// <summary>The objects, each with its preferred name first.</summary>
    public static IEnumerable<HeldObject> Order(ShapeSet shapes, IEnumerable<HeldObject> all) =>
        shapes.IsPortable
            ? all.GroupBy(held => held.Value, ReferenceEqualityComparer.Instance)
                .SelectMany(names => CreatorFirst([.. names]))
            : all.OrderBy(one => !one.IsDirect).ThenBy(one => one.Name, StringComparer.Ordinal);

    // An alias such as `Home = isEu ? Regions.Eu : Regions.Us` differs between replicas, and a build may add one. Its class's
    // initialiser reads the creator's class, or it is declared later in the same class.
    private static IEnumerable<HeldObject> CreatorFirst(List<HeldObject> names)
    {
        var classes = names.Select(held => held.Field!.DeclaringType!).Distinct().ToList();
        return names
            .OrderBy(held =>
                classes.Exists(other => other != held.Field!.DeclaringType && Reads(held.Field.DeclaringType!, other))
            )
            .ThenBy(held => TypeNames.Stored(held.Field!.DeclaringType!), StringComparer.Ordinal)
            .ThenBy(held => held.Field!.MetadataToken);
    }

    private static bool Reads(Type type, Type other) =>
        ReadClasses
            .GetValue(type, one =>
                [
                    .. MethodBodies
                        .UsedBy(one.TypeInitializer)
                        .Where(used => used is FieldInfo { IsStatic: true })
                        .Select(used => used.DeclaringType),
                ]
            )
            .Contains(other);
}
