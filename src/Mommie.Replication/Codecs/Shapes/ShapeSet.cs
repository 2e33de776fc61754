using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The shapes of one format and application version. Those of a released format must never change their bytes or verdicts.</summary>
internal sealed class ShapeSet
{
    private static readonly ConditionalWeakTable<AssemblyLoadContext, Family> ByContext = [];

    private readonly ConcurrentDictionary<Type, Shape> variables = new();
    private readonly ConcurrentDictionary<Type, Shape> instances = new();

    private readonly Family family;
    private readonly ServiceFormat format;

    private ShapeSet(Family family, ServiceFormat format, VersionView view)
    {
        (this.family, this.format, View) = (family, format, view);
        Home = IsVerifying ? family.Home : AssemblyLoadContext.Default;
        (Collections, Statics, Generics) = (new(this), new(this), new(this));
    }

    /// <summary>For questions about a type that depend on neither the format nor the version.</summary>
    public static ShapeSet Format2 { get; } = FamilyOf(typeof(object)).Get(ServiceFormat.Exact, new(1, 1));

    public bool IsVerifying => format.IsVerifying;

    public bool IsPortable => format.IsPortable;

    public VersionView View { get; }

    /// <summary>Version 1, and each later one that changes an encoding.</summary>
    public IReadOnlyList<int> Versions => family.Versions;

    /// <summary>The set in which format 5 stores this version. It identifies static objects for all the others.</summary>
    public ShapeSet Portable => field ??= family.Get(ServiceFormat.Portable, new(View.Version, View.Version));

    /// <summary>The same format in version 1. It decides how static objects are named, so that callers and all versions agree on that.</summary>
    public ShapeSet First => field ??= In(1);

    public AllowedTypes Allowed => field ??= new(Portable);

    public AssemblyLoadContext Home { get; }

    public CollectionShapes Collections { get; }

    public StaticObjects Statics { get; }

    public GenericNames Generics { get; }

    /// <summary>The set for documents of a type. Each load context has its own, since it has its own classes and statics.</summary>
    public static ShapeSet For(Type root, int format, int version, int? converters = null)
    {
        var family = FamilyOf(root);
        return family.Get(format, new(family.Earliest(version), family.Earliest(converters ?? version)));
    }

    /// <summary>The same format in another version.</summary>
    public ShapeSet In(int version) =>
        family.Get(format.Number, new(family.Earliest(version), family.Earliest(version)));

    /// <summary>Whether its variables may hold the classes of an assembly.</summary>
    public bool Sees(Assembly assembly) => Home == AssemblyLoadContext.Default || IsAtHome(assembly);

    public bool IsAtHome(Assembly assembly) =>
        AssemblyLoadContext.GetLoadContext(assembly) is var context
        && (context == Home || context == AssemblyLoadContext.Default);

    /// <summary>The shape of a variable of a type, which may also hold null or a subclass.</summary>
    public Shape<T> Of<T>() => (Shape<T>)OfVariable(typeof(T));

    /// <inheritdoc cref="Of"/>
    public Shape OfVariable(Type declared) =>
        variables.GetOrAdd(declared, static (type, set) => set.CreateVariable(type), this);

    /// <summary>The shape of the instances of exactly this type.</summary>
    public Shape OfInstance(Type type) =>
        instances.GetOrAdd(type, static (exact, set) => set.CreateInstance(exact), this);

    public bool HasConverter(Type type) =>
        type.IsDefined(typeof(JsonConverterAttribute), inherit: false)
        && View.HasConverter(type.GetCustomAttribute<VersionedAttribute>());

    /// <summary>The shape of a field or property with a <c>[JsonConverter]</c>.</summary>
    public Shape OfConverted(Type declared, JsonConverterAttribute attribute)
    {
        var converter = attribute.CreateConverter(declared)
            ?? (JsonConverter)Activator.CreateInstance(attribute.ConverterType!)!;
        return Serialized(declared, LegacyJson.Portable.With(converter), new(() => OfVariable(declared)));
    }

    /// <summary>The shape of a variable of a reference type, whatever else is known about that.</summary>
    public Shape OfReference(Type declared) =>
        Create(
            IsVerifying ? typeof(SharedReferenceShape<>) : typeof(ReferenceShape<>),
            [declared],
            this,
            Type.EmptyTypes
        );

    /// <exception cref="PlatformNotSupportedException">The application was trimmed.</exception>
    public static Shape Create(Type definition, Type[] typeArguments, params object?[] arguments) =>
        ReflectionSupport.Instantiate<Shape>(definition, typeArguments, arguments);

    private static Family FamilyOf(Type root) =>
        ByContext.GetValue(
            ApplicationTypes
                .Mentioned(root)
                .Select(type => AssemblyLoadContext.GetLoadContext(type.Assembly))
                .FirstOrDefault(context => context != AssemblyLoadContext.Default)
                ?? AssemblyLoadContext.Default,
            home => new(home)
        );

    private Shape CreateVariable(Type declared) =>
        Nullable.GetUnderlyingType(declared) is { } underlying ? Create(typeof(NullableShape<>), [underlying], this)
        : declared.IsValueType ? OfInstance(declared)
        : ComparerNames.ComparedBy(declared) is { } item ? Create(typeof(ComparerShape<,>), [declared, item], this)
        : Scalars.Find(declared, IsVerifying) is { HasIdentity: false } scalar
            ? Create(typeof(OptionalShape<>), [declared], scalar)
        : OfReference(declared);

    private Shape CreateInstance(Type type) =>
        VersionedEnums.Contains(type) ? Create(typeof(VersionedEnumShape<>), [type], View, Unconverted(type))
        : !ApplicationTypes.IsFramework(type) && !type.IsEnum && HasConverter(type)
            ? Serialized(
                type,
                LegacyJson.Portable,
                type.IsAbstract || TypeTraits.IsForeign(type) ? null : new(() => Unconverted(type))
            )
        : Unconverted(type);

    private Shape Unconverted(Type type) =>
        Scalars.Find(type, IsVerifying)
        ?? Collections.Find(type)
        ?? (
            TypeTraits.IsForeign(type) ? Serialized(type, LegacyJson.Portable, null)
            : TypeTraits.IsOpaque(type) ? Create(typeof(OpaqueShape<>), [type])
            : Create(typeof(ObjectShape<>), [type], this)
        );

    private Shape Serialized(Type type, LegacyJson serializer, Lazy<Shape>? fallback) =>
        Create(typeof(SerializerShape<>), [type], this, serializer, fallback);

    /// <summary>The sets of one load context.</summary>
    private sealed class Family(AssemblyLoadContext home)
    {
        private readonly ConcurrentDictionary<(int Format, VersionView View), ShapeSet> sets = new();

        public AssemblyLoadContext Home => home;

        public int[] Versions => field ??= ApplicationVersions.In(Get(ServiceFormat.Portable, new(1, 1)).IsAtHome);

        public ShapeSet Get(int format, VersionView view) =>
            sets.GetOrAdd(
                (format, view),
                static (key, self) => new(self, ServiceFormat.Of(key.Format), key.View),
                this
            );

        /// <summary>The earliest version with the same encoding.</summary>
        public int Earliest(int version) =>
            version == VersionView.Any && Versions.Length > 1
                ? version
                : Versions.LastOrDefault(change => change <= version, 1);
    }
}
