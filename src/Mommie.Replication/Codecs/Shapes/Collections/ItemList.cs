using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The items of a collection, as a JSON array.</summary>
/// <param name="shapes">Those of its format.</param>
/// <param name="isUnordered">Whether their order depends on history, hash codes or the culture, so that they are sorted.</param>
internal class ItemList<T>(ShapeSet shapes, bool isUnordered)
{
    private bool? isTotal;
    private bool? isWhole;

    public ShapeSet Shapes => shapes;

    public virtual IEnumerable<Shape> Parts => [Item];

    public bool IsTotal => isTotal ??= Parts.All(part => part.IsTotal);

    /// <summary>Whether the items can have no cycle, so that all of their bytes may order them.</summary>
    protected bool IsWhole => isWhole ??= shapes.IsVerifying && Parts.All(part => part.IsImmutable);

    private Shape<T> Item => field ??= shapes.Of<T>();

    public void Write(ValueWriter writer, IEnumerable<T> items, bool keepsOrder = false)
    {
        if (!isUnordered || keepsOrder || writer.IsChecking)
        {
            WriteInOrder(writer, items);
        }
        else if (writer.IsSortKey && Parts.Any(part => part.MayHaveCycle))
        {
            // Sorting these items might need the key that is being written.
            writer.Json.WriteNumberValue(items.Count());
        }
        else
        {
            WriteInOrder(
                writer,
                IsWhole && Parts.Any(part => part.MayHaveCycle) ? SortedOnce(writer, items) : Sorted(writer, items)
            );
        }
    }

    /// <summary>The hash code of an item, or of an entry's key.</summary>
    public virtual int HashOf(T item, object? comparer) =>
        item is null ? 0 : (comparer as IEqualityComparer<T>)?.GetHashCode(item) ?? item.GetHashCode();

    /// <summary>Whether a comparer puts each of two items, or of two entries' keys, on the same side of the other.</summary>
    public virtual bool AreTied(T one, T other, object comparer) => AreTiedBy((IComparer<T>)comparer, one, other);

    public virtual List<T> Read(ref Utf8JsonReader json, ValueReader reader)
    {
        ValueReader.Expect(in json, JsonTokenType.StartArray);
        var items = new List<T>();
        while (json.Read() && json.TokenType != JsonTokenType.EndArray)
        {
            items.Add(ReadItem(ref json, reader));
        }

        return items;
    }

    protected static bool AreTiedBy<TKey>(IComparer<TKey> comparer, TKey one, TKey other) =>
        Math.Sign(comparer.Compare(one, other)) != -Math.Sign(comparer.Compare(other, one));

    protected virtual void WriteInOrder(ValueWriter writer, IEnumerable<T> items)
    {
        writer.Json.WriteStartArray();
        foreach (var item in items)
        {
            WriteItem(writer, item);
        }

        writer.Json.WriteEndArray();
    }

    protected virtual void WriteItem(ValueWriter writer, T item) => Item.Write(writer, item);

    protected virtual T ReadItem(ref Utf8JsonReader json, ValueReader reader) => Item.Read(ref json, reader);

    protected virtual void Sort(ValueWriter writer, T[] items)
    {
        if (items is string[] strings)
        {
            Array.Sort(strings, StringComparer.Ordinal);
        }
        else
        {
            writer.Sort(items, WriteItem, item => typeof(T).IsValueType ? null : item, IsWhole);
        }
    }

    private T[] SortedOnce(ValueWriter writer, IEnumerable<T> items) =>
        writer.SortedOnce(items, all => Sorted(writer, all));

    private T[] Sorted(ValueWriter writer, IEnumerable<T> items)
    {
        var sorted = items.ToArray();
        Sort(writer, sorted);
        return sorted;
    }
}

