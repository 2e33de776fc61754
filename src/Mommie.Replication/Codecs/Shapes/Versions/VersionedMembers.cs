using System.Reflection;
using System.Runtime.CompilerServices;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Refuses a member that the codec could only add by guessing its field, its name or its first value.</summary>
/// <param name="type">The class or struct.</param>
/// <param name="constructor">The one that initialises the members that a document lacks.</param>
internal sealed class VersionedMembers(Type type, ConstructorInfo? constructor)
{
    private HashSet<string> Varying => field ??= VaryingMembers.Of(type, constructor);

    private HashSet<string> Initialised => field ??= FieldsIn([constructor]);

    private HashSet<string> InitialisedByAny =>
        field ??= FieldsIn(
            type.GetConstructors(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
                .Where(one => !one.IsDefined(typeof(CompilerGeneratedAttribute)))
        );

    public void RequireDistinctFields(List<StoredMember> fields, List<StoredMember> computed)
    {
        // Which field belongs to a property is known only by its name, and a wrong guess would drop a stored one.
        foreach (var member in computed.Where(one => one.Versions is not null))
        {
            var used = MethodBodies.UsedBy(member.Property!.GetMethod);
            if (
                fields.Find(one =>
                    one is { Property: null, IsIgnored: false, Versions: null } && used.Contains(one.Field!)
                ) is
                { } field
            )
            {
                throw Refusal(
                    member,
                    $"is computed, so [Versioned] has no effect on it: move the attribute to the field {field.SourceName}, or remove it"
                );
            }
        }

        // A caller sends the members of all versions.
        if (
            fields.Find(one =>
                one.Versions?.AddedIn > 1
                && fields.Exists(other => other.Name == one.Name && other.Versions?.AddedIn != one.Versions.AddedIn)
            ) is
            { } added
        )
        {
            throw Refusal(added, "has the stored name of an older member: give it another with [JsonPropertyName]");
        }
    }

    /// <summary>Makes sure that the members which a document lacked have got the application's value, the same at every replica.</summary>
    /// <param name="instance">The object, after its constructor has run.</param>
    /// <param name="lacking">The members.</param>
    /// <param name="isIncomplete">Whether the constructor refused the stored members, or needed an argument that is not stored.</param>
    public void RequireInitialised(object instance, IEnumerable<StoredMember> lacking, bool isIncomplete)
    {
        foreach (
            var member in lacking.Where(one =>
                one is { Field: not null, Versions: not { From: not null } } && !TypeTraits.IsForeign(one.Type)
            )
        )
        {
            var name = member.Field!.Name;
            if (Varying.Contains(name))
            {
                throw Refusal(
                    member,
                    "is missing, and its initialiser would give each replica another value: remove the initialiser, and let the caller set it"
                );
            }

            if (
                member.Versions?.AddedIn > 1
                && (isIncomplete || !Initialised.Contains(name))
                && InitialisedByAny.Contains(name)
                && Equals(member.Field.GetValue(instance), Array.CreateInstance(member.Type, 1).GetValue(0))
            )
            {
                throw Refusal(
                    member,
                    "would not be initialised in an existing object: name each parameter of the constructor after its member, or assign it in a private constructor without parameters"
                );
            }
        }
    }

    private static HashSet<string> FieldsIn(IEnumerable<ConstructorInfo?> constructors) =>
        [.. constructors.SelectMany(MethodBodies.UsedBy).OfType<FieldInfo>().Select(one => one.Name)];

    private UnsupportedValueException Refusal(StoredMember member, string reason) =>
        new($"{TypeNames.Short(type)}.{member.SourceName} {reason}");
}
