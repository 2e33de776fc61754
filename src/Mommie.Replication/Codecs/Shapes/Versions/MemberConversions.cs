using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Computes the first values of the members that have <see cref="VersionedAttribute.From"/>.</summary>
internal sealed class MemberConversions
{
    private const BindingFlags Instance = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private readonly List<(StoredMember Member, MethodInfo Compute)> conversions;
    private readonly List<FieldInfo> removed;
    private readonly int version;

    /// <exception cref="UnsupportedValueException">A member names no suitable method or property.</exception>
    public MemberConversions(IReadOnlyList<StoredMember> fields, VersionView view)
    {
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

    /// <summary>Fills the members that are due, while the removed ones still have their values.</summary>
    /// <param name="instance">An object whose fields have just been read.</param>
    /// <param name="isMissing">Whether its document lacked a member that this version has.</param>
    /// <returns>The fields and their values, which must be assigned again if the constructor runs.</returns>
    public IReadOnlyList<(FieldInfo Field, object? Value)> Apply(object instance, Func<StoredMember, bool> isMissing)
    {
        List<(FieldInfo, object?)>? filled = null;
        foreach (var (member, compute) in conversions)
        {
            // A value that the document has is never replaced, not even a default. A member that is removed in its turn is
            // computed only for the sake of a successor.
            var isDue =
                member.Versions!.AddedIn > version ? member.Versions.AddedIn == CodecContext.Current?.NextVersion
                : member.Versions.RemovedIn > version ? isMissing(member)
                : IsDefault(member.Field!, instance) && conversions.Exists(later => isMissing(later.Member));
            if (isDue)
            {
                var value = compute.Invoke(instance, BindingFlags.DoNotWrapExceptions, null, [], null);
                member.Field!.SetValue(instance, value);
                (filled ??= []).Add((member.Field, value));
            }
            else if (
                member.Versions.AddedIn <= version
                && IsDefault(member.Field!, instance)
                && removed.Exists(old => !IsDefault(old, instance))
            )
            {
                CodecContext.Caution(
                    $"a command has a value for a removed member of {TypeNames.Short(instance.GetType())}, which is dropped, and the default for {member.SourceName}: let every caller that has {member.SourceName} set it"
                );
            }
        }

        return (IReadOnlyList<(FieldInfo, object?)>?)filled ?? [];
    }

    private static bool IsDefault(FieldInfo field, object instance) =>
        Equals(field.GetValue(instance), Array.CreateInstance(field.FieldType, 1).GetValue(0));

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
}
