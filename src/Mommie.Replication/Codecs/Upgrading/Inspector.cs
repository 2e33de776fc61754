using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>Compares how two formats or versions treat an application's types. It changes nothing.</summary>
/// <param name="present">The replica's context.</param>
/// <param name="target">The format after the step.</param>
/// <param name="version">The application version after it.</param>
internal sealed class Inspector(CodecContext present, ServiceFormat target, int version)
{
    public ServiceFormat From => present.Rules;

    public ServiceFormat To => target;

    public int Version => version;

    public SortedSet<string> Obstacles { get; } = new(StringComparer.Ordinal);

    public SortedSet<string> Notes { get; } = new(StringComparer.Ordinal);

    public Dictionary<string, string> Statics { get; } = [];

    /// <summary>A digest of each constant that the replica's types can hold, by name.</summary>
    public static Dictionary<string, string> ConstantsOf(CodecContext context) =>
        context
            .Observer!.Roots.SelectMany(root =>
                ShapeSet.For(root.Type, ServiceFormat.Portable, context.Version).OfVariable(root.Type).Reachable()
            )
            .OfType<IMemberwiseShape>()
            .Distinct()
            .SelectMany(shape => shape.Constants.Digests())
            .DistinctBy(entry => entry.Key)
            .ToDictionary();

    /// <summary>The constants that a dictionary's key can hold, and to which no copy is equal.</summary>
    public static IEnumerable<string> ConstantsInKeys(CodecContext context) =>
        from root in context.Observer!.Roots
        where root.Usage == Usage.Key
        from shape in ShapeSet.For(root.Type, ServiceFormat.Portable, context.Version).OfVariable(root.Type).Reachable()
        where shape is IMemberwiseShape && !TypeTraits.HasValueEquality(shape.Type)
        from constant in ((IMemberwiseShape)shape).Constants.Digests()
        select constant.Key;

    public Inspection Run()
    {
        foreach (var (type, usage) in present.IsLegacy ? [] : present.Observer!.Roots)
        {
            var shapes = ShapeSet.For(type, present.Format, present.Version);
            var reached = shapes.OfVariable(type).Reachable();
            if (usage is Usage.State or Usage.Key or Usage.Value)
            {
                NoteRemovedMembers(reached);
            }

            foreach (var shape in version > present.Version ? reached.OfType<IMemberwiseShape>() : [])
            {
                shape.InspectVersion(this, isKey: usage == Usage.Key);
            }

            if (To.IsVerifying && To.Number > From.Number)
            {
                // A generic subclass can hold a type that no declaration names.
                var all = reached.Any(shape => shape.HasUnknownParts)
                    ? reached.Union(shapes.Statics.OwnedShapes(type))
                    : reached;
                foreach (var shape in all.OfType<IMemberwiseShape>())
                {
                    shape.InspectStatics(this, isDeclared: reached.Contains((Shape)shape));
                }

                InspectCommands(type, usage);
            }
        }

        return new([.. Obstacles], [.. Notes], Statics);
    }

    // A converter replaces the fields. A library's type is reported once, and not for each of its private parts.
    private static bool IsEntered(Shape shape) =>
        shape.Unconverted is null
        && (
            shape is not IMemberwiseShape
            || shape.Audit is null
            || ApplicationTypes.Mentioned(shape.Type).Any(ApplicationTypes.IsOwned)
        );

    private void NoteRemovedMembers(HashSet<Shape> stored) =>
        Notes.UnionWith(
            from shape in stored
            where shape is IMemberwiseShape && version > present.Version
            from member in StoredMember.Of(shape.Type)
            where member.Versions?.RemovedIn == version
            let isConverted = StoredMember
                .Of(shape.Type)
                .Any(one => one.Versions is { From: not null } added && added.AddedIn == version)
            select $"the stored values of {TypeNames.Short(shape.Type)}.{member.SourceName} are deleted"
                + (
                    isConverted
                        ? ", after their conversion"
                        : $". To convert them instead, give their successor [Versioned(AddedIn = {version}, From = ...)]"
                )
        );

    private void InspectCommands(Type root, Usage usage)
    {
        var shapes = ShapeSet.For(root, To.Number, version);
        foreach (var (shape, member) in usage == Usage.Command ? shapes.OfVariable(root).Declared(IsEntered) : [])
        {
            (shape as IMemberwiseShape)?.InspectInput(this, member);
            if (!From.IsVerifying && ComparerNames.ComparedBy(shape.Type) is not null)
            {
                // Only a value shows which comparer a collection has, so this is no obstacle.
                Notes.UnionWith(
                    from comparer in ApplicationTypes.Subtypes(shape.Type, shapes)
                    where ApplicationTypes.IsOwned(comparer) && !(To.IsPortable && shapes.Allowed.IsComparer(comparer))
                    select $"a command is refused if {member} has the comparer {TypeNames.Short(comparer)}: {FixFor(comparer)}"
                );
            }
        }
    }

    /// <summary>How to keep a type in commands.</summary>
    public string FixFor(Type type) => To.IsPortable ? AllowedTypes.FixFor(type) : "move to service format 5 instead";
}
