namespace Mommie.Replication.Codecs.Shapes;

/// <summary>
/// Finds the static instances of a type that a version stores only in part, like <c>Yen = new("JPY", Digits: 0)</c> if it lacks
/// <c>Digits</c>. Their copies take that member from its initialiser, and so are not equal to them.
/// </summary>
/// <remarks>Nothing tells a copy of such an object from a value that merely looks like it, so the application has to decide.</remarks>
internal static class PartialStatics<T>
{
    /// <summary>Warns of those whose copies already differ from them in this version.</summary>
    public static IEnumerable<string> Warnings(ShapeSet shapes) =>
        Find(shapes, shapes.In(VersionView.Any))
            .Where(one => IsComparedByContents(shapes, one.Value))
            .Select(one => Unequal(one.Name));

    /// <inheritdoc cref="IMemberwiseShape.InspectVersion"/>
    public static void Inspect(ShapeSet shapes, Inspector inspector, bool isKey)
    {
        var next = shapes.In(inspector.Version);
        var (before, after) = (PortableStatics<T>.In(shapes), PortableStatics<T>.In(next));
        inspector.Notes.UnionWith(
            from one in before.IsFrozenClass && !after.IsFrozenClass ? shapes.Statics.ValuesOf(typeof(T)) : []
            where !after.HasName(one.Value)
            select Cautions.Copied(one.Name)
        );
        inspector.Obstacles.UnionWith(
            Find(next, shapes).Where(one => IsComparedByContents(next, one.Value)).Select(one => Unequal(one.Name))
        );

        // What is stored by name or with a hint resolves to the static object itself, which the switch must not change.
        inspector.Obstacles.UnionWith(
            from member in MemberConversions.Of(typeof(T), inspector.Version)
            from one in shapes.Statics.ValuesOf(typeof(T))
            where before.HasName(one.Value) && !MemberConversions.IsConverted(next, one.Value, member)
            select $"the static object {one.Name} is not converted: declare it with the {member.SourceName} that {member.Versions!.From} computes"
        );
        foreach (var alike in Find(shapes, next).GroupBy(one => one.Name, one => one.Value))
        {
            if (isKey || alike.Any(value => IsComparedByContents(shapes, value)))
            {
                inspector.Obstacles.Add(Unequal(alike.Key));
            }
            else if (alike.Any(before.HasName))
            {
                // Its hints resolve to this replica's object, so the switch stores that, and all members must have the same.
                var contents = alike.Select(value =>
                    Convert.ToBase64String(
                        (byte[]?)HeldObjects.ValueOf(() => ValueWriter.Survey(next, after.Shape, value).Bytes) ?? []
                    )
                );
                inspector.Statics[alike.Key] = string.Concat(contents.Order(StringComparer.Ordinal));
                inspector.Notes.Add(
                    $"an older caller's {alike.Key} lacks a new member, and will no longer be == to it: upgrade such callers"
                );
            }
        }
    }

    private static string Unequal(string name) =>
        $"{name} gives a versioned member of {TypeNames.Short(typeof(T))} another value than its initialiser does, so stored copies and keys are not equal to it: "
        + "let the initialiser compute that value, or mark the field [StoredByName(false)] if nothing is compared with it";

    private static bool IsComparedByContents(ShapeSet shapes, object value) =>
        !PortableStatics<T>.In(shapes).HasName(value) && TypeTraits.HasValueEquality(typeof(T));

    // Those whose copy from one version differs from them in the members of another.
    private static IEnumerable<(string Name, object Value)> Find(ShapeSet storing, ShapeSet comparing)
    {
        var statics = PortableStatics<T>.In(storing);
        return from one in StoredMember.Of(typeof(T)).All(member => storing.View.Has(member.Versions))
                ? []
                : storing.Statics.ValuesOf(typeof(T))
            where !statics.Constants.Contains(one.Value)
            let copy = HeldObjects.ValueOf(() =>
                ValueReader.Read(
                    statics.Shape,
                    ValueWriter.Survey(storing, statics.Shape, one.Value).Bytes,
                    new(storing, Usage.General)
                )
            )
            where copy is not null && !HeldObjects.HaveEqualContents(comparing, one.Value, copy)
            select one;
    }
}
