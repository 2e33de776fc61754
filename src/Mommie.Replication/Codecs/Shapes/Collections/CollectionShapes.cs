using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Finds the shapes of the framework's collections, and of the interfaces that they implement.</summary>
internal static class CollectionShapes
{
    // Each method of the catalogue is declared to return the shape of one generic collection.
    private static readonly Dictionary<Type, MethodInfo> Catalogue = typeof(CollectionCatalogue)
        .GetMethods(BindingFlags.Static | BindingFlags.Public)
        .ToDictionary(method => method.ReturnType.GenericTypeArguments[0].GetGenericTypeDefinition());

    // What System.Text.Json creates for an interface, which therefore needs no discriminator.
    private static readonly Dictionary<Type, Type> Defaults = new()
    {
        [typeof(IEnumerable<>)] = typeof(List<>),
        [typeof(ICollection<>)] = typeof(List<>),
        [typeof(IList<>)] = typeof(List<>),
        [typeof(IReadOnlyCollection<>)] = typeof(List<>),
        [typeof(IReadOnlyList<>)] = typeof(List<>),
        [typeof(ISet<>)] = typeof(HashSet<>),
        [typeof(IReadOnlySet<>)] = typeof(HashSet<>),
        [typeof(IDictionary<,>)] = typeof(Dictionary<,>),
        [typeof(IReadOnlyDictionary<,>)] = typeof(Dictionary<,>),
        [typeof(IImmutableList<>)] = typeof(ImmutableList<>),
        [typeof(IImmutableSet<>)] = typeof(ImmutableHashSet<>),
        [typeof(IImmutableQueue<>)] = typeof(ImmutableQueue<>),
        [typeof(IImmutableStack<>)] = typeof(ImmutableStack<>),
        [typeof(IImmutableDictionary<,>)] = typeof(ImmutableDictionary<,>),
        [typeof(FrozenSet<>)] = typeof(FrozenSet<>),
        [typeof(FrozenDictionary<,>)] = typeof(FrozenDictionary<,>),
    };

    private static readonly ConcurrentDictionary<Type, Shape?> Found = new();
    private static readonly ConcurrentDictionary<(Type Declared, Type Runtime), Variant?> Views = new();
    private static readonly ConcurrentDictionary<Type, bool> Lists = new();

    /// <summary>Null if the type is no known collection.</summary>
    public static Shape? Find(Type type) => Found.GetOrAdd(type, Create);

    /// <summary>Whether an application's class that derives from this one can be stored.</summary>
    public static bool CanBeBase(Type type) => Find(type) is IBaseClassShape and Shape { HasIdentity: true };

    /// <summary>Whether a type has items by index, and so is more than a query or a view of keys.</summary>
    public static bool IsList(Type type) =>
        Lists.GetOrAdd(
            type,
            t =>
                t.GetInterfaces()
                    .Append(t)
                    .Any(i => DefinitionOf(i) == typeof(IList<>) || DefinitionOf(i) == typeof(IReadOnlyList<>))
        );

    /// <summary>The type that a variable holds unless a discriminator names another; null if it is no collection interface.</summary>
    public static Type? DefaultOf(Type declared) =>
        Defaults.GetValueOrDefault(DefinitionOf(declared))?.MakeGenericType(declared.GenericTypeArguments);

    /// <summary>The known collections that a variable of an interface or array type can hold, also through covariance.</summary>
    public static IEnumerable<Type> Implementations(Type declared)
    {
        Type[] arguments = declared.IsArray ? [declared.GetElementType()!] : declared.GenericTypeArguments;
        List<Type[]> choices = [arguments];
        if (arguments is [var item] && DefinitionOf(item) == typeof(KeyValuePair<,>))
        {
            choices.Add(item.GenericTypeArguments);
        }
        else if (arguments is [{ IsSealed: false } open] && !ApplicationTypes.IsFramework(open))
        {
            choices.AddRange(
                ApplicationTypes.Subtypes(open).Where(t => !t.ContainsGenericParameters).Select(t => new[] { t })
            );
        }

        return choices.SelectMany(Closed).Where(type => type != declared && declared.IsAssignableFrom(type));
    }

    /// <summary>Writes a sequence of an unknown class as the list that comes back; null if the variable cannot hold a list.</summary>
    public static Variant? ViewOf(Type declared, Type runtime) => Views.GetOrAdd((declared, runtime), CreateView);

    private static Type DefinitionOf(Type type) => type.IsGenericType ? type.GetGenericTypeDefinition() : type;

    private static IEnumerable<Type> Closed(Type[] arguments) =>
        Catalogue
            .Keys.Where(definition => definition.GetGenericArguments().Length == arguments.Length)
            .Select(definition => definition.MakeGenericType(arguments))
            .Concat(arguments is [var item] ? [item.MakeArrayType()] : []);

    private static Shape? Create(Type type) =>
        type.IsSZArray ? ShapeFactory.Create(typeof(ArrayShape<>), [type.GetElementType()!])
        : type.IsArray ? ShapeFactory.Create(typeof(MatrixShape<,>), [type, type.GetElementType()!])
        : (Shape?)
            Catalogue
                .GetValueOrDefault(DefinitionOf(type))
                ?.MakeGenericMethod(type.GenericTypeArguments)
                .Invoke(null, null);

    private static Variant? CreateView((Type Declared, Type Runtime) types)
    {
        if (!types.Declared.IsInterface || Defaults.GetValueOrDefault(DefinitionOf(types.Declared)) != typeof(List<>))
        {
            return null;
        }

        var item = types.Declared.GenericTypeArguments[0];
        var isHashed =
            types.Runtime.DeclaringType == typeof(Dictionary<,>)
            || DefinitionOf(types.Runtime) == typeof(ConcurrentBag<>);
        var items = Activator.CreateInstance(typeof(ItemList<>).MakeGenericType(item), [isHashed]);
        return new(types.Runtime, null, ShapeFactory.Create(typeof(CollectionShape<,>), [types.Declared, item], items));
    }
}
