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
    private int depth;
    private int maxDepth;
    private int sortKeyBudget;
    private bool hasReferences;

    private ValueWriter() => Json = new(buffer, Options);

    public Utf8JsonWriter Json { get; }

    public Usage Usage { get; private set; }

    /// <summary>Whether the output is discarded, so that only the parts that may be refused are visited.</summary>
    public bool IsChecking { get; private set; }

    /// <summary>Whether the output only orders the items of a collection.</summary>
    public bool IsSortKey { get; private init; }

    /// <summary>The innermost member that is being written, for messages.</summary>
    public string? Member { get; set; }

    public static byte[] Write<T>(T value, Usage usage) => Run(value, usage, isChecking: false);

    public static void Check<T>(T value, Usage usage) => Run(value, usage, isChecking: true);

    public UnsupportedValueException Refuse(string reason, string fix) =>
        new($"{Member ?? "the value"} {reason}, so it would not come back as it is: {fix}");

    public void Enter()
    {
        if (++depth <= maxDepth)
        {
            return;
        }

        throw maxDepth == Nesting.Shallow && Nesting.AllowsDeep(Usage)
            ? new Nesting.NeedsLargeStackException()
            : Refuse($"is cyclic or nested more than {maxDepth} deep", "use a list, or refer to objects by an id");
    }

    public void Leave() => depth--;

    /// <summary>Writes a reference in place of an object that was written before; otherwise notes where the object begins.</summary>
    /// <returns>Whether the object is dealt with.</returns>
    public bool TryAbbreviate(object value, Shape shape)
    {
        if (IsSortKey)
        {
            var isCut = shape.IsRecursive && --sortKeyBudget < 0;
            if (isCut)
            {
                Json.WriteNullValue();
            }

            return isCut;
        }

        if (!shape.HasIdentity || Usage == Usage.Key || (IsChecking && !shape.IsRecursive))
        {
            return false;
        }

        // A restored replica holds copies of a static constant, and must write the same bytes as one that holds the constant.
        ref var offset = ref CollectionsMarshal.GetValueRefOrAddDefault(offsets, value, out var isKnown);
        if (!isKnown || (!shape.IsRecursive && StaticConstants.Contains(value)))
        {
            offset = Json.BytesCommitted + Json.BytesPending;
            return false;
        }

        hasReferences = true;
        Json.WriteStartObject();
        Json.WriteNumber("$ref"u8, offset);
        Json.WriteEndObject();
        return true;
    }

    /// <summary>Sorts items by their encodings, which depend on neither their history nor the culture.</summary>
    /// <param name="items">The items.</param>
    /// <param name="describe">Writes what distinguishes an item.</param>
    /// <param name="identity">The object by whose earlier occurrence equal items are ordered.</param>
    public void Sort<T>(T[] items, Action<ValueWriter, T> describe, Func<T, object?> identity)
    {
        if (items.Length < 2)
        {
            return;
        }

        var writer = new ValueWriter
        {
            IsSortKey = true,
            Usage = Usage,
            Member = Member,
            depth = depth,
            maxDepth = maxDepth,
        };
        var keys = Array.ConvertAll(
            items,
            item =>
            {
                writer.Reset();
                writer.sortKeyBudget = SortKeyObjects;
                describe(writer, item);
                return new SortKey(writer.Finish(), identity(item) is { } o ? offsets.GetValueOrDefault(o, -1) : -1);
            }
        );
        Array.Sort(keys, items);
    }

    private static byte[] Run<T>(T value, Usage usage, bool isChecking)
    {
        try
        {
            return Run(value, usage, isChecking, Nesting.Shallow);
        }
        catch (Nesting.NeedsLargeStackException)
        {
            return Nesting.OnLargeStack(() => Run(value, usage, isChecking, Nesting.Deep));
        }
    }

    private static byte[] Run<T>(T value, Usage usage, bool isChecking, int maxDepth)
    {
        // An application's converter may encode another value meanwhile.
        var writer = spare ?? new();
        spare = null;
        (writer.Usage, writer.IsChecking, writer.maxDepth, writer.hasReferences) = (usage, isChecking, maxDepth, false);
        Shape.Of<T>().Write(writer, value);
        var bytes = isChecking ? [] : writer.Finish();
        if (usage == Usage.Command && writer.hasReferences)
        {
            ValueReader.Read<T>(bytes, usage);
        }

        if (writer.buffer.Capacity <= KeptBytes && writer.offsets.Count <= KeptObjects)
        {
            writer.Reset();
            spare = writer;
        }

        return bytes;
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
    }

    private readonly record struct SortKey(byte[] Text, long FirstOffset) : IComparable<SortKey>
    {
        public int CompareTo(SortKey other) =>
            Text.AsSpan().SequenceCompareTo(other.Text) is not 0 and var order
                ? order
                : FirstOffset.CompareTo(other.FirstOffset);
    }
}
