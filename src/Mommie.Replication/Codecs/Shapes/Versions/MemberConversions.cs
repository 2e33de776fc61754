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
    private readonly ShapeSet shapes;
    private readonly int version;

    /// <param name="fields">The members of a type.</param>
    /// <param name="shapes">Those of the version that reads it.</param>
    /// <param name="construct">Makes an instance from default arguments. It may throw.</param>
    /// <exception cref="UnsupportedValueException">A member names no suitable method or property.</exception>
    public MemberConversions(IReadOnlyList<StoredMember> fields, ShapeSet shapes, Func<object> construct)
    {
        fresh = new(() => HeldObjects.ValueOf(construct), LazyThreadSafetyMode.PublicationOnly);
        (this.shapes, version) = (shapes, shapes.View.Version);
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
    public static bool IsConverted(ShapeSet shapes, object instance, StoredMember member) =>
        HeldObjects.ValueOf(() =>
            AreAlike(shapes, member.Field!.GetValue(instance), MethodOf(member).Invoke(instance, []))
        )
            is true;

    /// <summary>Fills the members that are due, while the removed ones have their values.</summary>
    /// <param name="instance">An object that has been read and initialised.</param>
    /// <param name="isMissing">Whether its document lacked a member that this version has.</param>
    /// <param name="usage">What it is.</param>
    /// <param name="old">The removed members.</param>
    public void Apply(object instance, Func<StoredMember, bool> isMissing, Usage usage, OldMembers old)
    {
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
                        || (usage == Usage.Command && IsOverridden(instance, member, compute, old));
            if (isDue)
            {
                Fill(instance, member, compute, usage);
            }
        }
    }

    private static void Fill(object instance, StoredMember member, MethodInfo compute, Usage usage)
    {
        try
        {
            member.Field!.SetValue(
                instance,
                compute.Invoke(instance, BindingFlags.DoNotWrapExceptions, null, [], null)
            );
        }
        catch (Exception e) when (!LocalFaults.Includes(e))
        {
            // At a client this is a result from before the switch. Its caller must be able to read the value, to repair it.
            if (usage == Usage.General && CodecContext.Current?.Version == VersionView.Any)
            {
                return;
            }

            // The readers take several other kinds of exception for bytes of an older format, and would try again without the conversion.
            throw new ArgumentException(
                $"the conversion to {TypeNames.Short(instance.GetType())}.{member.SourceName} failed: {e.Message}",
                e
            );
        }
    }

    /// <summary>Classes and collections are equal only by reference, so their bytes are compared. Those do not name the value's own class.</summary>
    public static bool AreAlike(ShapeSet shapes, object? one, object? other)
    {
        byte[] BytesOf(object? value) =>
            value is null ? [] : ValueWriter.Survey(shapes, shapes.OfVariable(value.GetType()), value).Bytes;
        return Equals(one, other)
            || (
                one?.GetType() == other?.GetType()
                && HeldObjects.ValueOf(() => BytesOf(one).SequenceEqual(BytesOf(other))) is true
            );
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
    private bool IsOverridden(object instance, StoredMember successor, MethodInfo compute, OldMembers old)
    {
        bool IsUnset(FieldInfo field) =>
            (fresh.Value is { } other && AreAlike(shapes, field.GetValue(instance), field.GetValue(other)))
            || (IsEmpty(field, instance) && (fresh.Value is null || IsEmpty(field, fresh.Value)));
        if (removed.TrueForAll(IsUnset) && old.OfParts.TrueForAll(one => IsEmpty(one.Field, one.Owner)))
        {
            return false;
        }

        if (IsUnset(successor.Field!))
        {
            return true;
        }

        // One of the two is stale, as after `price with { Cents = 700 }`. Choosing the wrong one would lose an acknowledged write.
        var due = HeldObjects.ValueOf(() => compute.Invoke(instance, []));
        old.Swap();
        var withoutOld = HeldObjects.ValueOf(() => compute.Invoke(instance, []));
        old.Swap();
        return AreAlike(shapes, due, successor.Field!.GetValue(instance)) || AreAlike(shapes, due, withoutOld)
            ? false
            : throw new ArgumentException(
                $"{TypeNames.Short(instance.GetType())}.{successor.SourceName} contradicts the removed member that it replaces: set only one of them"
            );
    }

    /// <param name="OfParts">In a command, the removed members of the object's parts.</param>
    /// <param name="Swap">Takes the values of all removed members away, or gives them back.</param>
    internal sealed record OldMembers(List<RemovedValue> OfParts, Action Swap);
}
