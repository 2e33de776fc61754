using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Collections.ObjectModel;
using System.Reflection;
using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>How each generic collection of the framework is taken apart and put together. Public methods are found by reflection.</summary>
internal sealed class CollectionCatalogue(ShapeSet shapes)
{
    public Shape<List<T>> List<T>() => Sequence<List<T>, T>((list, items) => list.AddRange(items));

    public Shape<LinkedList<T>> LinkedList<T>() => Sequence<LinkedList<T>, T>(AddAll);

    public Shape<ObservableCollection<T>> ObservableCollection<T>() => Presenting<ObservableCollection<T>, T>();

    public Shape<Collection<T>> Collection<T>() => Presenting<Collection<T>, T>();

    public Shape<Queue<T>> Queue<T>() => Sequence<Queue<T>, T>((queue, items) => items.ForEach(queue.Enqueue));

    public Shape<ConcurrentQueue<T>> ConcurrentQueue<T>() =>
        Sequence<ConcurrentQueue<T>, T>((queue, items) => items.ForEach(queue.Enqueue));

    public Shape<Stack<T>> Stack<T>() => Sequence<Stack<T>, T>((stack, items) => Reversed(items).ForEach(stack.Push));

    public Shape<ConcurrentStack<T>> ConcurrentStack<T>() =>
        Sequence<ConcurrentStack<T>, T>((stack, items) => Reversed(items).ForEach(stack.Push));

    public Shape<HashSet<T>> HashSet<T>() =>
        Set<HashSet<T>, T>(Equality<HashSet<T>, T>(set => set.Comparer), isUnordered: true);

    public Shape<SortedSet<T>> SortedSet<T>() =>
        Set<SortedSet<T>, T>(Order<SortedSet<T>, T>(set => set.Comparer), MayDependOnCulture<T>());

    public Shape<Dictionary<TKey, TValue>> Dictionary<TKey, TValue>()
        where TKey : notnull =>
        Map<Dictionary<TKey, TValue>, TKey, TValue>(
            Equality<Dictionary<TKey, TValue>, TKey>(map => map.Comparer),
            isUnordered: true
        );

    public Shape<ConcurrentDictionary<TKey, TValue>> ConcurrentDictionary<TKey, TValue>()
        where TKey : notnull =>
        Map<ConcurrentDictionary<TKey, TValue>, TKey, TValue>(
            Equality<ConcurrentDictionary<TKey, TValue>, TKey>(map => map.Comparer),
            isUnordered: true
        );

    public Shape<OrderedDictionary<TKey, TValue>> OrderedDictionary<TKey, TValue>()
        where TKey : notnull =>
        Map<OrderedDictionary<TKey, TValue>, TKey, TValue>(
            Equality<OrderedDictionary<TKey, TValue>, TKey>(map => map.Comparer),
            isUnordered: false
        );

    public Shape<SortedDictionary<TKey, TValue>> SortedDictionary<TKey, TValue>()
        where TKey : notnull =>
        Map<SortedDictionary<TKey, TValue>, TKey, TValue>(
            Order<SortedDictionary<TKey, TValue>, TKey>(map => map.Comparer),
            MayDependOnCulture<TKey>()
        );

    public Shape<SortedList<TKey, TValue>> SortedList<TKey, TValue>()
        where TKey : notnull =>
        Map<SortedList<TKey, TValue>, TKey, TValue>(
            Order<SortedList<TKey, TValue>, TKey>(map => map.Comparer),
            MayDependOnCulture<TKey>()
        );

    public Shape<PriorityQueue<T, TPriority>> PriorityQueue<T, TPriority>() =>
        new CollectionShape<PriorityQueue<T, TPriority>, (T, TPriority)>(new(shapes, isUnordered: false))
        {
            Comparers = [Order<PriorityQueue<T, TPriority>, TPriority>(queue => queue.Comparer)],
            Items = (queue, writer) => CanonicalHeap(queue, isLive: writer.Usage == Usage.State),
            Fill = (queue, items) => items.ForEach(item => queue.Enqueue(item.Item1, item.Item2)),
        };

    public Shape<ImmutableArray<T>> ImmutableArray<T>() =>
        new CollectionShape<ImmutableArray<T>, T>(new(shapes, isUnordered: false))
        {
            Items = (array, _) => array.IsDefault ? null : array.AsEnumerable(),
            Build = (items, _) => [.. items],
        };

    public Shape<ImmutableList<T>> ImmutableList<T>() => Immutable<ImmutableList<T>, T>(items => [.. items]);

