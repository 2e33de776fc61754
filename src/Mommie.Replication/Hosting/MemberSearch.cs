using System.Reflection;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Hosting;

/// <summary>Finds the application's name for an object, for an error message.</summary>
internal static class MemberSearch
{
    private const int MaxObjects = 10_000;

    private const BindingFlags Declared =
        BindingFlags.Instance
        | BindingFlags.Static
        | BindingFlags.Public
        | BindingFlags.NonPublic
        | BindingFlags.DeclaredOnly;

    /// <summary>The member nearest to the root that holds the target, such as <c>Settings.Values</c>; null if none is found.</summary>
    public static string? NameOf(object target, object root)
    {
        var seen = new HashSet<object>(ReferenceEqualityComparer.Instance);
        var pending = new Queue<(object? Value, string? Name)>([(root, null)]);
        while (seen.Count < MaxObjects && pending.TryDequeue(out var next))
        {
            if (ReferenceEquals(next.Value, target))
            {
                return next.Name;
            }

            if (next.Value is { } value && seen.Add(value))
            {
                PartsOf(value).ToList().ForEach(part => pending.Enqueue((part.Value, part.Name ?? next.Name)));
            }
        }

        return null;
    }

    // This includes the library's wrappers around the application's.
    private static bool IsStateMachine(Type type) =>
        Array.Exists(type.GetInterfaces(), one =>
            one.IsGenericType && one.GetGenericTypeDefinition() == typeof(IStateMachine<,>)
        );

    // The parts of a collection go by the name of the member that holds it.
    private static IEnumerable<(object? Value, string? Name)> PartsOf(object value)
    {
        foreach (
            var item in value is Array array && !array.GetType().GetElementType()!.IsPrimitive
                ? array
                : Array.Empty<object>()
        )
        {
            yield return (item, null);
        }

        for (var type = value.GetType(); type is not null; type = type.BaseType)
        {
            var isCollection = type.Namespace?.StartsWith("System.Collections", StringComparison.Ordinal) == true;
            var fields =
                isCollection || IsStateMachine(type) || !ApplicationTypes.IsFramework(type)
                    ? type.GetFields(Declared)
                    : [];
            foreach (var field in fields.Where(field => field is { IsLiteral: false, FieldType.IsPrimitive: false }))
            {
                yield return (
                    field.GetValue(value),
                    isCollection ? null : $"{type.Name.Split('`')[0]}.{field.Name.TrimStart('<').Split('>')[0]}"
                );
            }
        }
    }
}
