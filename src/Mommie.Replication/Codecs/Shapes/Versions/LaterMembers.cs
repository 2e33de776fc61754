using System.Reflection;
using System.Reflection.Emit;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Finds the members with <see cref="VersionedAttribute.AddedIn"/> whose values an earlier application version would lose.</summary>
/// <param name="shapes">Those of the writer. A caller's have every member.</param>
/// <param name="construct">Makes an instance from default arguments. It may throw.</param>
internal sealed class LaterMembers<T>(ShapeSet shapes, Func<object> construct)
{
    private readonly (StoredMember Member, bool IsComputed)[] members =
    [
        .. from member in StoredMember.Of(typeof(T))
        where member is { Field: not null, IsIgnored: false, Versions.AddedIn: > 1 }
        where shapes.View.Version == VersionView.Any || shapes.View.IsBefore(member.Versions)
        orderby member.Versions!.AddedIn descending
        select (member, IsComputed(member)),
    ];

    private readonly Lazy<object?> fresh = new(
        () => HeldObjects.ValueOf(construct),
        LazyThreadSafetyMode.PublicationOnly
    );

    public bool IsEmpty => members.Length == 0;

    private ShapeSet All => field ??= shapes.In(VersionView.Any);

    // What `with` and `default` start from, without running an initialiser.
    private List<object> Templates =>
        field ??= [
            .. typeof(T).IsValueType ? [default(T)!] : Array.Empty<object>(),
            .. All.Statics.ValuesOf(typeof(T)).Select(one => one.Value),
        ];

    /// <summary>In a caller's command, the newest member whose value would not come back from the version before it.</summary>
    public StoredMember? FindLost(object instance) =>
        Array
            .Find(members, one =>
                (one.IsComputed || !Has(fresh.Value, instance, one.Member)) && IsLost(instance, one.Member)
            )
            .Member;

    /// <summary>At a replica, the newest member whose value would be lost, and which the application must have set.</summary>
    /// <remarks>
    /// Code that never names a member has to behave as in the old build, or its replica would diverge. Such code can carry a value
    /// over with <c>with</c>, from a template or from an object whose initialiser had other inputs, so those values do not count.
    /// </remarks>
    public StoredMember? FindAssigned(object instance) =>
        Array
            .Find(members, one =>
                !one.IsComputed
                && !Has(fresh.Value, instance, one.Member)
                && !Templates.Exists(template => Has(template, instance, one.Member))
                && IsLost(instance, one.Member)
            )
            .Member;

    // Whether some constructor gives it a value that depends on other members. An assignment, a call of the base class and a
    // guard each end a statement.
    private static bool IsComputed(StoredMember member) =>
        member
            .Field!.DeclaringType!.GetConstructors(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
            .Where(constructor =>
                constructor.GetParameters() is not [var only] || only.ParameterType != constructor.DeclaringType
            )
            .Any(constructor => IsComputed(member, constructor));

    private static bool IsComputed(StoredMember member, ConstructorInfo constructor)
    {
        var others = StoredMember.Of(typeof(T)).Where(other => other.Field?.Name != member.Field!.Name).ToList();
        var isOfOther = Array.ConvertAll(constructor.GetParameters(), parameter =>
            others.Exists(other => StoredMember.AreAlike(parameter.Name ?? "", other.SourceName))
        );
        var (selves, hasInputs) = (0, false);
        foreach (var (code, argument, used) in MethodBodies.Instructions(constructor))
        {
            selves += argument == 0 ? 1 : 0;
            hasInputs |= selves > 1 || (argument > 0 && isOfOther[argument.Value - 1]);
            var isAssignment = code == OpCodes.Stfld || used?.Name.StartsWith("set_", StringComparison.Ordinal) == true;
            if (
                isAssignment
                && hasInputs
                && (used?.Name == member.Field!.Name || used?.Name == member.Property?.SetMethod?.Name)
            )
            {
                return true;
            }

            if (
                (isAssignment && used?.DeclaringType?.IsAssignableFrom(constructor.DeclaringType) == true)
                || (
                    code == OpCodes.Call
                    && (used is ConstructorInfo || used is MethodInfo { IsStatic: true, ReturnType.Name: "Void" })
                )
                || code == OpCodes.Throw
            )
            {
                (selves, hasInputs) = (0, false);
            }
        }

        return false;
    }

    private bool Has(object? other, object instance, StoredMember member) =>
        other is not null
        && MemberConversions.AreAlike(All, member.Field!.GetValue(instance), member.Field.GetValue(other));

    // The switch gives a stored object its initialiser's value, or that of its conversion. Only another one is lost.
    private bool IsLost(object instance, StoredMember member) =>
        !(member.Versions!.From is not null && MemberConversions.IsConverted(All, instance, member))
        && !Has(HeldObjects.ValueOf(() => Copy(instance, shapes.In(member.Versions.AddedIn - 1))), instance, member);

    private static object? Copy(object instance, ShapeSet earlier)
    {
        var shape = (Shape<T>)earlier.OfInstance(typeof(T));
        return ValueReader.Read(shape, ValueWriter.Survey(earlier, shape, instance).Bytes, new(earlier, Usage.General));
    }
}
