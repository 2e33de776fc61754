using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>One of a collection's comparers.</summary>
/// <param name="Shapes">Those of its format.</param>
/// <param name="Name">Its property in JSON.</param>
/// <param name="Type">Its declared type.</param>
/// <param name="Default">The comparer that is not written.</param>
/// <param name="Get">Reads it from a collection.</param>
internal sealed record ComparerSlot<TCollection>(
    ShapeSet Shapes,
    string Name,
    Type Type,
    object Default,
    Func<TCollection, object> Get
)
{
    private bool? hasPartialKeys;

    public byte[] Utf8Name { get; } = Encoding.UTF8.GetBytes(Name);

    public Shape Shape { get; } = Shapes.OfVariable(Type);

    /// <summary>Whether two keys may differ only in a member that is not stored, and so be duplicates when they are read.</summary>
    public bool HasPartialKeys =>
        hasPartialKeys ??=
            Shapes.IsVerifying
            && Shapes.Versions.Count > 1
            && Shapes
                .OfVariable(Type.GenericTypeArguments[0])
                .Reachable()
                .Any(part =>
                    part is IMemberwiseShape
                    && StoredMember.Of(part.Type).Any(member => !Shapes.View.Has(member.Versions))
                );

    public Variants Classes => field ??= new(Shapes, Type);

    public bool IsHashing { get; } = Type.GetGenericTypeDefinition() == typeof(IEqualityComparer<>);

    public bool HasScalarKeys { get; } = Scalars.Contains(Type.GenericTypeArguments[0]);

    /// <summary>Whether the keys cannot change, and equal encodings mean equal keys, so that the order of encodings is total.</summary>
    public bool HasStableKeys =>
        Shapes.OfVariable(Type.GenericTypeArguments[0]) is var key
        && (!IsHashing ? key.IsImmutable : !key.Reaches(part => part.IsMutable || !part.ComparesParts));
}

/// <summary>A collection of the framework: its items, inside an object with its comparers unless those are the default ones.</summary>
/// <param name="items">Writes and reads the items.</param>
internal sealed class CollectionShape<TCollection, TItem>(ItemList<TItem> items) : Shape<TCollection>, IBaseClassShape
{
    private ConstructorInfo? constructor;
    private Lazy<Audit?>? audit;

    public ComparerSlot<TCollection>[] Comparers { get; init; } = [];

    /// <summary>The items to write; null for the default of a struct.</summary>
    public Func<TCollection, ValueWriter, IEnumerable<TItem>?> Items { get; init; } = (c, _) => (IEnumerable<TItem>)c!;

    /// <summary>Fills a mutable collection, whose constructor takes the comparers.</summary>
    public Action<TCollection, List<TItem>>? Fill { get; init; }

    /// <summary>Makes an immutable collection of items and comparers.</summary>
    public Func<List<TItem>, object?[], TCollection>? Build { get; init; }

    public override IEnumerable<Shape> Parts => items.Parts.Concat(Comparers.Select(comparer => comparer.Shape));

    /// <summary>Why format 4 verifies it, whatever its keys.</summary>
    public Audit? OwnAudit { get; init; }

    /// <summary>Whether <c>Equals</c> compares its items, as in F#.</summary>
    public bool IsStructural { get; init; }

    /// <summary>Whether it hashes its keys, although it has no comparer.</summary>
    public bool HidesHashTable { get; init; }

    public override Audit? Audit =>
        (
            audit ??= new(
                () =>
                    !items.Shapes.IsVerifying
                        ? null
                        : OwnAudit
                            ?? (
                                Comparers is [{ HasStableKeys: false }, ..] ? Audits.UnstableKeys(FindsItsItems) : null
                            ),
                LazyThreadSafetyMode.PublicationOnly
            )
        ).Value;

    public override bool HasIdentity => Fill is not null;

    public override bool IsMutable => Fill is not null || OwnAudit is not null;

    public override bool ComparesParts => IsStructural;

    public override void Write(ValueWriter writer, TCollection value)
    {
        if (Items(value, writer) is not { } all)
        {
            writer.Json.WriteNullValue();
            return;
        }

        if (Audit is { } needed)
        {
            writer.Verify(value!, needed);
        }

        if (Comparers is [{ HasPartialKeys: true }, ..])
        {
            writer.Verify(value!, Audits.PartialKeys);
        }

        var hasTies = Comparers.Length > 0 && KeepsTies(writer, value, all);
        writer.Enter();
        var isWrapped = WriteComparers(writer, value);
        if (!(writer.IsChecking && items.IsTotal))
        {
            items.Write(writer, all, keepsOrder: hasTies);
        }

        if (isWrapped)
        {
            writer.Json.WriteEndObject();
        }

        writer.Leave();
    }

