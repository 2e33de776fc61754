using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json.Serialization;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>Describes types by asking the codec's own shapes, so that the description cannot disagree with the bytes.</summary>
internal sealed class Describer
{
    // A generic type can refer to ever larger instances of itself.
    private const int MaxTypes = 2_000;

    private readonly SortedDictionary<string, TypeEntry> entries = new(StringComparer.Ordinal);
    private readonly HashSet<Type> seen = [];
    private readonly Queue<Type> pending = new();

    private Describer() { }

    /// <exception cref="UnsupportedValueException">A type has attributes that the codec refuses.</exception>
    public static TypeDescription Describe(
        IReadOnlyList<StoredRoot> roots,
        object machine,
        bool isPlain,
        int latestVersion
    )
    {
        var versions = roots
            .Where(root => !root.HasOwnCodec)
            .SelectMany(root => ShapeSet.For(root.Type, ServiceFormat.Portable, 1).Versions)
            .Append(1)
            .Where(version => version <= Math.Max(1, latestVersion))
            .Distinct()
            .Order();
        return new(
            TypeDescription.LatestFormat,
            isPlain,
            latestVersion,
            [.. versions.Select(version => new Describer().View(roots, machine, version))]
        )
        {
            Tuples = NullIfEmpty(TuplesOf(machine.GetType())),
        };
    }

    // Only the declaration that uses a tuple has its names: a dictionary's field, or a class with its base types.
    private static IEnumerable<string> TuplesOf(Type machine) =>
        from type in ApplicationTypes.Bases(machine)
        from member in StoredMember
            .AllFieldsOf(type)
            .Where(field => field.FieldType.Assembly == typeof(Describer).Assembly)
            .Append<MemberInfo>(type)
        let names = member.GetCustomAttribute<TupleElementNamesAttribute>(inherit: false)?.TransformNames
        where names is not null
        select string.Join(", ", names);

    private static List<T>? NullIfEmpty<T>(IEnumerable<T> items) => items.ToList() is [_, ..] list ? list : null;

    private static string? ConverterOf(
        JsonConverterAttribute? attribute,
        VersionedAttribute? versions,
        ShapeSet shapes
    ) =>
        attribute is null || !shapes.View.HasConverter(versions)
            ? null
            : TypeNames.StoredDefinition(TypeNames.DefinitionOf(attribute.ConverterType ?? attribute.GetType()));

    private static SortedDictionary<string, string> ValuesOf(Type type, ShapeSet shapes)
    {
        var values = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var field in type.GetFields(BindingFlags.Public | BindingFlags.Static))
        {
            if (!shapes.View.IsBefore(field.GetCustomAttribute<VersionedAttribute>()))
            {
                var name = field.GetCustomAttribute<JsonStringEnumMemberNameAttribute>()?.Name ?? field.Name;
                values[name] = ((Enum)field.GetValue(null)!).ToString("D");
            }
        }

