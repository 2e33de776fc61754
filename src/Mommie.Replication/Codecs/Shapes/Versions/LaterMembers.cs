using System.Collections.Concurrent;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Finds the members with <see cref="VersionedAttribute.AddedIn"/> whose values an earlier application version would lose.</summary>
/// <param name="shapes">Those of the writer. A caller's have every member.</param>
/// <param name="construct">Makes an instance from default arguments. It may throw.</param>
internal sealed class LaterMembers<T>(ShapeSet shapes, Func<object> construct)
{
    private readonly StoredMember[] members =
    [
        .. StoredMember
            .Of(typeof(T))
            .Where(member => member is { Field: not null, IsIgnored: false, Versions.AddedIn: > 1 })
            .Where(member => shapes.View.Version == VersionView.Any || shapes.View.IsBefore(member.Versions))
            .OrderByDescending(member => member.Versions!.AddedIn),
    ];

    private readonly Lazy<object?> fresh = new(
        () => HeldObjects.ValueOf(construct),
        LazyThreadSafetyMode.PublicationOnly
    );

    private readonly ConcurrentDictionary<int, ShapeSet> before = new();

    public bool IsEmpty => members.Length == 0;

    /// <summary>The newest member whose value would not come back from the version before it; null if there is none.</summary>
    public StoredMember? FindLost(object instance) => Array.Find(members, member => IsLost(instance, member));

    // The switch gives a stored object its initialiser's value, or that of its conversion. Only another one is lost.
    private bool IsLost(object instance, StoredMember member)
    {
        var (field, all) = (member.Field!, shapes.In(VersionView.Any));
        var value = field.GetValue(instance);
        bool IsAsIn(object? other) => other is not null && MemberConversions.AreAlike(all, value, field.GetValue(other));
        return !IsAsIn(fresh.Value)
            && !(member.Versions!.From is not null && MemberConversions.IsConverted(all, instance, member))
            && !IsAsIn(HeldObjects.ValueOf(() => Copy(instance, member.Versions.AddedIn - 1)));
    }

    private object? Copy(object instance, int version)
    {
        var earlier = before.GetOrAdd(version, shapes.In);
        var shape = (Shape<T>)earlier.OfInstance(typeof(T));
        return ValueReader.Read(shape, ValueWriter.Survey(earlier, shape, instance).Bytes, new(earlier, Usage.General));
    }
}