    public Shape<ImmutableQueue<T>> ImmutableQueue<T>() => Immutable<ImmutableQueue<T>, T>(items => [.. items]);

    public Shape<ImmutableStack<T>> ImmutableStack<T>() =>
        Immutable<ImmutableStack<T>, T>(items => [.. Reversed(items)]);

    public Shape<Memory<T>> Memory<T>() =>
        new CollectionShape<Memory<T>, T>(new(shapes, isUnordered: false))
        {
            Items = (memory, _) => memory.ToArray(),
            Build = (items, _) => items.ToArray(),
            OwnAudit = Audits.Memory<T>(),
        };

    public Shape<ReadOnlyMemory<T>> ReadOnlyMemory<T>() =>
        new CollectionShape<ReadOnlyMemory<T>, T>(new(shapes, isUnordered: false))
        {
            Items = (memory, _) => memory.ToArray(),
            Build = (items, _) => items.ToArray(),
            OwnAudit = Audits.ReadOnlyMemory<T>(),
        };

    public Shape<ImmutableHashSet<T>> ImmutableHashSet<T>() =>
        new CollectionShape<ImmutableHashSet<T>, T>(new(shapes, isUnordered: true))
        {
            Comparers = [Equality<ImmutableHashSet<T>, T>(set => set.KeyComparer)],
            Build = (items, by) => items.ToImmutableHashSet((IEqualityComparer<T>?)by[0]),
        };

    public Shape<ImmutableSortedSet<T>> ImmutableSortedSet<T>() =>
        new CollectionShape<ImmutableSortedSet<T>, T>(new(shapes, MayDependOnCulture<T>()))
        {
            Comparers = [Order<ImmutableSortedSet<T>, T>(set => set.KeyComparer)],
            Build = (items, by) => items.ToImmutableSortedSet((IComparer<T>?)by[0]),
        };

    public Shape<FrozenSet<T>> FrozenSet<T>() =>
        new CollectionShape<FrozenSet<T>, T>(new(shapes, isUnordered: true))
        {
            Comparers = [Equality<FrozenSet<T>, T>(set => set.Comparer)],
            Build = (items, by) => items.ToFrozenSet((IEqualityComparer<T>?)by[0]),
        };

    public Shape<ImmutableDictionary<TKey, TValue>> ImmutableDictionary<TKey, TValue>()
        where TKey : notnull =>
        new CollectionShape<ImmutableDictionary<TKey, TValue>, KeyValuePair<TKey, TValue>>(
            new EntryList<TKey, TValue>(shapes, isUnordered: true)
        )
        {
            Comparers =
            [
                Equality<ImmutableDictionary<TKey, TValue>, TKey>(map => map.KeyComparer),
                Equality<ImmutableDictionary<TKey, TValue>, TValue>(map => map.ValueComparer, "$valueComparer"),
            ],
            Build = (items, by) =>
                items.ToImmutableDictionary((IEqualityComparer<TKey>?)by[0], (IEqualityComparer<TValue>?)by[1]),
        };

    public Shape<ImmutableSortedDictionary<TKey, TValue>> ImmutableSortedDictionary<TKey, TValue>()
        where TKey : notnull =>
        new CollectionShape<ImmutableSortedDictionary<TKey, TValue>, KeyValuePair<TKey, TValue>>(
            new EntryList<TKey, TValue>(shapes, MayDependOnCulture<TKey>())
        )
        {
            Comparers =
            [
                Order<ImmutableSortedDictionary<TKey, TValue>, TKey>(map => map.KeyComparer),
                Equality<ImmutableSortedDictionary<TKey, TValue>, TValue>(map => map.ValueComparer, "$valueComparer"),
            ],
            Build = (items, by) =>
                items.ToImmutableSortedDictionary((IComparer<TKey>?)by[0], (IEqualityComparer<TValue>?)by[1]),
        };

    public Shape<FrozenDictionary<TKey, TValue>> FrozenDictionary<TKey, TValue>()
        where TKey : notnull =>
        new CollectionShape<FrozenDictionary<TKey, TValue>, KeyValuePair<TKey, TValue>>(
            new EntryList<TKey, TValue>(shapes, isUnordered: true)
        )
        {
            Comparers = [Equality<FrozenDictionary<TKey, TValue>, TKey>(map => map.Comparer)],
            Build = (items, by) => items.ToFrozenDictionary((IEqualityComparer<TKey>?)by[0]),
        };

