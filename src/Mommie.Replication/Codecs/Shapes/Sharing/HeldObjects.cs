using System.Collections;
using System.Reflection;
using System.Security.Cryptography;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>An object that a readonly field outside the document holds.</summary>
/// <param name="Value">The object.</param>
/// <param name="Name">The field, and after <c>#</c> the object's rank among those that the field reaches.</param>
/// <param name="Digest">Of all that the field reached before any command.</param>
/// <param name="IsDirect">Whether it is the field's own value.</param>
internal sealed record HeldObject(object Value, string Name, string Digest, bool IsDirect);

/// <summary>
/// The objects that readonly fields outside a document reach, such as a default in a static field. A later command may add the same
/// object again, so a restored replica must hold that object, and not a copy. Its contents are stored all the same.
/// </summary>
internal sealed class HeldObjects
{
    private const int DigestBytes = 6;

    private readonly Dictionary<object, HeldObject> byValue = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<string, HeldObject> byName = [];

    /// <summary>An object that several fields reach is written under the first name, a direct one if it has any.</summary>
    public HeldObjects(IEnumerable<HeldObject> all)
    {
        foreach (var held in all.OrderBy(one => !one.IsDirect).ThenBy(one => one.Name, StringComparer.Ordinal))
        {
            // Two assemblies or files may have classes of one name. The later one's object is then copied.
            if (byName.TryAdd(held.Name, held))
            {
                byValue.TryAdd(held.Value, held);
            }
        }
    }

    public IEnumerable<HeldObject> All => byName.Values;

    public bool IsEmpty => byValue.Count == 0;

    /// <summary>The objects with an identity that a field reaches; none if its value cannot be read or stored.</summary>
    public static IEnumerable<HeldObject> In(ShapeSet shapes, string name, FieldInfo field, object? owner)
    {
        try
        {
            if (field.GetValue(owner) is not { } value)
            {
                return [];
            }

            var (bytes, objects) = ValueWriter.Survey(shapes, shapes.OfVariable(field.FieldType), value);
            var digest = Convert.ToHexStringLower(SHA256.HashData(bytes), 0, DigestBytes);
            return objects.Select(
                (one, rank) =>
                    ReferenceEquals(one, value)
                        ? new HeldObject(one, name, digest, true)
                        : new(one, $"{name}#{rank}", digest, false)
            );
        }
        catch (Exception e) when (e is not (OutOfMemoryException or Nesting.NoStackException))
        {
            return [];
        }
    }

    public static bool HaveEqualContents(ShapeSet shapes, object one, object other)
    {
        try
        {
            var shape = shapes.OfInstance(one.GetType());
            return one.GetType() == other.GetType()
                && ValueWriter
                    .Survey(shapes, shape, one)
                    .Bytes.AsSpan()
                    .SequenceEqual(ValueWriter.Survey(shapes, shape, other).Bytes);
        }
        catch (UnsupportedValueException)
        {
            return false;
        }
    }

    /// <summary>Repeats the changes that commands have made to a held object. One that is unchanged is not touched, since other threads may read it.</summary>
    public static void Restore(ShapeSet shapes, object held, object stored)
    {
        var type = held.GetType();
        if (HaveEqualContents(shapes, held, stored))
        {
            return;
        }

        if (held is Array array)
        {
            Array.Copy((Array)stored, array, array.Length);
        }
        else if (shapes.Collections.Find(type) is IBaseClassShape collection && type.Name == typeof(LinkedList<>).Name)
        {
            // Its nodes name their list.
            collection.Refill(held, (IEnumerable)stored);
        }
        else
        {
            foreach (var field in StoredMember.AllFieldsOf(type))
            {
                field.SetValue(held, field.GetValue(stored));
            }
        }
    }

    public HeldObject? Find(object value) => byValue.Count == 0 ? null : byValue.GetValueOrDefault(value);

    public HeldObject? Named(string name) => byName.GetValueOrDefault(name);

    /// <summary>Null if this build has no such field, or starts it with other contents, which stored ones must not replace.</summary>
    public object? Find(string name, string digest) =>
        Named(name) is { } held && held.Digest == digest ? held.Value : null;
}
