using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>An array of one dimension.</summary>
internal sealed class ArrayShape<T>(ShapeSet shapes) : Shape<T[]>
{
    private readonly ItemList<T> items = new(shapes, isUnordered: false);

    public override IEnumerable<Shape> Parts => items.Parts;

    public override bool HasIdentity => true;

    public override bool IsMutable => true;

    public override void Write(ValueWriter writer, T[] value)
    {
        writer.Enter();
        items.Write(writer, value);
        writer.Leave();
    }

    public override T[] Read(ref Utf8JsonReader json, ValueReader reader)
    {
        // An item may refer to the array, which must then exist already.
        var array =
            reader.HasReferences && (IsRecursive || (shapes.IsVerifying && !IsTotal)) ? new T[Count(json)] : null;
        if (array is not null)
        {
            reader.Register(reader.Start, array);
        }

        reader.Enter();
        var all = items.Read(ref json, reader);
        reader.Leave();

        // Records that hold the empty array are equal only if it is the same one.
        if (all.Count == 0 && shapes.IsVerifying)
        {
            return [];
        }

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
internal sealed class MatrixShape<TArray, T>(ShapeSet shapes) : Shape<TArray>
    where TArray : class
{
    public override IEnumerable<Shape> Parts => [shapes.Of<T>()];

    // It does not exist while its items are read, so none of them may refer to it.
    public override Audit? Audit => shapes.IsVerifying && IsRecursive ? Audits.Matrix : null;

    public override bool HasIdentity => true;

    public override bool IsMutable => true;

    public override void Write(ValueWriter writer, TArray value)
    {
        var array = (Array)(object)value;
        writer.Verify(value, Audit);
        shapes
            .Of<(int[], T[])>()
            .Write(writer, ([.. Enumerable.Range(0, array.Rank).Select(array.GetLength)], [.. array.Cast<T>()]));
    }

    public override TArray Read(ref Utf8JsonReader json, ValueReader reader)
    {
        var (lengths, items) = shapes.Of<(int[], T[])>().Read(ref json, reader);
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
