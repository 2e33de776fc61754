using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The state of one encoding: its output, its depth, and where each object with an identity was first written.</summary>
#pragma warning disable CA1001 // Disposing of a Utf8JsonWriter only flushes it.
internal sealed class ValueWriter
#pragma warning restore CA1001
{
    private const int KeptBytes = 1 << 16;
    private const int KeptObjects = 1 << 8;

    // How many objects of recursive types a sort key describes.
    private const int SortKeyObjects = 64;

    private static readonly JsonWriterOptions Options = new()
    {
        Encoder = LegacyJson.Format1.Options.Encoder,
        SkipValidation = true,
        MaxDepth = int.MaxValue,
    };

    [ThreadStatic]
    private static ValueWriter? spare;

    private readonly ArrayBufferWriter<byte> buffer = new();
    private readonly Dictionary<object, long> offsets = new(ReferenceEqualityComparer.Instance);
    private Dictionary<object, object>? sortedItems;
    private List<AuditedValue>? audited;
    private Dictionary<(string Name, string Digest), object>? labelled;
    private int depth;
    private int maxDepth;
    private int sortKeyBudget;

    private ValueWriter()
    {
        Json = new(buffer, Options);
        Repeats = new(buffer, Json);
    }

    public Utf8JsonWriter Json { get; }

    public Repeats Repeats { get; }

    public Coding Coding { get; private set; }

    public Usage Usage => Coding.Usage;

    /// <summary>Whether a caller writes, who does not know the service's application version.</summary>
    public bool IsForAnyVersion => Coding.Shapes.View.Version == VersionView.Any && Coding.IsForCall;

    public bool IsAtRoot => depth == 0;

    public bool HasReferences { get; set; }

    /// <summary>It affects the bytes, so it leaves out the audits that a build without a versioned member lacks.</summary>
    public int AuditCount { get; private set; }

    /// <summary>Whether it only tries if a member can be written.</summary>
    public bool IsProbe { get; private init; }

    /// <summary>Whether the output is discarded, so that only the parts that may be refused are visited.</summary>
    public bool IsChecking { get; private set; }

    /// <summary>Whether the output only orders the items of a collection.</summary>
    public bool IsSortKey { get; private init; }

    /// <summary>Whether the contents of an object with a hint are being written.</summary>
    public bool IsHinted { get; set; }

    /// <inheritdoc cref="Written.AuditedHint"/>
    public string? AuditedHint { get; set; }

    /// <inheritdoc cref="Written.NeededVersion"/>
    public int NeededVersion { get; set; }

    /// <summary>The innermost member that is being written, for messages.</summary>
    public string? Member { get; set; }

    public static Written Write<T>(Shape<T> shape, T value, Coding coding) =>
        Run(shape, value, coding, isChecking: false);

    /// <summary>Throws what <see cref="Write"/> would, and finds out whether any value is audited.</summary>
    public static Written Check<T>(Shape<T> shape, T value, Coding coding) =>
        Run(shape, value, coding, isChecking: true);

    /// <summary>The bytes of a value, with static objects like any others, and its objects with an identity in order.</summary>
    public static (byte[] Bytes, List<object> Objects) Survey(ShapeSet shapes, Shape shape, object value)
    {
        (byte[], List<object>) Attempt(int limit)
        {
            var writer = new ValueWriter
            {
                Coding = new(shapes, Usage.Value) { IgnoresStatics = true, Unnamed = value },
                maxDepth = limit,
            };
            shape.WriteObject(writer, value);
            return (writer.Finish(), [.. writer.offsets.OrderBy(entry => entry.Value).Select(entry => entry.Key)]);
        }

        try
        {
            return Attempt(Nesting.Shallow);
        }
        catch (Nesting.NeedsLargeStackException)
        {
            return Nesting.OnLargeStack(Attempt);
        }
    }

    /// <summary>Why a value would be refused here; null if it would not.</summary>
    public UnsupportedValueException? Probe<T>(Shape<T> shape, T value)
    {
        try
        {
            shape.Write(
                new()
                {
                    IsProbe = true,
                    IsChecking = true,
                    Coding = Coding,
                    depth = depth,
                    maxDepth = maxDepth,
                },
                value
            );
            return null;
        }
        catch (UnsupportedValueException refusal) when (refusal.Fault is not null)
        {
            return refusal;
        }
    }

    /// <summary>Notes a value that is not plain.</summary>
    /// <returns>Whether the audit applies to this document.</returns>
    public bool Verify(object value, Audit? audit)
    {
        if (audit?.AppliesTo(Usage) == true)
        {
            (audited ??= []).Add(new(value, audit, Member ?? "the value"));
            AuditCount += ReferenceEquals(audit, Audits.PartialKeys) ? 0 : 1;
            return true;
        }

        return false;
    }

    public UnsupportedValueException Refuse(string reason, string fix) =>
        new($"{Member ?? "the value"} {reason}, so it would not come back as it is: {fix}") { Fault = (reason, fix) };

    public void Enter()
    {
        if (++depth <= maxDepth)
        {
            return;
        }

        throw Nesting.MayGoDeeper(Usage, maxDepth)
            ? new Nesting.NeedsLargeStackException()
            : Refuse($"is cyclic or nested more than {maxDepth} deep", "use a list, or refer to objects by an id");
    }

    public void Leave() => depth--;

    /// <summary>Where an object was written before. If it was not, it is noted to begin here.</summary>
    public long? FirstOffsetOf(object value)
    {
        ref var offset = ref CollectionsMarshal.GetValueRefOrAddDefault(offsets, value, out var isKnown);
        if (isKnown && !Repeats.IsHidden(offset))
        {
            return offset;
        }

        offset = Repeats.Position;
        return null;
    }

    /// <summary>The first object that was written under a label, or this one. A process that lacks a static object may have several copies.</summary>
    public object FirstWith(HeldObject label, object value) =>
        !(labelled ??= []).TryAdd((label.Name, label.Digest), value)
        && labelled[(label.Name, label.Digest)] is var first
        && !ReferenceEquals(first, value)
        && HeldObjects.HaveEqualContents(Coding.Shapes, first, value)
            ? first
            : value;

    public void WriteReference(long offset)
    {
        HasReferences = true;
        Json.WriteStartObject();
        Json.WriteNumber("$ref"u8, offset);
        Json.WriteEndObject();
    }

    /// <summary>Writes null in place of an object, once a sort key is long enough.</summary>
    public bool TryCut(Shape shape)
    {
        var isCut = IsSortKey && shape.IsRecursive && --sortKeyBudget < 0;
        if (isCut)
        {
            Json.WriteNullValue();
        }

        return isCut;
    }

    /// <summary>In format 2, writes a reference in place of an object that was written before; otherwise notes where the object begins.</summary>
    /// <returns>Whether the object is dealt with.</returns>
    public bool TryAbbreviate(object value, Shape shape)
    {
        if (IsSortKey)
        {
            return TryCut(shape);
        }

        if (
            !shape.HasIdentity
            || Usage == Usage.Key
            || (IsChecking && !shape.IsRecursive)
            || FirstOffsetOf(value) is not { } offset
        )
        {
            return false;
        }

        // A restored replica holds copies of a static constant, and must write the same bytes as one that holds the constant.
        if (!shape.IsRecursive && !Coding.IsPortable && StaticConstants.Contains(value))
        {
            offsets[value] = Repeats.Position;
            return false;
        }

        WriteReference(offset);
        return true;
    }

    /// <summary>Sorts a collection only once, however many sort keys of enclosing collections contain it.</summary>
    public T[] SortedOnce<T>(IEnumerable<T> collection, Func<IEnumerable<T>, T[]> sort)
    {
        sortedItems ??= new(ReferenceEqualityComparer.Instance);
        return (T[])(
            sortedItems.TryGetValue(collection, out var known) ? known : sortedItems[collection] = sort(collection)
        );
    }

    /// <summary>Sorts items by their encodings, which depend on neither their history nor the culture.</summary>
    /// <param name="items">The items.</param>
    /// <param name="describe">Writes what distinguishes an item.</param>
    /// <param name="identity">The object by whose earlier occurrence equal items are ordered.</param>
    /// <param name="isWhole">Whether the items have no cycle, so that their keys need not be cut.</param>
    public void Sort<T>(T[] items, Action<ValueWriter, T> describe, Func<T, object?> identity, bool isWhole)
    {
        if (items.Length < 2)
        {
            return;
        }

        var writer = new ValueWriter
        {
            IsSortKey = !isWhole,
            IsHinted = IsHinted,
            Coding = Coding with { Held = null },
            Member = Member,
            sortedItems = sortedItems,
            depth = depth,
            maxDepth = maxDepth,
        };

        // From format 4 on the sort is stable, so that a restored collection keeps the order of its ties.
        var keys = new SortKey[items.Length];
        for (var i = 0; i < keys.Length; i++)
        {
            writer.Reset();
            writer.sortKeyBudget = SortKeyObjects;
            describe(writer, items[i]);
            keys[i] = new(
                writer.Finish(),
                identity(items[i]) is { } o ? offsets.GetValueOrDefault(o, -1) : -1,
                Coding.Shapes.IsVerifying ? i : 0
            );
        }

        Array.Sort(keys, items);
    }

    private static Written Run<T>(Shape<T> shape, T value, Coding coding, bool isChecking)
    {
        try
        {
            return Run(shape, value, coding, isChecking, Nesting.Shallow);
        }
        catch (Nesting.NeedsLargeStackException)
        {
            return RunDeep(shape, value, coding, isChecking);
        }
    }

    private static Written RunDeep<T>(Shape<T> shape, T value, Coding coding, bool isChecking) =>
        Nesting.OnLargeStack(limit => Run(shape, value, coding, isChecking, limit));

    private static Written Run<T>(Shape<T> shape, T value, Coding coding, bool isChecking, int maxDepth)
    {
        // An application's converter may encode another value meanwhile.
        var writer = spare ?? new();
        spare = null;
        (writer.Coding, writer.IsChecking, writer.maxDepth, writer.HasReferences) = (
            coding,
            isChecking,
            maxDepth,
            false
        );
        (writer.IsHinted, writer.AuditedHint, writer.NeededVersion) = (coding.IsHinted, null, 0);
        try
        {
            shape.Write(writer, value);
        }
        catch (Exception e)
            when (coding.Shapes.IsVerifying
                && e
                    is not (
                        UnsupportedValueException
                        or Nesting.NeedsLargeStackException
                        or PlatformNotSupportedException
                    )
            )
        {
            if (LocalFaults.Includes(e))
            {
                throw;
            }

            throw new UnsupportedValueException(
                $"{writer.Member ?? "the value"} cannot be written, since that throws {e.GetType().Name}",
                e
            );
        }

        var written = new Written(
            isChecking ? [] : writer.Finish(),
            writer.audited,
            writer.audited is null ? null : writer.offsets,
            writer.HasReferences
        )
        {
            AuditedHint = writer.AuditedHint,
            NeededVersion = writer.NeededVersion,
        };
        if (writer.audited is null && writer.buffer.Capacity <= KeptBytes && writer.offsets.Count <= KeptObjects)
        {
            writer.Reset();
            (writer.Coding, writer.sortedItems) = (default, null);
            spare = writer;
        }

        return written;
    }

    private byte[] Finish()
    {
        Json.Flush();
        return buffer.WrittenSpan.ToArray();
    }

    private void Reset()
    {
        Json.Reset();
        buffer.ResetWrittenCount();
        offsets.Clear();
        Repeats.Clear();
        (audited, labelled, AuditCount) = (null, null, 0);
    }

    private readonly record struct SortKey(byte[] Text, long FirstOffset, int Index) : IComparable<SortKey>
    {
        public int CompareTo(SortKey other) =>
            Text.AsSpan().SequenceCompareTo(other.Text) is not 0 and var order
                ? order
                : (FirstOffset, Index).CompareTo((other.FirstOffset, other.Index));
    }
}
