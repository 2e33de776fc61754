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
internal sealed record HeldObject(object Value, string Name, string Digest, bool IsDirect)
{
    /// <summary>Null if the field belongs to another process.</summary>
    public FieldInfo? Field { get; init; }
}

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

    /// <param name="all">The objects. One that several fields reach is written under the first of its names.</param>
    /// <param name="lazies">The fields whose objects may not exist yet.</param>
    public HeldObjects(IEnumerable<HeldObject> all, params LazyField[] lazies)
    {
        Lazies = lazies;
        foreach (var held in all)
        {
            // Two assemblies or files may have classes of one name. The later one's object is then copied.
            if (byName.TryAdd(held.Name, held))
            {
                byValue.TryAdd(held.Value, held);
            }
        }
    }

    public IEnumerable<HeldObject> All => byName.Values;

    public LazyField[] Lazies { get; }

    public bool IsEmpty => byValue.Count == 0 && Lazies.Length == 0;

    /// <summary>The objects with an identity that a field reaches; none if its value cannot be read or stored.</summary>
    public static IEnumerable<HeldObject> In(ShapeSet shapes, string name, FieldInfo field, object? owner)
    {
        var (declared, value) = (field.FieldType, ValueOf(() => field.GetValue(owner)));
        var objects = IsHolder(declared)
            ? In(
                shapes,
                name,
                declared.GenericTypeArguments[0],
                value is null ? null : ValueOf(() => declared.GetProperty("Value")!.GetValue(value))
            )
            : In(shapes, name, declared, value);
        return objects.Select(held => held with { Field = field });
    }

    /// <summary>Null if the application's initialiser throws.</summary>
    public static object? ValueOf(Func<object?> read)
    {
        try
        {
            return read();
        }
        catch (Exception e) when (e is not (OutOfMemoryException or Nesting.NoStackException))
        {
            return null;
        }
    }

    /// <summary>The objects with an identity in a field's value; none if it cannot be stored.</summary>
    public static IEnumerable<HeldObject> In(ShapeSet shapes, string name, Type declared, object? value)
    {
        var entries =
            shapes.IsPortable && value is IDictionary map
                ? (List<HeldObject>?)ValueOf(() => InEntries(shapes, name, map))
                : null;
        return (entries ?? [])
            .Concat(ByContents(shapes, name, declared, value, isPart: false))
            .DistinctBy(held => held.Value, ReferenceEqualityComparer.Instance);
    }

    // A key tells equal values apart even if a build adds entries, and even if the dictionary itself cannot be stored.
    private static List<HeldObject> InEntries(ShapeSet shapes, string name, IDictionary map) =>
        [
            .. map
                .Keys.Cast<object>()
                .Select(key =>
                    (
                        Digest: key is Type type
                            ? DigestOf([], type)
                            : DigestOf(ValueWriter.Survey(shapes, shapes.OfVariable(key.GetType()), key).Bytes),
                        Value: map[key]
                    )
                )
                .GroupBy(entry => entry.Digest, entry => entry.Value)
                .OrderBy(values => values.Key, StringComparer.Ordinal)
                .SelectMany(values =>
                    values.ToList() is [{ } only]
                        ? ByContents(shapes, $"{name}#{values.Key}", only.GetType(), only, isPart: true)
                        : []
                ),
        ];

    private static List<HeldObject> ByContents(ShapeSet shapes, string name, Type declared, object? value, bool isPart)
    {
        try
        {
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
                            (byte[]?)ValueOf(() => ContentsOf(shapes.First, one)) ?? ContentsOf(shapes, one),
                            one.GetType()
                        )
                    )
                    .SelectMany(alike =>
                        alike.Select(
                            (one, rank) =>
                                !isPart && ReferenceEquals(one, value)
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
        foreach (var member in CodecContext.Current?.NextVersion is { } next ? MemberConversions.Of(type, next) : [])
        {
            member.Field!.SetValue(held, member.Field.GetValue(stored));
        }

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
            // The copy's delegates refer to the copy, and it knows nothing of another version's members.
            var absent = StoredMember
                .Of(type)
                .Where(member => !shapes.View.Has(member.Versions))
                .Select(member => member.Field)
                .ToList();
            foreach (
                var field in StoredMember
                    .AllFieldsOf(type)
                    .Where(field => !field.FieldType.IsAssignableTo(typeof(Delegate)) && !absent.Contains(field))
            )
            {
                field.SetValue(held, field.GetValue(stored));
            }
        }
    }

    public HeldObject? Find(object value)
    {
        var found = byValue.Count == 0 ? null : byValue.GetValueOrDefault(value);
        foreach (var lazy in Lazies)
        {
            found ??= lazy.Objects?.Find(value);
        }

        return found;
    }

    public HeldObject? Named(string name) =>
        byName.GetValueOrDefault(name)
        ?? Array.Find(Lazies, lazy => lazy.Name == name.Split('#')[0])?.Force()?.Named(name);

    /// <summary>Null if this build has no such field, or starts it with other contents, which stored ones must not replace.</summary>
    public object? Find(string name, string digest) =>
        Named(name) is { } held && held.Digest == digest ? held.Value : null;

    private static byte[] ContentsOf(ShapeSet shapes, object value) =>
        ValueWriter.Survey(shapes, shapes.OfInstance(value.GetType()), value).Bytes;

    private static string DigestOf(byte[] contents, Type? type = null) =>
        Convert.ToHexStringLower(
            SHA256.HashData([.. Encoding.UTF8.GetBytes(type is null ? "" : TypeNames.Stored(type)), .. contents]),
            0,
            DigestBytes
        );
}
