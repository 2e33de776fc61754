using System.Collections;
using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>
/// The stored fields and items of some objects at one moment, to detect a change and undo it in place. It covers the application's
/// classes and collections. A library's other fields may be caches, and are left out.
/// </summary>
internal sealed class Memento
{
    private static readonly ConcurrentDictionary<Type, (FieldInfo[] Fields, bool HasItems)> Layouts = new();

    private readonly List<Entry> entries = [];

    /// <param name="roots">The objects.</param>
    /// <param name="limit">How many objects to record, the nearest first.</param>
    /// <param name="excluded">An object that is neither recorded nor followed.</param>
    public Memento(IEnumerable<object?> roots, int limit = int.MaxValue, object? excluded = null)
    {
        var seen = new HashSet<object?>(ReferenceEqualityComparer.Instance) { null, excluded };
        var pending = new Queue<object?>(roots);
        while (entries.Count < limit && pending.TryDequeue(out var next))
        {
            if (seen.Add(next) && Entry.Of(next!) is { } entry)
            {
                entries.Add(entry);
                foreach (var part in entry.Parts.Take(limit))
                {
                    pending.Enqueue(part);
                }
            }
        }
    }

    public IEnumerable<object> Objects => entries.Select(entry => entry.Target);

    public bool IsIntact => entries.TrueForAll(entry => entry.IsIntact);

    /// <summary>Whether every path from an object ends within so many steps, so that it has no cycle.</summary>
    public static bool IsShallow(object root, int steps)
    {
        HashSet<object> level = new(ReferenceEqualityComparer.Instance) { root };
        for (; steps > 0 && level.Count > 0; steps--)
        {
            level = new(level.SelectMany(one => Entry.Of(one)?.Parts ?? []), ReferenceEqualityComparer.Instance);
        }

        return level.Count == 0;
    }

    /// <summary>Undoes the changes. An unchanged object is not touched, since other threads may read it.</summary>
    public void Revert()
    {
        // The items of a set must be as they were before it is filled again.
        foreach (var entry in Enumerable.Reverse(entries).Where(entry => !entry.IsIntact))
        {
            entry.Revert();
        }
    }

    private static (FieldInfo[] Fields, bool HasItems) LayoutOf(Type type)
    {
        var isData =
            (ApplicationTypes.IsOwned(type) || TypeTraits.IsStructural(type))
            && !type.IsEnum
            && !TypeTraits.IsOpaque(type);
        var members = isData ? StoredMember.Of(type) : [];
        var hasItems =
            type.IsArray
            || type == typeof(StringBuilder)
            || CollectionOf(type) is not null
            || CollectionShapes.IsFixedList(type)
            || (!isData && type.IsAssignableTo(typeof(ICollection)));
        return (
            [
                .. members
                    .Where(one =>
                        !one.IsIgnored
                        && !TypeTraits.IsCode(one.Type)
                        && (one.Type.IsPrimitive || !TypeTraits.IsOpaque(one.Type))
                    )
                    .Select(one => one.Field!),
            ],
            hasItems
        );
    }

    private static Shape? CollectionOf(Type type) => ShapeSet.Format2.Collections.Find(TypeTraits.FrameworkBase(type));

    private static Array ItemsOf(object value) =>
        value switch
        {
            Array array => (Array)array.Clone(),
            StringBuilder text => new[] { text.ToString() },

            // A default ImmutableArray cannot be enumerated.
            ValueType when value.Equals(RuntimeHelpers.GetUninitializedObject(value.GetType())) =>
                Array.Empty<object>(),
            _ => (
                value as IEnumerable
                ?? value.GetType().GetProperty(nameof(PriorityQueue<,>.UnorderedItems))?.GetValue(value) as IEnumerable
            )
                ?.Cast<object?>()
                .ToArray()
                ?? [],
        };

    private sealed class Entry(object target, FieldInfo[] fields, Array? items)
    {
        private readonly object?[] values = Array.ConvertAll(fields, one => one.GetValue(target));

        public object Target => target;

        public IEnumerable<object> Parts =>
            values
                .OfType<object>()
                .Concat(items is null || items.GetType().GetElementType()!.IsPrimitive ? [] : items.OfType<object>());

        public bool IsIntact => fields.Select(one => one.GetValue(target)).SequenceEqual(values) && HasItsItems;

        // A restore may fill a set or dictionary in another order.
        private bool HasItsItems =>
            items is null
            || (
                ItemsOf(target) is var now
                && now.Length == items.Length
                && (
                    now is byte[] bytes
                        ? bytes.AsSpan().SequenceEqual((byte[])items)
                        : now.Cast<object?>().SequenceEqual(items.Cast<object?>())
                            || (
                                target.GetType().GetProperty("Comparer") is not null
                                && target is not IList
                                && !now.Cast<object?>().Except(items.Cast<object?>()).Any()
                            )
                )
            );

        /// <summary>Null if the object has no parts.</summary>
        public static Entry? Of(object value) =>
            Layouts.GetOrAdd(value.GetType(), LayoutOf) is var (fields, hasItems) && (hasItems || fields.Length > 0)
                ? new(value, fields, hasItems ? ItemsOf(value) : null)
                : null;

        public void Revert()
        {
            if (!HasItsItems)
            {
                Refill(items!);
            }

            foreach (var (field, value) in fields.Zip(values))
            {
                field.SetValue(target, value);
            }
        }

        private void Refill(Array old)
        {
            switch (target)
            {
                case Array array:
                    Array.Copy(old, array, old.Length);
                    break;
                case StringBuilder text:
                    text.Clear().Append(old.GetValue(0));
                    break;
                case var _
                    when CollectionOf(target.GetType()) is IBaseClassShape collection and Shape { HasIdentity: true }:
                    collection.Refill(target, old);
                    break;
                case IList { IsReadOnly: false } list:
                    list.Clear();
                    Array.ForEach((object?[])old, item => list.Add(item));
                    break;
            }
        }
    }
}
