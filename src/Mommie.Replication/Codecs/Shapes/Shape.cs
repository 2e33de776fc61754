using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>How the values of one type are encoded. Shapes refer to each other lazily, since types may be recursive.</summary>
internal abstract class Shape
{
    // A generic type can refer to ever larger instances of itself.
    private const int MaxReachable = 2_000;

    private bool? isTotal;
    private bool? isRecursive;
    private bool? mayHaveCycle;
    private bool? isImmutable;
    private bool? reachesLaterMembers;

    public abstract Type Type { get; }

    /// <summary>The shapes of the values directly inside one of its own.</summary>
    public virtual IEnumerable<Shape> Parts => [];

    /// <summary>The parts that a declaration names, with their members, as opposed to those that an interface merely allows.</summary>
    public virtual IEnumerable<(Shape Shape, string? Member)> DeclaredParts =>
        Parts.Select(part => (part, (string?)null));

    /// <summary>If the application's converter writes it, its shape without that.</summary>
    public virtual Shape? Unconverted => null;

    /// <summary>Whether it may also have parts that are not listed.</summary>
    public virtual bool HasUnknownParts => false;

    /// <summary>Null if its values are plain, as far as their parts are. Always null before format 4.</summary>
    public virtual Audit? Audit => null;

    /// <summary>Whether writing may refuse a value or has to normalise it, regardless of its parts.</summary>
    public virtual bool NeedsVisit => Audit is not null;

    /// <summary>Whether a program can tell a shared instance from two equal ones.</summary>
    public virtual bool HasIdentity => false;

    /// <summary>Whether an instance can change, regardless of its parts.</summary>
    public virtual bool IsMutable => false;

    /// <summary>Whether <c>Equals</c> and <c>==</c> compare the parts of two instances.</summary>
    public virtual bool ComparesParts => true;

    /// <summary>Whether its type has a member that only a later application version stores, regardless of its parts.</summary>
    public virtual bool HasLaterMembers => false;

    /// <summary>The same for it or any part.</summary>
    public bool ReachesLaterMembers => reachesLaterMembers ??= Reaches(shape => shape.HasLaterMembers);

    /// <summary>Whether every value can be written as it is.</summary>
    public bool IsTotal => isTotal ??= !Reaches(shape => shape.NeedsVisit);

    /// <summary>Whether a value can contain another of this shape.</summary>
    public bool IsRecursive =>
        isRecursive ??= Explore(Parts) is var all && (HasUnknownParts || IsEndless(all) || all.Contains(this));

    /// <summary>Whether a value can contain a cycle.</summary>
    public bool MayHaveCycle => mayHaveCycle ??= Reaches(shape => shape.IsRecursive);

    /// <summary>Whether neither a value nor any of its parts can change.</summary>
    public bool IsImmutable => isImmutable ??= !Reaches(shape => shape.IsMutable);

    /// <summary>Itself and its parts at any depth.</summary>
    public HashSet<Shape> Reachable() => Explore([this]);

    /// <summary>Whether it or a part at any depth may meet a condition.</summary>
    public bool Reaches(Func<Shape, bool> condition) =>
        Reachable() is var all && (IsEndless(all) || all.Any(condition));

    /// <summary>Itself and its declared parts at any depth, each with the nearest member that holds it.</summary>
    public IEnumerable<(Shape Shape, string Member)> Declared(Func<Shape, bool> isEntered)
    {
        var seen = new HashSet<Shape>();
        var pending = new Queue<(Shape Shape, string Member)>([(this, TypeNames.Short(Type))]);
        while (seen.Count < MaxReachable && pending.TryDequeue(out var next))
        {
            yield return next;
            foreach (
                var (part, member) in seen.Add(next.Shape) && isEntered(next.Shape) ? next.Shape.DeclaredParts : []
            )
            {
                pending.Enqueue((part, member ?? next.Member));
            }
        }
    }

    public abstract void WriteObject(ValueWriter writer, object value);

    public abstract object? ReadObject(ref Utf8JsonReader json, ValueReader reader);

    private static bool IsEndless(HashSet<Shape> reached) =>
        reached.Count >= MaxReachable || reached.Any(shape => shape.HasUnknownParts);

    private static HashSet<Shape> Explore(IEnumerable<Shape> roots)
    {
        var reached = new HashSet<Shape>();
        var pending = new Queue<Shape>(roots);
        while (reached.Count < MaxReachable && pending.TryDequeue(out var shape))
        {
            foreach (var part in reached.Add(shape) ? shape.Parts : [])
            {
                pending.Enqueue(part);
            }
        }

        return reached;
    }
}

/// <inheritdoc/>
internal abstract class Shape<T> : Shape
{
    public sealed override Type Type => typeof(T);

    public abstract void Write(ValueWriter writer, T value);

    /// <summary>Reads a value from its first token, which is the current one, to its last.</summary>
    public abstract T Read(ref Utf8JsonReader json, ValueReader reader);

    public sealed override void WriteObject(ValueWriter writer, object value) => Write(writer, (T)value);

    public sealed override object? ReadObject(ref Utf8JsonReader json, ValueReader reader) => Read(ref json, reader);
}

/// <summary>A shape that is written as a JSON object, to which a type discriminator can be prepended.</summary>
internal interface IMemberwiseShape
{
    /// <summary>Whether nothing in an instance can change, so that the name of a static one describes it.</summary>
    bool IsConstant { get; }

    /// <summary>Its instances that format 5 stores by name.</summary>
    Constants Constants { get; }

    /// <summary>The stored members in order, with their stored names.</summary>
    IEnumerable<(string Name, StoredMember Member)> Members { get; }

    /// <inheritdoc cref="ObjectLayout{T}.BaseCollection"/>
    Shape? BaseCollection { get; }

    /// <inheritdoc cref="PortableStatics{T}.Names"/>
    IEnumerable<string> StaticNames { get; }

    /// <summary>Those of <see cref="StaticNames"/> that are written without contents.</summary>
    IEnumerable<string> ConstantNames { get; }

    /// <summary>Whether format 5 writes an instance as a constant, or with a hint.</summary>
    bool HasName(object value);

    bool HasMember(ReadOnlySpan<byte> name);

    /// <summary>Records its static instances as they are before any command.</summary>
    void SurveyStatics();

    /// <summary>Reports how a later format treats its static instances.</summary>
    /// <param name="inspector">Takes the findings.</param>
    /// <param name="isDeclared">Whether the application's documents are known to hold this type.</param>
    void InspectStatics(Inspector inspector, bool isDeclared);

    /// <summary>Reports the static instances that a new member would part from their stored copies.</summary>
    void InspectVersion(Inspector inspector, bool isKey);

    /// <summary>Reports how its format treats it in a command, if that differs from an earlier one.</summary>
    void InspectInput(Inspector inspector, string member);

    void WriteMembers(ValueWriter writer, object value);

    /// <summary>Reads the remaining members, and the end of the object.</summary>
    object ReadMembers(ref Utf8JsonReader json, ValueReader reader);
}

/// <summary>A mutable collection, which an application's class may derive from.</summary>
internal interface IBaseClassShape
{
    /// <summary>Constructs and fills the base class's part of an uninitialised instance.</summary>
    void ReadInto(ref Utf8JsonReader json, ValueReader reader, object instance);

    /// <summary>Replaces the items of an instance.</summary>
    void Refill(object instance, System.Collections.IEnumerable source);
}
