using System.Collections;
using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>
/// What held objects contained before any command. An earlier snapshot may not have such an object yet, and the commands that are replayed
/// after it must find the object as it was then.
/// </summary>
internal sealed class InitialContents
{
    private readonly Coding coding;
    private readonly Dictionary<object, byte[]> documents = new(ReferenceEqualityComparer.Instance);

    public InitialContents(ShapeSet shapes, HeldObjects held)
    {
        coding = new(shapes, Usage.State) { Held = held, IgnoresStatics = shapes.IsPortable };
        foreach (var one in held.All.Where(one => !documents.ContainsKey(one.Value)))
        {
            try
            {
                documents[one.Value] = ValueWriter.Write(ShapeOf(one.Value), one.Value, coding).Bytes;
            }
            catch (UnsupportedValueException)
            {
                // No state can hold it either.
            }
        }
    }

    /// <summary>Takes back the changes to the held objects in a state that is about to be replaced. The state may be unstorable.</summary>
    public void Reset(object? state)
    {
        var (seen, found) = (new HashSet<object>(ReferenceEqualityComparer.Instance), new List<object>());
        var pending = new Stack<object?>(documents.Count == 0 ? [] : [state]);
        while (pending.TryPop(out var next))
        {
            if (next is not null && seen.Add(next))
            {
                found.AddRange(documents.ContainsKey(next) ? [next] : []);
                PartsOf(next).ToList().ForEach(pending.Push);
            }
        }

        found.ForEach(one => ValueReader.Read(ShapeOf(one), documents[one], coding));
        Array.ForEach(coding.Held!.Lazies, lazy => lazy.Initial?.Reset(state));
    }

    // Only data is followed: a delegate or a query may lead to the machine's own fields.
    private static IEnumerable<object?> PartsOf(object value)
    {
        var type = value.GetType();
        return value is Array array ? (Scalars.Contains(type.GetElementType()!) ? [] : array.Cast<object?>())
            : Scalars.Contains(type)
            || TypeTraits.IsOpaque(type)
            || value is Delegate or IEnumerator
            || (
                TypeTraits.IsForeign(type)
                && type.Namespace?.StartsWith("System.Collections", StringComparison.Ordinal) != true
                && !CollectionShapes.IsFixedList(type)
            )
                ? []
            : StoredMember
                .AllFieldsOf(type)
                .Where(field => !field.FieldType.IsPrimitive && !field.FieldType.IsPointer)
                .Select(field => field.GetValue(value));
    }

    private Untyped ShapeOf(object value) => new(coding.Shapes.OfVariable(value.GetType()));

    private sealed class Untyped(Shape shape) : Shape<object>
    {
        public override void Write(ValueWriter writer, object value) => shape.WriteObject(writer, value);

        public override object Read(ref Utf8JsonReader json, ValueReader reader) => shape.ReadObject(ref json, reader)!;
    }
}
