using System.Text;
using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The state of one decoding: its depth, and the objects that references may name by their offsets.</summary>
internal sealed class ValueReader
{
    // References let a short command describe an exponentially large tree, which Apply might then traverse.
    private const long MaxExpandedCommandBytes = 64 << 20;

    // Resolving a hint writes and reads its object again, with every hint inside it. These are part of format 5.
    private const int MaxCommandHintBytes = 256 << 10;
    private const int MaxCommandHintDepth = 6;
    private const int BytesPerHint = 128;

    private readonly Dictionary<long, (object Value, long? Bytes, int Height)>? objects;
    private readonly int maxDepth;
    private Dictionary<long, object>? pinned;
    private List<Action>? postponed;
    private List<RemovedValue>? removed;
    private long expandedBytes;

    private int deepest;
    private int hintDepth;
    private long hintBytes;
    private byte[]? document;

    private ValueReader(Coding coding, int maxDepth, bool hasReferences) =>
        (Coding, this.maxDepth, objects) = (coding, maxDepth, hasReferences ? [] : null);

    public Coding Coding { get; }

    public Usage Usage => Coding.Usage;

    /// <summary>Whether an unknown member means that stored data would be lost.</summary>
    public bool IsStrict => Usage is Usage.Key or Usage.Value or Usage.State;

    public bool HasReferences => objects is not null;

    /// <summary>Whether the document may have one of the codec's own properties.</summary>
    public bool HasMarks { get; private init; }

    /// <summary>Whether the contents of an object with a hint are being read.</summary>
    public bool IsHinted => hintDepth > 0;

    public int Depth { get; set; }

    /// <summary>The values of removed members that the objects of a command had, for the conversions of the objects around them.</summary>
    public List<RemovedValue> Removed => removed ??= [];

    public int RemovedCount => removed?.Count ?? 0;

    /// <summary>Where the JSON reader's input begins in the document. Zero unless a part is being read again.</summary>
    public long Origin { get; private set; }

    /// <summary>The offset of the object whose reading has just begun.</summary>
    public long Start { get; set; }

    public static T Read<T>(Shape<T> shape, ReadOnlySpan<byte> bytes, Coding coding)
    {
        try
        {
            return Read(shape, bytes, coding, Nesting.Shallow);
        }
        catch (Nesting.NeedsLargeStackException)
        {
            return ReadDeep(shape, bytes.ToArray(), coding);
        }
    }

    public static void Expect(ref readonly Utf8JsonReader json, JsonTokenType expected)
    {
        if (json.TokenType != expected)
        {
            throw new JsonException($"expected {expected} at offset {json.TokenStartIndex}, found {json.TokenType}");
        }
    }

    /// <summary>If the next token is a property with this name, advances to its value.</summary>
    public static bool TryEnterProperty(ref Utf8JsonReader json, ReadOnlySpan<byte> name)
    {
        var ahead = json;
        if (!ahead.Read() || ahead.TokenType != JsonTokenType.PropertyName || !ahead.ValueTextEquals(name))
        {
            return false;
        }

        json = ahead;
        return json.Read();
    }

    public static void EnterProperty(ref Utf8JsonReader json, ReadOnlySpan<byte> name)
    {
        if (!TryEnterProperty(ref json, name))
        {
            throw new JsonException($"expected {Encoding.UTF8.GetString(name)} at offset {json.BytesConsumed}");
        }
    }

    public static void ReadEndOfObject(ref Utf8JsonReader json)
    {
        json.Read();
        Expect(in json, JsonTokenType.EndObject);
    }

    public void Enter() => Reach(++Depth);

    public void Leave() => Depth--;

    /// <summary>Lets references name an object while it is still being read.</summary>
    public void Register(long start, object value) =>
        objects?[start] = (pinned?.GetValueOrDefault(start) ?? value, null, 0);

    /// <summary>Makes references to the object at an offset name one that exists already.</summary>
    public void Pin(long start, object value) => (pinned ??= [])[start] = value;

    /// <summary>Begins to measure the size and height of an object, which every reference to it adds again.</summary>
    public (long Expanded, int Deepest) BeginExtent()
    {
        var outer = (expandedBytes, deepest);
        deepest = Depth;
        return outer;
    }

    public void EndExtent((long Expanded, int Deepest) outer, long start, long end, object? value)
    {
        if (value is not null)
        {
            objects![start] = (value, end - start + (expandedBytes - outer.Expanded), deepest - Depth);
        }

        deepest = Math.Max(deepest, outer.Deepest);
    }

