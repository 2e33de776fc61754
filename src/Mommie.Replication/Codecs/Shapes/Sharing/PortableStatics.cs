using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>What is written about a static object, before its contents or instead of them.</summary>
/// <param name="Name">Null for an ordinary object.</param>
/// <param name="IsHint">Whether the contents follow.</param>
internal readonly record struct StaticMark(string? Name, bool IsHint = false);

/// <summary>The static instances of one class in format 5. A constant travels by name, and any other immutable one with a hint.</summary>
/// <remarks>
/// A hint and contents always resolve to one object, which is written with that hint and those contents again. That object is the
/// process's static one if it matches, and otherwise an interned copy. So the bytes do not show whether a replica has the static object.
/// </remarks>
internal sealed class PortableStatics<T>
{
    private const int MaxShapes = 2_000;

    private static readonly ConditionalWeakTable<ShapeSet, PortableStatics<T>> BySet = [];

    // Shared by all versions, since a migration reads in one and writes in the next.
    private static ConditionalWeakTable<object, string>? copyHints;

    private readonly ShapeSet shapes;
    private readonly Shape<T> shape;
    private readonly PortableStatics<T> first;
    private readonly bool takesHints;
    private readonly bool mayBeEnumeration;
    private readonly WeakPool copies = new();
    private readonly ConcurrentDictionary<object, bool> areAcyclic = new(ReferenceEqualityComparer.Instance);
    private readonly ConcurrentDictionary<string, byte[]> staticContents = new();
    private readonly ConditionalWeakTable<StaticTable, ILookup<string?, string>> namesByHint = [];

    private PortableStatics(ShapeSet shapes)
    {
        var declared = shapes.OfInstance(typeof(T));
        (this.shapes, shape) = (shapes, (Shape<T>)(declared.Unconverted ?? declared));
        IsFrozenClass = IsFrozen(shape, []);
        first = shapes == shapes.First ? this : In(shapes.First);
        Constants = new(shapes, shape, (first.shape, first.IsFrozenClass), (name, table) => Agreed(name, table, null));
        takesHints = IsFrozenClass && shape.HasIdentity;
        mayBeEnumeration =
            first.takesHints
            || (
                !shape.IsMutable
                && shape.HasIdentity
                && ApplicationTypes.IsOwned(typeof(T))
                && !TypeTraits.HasPublicConstructor(typeof(T))
            );
    }

    public Constants Constants { get; }

    /// <summary>The class, field by field.</summary>
    public Shape<T> Shape => shape;

    /// <summary>Whether the declaration of the class lets nothing in it change.</summary>
    public bool IsFrozenClass { get; }

    /// <summary>The names that this version writes for its static instances.</summary>
    public IEnumerable<string> Names =>
        Constants.Names.Concat(
            from held in takesHints ? Statics.All : []
            where held.Field is not { } home || !shapes.View.IsBefore(StoredMember.OfStatic(home).Versions)
            where !Constants.Contains(held.Value)
            select held.Name
        );

    private HeldObjects Statics =>
        field ??= takesHints || mayBeEnumeration ? shapes.Statics.InstancesOf(typeof(T)) : new([]);

    private static string EntryPrefix => $"{TypeNames.Stored(typeof(T))} ";

    public static PortableStatics<T> In(ShapeSet shapes) => BySet.GetValue(shapes, set => new(set));

    /// <inheritdoc cref="IMemberwiseShape.SurveyStatics"/>
    public void Survey()
    {
        _ = Statics;
        Constants.Survey();
    }

    public bool HasName(object value) => Constants.Contains(value) || HintOf(value) is not null;

