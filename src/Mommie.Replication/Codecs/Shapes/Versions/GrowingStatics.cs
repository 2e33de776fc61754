namespace Mommie.Replication.Codecs.Shapes;

/// <summary>
/// The static instances of a type that give a member of a later version another value than its initialiser does, like
/// <c>Yen = new("JPY", Digits: 0)</c>. Their stored copies lack that member, and must stay equal to them as they are in the old build.
/// </summary>
internal sealed class GrowingStatics<T>
{
    private readonly ShapeSet shapes;
    private readonly Shape<T> shape;
    private readonly ILookup<string, (string Name, object Value)> byContents;
    private readonly bool isValue;

    /// <param name="shapes">Those of format 5.</param>
    public GrowingStatics(ShapeSet shapes)
    {
        (this.shapes, shape) = (shapes, PortableStatics<T>.In(shapes).Shape);
        var grows = shape.Reaches(part =>
            part is IMemberwiseShape && StoredMember.Of(part.Type).Any(member => shapes.View.IsBefore(member.Versions))
        );
        byContents = (grows ? shapes.Statics.ValuesOf(typeof(T)) : [])
            .Where(one =>
                !Present.Constants.Contains(one.Value)
                && CopyOf(one.Value) is { } copy
                && !HeldObjects.HaveEqualContents(shapes.In(VersionView.Any), one.Value, copy)
            )
            .ToLookup(one => ContentsOf(shapes, one.Value));
        isValue = grows && !shape.Reaches(part => part.HasIdentity);
    }

    private PortableStatics<T> Present => PortableStatics<T>.In(shapes);

    /// <summary>The static instance that has a copy's contents, or else the copy. Outside keys, hints do this for objects with an identity.</summary>
    public T Match(T copy, ValueReader reader) =>
        byContents.Count > 0
        && (isValue || (reader.Usage == Usage.Key && CodecContext.Current?.NextVersion is not null))
        && Only(copy!) is T found
            ? found
            : copy;

    /// <inheritdoc cref="IMemberwiseShape.InspectVersion"/>
    public void Inspect(Inspector inspector, bool isKey)
    {
        var next = shapes.In(inspector.Version);
        inspector.Notes.UnionWith(
            from one in Present.IsFrozenClass && !PortableStatics<T>.In(next).IsFrozenClass
                ? shapes.Statics.ValuesOf(typeof(T))
                : []
            where !PortableStatics<T>.In(next).HasName(one.Value)
            select Cautions.Copied(one.Name)
        );
        foreach (
            var (name, value) in byContents
                .SelectMany(alike => alike)
                .Where(one => !HeldObjects.HaveEqualContents(next, one.Value, CopyOf(one.Value)!))
        )
        {
            // The switch stores what this replica's object has, so all members must have the same.
            inspector.Statics[name] = (string?)HeldObjects.ValueOf(() => ContentsOf(next, value)) ?? "";
            inspector.Notes.Add(
                $"an older caller's {name} lacks a new member, and will no longer be equal to it: upgrade such callers"
            );
            if (isKey && Only(value) is null)
            {
                inspector.Obstacles.Add(
                    $"{name} would no longer find its entry in a PagedDictionary, whose stored key gets another value for a new member: make it [StoredByName] one version before that member"
                );
            }
        }
    }

    private static string ContentsOf(ShapeSet set, object value) =>
        Convert.ToBase64String(ValueWriter.Survey(set, PortableStatics<T>.In(set).Shape, value).Bytes);

    // Readers share the instance, so it must be immutable in every version.
    private object? Only(object copy) =>
        PortableStatics<T>.In(shapes.In(VersionView.Any)).IsFrozenClass
        && byContents[ContentsOf(shapes, copy)].Select(one => one.Value).Distinct().ToList() is [var only]
            ? only
            : null;

    private object? CopyOf(object value) =>
        HeldObjects.ValueOf(() =>
            ValueReader.Read(
                shape,
                ValueWriter.Survey(shapes, shape, value).Bytes,
                new(shapes, Usage.General) { IgnoresStatics = true }
            )
        );
}