    public override TCollection Read(ref Utf8JsonReader json, ValueReader reader)
    {
        if (Fill is null)
        {
            return json.TokenType == JsonTokenType.Null ? default! : Read(ref json, reader, null);
        }

        var instance = RuntimeHelpers.GetUninitializedObject(typeof(TCollection));
        reader.Register(reader.Start, instance);
        return Read(ref json, reader, instance);
    }

    public void ReadInto(ref Utf8JsonReader json, ValueReader reader, object instance) =>
        Read(ref json, reader, instance);

    public void Refill(object instance, IEnumerable source)
    {
        typeof(TCollection).GetMethod(nameof(List<>.Clear))!.Invoke(instance, null);
        Fill!((TCollection)instance, [.. source.Cast<TItem>()]);
    }

    // An immutable set in a cycle is built before its items are complete.
    private static bool FindsItsItems(object copy) => copy is not ICollection<TItem> all || all.All(all.Contains);

    // A comparison that never returns 0 keeps ties in their order of arrival, which sorting them by their bytes would lose.
    private bool KeepsTies(ValueWriter writer, TCollection value, IEnumerable<TItem> all)
    {
        if (
            !items.Shapes.IsVerifying
            || Comparers[0] is not { IsHashing: false } order
            || value is not IEnumerable<TItem>
            || (
                order.Get(value) is var comparer
                && order.HasScalarKeys
                && ApplicationTypes.IsFramework(comparer.GetType())
            )
            || !HasTies(all, comparer, writer.IsChecking)
        )
        {
            return false;
        }

        if (!items.Shapes.IsPortable && !order.HasScalarKeys)
        {
            CodecContext.Caution(
                $"{writer.Member ?? TypeNames.Short(Type)} {Audits.Ties.Reason}, so a restore may reorder them: {Cautions.RaiseFormat}"
            );
        }

        return items.Shapes.IsPortable && writer.Verify(value, Audits.Ties);
    }

    // The check after each batch must not take linear time, so it only compares one item with itself.
    private bool HasTies(IEnumerable<TItem> all, object comparer, bool isQuick)
    {
        try
        {
            return all.Take(1).Any(first => items.AreTied(first, first, comparer))
                || (!isQuick && all.Zip(all.Skip(1)).Any(pair => items.AreTied(pair.First, pair.Second, comparer)));
        }
        catch (Exception e) when (!LocalFaults.Includes(e))
        {
            // A collection's only item need not be comparable.
            return false;
        }
    }

    // Items in one bucket take quadratic time to insert. Chance never gives so many, so replicas agree although hash codes vary.
    private void RefuseCollisions(List<TItem> all, object? instance, object? comparer)
    {
        const int MostAlike = 1024;
        if (all.Count <= MostAlike || !(HidesHashTable || Comparers is [{ IsHashing: true }, ..]))
        {
            return;
        }

        var buckets = (int?)
            typeof(TCollection).GetMethod(nameof(HashSet<>.EnsureCapacity))?.Invoke(instance, [all.Count])
            ?? new HashSet<int>().EnsureCapacity(all.Count);
        if (
            all.CountBy(item => (uint)items.HashOf(item, comparer) % (uint)buckets)
                .Any(alike => alike.Value > MostAlike)
        )
        {
            throw new UnsupportedValueException(
                $"a command's {TypeNames.Short(typeof(TCollection))} has more than {MostAlike} keys whose hash codes collide: hash all their members, as a record does"
            );
        }
    }

    private static UnsupportedValueException ChosenComparer() =>
        new(
            $"a command's {TypeNames.Short(typeof(TCollection))} must have the default comparer, or an ordinal or invariant StringComparer"
        );

    private static void RequireInput(object? comparer, object standard, Coding coding)
    {
        if (comparer is not null && (comparer == standard || ComparerNames.IsForInput(comparer)))
        {
            return;
        }

        RequireInputClass(
            coding.IsPortable && comparer is not null ? comparer.GetType() : throw ChosenComparer(),
            coding
        );
    }

    private static void RequireInputClass(Type comparer, Coding coding)
    {
        if (!coding.Shapes.Allowed.IsComparer(comparer))
        {
            throw ApplicationTypes.IsFramework(comparer) && comparer != typeof(ReferenceEqualityComparer)
                ? ChosenComparer()
                : new(
                    $"a command's {TypeNames.Short(typeof(TCollection))} has the comparer {TypeNames.Short(comparer)}, which has state or belongs to a library: {AllowedTypes.FixFor(comparer)}"
                );
        }
    }

    // A class is refused before it is read, and so before any of its code runs.
    private static object? ReadInputComparer(
        ref Utf8JsonReader json,
        ValueReader reader,
        ComparerSlot<TCollection> slot
    )
    {
        var ahead = json;
        if (json.TokenType != JsonTokenType.String && !reader.Coding.IsPortable)
        {
            throw ChosenComparer();
        }

        if (json.TokenType == JsonTokenType.StartObject && ValueReader.TryEnterProperty(ref ahead, "$type"u8))
        {
            RequireInputClass(slot.Classes.Named(ahead.GetString() ?? "", reader).Type, reader.Coding);
        }

        var comparer = slot.Shape.ReadObject(ref json, reader);
        RequireInput(comparer, slot.Default, reader.Coding);
        return comparer;
    }

