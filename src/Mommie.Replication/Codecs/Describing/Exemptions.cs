using System.Reflection;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>The types that <see cref="PlainDataAttribute"/> exempts from being plain data.</summary>
internal sealed class Exemptions(IEnumerable<Assembly> assemblies)
{
    private readonly HashSet<Type> listed =
    [
        .. assemblies
            .SelectMany(assembly => assembly.GetCustomAttributes<PlainDataAttribute>())
            .SelectMany(attribute => attribute.Exempt)
            .Select(TypeNames.DefinitionOf),
    ];

    public static Exemptions None { get; } = new([]);

    /// <summary>The type by which an attribute can exempt this one; null if there is none, as for a <c>file</c> type.</summary>
    public static Type? NameFor(Type type) =>
        ApplicationTypes.IsFramework(type) || type.IsArray || !ApplicationTypes.IsOwned(type)
            ? null
            : Enclosing(type).FirstOrDefault(one => Enclosing(one).All(IsAccessible));

    /// <summary>The line of C# that exempts some types.</summary>
    public static string AttributeFor(IEnumerable<Type> types) =>
        $"[assembly: PlainData({string.Join(", ", types.Select(type => $"typeof({InCSharp(type)})").Distinct().Order(StringComparer.Ordinal))})]";

    public bool Contains(Type type) => listed.Count > 0 && Enclosing(type).Any(listed.Contains);

    private static bool IsAccessible(Type type) =>
        !type.Name.StartsWith('<')
        && type is not ({ IsNestedPrivate: true } or { IsNestedFamily: true } or { IsNestedFamANDAssem: true });

    private static IEnumerable<Type> Enclosing(Type type)
    {
        for (var at = TypeNames.DefinitionOf(type); at is not null; at = at.DeclaringType)
        {
            yield return at;
        }
    }

    private static string InCSharp(Type type) =>
        string.Join(
            '.',
            TypeNames
                .DefinitionOf(type)
                .FullName!.Split('+')
                .Select(part =>
                    part.Split('`') is [var name, var arity]
                        ? $"{name}<{new string(',', int.Parse(arity, provider: null) - 1)}>"
                        : part
                )
        );
}
