using System.Collections;
using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Computes the first values of the members that have <see cref="VersionedAttribute.From"/>.</summary>
internal sealed class MemberConversions
{
    private const BindingFlags Instance = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private readonly List<(StoredMember Member, MethodInfo Compute)> conversions;
    private readonly List<FieldInfo> removed;
    private readonly Lazy<object?> fresh;
    private readonly int version;

    /// <param name="fields">The members of a type.</param>
    /// <param name="view">The version that reads it.</param>
    /// <param name="construct">Makes an instance from default arguments. It may throw.</param>
    /// <exception cref="UnsupportedValueException">A member names no suitable method or property.</exception>
    public MemberConversions(IReadOnlyList<StoredMember> fields, VersionView view, Func<object> construct)
    {
        fresh = new(() => HeldObjects.ValueOf(construct), LazyThreadSafetyMode.PublicationOnly);
        version = view.Version;
        removed = [.. fields.Where(one => one.Versions?.RemovedIn <= version).Select(one => one.Field!)];
        conversions =
        [
            .. fields
                .Where(member => member.Versions?.From is not null)
                .OrderBy(member => member.Versions!.AddedIn)
                .Select(member => (member, MethodOf(member))),
        ];
    }

    public bool IsNeeded => conversions.Count > 0;

    /// <summary>The members of a type that the switch to a version computes.</summary>
    public static IEnumerable<StoredMember> Of(Type type, int version) =>
        ApplicationTypes.IsOwned(type)
            ? StoredMember
                .Of(type)
                .Where(member => member.Versions is { From: not null } added && added.AddedIn == version)
            : [];

    /// <summary>Whether an object already has the value that a member's conversion would give it.</summary>
    public static bool IsConverted(ShapeSet shapes, object instance, StoredMember member)
    {
        byte[] BytesOf(object? value) =>
            value is null ? [] : ValueWriter.Survey(shapes, shapes.OfVariable(value.GetType()), value).Bytes;
        var own = member.Field!.GetValue(instance);
        return HeldObjects.ValueOf(() =>
            MethodOf(member).Invoke(instance, []) is var due
            && (Equals(own, due) || BytesOf(own).SequenceEqual(BytesOf(due)))
        )
            is true;
    }

    /// <summary>Fills the members that are due, while the removed ones still have their values.</summary>
    /// <param name="instance">An object whose fields have just been read.</param>
    /// <param name="isMissing">Whether its document lacked a member that this version has.</param>
    /// <param name="isCommand">Whether a caller wrote it.</param>
    /// <returns>The fields and their values, which must be assigned again if the constructor runs.</returns>
    public IReadOnlyList<(FieldInfo Field, object? Value)> Apply(
        object instance,
        Func<StoredMember, bool> isMissing,
        bool isCommand
    )
    {
        List<(FieldInfo, object?)>? filled = null;
        foreach (var (member, compute) in conversions)
        {
            // A member that is removed in its turn is computed only for the sake of a successor.
            var isDue =
                member.Versions!.AddedIn > version
                    ? member.Versions.AddedIn == CodecContext.Current?.NextVersion
                    : isMissing(member)
                        || (
                            member.Versions.RemovedIn <= version
                            && IsEmpty(member.Field!, instance)
                            && conversions.Exists(later => isMissing(later.Member))
                        )
                        || (isCommand && SetsOnlyOldMembers(instance, member.Field!));
            if (isDue)
            {
                var value = compute.Invoke(instance, BindingFlags.DoNotWrapExceptions, null, [], null);
                member.Field!.SetValue(instance, value);
                (filled ??= []).Add((member.Field, value));
            }
        }

        return (IReadOnlyList<(FieldInfo, object?)>?)filled ?? [];
    }

    private static bool IsEmpty(FieldInfo field, object instance) =>
        field.GetValue(instance) is var value
        && (
            Equals(value, Array.CreateInstance(field.FieldType, 1).GetValue(0))
            || (value is IEnumerable items && !items.Cast<object>().Any())
        );

    private static MethodInfo MethodOf(StoredMember member)
    {
        var (owner, name) = (member.Field!.DeclaringType!, member.Versions!.From!);
        var method = owner.GetMethod(name, Instance, []) ?? owner.GetProperty(name, Instance)?.GetMethod;
        return
            method is { ContainsGenericParameters: false }
            && member.Type.IsAssignableFrom(method.ReturnType)
            && member.Versions.AddedIn > 1
            ? method
            : throw new UnsupportedValueException(
                $"{TypeNames.Short(owner)}.{member.SourceName} has From = \"{name}\": give it an AddedIn above 1, and name a property, "
                    + $"or an instance method without parameters, that returns a {TypeNames.Short(member.Type)}"
            );
    }

    // A caller sends every member that its build has, so only a comparison with a new instance shows which it has set. If it has
    // set no old one, the new one stands, even as a default.
    private bool SetsOnlyOldMembers(object instance, FieldInfo successor)
    {
        bool IsUnset(FieldInfo field) =>
            (fresh.Value is { } other && Equals(field.GetValue(instance), field.GetValue(other)))
            || (IsEmpty(field, instance) && (fresh.Value is null || IsEmpty(field, fresh.Value)));
        return IsUnset(successor) && !removed.TrueForAll(IsUnset);
    }
}