    private bool WriteComparers(ValueWriter writer, TCollection value)
    {
        var isWrapped = false;
        foreach (var slot in Comparers)
        {
            if (slot.Get(value) is var comparer && !comparer.Equals(slot.Default))
            {
                if (writer.Coding.IsGuarded)
                {
                    RequireInput(comparer, slot.Default, writer.Coding);
                }

                if (!isWrapped)
                {
                    writer.Json.WriteStartObject();
                }

                isWrapped = true;
                writer.Json.WritePropertyName(slot.Utf8Name);
                slot.Shape.WriteObject(writer, comparer);
            }
        }

        if (isWrapped)
        {
            writer.Json.WritePropertyName("$items"u8);
        }

        return isWrapped;
    }

    private TCollection Read(ref Utf8JsonReader json, ValueReader reader, object? instance)
    {
        reader.Enter();
        var comparers = Comparers.Length == 0 ? [] : new object?[Comparers.Length];
        var isWrapped = json.TokenType == JsonTokenType.StartObject && ReadComparers(ref json, reader, comparers);
        if (instance is not null)
        {
            constructor ??= typeof(TCollection).GetConstructor([.. Comparers.Select(slot => slot.Type)])!;
            constructor.Invoke(instance, comparers);
        }

        var all = items.Read(ref json, reader);
        if (reader.Coding.IsGuarded)
        {
            RefuseCollisions(all, instance, comparers is [not StringComparer and var own, ..] ? own : null);
        }

        if (isWrapped)
        {
            ValueReader.ReadEndOfObject(ref json);
        }

        reader.Leave();
        if (instance is null)
        {
            return Build!(all, comparers);
        }

        var collection = (TCollection)instance;
        if (Comparers.Length == 0)
        {
            Fill!(collection, all);
        }
        else
        {
            reader.WhenComplete((Fill: Fill!, collection, all), s => s.Fill(s.collection, s.all));
        }

        return collection;
    }

    private bool ReadComparers(ref Utf8JsonReader json, ValueReader reader, object?[] comparers)
    {
        var isWrapped = false;
        for (var i = 0; i < Comparers.Length; i++)
        {
            if (ValueReader.TryEnterProperty(ref json, Comparers[i].Utf8Name))
            {
                comparers[i] = reader.Coding.IsGuarded
                    ? ReadInputComparer(ref json, reader, Comparers[i])
                    : Comparers[i].Shape.ReadObject(ref json, reader);
                isWrapped = true;
            }
        }

        return isWrapped
            && (
                ValueReader.TryEnterProperty(ref json, "$items"u8)
                    ? true
                    : throw new JsonException($"expected $items at offset {json.BytesConsumed}")
            );
    }
}

/// <summary>A collection that presents another one, which the state may also hold.</summary>
internal sealed class WrapperShape<TWrapper, TInner>(
    ShapeSet shapes,
    string property,
    Func<TInner, TWrapper> wrap,
    Shape contents
) : Shape<TWrapper>
{
    private static readonly object? Empty = typeof(TWrapper).GetProperty("Empty")?.GetValue(null);

    private readonly PropertyInfo inner = typeof(TWrapper).GetProperty(
        property,
        BindingFlags.Instance | BindingFlags.NonPublic
    )!;

    // Not the inner variable's shape, through which every list interface would be recursive.
    public override IEnumerable<Shape> Parts => [contents];

    public override bool NeedsVisit => shapes.IsVerifying;

    private Shape<TInner> Inner => field ??= shapes.Of<TInner>();

    public override void Write(ValueWriter writer, TWrapper value)
    {
        writer.Enter();
        writer.Json.WriteStartObject();
        writer.Json.WritePropertyName("$inner"u8);

        // The framework's empty instance wraps a static collection, whose identity a copy would not have.
        Inner.Write(
            writer,
            shapes.IsVerifying && writer.Usage != Usage.Key && ReferenceEquals(value, Empty)
                ? default!
                : (TInner)inner.GetValue(value)!
        );
        writer.Json.WriteEndObject();
        writer.Leave();
    }

    public override TWrapper Read(ref Utf8JsonReader json, ValueReader reader)
    {
        if (json.TokenType != JsonTokenType.StartObject || !ValueReader.TryEnterProperty(ref json, "$inner"u8))
        {
            return wrap((TInner)contents.ReadObject(ref json, reader)!);
        }

        reader.Enter();
        var read = Inner.Read(ref json, reader);
        var value = read is null && shapes.IsVerifying ? (TWrapper)Empty! : wrap(read);
        ValueReader.ReadEndOfObject(ref json);
        reader.Leave();
        return value;
    }
}
