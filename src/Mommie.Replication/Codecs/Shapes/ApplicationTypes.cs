using System.Reflection;
using System.Runtime.CompilerServices;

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

    /// <summary>The types of the assemblies that use this library or declare one of the given types.</summary>
    public static IEnumerable<Type> Near(IEnumerable<Type> types)
    {
        var homes = types.Select(type => type.Assembly).ToHashSet();
        return In(assembly => homes.Contains(assembly) || References(assembly, typeof(Codec).Assembly));
    }

    /// <summary>The concrete types that a variable can hold besides its own. An open generic one is returned as it is.</summary>
    public static IEnumerable<Type> Subtypes(Type declared)
    {
        var candidates =
            ComparerNames.ComparedBy(declared) is not null ? In(_ => true)
            : IsFramework(declared) ? Near(declared.GenericTypeArguments)
            : In(assembly => assembly == declared.Assembly || Depends(assembly, declared.Assembly));
        return candidates
            .Where(type => !type.IsAbstract && !type.IsByRefLike && !type.Name.StartsWith('<'))
            .SelectMany(type => Instances(type, declared))
            .Where(type => type != declared)
            .Distinct();
    }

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

    private static IEnumerable<Type> In(Func<Assembly, bool> isWanted)
    {
        _ = AreReferencesLoaded.Value;
        return Loaded().Where(isWanted).SelectMany(assembly => ContentsOf(assembly).Types.Value);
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
        Scanned.GetValue(
            assembly,
            a =>
                new(
                    IsFramework(a.GetName()),
                    a.IsDynamic ? [] : [.. a.GetReferencedAssemblies().Select(name => name.Name)],
                    new(() => TypesOf(a))
                )
        );

    private static bool IsFramework(AssemblyName name) =>
        FrameworkPrefixes.Any(prefix => $"{name.Name}.".StartsWith(prefix, StringComparison.Ordinal));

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

    private sealed record Contents(bool IsFramework, HashSet<string?> References, Lazy<Type[]> Types);
}
