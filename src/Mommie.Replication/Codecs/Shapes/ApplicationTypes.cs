using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Finds the application's own types, which are the only classes that a type discriminator may select.</summary>
internal static class ApplicationTypes
{
    private static readonly string[] FrameworkPrefixes =
    [
        "System.",
        "Microsoft.",
        "mscorlib.",
        "netstandard.",
        "Mommie.Replication.",
        "Mommie.Runtime.",
    ];

    private static readonly ConditionalWeakTable<Assembly, Contents> Scanned = [];

    // The runtime loads an assembly on first use, which may come at another time on each replica.
    private static readonly Lazy<bool> AreReferencesLoaded = new(LoadReferences);

    /// <summary>Changes when an assembly is loaded.</summary>
    public static int Generation => AppDomain.CurrentDomain.GetAssemblies().Length;

    public static bool IsFramework(Type type) => ContentsOf(type.Assembly).IsFramework;

    /// <summary>
    /// Whether the application's authors wrote a type, and so know its fields. Published libraries have a strong name of their own. Unlike
    /// a package list, that is the same in every deployment.
    /// </summary>
    public static bool IsOwned(Type type) => ContentsOf(type.Assembly).IsOwned.Value;

    /// <summary>A type, and the types of its items and its type arguments at any depth.</summary>
    public static IEnumerable<Type> Mentioned(Type type) =>
        type.IsArray ? Mentioned(type.GetElementType()!) : type.GenericTypeArguments.SelectMany(Mentioned).Append(type);

    /// <summary>The assemblies that use this library or declare one of the given types.</summary>
    public static IEnumerable<Assembly> AssembliesNear(IEnumerable<Type> types)
    {
        var homes = types.Select(type => type.Assembly).ToHashSet();
        return All().Where(assembly => homes.Contains(assembly) || References(assembly, typeof(Codec).Assembly));
    }

    public static Type[] TypesIn(Assembly assembly) => ContentsOf(assembly).Types.Value;

    public static IEnumerable<Type> VisibleTo(ShapeSet shapes) =>
        All().Where(shapes.Sees).SelectMany(TypesIn).Where(type => !TypeNames.IsGenerated(type));

    /// <summary>The concrete types that a variable can hold besides its own. An open generic one is returned as it is.</summary>
    public static IEnumerable<Type> Subtypes(Type declared, ShapeSet shapes) =>
        Candidates(declared, shapes)
            .Where(type => !type.IsAbstract && !type.IsByRefLike)
            .Where(type => shapes.IsVerifying ? !TypeNames.IsGenerated(type) : !type.Name.StartsWith('<'))
            .SelectMany(type => Instances(type, declared))
            .Where(type => type != declared)
            .Distinct();

    /// <summary>The subclasses that <c>[JsonDerivedType]</c> lists. An open generic one gets its type arguments from the declared type.</summary>
    public static List<(Type Type, object? Discriminator)> Listed(Type declared) =>
        [
            .. from entry in declared.GetCustomAttributes<JsonDerivedTypeAttribute>(inherit: false)
            from type in entry.DerivedType.IsGenericTypeDefinition
                ? Instances(entry.DerivedType, declared).Where(one => !one.ContainsGenericParameters).Take(1)
                : [entry.DerivedType]
            select (type, entry.TypeDiscriminator),
        ];

    // A variable of a framework class is not visited unless it has subclasses, so format 4 must know those of any library.
    private static IEnumerable<Type> Candidates(Type declared, ShapeSet shapes) =>
        ComparerNames.ComparedBy(declared) is not null ? All().Where(shapes.Sees).SelectMany(TypesIn)
        : shapes.IsVerifying && declared.IsClass && IsFramework(declared)
            ? All()
                .Where(shapes.Sees)
                .SelectMany(assembly => ContentsOf(assembly).Derived.Value[TypeNames.DefinitionOf(declared)])
        : IsFramework(declared) ? AssembliesNear(declared.GenericTypeArguments).Where(shapes.Sees).SelectMany(TypesIn)
        : All()
            .Where(assembly =>
                assembly == declared.Assembly || (shapes.Sees(assembly) && Depends(assembly, declared.Assembly))
            )
            .SelectMany(TypesIn);

    private static IEnumerable<Type> Instances(Type type, Type declared)
    {
        if (!type.IsGenericTypeDefinition)
        {
            return declared.IsAssignableFrom(type) ? [type] : [];
        }

        var ancestors = type.GetInterfaces().Concat(Bases(type));
        return ancestors.Select(ancestor => Instance(type, ancestor, declared)).OfType<Type>();
    }

