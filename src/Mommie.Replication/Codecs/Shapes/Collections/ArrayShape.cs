using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>An array of one dimension.</summary>
internal sealed class ArrayShape<T> : Shape<T[]>
{
    private readonly ItemList<T> items = new(isUnordered: false);

    public override IEnumerable<Shape> Parts => items.Parts;

    public override bool HasIdentity => true;

    public override void Write(ValueWriter writer, T[] value)
    {
        writer.Enter();
        items.Write(writer, value);
        writer.Leave();
    }

    public override T[] Read(ref Utf8JsonReader json, ValueReader reader)
    {
        // An item may refer to the array, which must then exist already.
        var array = reader.HasReferences && IsRecursive ? new T[Count(json)] : null;
        if (array is not null)
        {
            reader.Register(reader.Start, array);
        }

        reader.Enter();
        var all = items.Read(ref json, reader);
        reader.Leave();
        all.CopyTo(array ??= new T[all.Count]);
        return array;
    }

    private static int Count(Utf8JsonReader ahead)
    {
        ValueReader.Expect(in ahead, JsonTokenType.StartArray);
        var count = 0;
        for (; ahead.Read() && ahead.TokenType != JsonTokenType.EndArray; count++)
        {
            ahead.Skip();
        }

        return count;
    }
}

/// <summary>An array of several dimensions: its lengths, and its items in row-major order.</summary>
internal sealed class MatrixShape<TArray, T> : Shape<TArray>
    where TArray : class
{
    public override IEnumerable<Shape> Parts => [Of<T>()];

    public override bool HasIdentity => true;

    public override void Write(ValueWriter writer, TArray value)
    {
        var array = (Array)(object)value;
        Of<(int[], T[])>()
            .Write(writer, ([.. Enumerable.Range(0, array.Rank).Select(array.GetLength)], [.. array.Cast<T>()]));
    }

    public override TArray Read(ref Utf8JsonReader json, ValueReader reader)
    {
        var (lengths, items) = Of<(int[], T[])>().Read(ref json, reader);
        if (lengths.Length != typeof(TArray).GetArrayRank() || lengths.Aggregate(1.0, (a, b) => a * b) != items.Length)
        {
            throw new JsonException("an array's lengths do not fit its items");
        }

        var array = Array.CreateInstance(typeof(T), lengths);
        var indexes = new int[lengths.Length];
        foreach (var item in items)
        {
            array.SetValue(item, indexes);
            for (var i = indexes.Length - 1; i >= 0 && ++indexes[i] == lengths[i]; i--)
            {
                indexes[i] = 0;
            }
        }

        return (TArray)(object)array;
    }
}
