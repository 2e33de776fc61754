using System.Collections;
using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Options;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>An object that a readonly field outside the document holds.</summary>
/// <param name="Value">The object.</param>
/// <param name="Name">The field, and for an object inside its value also the digest, with a rank among equal ones.</param>
/// <param name="Digest">Of the object's contents before any command.</param>
/// <param name="IsDirect">Whether it is the field's own value.</param>
internal sealed record HeldObject(object Value, string Name, string Digest, bool IsDirect);

/// <summary>
/// The objects that readonly fields outside a document reach, such as a default in a static field. A later command may add the same
/// object again, so a restored replica must hold that object, and not a copy. Its contents are stored all the same.
/// </summary>
internal sealed class HeldObjects
{
    private const int DigestBytes = 6;

    // Digesting each object of a cyclic graph takes quadratic time.
    private const int MostSeparateDigests = 1_000;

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
            var (declared, value) = (field.FieldType, field.GetValue(owner));
            if (IsHolder(declared))
            {
                (declared, value) = (
                    declared.GenericTypeArguments[0],
                    value is null ? null : declared.GetProperty("Value")!.GetValue(value)
                );
            }

            if (value is null)
            {
                return [];
            }

            // An object's name must not depend on its neighbours, which may be settings of one replica.
            var (whole, objects) = ValueWriter.Survey(shapes, shapes.OfVariable(declared), value);
            var shared = objects.Count > MostSeparateDigests ? DigestOf(whole) : null;
            return
            [
                .. objects
                    .GroupBy(one =>
                        shared
                        ?? DigestOf(
                            ValueWriter.Survey(shapes, shapes.OfInstance(one.GetType()), one).Bytes,
                            one.GetType()
                        )
                    )
                    .SelectMany(alike =>
                        alike.Select(
                            (one, rank) =>
                                ReferenceEquals(one, value)
                                    ? new HeldObject(one, name, alike.Key, true)
                                    : new(one, $"{name}#{alike.Key}.{rank}", alike.Key, false)
                        )
                    ),
            ];
        }
        catch (Exception e) when (e is not (OutOfMemoryException or Nesting.NoStackException))
        {
            return [];
        }
    }

    /// <summary>Whether a type only stands for its <c>Value</c>.</summary>
    public static bool IsHolder(Type type) =>
        TypeNames.DefinitionOf(type) is var definition
        && (definition == typeof(Lazy<>) || definition == typeof(IOptions<>));

    /// <param name="shapes">Those of format 4.</param>
    /// <param name="one">An object.</param>
    /// <param name="other">Another.</param>
    /// <param name="sharesParts">Whether the objects inside them must also be the same ones.</param>
    public static bool HaveEqualContents(ShapeSet shapes, object one, object other, bool sharesParts = false)
    {
        try
        {
            var shape = shapes.OfInstance(one.GetType());
            return one.GetType() == other.GetType()
                && (ValueWriter.Survey(shapes, shape, one), ValueWriter.Survey(shapes, shape, other)) is var (a, b)
                && a.Bytes.AsSpan().SequenceEqual(b.Bytes)
                && (!sharesParts || a.Objects.SequenceEqual(b.Objects, ReferenceEqualityComparer.Instance));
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
        if (HaveEqualContents(shapes, held, stored, sharesParts: true))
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
            // The copy's delegates refer to the copy.
            foreach (
                var field in StoredMember
                    .AllFieldsOf(type)
                    .Where(field => !field.FieldType.IsAssignableTo(typeof(Delegate)))
            )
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

    private static string DigestOf(byte[] contents, Type? type = null) =>
        Convert.ToHexStringLower(
            SHA256.HashData([.. Encoding.UTF8.GetBytes(type is null ? "" : TypeNames.Stored(type)), .. contents]),
            0,
            DigestBytes
        );
}
