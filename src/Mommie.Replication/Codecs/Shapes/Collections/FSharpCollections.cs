using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>F#'s list, set and map, stored by their contents: the names of their fields change with each release of FSharp.Core.</summary>
internal static class FSharpCollections
{
    private const string Namespace = "Microsoft.FSharp.Collections";

    /// <summary>Whether a type is one of them, or a node or comparer inside one.</summary>
    public static bool IsPart(Type type) => type.Assembly.GetName().Name == "FSharp.Core";

    /// <summary>Null if the type is none of the three.</summary>
    public static Shape? Find(ShapeSet shapes, Type type) =>
        (type.Namespace == Namespace ? type.Name : null) switch
        {
            "FSharpList`1" => Make(nameof(List), shapes, type),
            "FSharpSet`1" => Make(nameof(Set), shapes, type),
            "FSharpMap`2" => Make(nameof(Map), shapes, type),
            _ => null,
        };

    private static Shape Make(string method, ShapeSet shapes, Type type) =>
        (Shape)
            typeof(FSharpCollections)
                .GetMethod(method, BindingFlags.Static | BindingFlags.NonPublic)!
                .MakeGenericMethod([type, .. type.GenericTypeArguments])
                .Invoke(null, [shapes])!;

    private static CollectionShape<TList, T> List<TList, T>(ShapeSet shapes)
    {
        var ofSeq = typeof(TList)
            .Assembly.GetType($"{Namespace}.ListModule")!
            .GetMethod("OfSeq")!
            .MakeGenericMethod(typeof(T));
        var build = ofSeq.CreateDelegate<Func<IEnumerable<T>, TList>>();
        return new(new(shapes, isUnordered: false)) { Build = (items, _) => build(items), IsStructural = true };
    }

    private static CollectionShape<TSet, T> Set<TSet, T>(ShapeSet shapes) =>
        new(new(shapes, isUnordered: false)) { Build = (items, _) => Construct<TSet, T>(items), IsStructural = true };

    private static CollectionShape<TMap, KeyValuePair<TKey, TValue>> Map<TMap, TKey, TValue>(ShapeSet shapes)
        where TKey : notnull =>
        new(new EntryList<TKey, TValue>(shapes, isUnordered: false))
        {
            Build = (entries, _) =>
                Construct<TMap, Tuple<TKey, TValue>>(entries.Select(entry => Tuple.Create(entry.Key, entry.Value))),
            IsStructural = true,
        };

    private static TCollection Construct<TCollection, T>(IEnumerable<T> items) =>
        (TCollection)
            typeof(TCollection)
                .GetConstructor([typeof(IEnumerable<T>)])!
                .Invoke(BindingFlags.DoNotWrapExceptions, null, [items], null);
}
