using System.Text;
using KeyValueStore.Protocol;
using Mommie.Runtime.Wire;

namespace KeyValueStore;

/// <summary>Stores a value under a key.</summary>
/// <param name="Key">The key.</param>
/// <param name="Value">The value.</param>
public sealed record Put(string Key, string Value) : Op;

/// <summary>Asks for the value under a key.</summary>
/// <param name="Key">The key.</param>
public sealed record Get(string Key) : Op;

/// <summary>What became of an operation.</summary>
public enum Outcome
{
    /// <summary>The value is stored.</summary>
    Stored,

    /// <summary>The key has a value: the text.</summary>
    Found,

    /// <summary>The key has no value.</summary>
    Missing,

    /// <summary>The value is not stored, for want of room.</summary>
    Full,
}

/// <summary>What the store answers.</summary>
/// <param name="Outcome">What became of the operation.</param>
/// <param name="Text">The value, or a sentence that says the same as <paramref name="Outcome"/>.</param>
public sealed record Answer(Outcome Outcome, string Text) : Result;

/// <summary>All keys with their values, in the order of the keys; each text ends with a NUL.</summary>
/// <param name="Text">The texts.</param>
public sealed record Entries(string Text) : AppState;

/// <summary>The application: every replica has one, and they execute the same operations in the same order.</summary>
public sealed class Store : IPbftExterns, IPbftFormats
{
    /// <summary>How many bytes all entries take at most: they travel whole in checkpoints and view changes.</summary>
    public const int Room = 1 << 20;

    /// <summary>How many bytes one entry takes at most: a view change carries those of a whole window.</summary>
    public const int LongestEntry = 4 << 10;

    private SortedDictionary<string, string> values = new(StringComparer.Ordinal);
    private int used;

    /// <inheritdoc/>
    public Format<Op> Op { get; } =
        Texts<Op>(
            op => op is Put put ? ["put", put.Key, put.Value] : ["get", ((Get)op).Key],
            texts =>
                texts switch
                {
                    ["put", var key, var value] when Size(key, value) <= LongestEntry => new Put(key, value),
                    ["get", var key] when Size(key, "") <= LongestEntry => new Get(key),
                    _ => null,
                }
        );

    /// <inheritdoc/>
    public Format<Result> Result { get; } =
        Texts<Result>(
            result => [$"{((Answer)result).Outcome}", ((Answer)result).Text],
            texts =>
                texts is [var word, var text] && Enum.TryParse<Outcome>(word, out var outcome)
                    ? new Answer(outcome, text)
                    : null
        );

    /// <inheritdoc/>
    public Format<AppState> AppState { get; } =
        Texts<AppState>(
            state => ((Entries)state).Text.Split('\0'),
            texts => texts.Length % 2 == 1 && texts[^1] == "" ? new Entries(string.Join('\0', texts)) : null
        );

    /// <summary>How many bytes an entry takes.</summary>
    /// <param name="key">The key.</param>
    /// <param name="value">The value.</param>
    /// <returns>The number, with a NUL after each.</returns>
    public static int Size(string key, string value) =>
        Encoding.UTF8.GetByteCount(key) + Encoding.UTF8.GetByteCount(value) + 2;

    /// <inheritdoc/>
    public Result Execute(Request m)
    {
        ArgumentNullException.ThrowIfNull(m);
        return m.Op is Put put ? Execute(put) : Execute((Get)m.Op);
    }

    /// <inheritdoc/>
    public AppState Snapshot() => new Entries(string.Concat(values.Select(e => $"{e.Key}\0{e.Value}\0")));

    /// <inheritdoc/>
    public void Restore(AppState s)
    {
        var text = ((Entries)s).Text;
        var entries = text.Split('\0').Chunk(2).Where(e => e.Length == 2);
        values = new(entries.ToDictionary(e => e[0], e => e[1]), StringComparer.Ordinal);
        used = Encoding.UTF8.GetByteCount(text);
    }

    private Answer Execute(Put put)
    {
        var before = values.TryGetValue(put.Key, out var old) ? Size(put.Key, old) : 0;
        var after = used - before + Size(put.Key, put.Value);
        if (after > Room)
        {
            return new(Outcome.Full, $"the store's limit is {Room} bytes, and this write would bring it to {after}");
        }

        values[put.Key] = put.Value;
        used = after;
        return new(Outcome.Stored, "stored");
    }

    private Answer Execute(Get get) =>
        values.TryGetValue(get.Key, out var value)
            ? new(Outcome.Found, value)
            : new(Outcome.Missing, "there is nothing under this key");

    // Texts with a NUL between them. On a command line of `mommie run` it is a blank: submit "put colour red".
    private static Format<T> Texts<T>(Func<T, string[]> write, Func<string[], T?> read)
        where T : class =>
        Formats.Opaque<T>(
            value => Encoding.UTF8.GetBytes(string.Join('\0', write(value))),
            bytes => read(Encoding.UTF8.GetString(bytes.Span).Split('\0')),
            text => read(text.Split(' ', 3))
        );
}