        return values;
    }

    private static SortedDictionary<string, string>? SharedBy(StoredRoot root, object machine, ShapeSet shapes)
    {
        var held = root.Usage == Usage.State ? shapes.Statics.ForState(shapes.OfVariable(root.Type), machine).All : [];
        return held.Any() ? new(held.ToDictionary(one => one.Name, one => one.Digest), StringComparer.Ordinal) : null;
    }

    private static string KindOf(Shape shape) =>
        shape.Type.IsValueType ? "struct"
        : shape.HasIdentity ? "object"
        : "immutable record";

    private TypeView View(IReadOnlyList<StoredRoot> roots, object machine, int version)
    {
        var named = new List<RootEntry>();
        foreach (var root in roots)
        {
            if (root.HasOwnCodec)
            {
                named.Add(new(root.Usage, RootEntry.OwnCodec));
                continue;
            }

            var shapes = ShapeSet.For(root.Type, ServiceFormat.Portable, version);
            named.Add(new(root.Usage, Refer(root.Type)) { Shared = SharedBy(root, machine, shapes) });
            while (entries.Count < MaxTypes && pending.TryDequeue(out var type))
            {
                if (EntryOf(type, shapes) is { } entry)
                {
                    entries[TypeNames.Stored(type)] = entry;
                }
            }
        }

        return new(version, named, entries);
    }

    private string Refer(Type type)
    {
        if (seen.Add(type))
        {
            pending.Enqueue(type);
        }

        return TypeNames.Stored(type);
    }

    private TypeEntry? EntryOf(Type type, ShapeSet shapes)
    {
        var converter = ApplicationTypes.IsFramework(type)
            ? null
            : ConverterOf(
                type.GetCustomAttribute<JsonConverterAttribute>(inherit: false),
                type.GetCustomAttribute<VersionedAttribute>(),
                shapes
            );
        return type switch
        {
            _ when ApplicationTypes.IsFramework(type) && !type.IsConstructedGenericType && !type.IsArray => null,
            { IsPointer: true } or { IsFunctionPointer: true } => null,
            { IsEnum: true } => new(type.IsDefined(typeof(FlagsAttribute)) ? "flags enum" : "enum")
            {
                Converter = converter,
                Values = ValuesOf(type, shapes),
            },
            { IsArray: true } => new($"array of rank {type.GetArrayRank()}")
            {
                Items = [Refer(type.GetElementType()!)],
            },
            _ when ApplicationTypes.IsFramework(type) || shapes.Collections.Find(type) is not null => new(
                TypeNames.StoredDefinition(TypeNames.DefinitionOf(type))
            )
            {
                Items = [.. type.GenericTypeArguments.Select(Refer)],
            },
            _ => WithSubclasses(InstanceOf(type, converter, shapes), type, shapes),
        };
    }

    // A converter decides what becomes of the fields, so they are not described.
    private TypeEntry InstanceOf(Type type, string? converter, ShapeSet shapes)
    {
        var shape = type.IsAbstract ? null : shapes.OfInstance(type);
        var entry = new TypeEntry(shape is null ? "abstract" : KindOf(shape)) { Converter = converter };
        return shape is not IMemberwiseShape fields
            ? entry
            : entry with
            {
                Items = fields.BaseCollection is { } collection ? [Refer(collection.Type)] : null,
                Members = [.. fields.Members.Select(one => MemberOf(one.Name, one.Member, shapes))],
                Statics = ApplicationTypes.IsOwned(type)
                    ? NullIfEmpty(fields.StaticNames.Distinct().Order(StringComparer.Ordinal))
                    : null,
                Constants = ApplicationTypes.IsOwned(type)
                    ? NullIfEmpty(fields.ConstantNames.Distinct().Order(StringComparer.Ordinal))
                    : null,
            };
    }

    private MemberEntry MemberOf(string name, StoredMember member, ShapeSet shapes)
    {
        var converter = ConverterOf(member.Attribute<JsonConverterAttribute>(), member.Versions, shapes);
        var isEntered = converter is null || (Nullable.GetUnderlyingType(member.Type) ?? member.Type).IsEnum;
        return new(name, isEntered ? Refer(member.Type) : "converted")
        {
            Converter = converter,
            Elements = isEntered
                ? member.Field?.GetCustomAttribute<TupleElementNamesAttribute>()?.TransformNames.ToList()
                : null,
            IsOptional = member.IsOptional,
            IsComputedAtFirst = member.Versions?.From is not null,
        };
    }

    private TypeEntry WithSubclasses(TypeEntry entry, Type type, ShapeSet shapes)
    {
        // The cases of a union count as its subclasses.
        var cases = StoredMember
            .Of(type)
            .Select(one => Unions.ClassesOf(one, shapes))
            .FirstOrDefault(one => one is not null);
        var variants =
            cases is not null ? new Variants(shapes, typeof(object)) { Further = cases }
            : type.IsValueType ? null
            : new Variants(shapes, type);
        var subclasses = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (
            var variant in variants?.All.Where(one =>
                one.Discriminator is not null && cases?.Contains(one.Type) != false
            )
                ?? []
        )
        {
            var name = variant.Discriminator is int number
                ? FormattableString.Invariant($"#{number}")
                : (string)variant.Discriminator!;
            subclasses[name] = Refer(variant.Type);
        }

        return subclasses.Count == 0
            ? entry
            : entry with
            {
                Discriminator = Encoding.UTF8.GetString(variants!.DiscriminatorName),
                Subclasses = subclasses,
            };
    }
}
