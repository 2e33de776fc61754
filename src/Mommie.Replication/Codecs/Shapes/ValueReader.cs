using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The state of one decoding: its depth, and the objects that references may name by their offsets.</summary>
internal sealed class ValueReader
{
    // References let a short command describe an exponentially large tree, which Apply might then traverse.
    private const long MaxExpandedCommandBytes = 64 << 20;

    private readonly Dictionary<long, (object Value, long? Bytes)>? objects;
    private readonly int maxDepth;
    private List<Action>? postponed;
    private int depth;

    private ValueReader(Usage usage, int maxDepth, bool hasReferences) =>
        (Usage, this.maxDepth, objects) = (usage, maxDepth, hasReferences ? [] : null);

    public Usage Usage { get; }

    /// <summary>Whether an unknown member means that stored data would be lost.</summary>
    public bool IsStrict => Usage is Usage.Key or Usage.Value or Usage.State;

    public bool HasReferences => objects is not null;

    /// <summary>The offset of the object whose reading has just begun.</summary>
    public long Start { get; set; }

    /// <summary>The size of all that the references so far stand for.</summary>
    public long ExpandedBytes { get; private set; }

    public static T Read<T>(ReadOnlySpan<byte> bytes, Usage usage)
    {
        try
        {
            return Read<T>(bytes, usage, Nesting.Shallow);
        }
        catch (Nesting.NeedsLargeStackException)
        {
            return ReadDeep<T>(bytes.ToArray(), usage);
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

    public static void ReadEndOfObject(ref Utf8JsonReader json)
    {
        json.Read();
        Expect(in json, JsonTokenType.EndObject);
    }

    public void Enter()
    {
        if (++depth > maxDepth)
        {
            throw maxDepth == Nesting.Shallow && Nesting.AllowsDeep(Usage)
                ? new Nesting.NeedsLargeStackException()
                : new JsonException($"values are nested more than {maxDepth} deep");
        }
    }

    public void Leave() => depth--;

    /// <summary>Lets references name an object; its size is null while it is still being read.</summary>
    public void Register(long start, object value, long? bytes = null) => objects?[start] = (value, bytes);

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

        if (
            Usage == Usage.Command
            && (found.Bytes is null || (ExpandedBytes += found.Bytes.Value) > MaxExpandedCommandBytes)
        )
        {
            throw new UnsupportedValueException(
                $"a command must not be cyclic, or expand to more than {MaxExpandedCommandBytes >> 20} MiB: refer to {TypeNames.Short(typeof(T))} by an id"
            );
        }

        postponed ??= found.Bytes is null ? [] : null;
        return found.Value is T value
            ? value
            : throw new JsonException($"the object at offset {offset} has another type");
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

    private static T ReadDeep<T>(byte[] bytes, Usage usage) =>
        Nesting.OnLargeStack(() => Read<T>(bytes, usage, Nesting.Deep));

    private static T Read<T>(ReadOnlySpan<byte> bytes, Usage usage, int maxDepth)
    {
        var reader = new ValueReader(usage, maxDepth, bytes.IndexOf("\"$ref\""u8) >= 0);
        var json = new Utf8JsonReader(
            bytes,
            new JsonReaderOptions { MaxDepth = usage == Usage.Command ? Nesting.CommandJson : int.MaxValue }
        );
        try
        {
            json.Read();
            var value = Shape.Of<T>().Read(ref json, reader);
            reader.postponed?.ForEach(action => action());
            return json.Read() ? throw new JsonException("there is more than one value") : value;
        }
        catch (Exception e) when (e is InvalidOperationException or FormatException)
        {
            // Utf8JsonReader's response to a token of the wrong type.
            throw new JsonException($"{e.Message.TrimEnd('.')}, at offset {json.TokenStartIndex}", e);
        }
    }

    private void Postpone<TState>(TState state, Action<TState> action) => postponed!.Add(() => action(state));
}