    public Shape<ReadOnlyCollection<T>> ReadOnlyCollection<T>() =>
        new WrapperShape<ReadOnlyCollection<T>, IList<T>>(
            shapes,
            "Items",
            list => new(list),
            shapes.OfInstance(typeof(List<T>))
        );

    public Shape<ReadOnlySet<T>> ReadOnlySet<T>() =>
        new WrapperShape<ReadOnlySet<T>, ISet<T>>(
            shapes,
            "Set",
            set => new(set),
            shapes.OfInstance(typeof(HashSet<T>))
        );

    public Shape<ReadOnlyDictionary<TKey, TValue>> ReadOnlyDictionary<TKey, TValue>()
        where TKey : notnull =>
        new WrapperShape<ReadOnlyDictionary<TKey, TValue>, IDictionary<TKey, TValue>>(
            shapes,
            "Dictionary",
            map => new(map),
            shapes.OfInstance(typeof(Dictionary<TKey, TValue>))
        );

    private CollectionShape<TCollection, T> Sequence<TCollection, T>(Action<TCollection, List<T>> fill) =>
        new(new(shapes, isUnordered: false)) { Fill = fill };

    // Format 4 fills the inner list, because Add calls methods that a subclass overrides.
    private CollectionShape<TCollection, T> Presenting<TCollection, T>()
        where TCollection : Collection<T>
    {
        var inner = typeof(Collection<T>).GetProperty("Items", BindingFlags.Instance | BindingFlags.NonPublic)!;
        return new(new(shapes, isUnordered: false))
        {
            Fill = (collection, items) =>
                AddAll(shapes.IsVerifying ? (IList<T>)inner.GetValue(collection)! : collection, items),
            OwnAudit = Audits.Presenting(typeof(TCollection)),
        };
    }

    private CollectionShape<TCollection, T> Immutable<TCollection, T>(Func<List<T>, TCollection> build) =>
        new(new(shapes, isUnordered: false)) { Build = (items, _) => build(items) };

    private CollectionShape<TSet, T> Set<TSet, T>(ComparerSlot<TSet> comparer, bool isUnordered)
        where TSet : ICollection<T> =>
        new(new(shapes, isUnordered)) { Comparers = [comparer], Fill = (set, items) => AddAll(set, items) };

    private CollectionShape<TMap, KeyValuePair<TKey, TValue>> Map<TMap, TKey, TValue>(
        ComparerSlot<TMap> comparer,
        bool isUnordered
    )
        where TMap : ICollection<KeyValuePair<TKey, TValue>>
        where TKey : notnull =>
        new(new EntryList<TKey, TValue>(shapes, isUnordered))
        {
            Comparers = [comparer],
            Fill = (map, items) => AddAll(map, items),
        };

    private ComparerSlot<TCollection> Equality<TCollection, T>(
        Func<TCollection, object> get,
        string name = "$comparer"
    ) => new(shapes, name, typeof(IEqualityComparer<T>), EqualityComparer<T>.Default, get);

    private ComparerSlot<TCollection> Order<TCollection, T>(Func<TCollection, object> get) =>
        new(shapes, "$comparer", typeof(IComparer<T>), Comparer<T>.Default, get);

    private static bool MayDependOnCulture<T>() => !(typeof(T).IsValueType && Scalars.Contains(typeof(T)));

    private static void AddAll<T>(ICollection<T> collection, List<T> items)
    {
        items.ForEach(collection.Add);
        if (collection.Count != items.Count)
        {
            throw new JsonException("a set has two equal items");
        }
    }

    private static List<T> Reversed<T>(List<T> items)
    {
        items.Reverse();
        return items;
    }

    // The heap's layout decides the order of equal priorities, so it is kept if there are any. Otherwise the heap is sorted,
    // the live one too, so that it breaks later ties as its copy will. Enqueueing a heap in its own order moves nothing.
    private static (T, TPriority)[] CanonicalHeap<T, TPriority>(PriorityQueue<T, TPriority> queue, bool isLive)
    {
        var heap = queue.UnorderedItems.ToArray();
        var sorted = heap.OrderBy(item => item.Priority, queue.Comparer).ToArray();
        if (
            sorted
                .Zip(sorted.Skip(1))
                .Any(pair => queue.Comparer.Compare(pair.First.Priority, pair.Second.Priority) == 0)
        )
        {
            return heap;
        }

        if (isLive)
        {
            queue.Clear();
            Array.ForEach(sorted, item => queue.Enqueue(item.Element, item.Priority));
        }

        return sorted;
    }
}
