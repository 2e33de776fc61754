using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>How the values of one type are encoded. Shapes refer to each other lazily, since types may be recursive.</summary>
internal abstract class Shape
{
    // A generic type can refer to ever larger instances of itself.
    private const int MaxReachable = 2_000;

    private Facts? facts;

    /// <summary>The shapes of the values directly inside one of its own.</summary>
    public virtual IEnumerable<Shape> Parts => [];

    /// <summary>Whether writing may refuse a value or has to normalise it, regardless of its parts.</summary>
    public virtual bool NeedsVisit => false;

    /// <summary>Whether a program can tell a shared instance from two equal ones.</summary>
    public virtual bool HasIdentity => false;

    /// <summary>Whether every value can be written as it is.</summary>
    public bool IsTotal => (facts ??= Explore()).IsTotal;

    /// <summary>Whether a value can contain another of this shape.</summary>
    public bool IsRecursive => (facts ??= Explore()).IsRecursive;

    /// <summary>Whether a value can contain a cycle.</summary>
    public bool MayHaveCycle => (facts ??= Explore()).MayHaveCycle.Value;

    /// <summary>The shape of a variable of a type, which may also hold null or a subclass.</summary>
    public static Shape<T> Of<T>() => Cache<T>.Shape ??= (Shape<T>)ShapeFactory.OfVariable(typeof(T));

    public abstract void WriteObject(ValueWriter writer, object value);

    public abstract object? ReadObject(ref Utf8JsonReader json, ValueReader reader);

    private Facts Explore()
    {
        var reached = new HashSet<Shape>();
        var pending = new Queue<Shape>(Parts);
        while (reached.Count < MaxReachable && pending.TryDequeue(out var shape))
        {
            foreach (var part in reached.Add(shape) ? shape.Parts : [])
            {
                pending.Enqueue(part);
            }
        }

        var isEndless = reached.Count >= MaxReachable;
        return new(
            !isEndless && !NeedsVisit && !reached.Any(shape => shape.NeedsVisit),
            isEndless || reached.Contains(this),
            new(() => isEndless || reached.Any(shape => shape.IsRecursive))
        );
    }

    private sealed record Facts(bool IsTotal, bool IsRecursive, Lazy<bool> MayHaveCycle);

    private static class Cache<T>
    {
        public static Shape<T>? Shape { get; set; }
    }
}

/// <inheritdoc/>
internal abstract class Shape<T> : Shape
{
    public abstract void Write(ValueWriter writer, T value);

    /// <summary>Reads a value from its first token, which is the current one, to its last.</summary>
    public abstract T Read(ref Utf8JsonReader json, ValueReader reader);

    public sealed override void WriteObject(ValueWriter writer, object value) => Write(writer, (T)value);

    public sealed override object? ReadObject(ref Utf8JsonReader json, ValueReader reader) => Read(ref json, reader);
}

/// <summary>A shape that is written as a JSON object, to which a type discriminator can be prepended.</summary>
internal interface IMemberwiseShape
{
    void WriteMembers(ValueWriter writer, object value);

    /// <summary>Reads the remaining members, and the end of the object.</summary>
    object ReadMembers(ref Utf8JsonReader json, ValueReader reader);
}

/// <summary>A mutable collection, which an application's class may derive from.</summary>
internal interface IBaseClassShape
{
    /// <summary>Constructs and fills the base class's part of an uninitialised instance.</summary>
    void ReadInto(ref Utf8JsonReader json, ValueReader reader, object instance);
}