    // Type arguments follow from the declared type alone: input must never choose one.
    private static Type? Instance(Type definition, Type ancestor, Type declared)
    {
        var bound = new Dictionary<Type, Type>();
        if (!Unify(ancestor, declared, bound))
        {
            return null;
        }

        try
        {
            var parameters = definition.GetGenericArguments();
            return parameters.All(bound.ContainsKey)
                ? definition.MakeGenericType([.. parameters.Select(parameter => bound[parameter])])
                : definition;
        }
        catch (ArgumentException)
        {
            // A constraint does not hold.
            return null;
        }
    }

    private static bool Unify(Type pattern, Type type, Dictionary<Type, Type> bound) =>
        pattern.IsGenericParameter ? bound.TryAdd(pattern, type) || bound[pattern] == type
        : !pattern.ContainsGenericParameters ? pattern == type
        : pattern.IsGenericType
            && type.IsGenericType
            && pattern.GetGenericTypeDefinition() == type.GetGenericTypeDefinition()
            && pattern.GetGenericArguments().Zip(type.GenericTypeArguments).All(p => Unify(p.First, p.Second, bound));

    /// <summary>A type and its base classes, the most derived first.</summary>
    public static IEnumerable<Type> Bases(Type type)
    {
        for (var at = type; at is not null; at = at.BaseType)
        {
            yield return at;
        }
    }

    private static IEnumerable<Assembly> All()
    {
        _ = AreReferencesLoaded.Value;
        return Loaded();
    }

    private static IEnumerable<Assembly> Loaded() =>
        AppDomain.CurrentDomain.GetAssemblies().Where(assembly => !ContentsOf(assembly).IsFramework);

    private static bool References(Assembly assembly, Assembly other) =>
        ContentsOf(assembly).References.Contains(other.GetName().Name);

    // A subclass of a subclass need not name the first base class's assembly.
    private static bool Depends(Assembly assembly, Assembly other) =>
        References(assembly, other)
        || Loaded().Any(between => References(between, other) && References(assembly, between));

    private static Contents ContentsOf(Assembly assembly) =>
        Scanned.GetValue(assembly, a =>
            new(
                IsFramework(a.GetName()),
                a.IsDynamic ? [] : [.. a.GetReferencedAssemblies().Select(name => name.Name)],
                new(() => TypesOf(a)),
                new(() => DerivedFromFramework(a)),
                new(() =>
                    !IsFramework(a.GetName())
                    && (KeyOf(a) == "" || AssembliesNear([]).Any(user => KeyOf(user) == KeyOf(a)))
                )
            )
        );

    // This library's tests are an application, despite their name.
    private static bool IsFramework(AssemblyName name) =>
        name.Name != "Mommie.Replication.Tests"
        && FrameworkPrefixes.Any(prefix => $"{name.Name}.".StartsWith(prefix, StringComparison.Ordinal));

    private static string KeyOf(Assembly assembly) => Convert.ToHexString(assembly.GetName().GetPublicKeyToken() ?? []);

    private static ILookup<Type, Type> DerivedFromFramework(Assembly assembly) =>
        TypesIn(assembly)
            .SelectMany(type =>
                Bases(type).Where(root => root != typeof(object) && IsFramework(root)).Select(root => (root, type))
            )
            .ToLookup(pair => TypeNames.DefinitionOf(pair.root), pair => pair.type);

    private static Type[] TypesOf(Assembly assembly)
    {
        try
        {
            return assembly.GetTypes();
        }
        catch (ReflectionTypeLoadException e)
        {
            return [.. e.Types.OfType<Type>()];
        }
    }

    private static bool LoadReferences()
    {
        var pending = new Queue<Assembly>(Loaded());
        var seen = pending.Select(assembly => assembly.GetName().Name).ToHashSet();
        while (pending.TryDequeue(out var assembly))
        {
            var names = assembly.IsDynamic ? [] : assembly.GetReferencedAssemblies();
            foreach (var name in names.Where(name => !IsFramework(name) && seen.Add(name.Name)))
            {
                try
                {
                    pending.Enqueue(Assembly.Load(name));
                }
                catch (Exception e) when (e is IOException or BadImageFormatException)
                {
                    // An optional dependency that is not installed.
                }
            }
        }

        return true;
    }

    private sealed record Contents(
        bool IsFramework,
        HashSet<string?> References,
        Lazy<Type[]> Types,
        Lazy<ILookup<Type, Type>> Derived,
        Lazy<bool> IsOwned
    );
}