    public StaticMark MarkOf(object value, ValueWriter writer)
    {
        if (Constants.EarlyHint(value, writer.Coding.Shapes.View) is { } early)
        {
            return writer.Coding.IgnoresStatics ? default : new(early, IsHint: true);
        }

        if (Constants.NameOf(value, writer) is { } name)
        {
            return new(name);
        }

        if (
            writer.Usage == Usage.Key
            && takesHints
            && ApplicationTypes.IsOwned(typeof(T))
            && Statics.Find(value) is { IsDirect: true } key
            && !IsChosen(key)
        )
        {
            CodecContext.Caution(
                $"the static object {key.Name} is a key of a PagedDictionary and is stored by value, so an equal object maps to the same entry, and a later build that changes it no longer finds the entry: {Cautions.Decide}"
            );
        }

        if (
            !takesHints
            && !writer.Coding.IgnoresStatics
            && writer.Usage != Usage.State
            && CopiedName(value) is { } copied
        )
        {
            CodecContext.Caution(Cautions.Copied(copied));
        }

        // Keys are found by their bytes, so an equal object must have the same ones.
        if (writer.Coding.IgnoresStatics || writer.Usage == Usage.Key)
        {
            return default;
        }

        var hint = HintOf(value) ?? (writer.IsForAnyVersion ? first.HintOf(value) : null);
        if (hint is not null)
        {
            CodecContext.Current?.Observer?.WroteNameOf(Statics.Find(value));
        }

        return new(hint, IsHint: true);
    }

    /// <summary>The one object that a hint and the contents of a copy stand for.</summary>
    public T Resolve(string hint, T copy, ValueReader reader)
    {
        if (
            !takesHints
            || !reader.AffordsHint(0)
            || (ContentsOf(copy) is var contents && !reader.AffordsHint(contents.Length))
        )
        {
            return copy;
        }

        // A switch would store this process's values for the new members of an object that is declared to differ between processes.
        var isLocal =
            CodecContext.Current?.NextVersion is { } next
            && Statics.Named(hint)?.Field is { } holder
            && shapes.In(next).Statics.ChoiceFor(StoredMember.OfStatic(holder)) == false;
        if (
            !isLocal
            && Statics.Named(hint)?.Value is T own
            && own.GetType() == typeof(T)
            && HintOf(own) == hint
            && (
                staticContents.GetOrAdd(hint, _ => ContentsOf(own)).AsSpan().SequenceEqual(contents)
                // Outside a service the bytes may have format 4, which does not keep the class of a list.
                || (CodecContext.Current is null && HeldObjects.HaveEqualContents(shapes, own, copy!))
            )
        )
        {
            return own;
        }

        if (CodecContext.Current is not { IsForCall: true } && !hint.Contains('#') && !IsChosen(Statics.Named(hint)))
        {
            CodecContext.Caution(
                Statics.Named(hint) is null
                    ? $"a stored {TypeNames.Short(typeof(T))} comes from the static field {Cautions.Quote(hint)}, which this build lacks: if it was renamed, keep that name with [JsonPropertyName]"
                    : $"a stored {TypeNames.Short(typeof(T))} keeps the contents that {hint} had in another process or build, and is not == to that field here: {Cautions.Decide}"
            );
        }

        var key = Convert.ToBase64String(SHA256.HashData([.. contents, .. Encoding.UTF8.GetBytes(hint)]));
        var interned = (T)copies.GetOrAdd(key, () => NewCopy(hint, contents));
        GC.KeepAlive(copy);
        return interned;
    }

    /// <summary>The same for a hint of format 4, which only the service's table may resolve.</summary>
    public T ResolveAgreed(string hint, T copy, ValueReader reader) =>
        takesHints
        && Agreed(hint, reader.Coding.Table!, reader) is T agreed
        && HeldObjects.HaveEqualContents(shapes, agreed, copy!)
            ? agreed
            : copy;

    /// <summary>The object that the service's table has under a name; null if it has none of this class.</summary>
    public object? Agreed(string name, StaticTable table, ValueReader? reader)
    {
        if (
            table.Entries.GetValueOrDefault(name) is not { } entry
            || !entry.StartsWith(EntryPrefix, StringComparison.Ordinal)
        )
        {
            return null;
        }

        reader?.Expand<T>(entry.Length);
        return ValueReader.Read(
            shape,
            Encoding.UTF8.GetBytes(entry[EntryPrefix.Length..]),
            new(shapes, Usage.General) { Table = table }
        );
    }