    public T Resolve<T>(long offset)
    {
        // The writer's offset is that of the comma before an array's item.
        if (
            objects is null
            || !(objects.TryGetValue(offset, out var found) || objects.TryGetValue(offset + 1, out found))
        )
        {
            throw new JsonException($"no object begins at offset {offset}");
        }

        Expand<T>(found.Bytes);

        if (Coding.IsGuarded)
        {
            Reach(Depth + found.Height);
        }

        postponed ??= found.Bytes is null ? [] : null;
        return found.Value is T value
            ? value
            : throw new JsonException($"the object at offset {offset} has another type");
    }

    /// <summary>The object that was read at an offset; null if there is none.</summary>
    public object? Find(long offset) => objects!.GetValueOrDefault(offset).Value;

    /// <summary>During a switch of the version, reads another copy of the value at an offset.</summary>
    public T Reread<T>(Shape<T> shape, long offset)
    {
        var outer = Origin;
        Origin = offset + (document![offset] == ',' ? 1 : 0);
        var json = new Utf8JsonReader(document.AsSpan((int)Origin), new JsonReaderOptions { MaxDepth = int.MaxValue });
        json.Read();
        var value = shape.Read(ref json, this);
        Origin = outer;
        return value;
    }

    /// <summary>Counts the bytes that a reference or a name stands for; null if it closes a cycle.</summary>
    public void Expand<T>(long? bytes)
    {
        if (Usage == Usage.Command && (bytes is null || (expandedBytes += bytes.Value) > MaxExpandedCommandBytes))
        {
            throw new UnsupportedValueException(
                $"a command must not be cyclic, or expand to more than {MaxExpandedCommandBytes >> 20} MiB: refer to {TypeNames.Short(typeof(T))} by an id"
            );
        }
    }

    /// <summary>Begins the contents of an object with a hint. They are compared at their end, so nothing in them may be postponed.</summary>
    public List<Action>? BeginHinted()
    {
        var outer = postponed;
        postponed = null;
        hintDepth++;
        return outer;
    }

    /// <summary>Returns whether the contents are complete, as they are unless they are part of a cycle.</summary>
    public bool EndHinted(List<Action>? outer)
    {
        var inner = postponed;
        outer?.AddRange(inner ?? []);
        postponed = outer ?? inner;
        hintDepth--;
        return inner is null;
    }

    /// <summary>Charges a command for work on a hint. The verdict depends on its bytes alone, so replicas ignore the same hints.</summary>
    public bool AffordsHint(int bytes)
    {
        if (
            Usage != Usage.Command
            || (hintDepth < MaxCommandHintDepth && (hintBytes += BytesPerHint + bytes) <= MaxCommandHintBytes)
        )
        {
            return true;
        }

        CodecContext.Caution(
            "a command has too many static objects, so some arrive as copies: mark the constants among them [StoredByName]"
        );
        return false;
    }

    /// <summary>Runs application code, such as hashing, once the objects that it may reach are complete.</summary>
    public void WhenComplete<TState>(TState state, Action<TState> action)
    {
        if (postponed is null)
        {
            action(state);
        }
        else
        {
            Postpone(state, action);
        }
    }

    private static T ReadDeep<T>(Shape<T> shape, byte[] bytes, Coding coding) =>
        Nesting.OnLargeStack(limit => Read(shape, bytes, coding, limit));

    private static T Read<T>(Shape<T> shape, ReadOnlySpan<byte> bytes, Coding coding, int maxDepth)
    {
        var hasMarks = bytes.IndexOf("\"$"u8) >= 0;
        var reader = new ValueReader(coding, maxDepth, hasMarks && bytes.IndexOf("\"$ref\""u8) >= 0)
        {
            HasMarks = hasMarks,
            document = hasMarks && CodecContext.Current?.NextVersion is not null ? bytes.ToArray() : null,
        };
        var json = new Utf8JsonReader(
            bytes,
            new JsonReaderOptions { MaxDepth = coding.Usage == Usage.Command ? Nesting.CommandJson : int.MaxValue }
        );
        try
        {
            json.Read();
            var value = shape.Read(ref json, reader);
            reader.postponed?.ForEach(action => action());
            return json.Read() ? throw new JsonException("there is more than one value") : value;
        }
        catch (Exception e) when (e is InvalidOperationException or FormatException)
        {
            // Utf8JsonReader's response to a token of the wrong type.
            throw new JsonException($"{e.Message.TrimEnd('.')}, at offset {json.TokenStartIndex}", e);
        }
    }

    private void Reach(int level)
    {
        deepest = Math.Max(deepest, level);
        if (level > maxDepth)
        {
            throw Nesting.MayGoDeeper(Usage, maxDepth)
                ? new Nesting.NeedsLargeStackException()
                : new JsonException($"values are nested more than {maxDepth} deep");
        }
    }

    private void Postpone<TState>(TState state, Action<TState> action) => postponed!.Add(() => action(state));
}