/// <summary>The entries of a dictionary: a JSON object if the keys can be its property names, or else an array of pairs.</summary>
internal sealed class EntryList<TKey, TValue>(ShapeSet shapes, bool isUnordered)
    : ItemList<KeyValuePair<TKey, TValue>>(shapes, isUnordered)
    where TKey : notnull
{
    private static readonly JsonSerializerOptions Options = LegacyJson.Portable.Options;

    private static readonly JsonConverter<TKey>? Names =
        Type.GetTypeCode(typeof(TKey)) is (>= TypeCode.SByte and <= TypeCode.UInt64) or TypeCode.String
            && !typeof(TKey).IsEnum
        || typeof(TKey) == typeof(Guid)
            ? (JsonConverter<TKey>)Options.GetConverter(typeof(TKey))
            : null;

    private bool? isOrderedByKeys;

    public override IEnumerable<Shape> Parts => [Key, Value];

    private Shape<TKey> Key => field ??= Shapes.Of<TKey>();

    private Shape<TValue> Value => field ??= Shapes.Of<TValue>();

    // Keys that are compared by their contents have different encodings.
    private bool IsOrderedByKeys =>
        isOrderedByKeys ??=
            Names is not null || (Shapes.IsVerifying && !Key.Reaches(part => part.IsMutable || !part.ComparesParts));

    public override int HashOf(KeyValuePair<TKey, TValue> item, object? comparer) =>
        item.Key is null ? 0 : (comparer as IEqualityComparer<TKey>)?.GetHashCode(item.Key) ?? item.Key.GetHashCode();

    public override bool AreTied(KeyValuePair<TKey, TValue> one, KeyValuePair<TKey, TValue> other, object comparer) =>
        AreTiedBy((IComparer<TKey>)comparer, one.Key, other.Key);

    public override List<KeyValuePair<TKey, TValue>> Read(ref Utf8JsonReader json, ValueReader reader)
    {
        if (Names is null || json.TokenType != JsonTokenType.StartObject)
        {
            return base.Read(ref json, reader);
        }

        var entries = new List<KeyValuePair<TKey, TValue>>();
        while (json.Read() && json.TokenType != JsonTokenType.EndObject)
        {
            var key = Names.ReadAsPropertyName(ref json, typeof(TKey), Options);
            json.Read();
            entries.Add(new(key, Value.Read(ref json, reader)));
        }

        return entries;
    }

    protected override void WriteInOrder(ValueWriter writer, IEnumerable<KeyValuePair<TKey, TValue>> items)
    {
        var values = Value;
        if (writer.IsChecking && Names is not null)
        {
            foreach (var (_, value) in items)
            {
                values.Write(writer, value);
            }
        }
        else if (
            Names is not null
            && (typeof(TKey) != typeof(string) || items.All(entry => IsName(entry.Key as string)))
        )
        {
            writer.Json.WriteStartObject();
            foreach (var (key, value) in items)
            {
                Names.WriteAsPropertyName(writer.Json, key, Options);
                values.Write(writer, value);
            }

            writer.Json.WriteEndObject();
        }
        else
        {
            base.WriteInOrder(writer, items);
        }
    }

    protected override void WriteItem(ValueWriter writer, KeyValuePair<TKey, TValue> item)
    {
        writer.Json.WriteStartArray();
        Key.Write(writer, item.Key);
        Value.Write(writer, item.Value);
        writer.Json.WriteEndArray();
    }

    protected override KeyValuePair<TKey, TValue> ReadItem(ref Utf8JsonReader json, ValueReader reader)
    {
        ValueReader.Expect(in json, JsonTokenType.StartArray);
        json.Read();
        var key = Key.Read(ref json, reader);
        json.Read();
        var value = Value.Read(ref json, reader);
        json.Read();
        ValueReader.Expect(in json, JsonTokenType.EndArray);
        return new(key, value);
    }

    protected override void Sort(ValueWriter writer, KeyValuePair<TKey, TValue>[] items)
    {
        if (typeof(TKey) == typeof(string))
        {
            Array.Sort(Array.ConvertAll(items, entry => entry.Key as string), items, StringComparer.Ordinal);
        }
        else if (IsOrderedByKeys)
        {
            writer.Sort(items, (keys, entry) => Key.Write(keys, entry.Key), _ => null, Shapes.IsVerifying);
        }
        else
        {
            // Keys that are compared by reference may have equal encodings.
            writer.Sort(items, WriteItem, entry => typeof(TKey).IsValueType ? null : entry.Key, IsWhole);
        }
    }

    // The codec's own properties begin with $.
    private static bool IsName(string? key) => key is not null && !key.StartsWith('$') && Scalars.IsUnicode(key);
}