    /// <summary>What format 4 calls the object with a hint. The two differ for the items of a dictionary, for example.</summary>
    public string AgreedName(string hint, StaticTable table) =>
        namesByHint.GetValue(table, NamesByHint)[hint] is var names && names.Contains(hint)
            ? hint
            : names.FirstOrDefault(hint);

    /// <summary>An object's entry for that table.</summary>
    /// <exception cref="UnsupportedValueException">Its contents cannot be stored.</exception>
    public string EntryOf(T value)
    {
        var coding = new Coding(shapes, Usage.Value) { Unnamed = Constants.Contains(value!) ? value : null };
        var apart = coding with { IgnoresStatics = true };
        var variable = shapes.Of<T>();
        if (ValueWriter.Write(variable, value, apart) is { Audited: not null } written)
        {
            Verification.Copy(variable, written, apart);
        }

        return EntryPrefix + Encoding.UTF8.GetString(ValueWriter.Write(shape, value, coding).Bytes);
    }

    /// <summary>Null unless an object is an immutable static one, or the copy of another process's.</summary>
    public string? HintOf(object value) =>
        !takesHints ? null
        : copyHints is not null && copyHints.TryGetValue(value, out var hint) ? hint
        : Statics.Find(value) is { } held && IsAcyclic(value) ? held.Name
        : null;

    /// <summary>Whether a static object can be written without references, as the contents after a hint are.</summary>
    public bool IsAcyclic(object value) =>
        !shape.MayHaveCycle || areAcyclic.GetOrAdd(value, one => Memento.IsShallow(one, Nesting.Shallow));

    private static ILookup<string?, string> NamesByHint(StaticTable table) =>
        table
            .Entries.Where(entry => entry.Value.StartsWith(EntryPrefix, StringComparison.Ordinal))
            .ToLookup(entry => HintIn(entry.Value), entry => entry.Key);

    private static string? HintIn(string entry)
    {
        var json = new Utf8JsonReader(Encoding.UTF8.GetBytes(entry[EntryPrefix.Length..]));
        return json.Read() && ValueReader.TryEnterProperty(ref json, "$like"u8) ? json.GetString() : null;
    }

    // Whether no code can change a value without a cast, so that readers may share one instance.
    private bool IsFrozen(Shape part, HashSet<Shape> seen) =>
        !seen.Add(part)
        || TypeTraits.IsCode(part.Type)
        || (
            seen.Count < MaxShapes
            && (
                part.Type.IsInterface
                && part.Type.Name.StartsWith("IReadOnly", StringComparison.Ordinal)
                && ApplicationTypes.IsFramework(part.Type)
                    ? part.Type.GenericTypeArguments.All(item => IsFrozen(shapes.OfVariable(item), seen))
                    : !part.IsMutable
                        && !TypeTraits.HasFinalizer(part.Type)
                        && part.Parts.All(inner => IsFrozen(inner, seen))
            )
        );

    private bool IsChosen(HeldObject? held) =>
        held is not null && shapes.Statics.ChoiceFor(StoredMember.OfStatic(held.Field!)) is not null;

    // The name of a static object that is likely to be compared by reference.
    private string? CopiedName(object value) =>
        Constants.UndecidedName(value)
        ?? (mayBeEnumeration && Statics.Find(value) is { IsDirect: true } held && !IsChosen(held) ? held.Name : null);

    private byte[] ContentsOf(T value) =>
        ValueWriter.Write(shape, value, new(shapes, Usage.Value) { Unnamed = value, IsHinted = true }).Bytes;

    // It is decoded afresh, because the rest of a document may hold references into the copy that was read.
    private object NewCopy(string hint, byte[] contents)
    {
        object copy = ValueReader.Read(shape, contents, new(shapes, Usage.Value))!;
        LazyInitializer.EnsureInitialized(ref copyHints).Add(copy, hint);
        ForeignLabels.AddParts(shapes, hint.Contains('#') ? hint[..hint.LastIndexOf('#')] : hint, copy);
        return copy;
    }
}
