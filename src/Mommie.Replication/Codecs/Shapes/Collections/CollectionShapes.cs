using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Finds the shapes of the framework's collections, and of the interfaces that they implement.</summary>
internal sealed class CollectionShapes(ShapeSet shapes)
{
    // Each method of the catalogue is declared to return the shape of one generic collection.
    private static readonly Dictionary<Type, MethodInfo> Catalogue = typeof(CollectionCatalogue)
        .GetMethods(BindingFlags.Instance | BindingFlags.Public | BindingFlags.DeclaredOnly)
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

    private static readonly ConcurrentDictionary<Type, bool> Lists = new();

    private readonly ConcurrentDictionary<Type, Shape?> found = new();
    private readonly ConcurrentDictionary<(Type Declared, Type Runtime), Variant?> views = new();

    /// <summary>The generic collections, and their interfaces.</summary>
    public static IEnumerable<Type> Definitions => Catalogue.Keys.Concat(Defaults.Keys);

    /// <summary>Whether an application's class that derives from this one can be stored.</summary>
    public static bool CanBeBase(Type type) =>
        ShapeSet.Format2.Collections.Find(type) is IBaseClassShape and Shape { HasIdentity: true };

    /// <summary>Whether a type is one of the compiler's read-only classes for collection expressions, or a copy of one.</summary>
    public static bool IsFixedList(Type type) =>
        type.Name.StartsWith("<>z__ReadOnly", StringComparison.Ordinal) || DefinitionOf(type) == typeof(FixedList<>);

    /// <summary>Null if the type is no known collection.</summary>
    public Shape? Find(Type type) => found.GetOrAdd(type, static (one, self) => self.Create(one), this);

    /// <summary>Whether a type has items by index, and so is more than a query or a view of keys.</summary>
    public static bool IsList(Type type) =>
        Lists.GetOrAdd(type, t =>
            t.GetInterfaces()
                .Append(t)
                .Any(i => DefinitionOf(i) == typeof(IList<>) || DefinitionOf(i) == typeof(IReadOnlyList<>))
        );

    /// <summary>The type that a variable holds unless a discriminator names another; null if it is no collection interface.</summary>
    public static Type? DefaultOf(Type declared) =>
        Defaults.GetValueOrDefault(DefinitionOf(declared))?.MakeGenericType(declared.GenericTypeArguments);

    /// <summary>The known collections that a variable of an interface or array type can hold, also through covariance.</summary>
    public IEnumerable<Type> Implementations(Type declared)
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
                ApplicationTypes
                    .Subtypes(open, shapes)
                    .Where(t => !t.ContainsGenericParameters)
                    .Select(t => new[] { t })
            );
        }

        return choices.SelectMany(Closed).Where(type => type != declared && declared.IsAssignableFrom(type));
    }

    /// <summary>Writes a sequence of an unknown class as the list that comes back; null if the variable cannot hold a list.</summary>
    public Variant? ViewOf(Type declared, Type runtime) =>
        views.GetOrAdd((declared, runtime), static (types, self) => self.CreateView(types), this);

    /// <summary>The shape of a collection expression in a state; null if the variable cannot hold one.</summary>
    public Shape? FixedListOf(Type declared) =>
        IsSequence(declared)
            ? (Shape)
                typeof(CollectionShapes)
                    .GetMethod(nameof(FixedList), BindingFlags.Instance | BindingFlags.NonPublic)!
                    .MakeGenericMethod(declared.GenericTypeArguments)
                    .Invoke(this, null)!
            : null;

    private static Type DefinitionOf(Type type) => TypeNames.DefinitionOf(type);

    private static bool IsSequence(Type declared) =>
        declared.IsInterface && Defaults.GetValueOrDefault(DefinitionOf(declared)) == typeof(List<>);

    private static IEnumerable<Type> Closed(Type[] arguments) =>
        Catalogue
            .Keys.Where(definition => definition.GetGenericArguments().Length == arguments.Length)
            .Select(definition => definition.MakeGenericType(arguments))
            .Concat(arguments is [var item] ? [item.MakeArrayType()] : []);

    private CollectionShape<IEnumerable<T>, T> FixedList<T>() =>
        new(new(shapes, isUnordered: false)) { Build = (items, _) => new FixedList<T>([.. items]) };

    private Shape? Create(Type type) =>
        type.IsSZArray ? ShapeSet.Create(typeof(ArrayShape<>), [type.GetElementType()!], shapes)
        : type.IsArray ? ShapeSet.Create(typeof(MatrixShape<,>), [type, type.GetElementType()!], shapes)
        : Catalogue.GetValueOrDefault(DefinitionOf(type)) is { } method
            ? (Shape?)method.MakeGenericMethod(type.GenericTypeArguments).Invoke(new CollectionCatalogue(shapes), null)
        : shapes.IsVerifying ? FSharpCollections.Find(shapes, type) ?? ProtobufMessages.FindMap(shapes, type)
        : null;

    private Variant? CreateView((Type Declared, Type Runtime) types)
    {
        if (!IsSequence(types.Declared))
        {
            return null;
        }

        var item = types.Declared.GenericTypeArguments[0];
        var isHashed =
            types.Runtime.DeclaringType == typeof(Dictionary<,>)
            || DefinitionOf(types.Runtime) == typeof(ConcurrentBag<>);
        var items = Activator.CreateInstance(typeof(ItemList<>).MakeGenericType(item), [shapes, isHashed]);
        return new(types.Runtime, null, ShapeSet.Create(typeof(CollectionShape<,>), [types.Declared, item], items))
        {
            Audit = shapes.IsVerifying ? Audits.ListView : null,
        };
    }
}
