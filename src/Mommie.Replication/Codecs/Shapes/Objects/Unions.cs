using System.Runtime.CompilerServices;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>C#'s unions. The compiler keeps the value in a property of type <c>object</c>, and writes a constructor for each case.</summary>
internal static class Unions
{
    /// <summary>The cases, if a member holds the value of a union; otherwise null.</summary>
    public static Type[]? CasesOf(StoredMember member) =>
        member is { SourceName: nameof(IUnion.Value), Field.DeclaringType: { } owner }
        && member.Type == typeof(object)
        && owner.IsDefined(typeof(UnionAttribute), inherit: false)
            ?
            [
                .. from constructor in owner.GetConstructors()
                let parameters = constructor.GetParameters()
                where parameters.Length == 1
                select Nullable.GetUnderlyingType(parameters[0].ParameterType) ?? parameters[0].ParameterType,
            ]
            : null;

    /// <summary>The classes that such a member can hold: the cases and their subclasses.</summary>
    public static Type[]? ClassesOf(StoredMember member, ShapeSet shapes) =>
        shapes.IsPortable && CasesOf(member) is { } cases
            ?
            [
                .. cases
                    .Where(one => !one.IsSealed && !ApplicationTypes.IsFramework(one))
                    .SelectMany(one => ApplicationTypes.Subtypes(one, shapes))
                    .Concat(cases.Where(one => !one.IsAbstract && one != typeof(object)))
                    .Distinct(),
            ]
            : null;

    /// <summary>The shape of such a member; null for any other.</summary>
    public static Shape? FindValue(ShapeSet shapes, StoredMember member) =>
        ClassesOf(member, shapes) is { } classes ? new SharedReferenceShape<object>(shapes, classes) : null;
}
