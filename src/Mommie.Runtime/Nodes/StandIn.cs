using System.ComponentModel;
using System.Globalization;
using System.Text;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes;

/// <summary>
/// Plays an application that nobody wrote: its state is a hash of all calls so far, and a result is made from state, function
/// and arguments, so that replicas that were called alike answer alike.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class StandIn
{
    private const ulong Initial = 14695981039346656037;

    private readonly List<string> history = [];
    private IReadOnlyCollection<string>? reads;
    private ulong state = Initial;
    private CallNotes? notes;

    /// <summary>The state.</summary>
    public string State => "x" + state.ToString("x16", CultureInfo.InvariantCulture);

    internal CallNotes? Notes => notes;

    internal StateTrail Trail { get; } = new(Initial);

    /// <summary>
    /// From now on a result that is a name tells the calls that led to it, as traces write answers of EXTERNs:
    /// <c>execute(b) after [execute(a)]</c>.
    /// </summary>
    /// <param name="reading">The names of the EXTERN READS functions.</param>
    public void TellCalls(params IReadOnlyCollection<string> reading) => reads = reading;

    /// <summary>From now on it is noted which calls led to a result; the results stay as they are.</summary>
    /// <param name="kept">The notes.</param>
    public void TellCalls(CallNotes kept) => notes = kept;

    /// <summary>A format for opaque values that are names.</summary>
    /// <typeparam name="T">The opaque type.</typeparam>
    /// <param name="make">Makes a value of a name.</param>
    /// <returns>The format.</returns>
    public static Format<T> Named<T>(Func<string, T> make)
        where T : class =>
        Formats.Opaque<T>(
            value => Encoding.UTF8.GetBytes(value.ToString() ?? ""),
            bytes => make(Encoding.UTF8.GetString(bytes.Span)),
            make
        );

    internal void WriteState(WireWriter writer)
    {
        writer.WriteNumber(state);
        Formats.Seq(Formats.Text).Write(writer, history.ToValueSeq());
    }

    internal bool TryLoadState(ref WireReader reader)
    {
        if (!reader.TryReadNumber(out state) || !Formats.Seq(Formats.Text).TryRead(ref reader, out var calls))
        {
            return false;
        }

        Trail.Jump(state);
        history.Clear();
        history.AddRange(calls);
        return true;
    }

    /// <summary>A call that changes the state.</summary>
    /// <param name="function">The EXTERN.</param>
    /// <param name="arguments">Its arguments.</param>
    /// <returns>What the result is made from.</returns>
    protected Sample Call(string function, params ReadOnlySpan<object> arguments)
    {
        var before = state;
        state = Hash(state, function, arguments);
        Trail.Advance(state);
        notes?.Called(CallText(function, arguments), before, state);
        var told = Told(function, arguments, isPure: false);
        if (reads is not null)
        {
            history.Add(CallText(function, arguments));
        }

        return new(state) { Told = told };
    }

    /// <summary>A call that reads the state.</summary>
    /// <param name="function">The EXTERN.</param>
    /// <param name="arguments">Its arguments.</param>
    /// <returns>What the result is made from.</returns>
    protected Sample Read(string function, params ReadOnlySpan<object> arguments)
    {
        if (notes is null)
        {
            return new(arguments.Length == 0 ? state : Hash(state, function, arguments))
            {
                Told = Told(function, arguments, isPure: false),
            };
        }

        // The result of the last call has the name of the state: what is read needs one of its own.
        var result = Hash(state, function, arguments);
        notes.Read(CallText(function, arguments), state, result);
        return new(result);
    }

    /// <summary>A call whose result depends on its arguments alone.</summary>
    /// <param name="function">The EXTERN.</param>
    /// <param name="arguments">Its arguments.</param>
    /// <returns>What the result is made from.</returns>
    protected Sample Pure(string function, params ReadOnlySpan<object> arguments)
    {
        var result = Hash(0, function, arguments);
        notes?.Returned(CallText(function, arguments), 0, result);
        return new(result) { Told = Told(function, arguments, isPure: true) };
    }

    /// <summary>Notes a result that is no name.</summary>
    /// <typeparam name="T">Its type.</typeparam>
    /// <param name="function">The EXTERN.</param>
    /// <param name="result">The result.</param>
    /// <param name="arguments">The arguments.</param>
    /// <returns>The result.</returns>
    protected T Answered<T>(string function, T result, params ReadOnlySpan<object> arguments)
    {
        notes?.Answered(function, result, arguments);
        return result;
    }

    /// <summary>Returns to the state that <see cref="Read"/> saved. Any other value starts a new history with this call.</summary>
    /// <param name="function">The EXTERN.</param>
    /// <param name="value">The value.</param>
    protected void Restore(string function, object value)
    {
        var text = Show.Text(value);
        if (notes is not null)
        {
            var saved = notes.StateOf(text);
            state = saved ?? Hash(0, function, [value]);
            Trail.Jump(state);
            if (saved is null)
            {
                notes.Called(CallText(function, [value]), 0, state);
            }

            return;
        }

        Recall(function, text);
        state =
            text.Length == 17
            && text[0] == 'x'
            && ulong.TryParse(text.AsSpan(1), NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var known)
                ? known
                : Hash(0, text, []);
        Trail.Jump(state);
    }

    // What READS returned is told with the calls before it; anything else can only come from a liar.
    private void Recall(string function, string text)
    {
        if (reads is null)
        {
            return;
        }

        history.Clear();
        const string After = " after [";
        if (!reads.Any(r => text.StartsWith(r + "(", StringComparison.Ordinal)))
        {
            history.Add($"{function}({text})");
        }
        else if (text.IndexOf(After, StringComparison.Ordinal) is >= 0 and var at)
        {
            history.Add(text[(at + After.Length)..^1]);
        }
    }

    private string? Told(string function, ReadOnlySpan<object> arguments, bool isPure) =>
        reads is null ? null
        : isPure || history.Count == 0 ? CallText(function, arguments)
        : $"{CallText(function, arguments)} after [{string.Join(", ", history)}]";

    private static string CallText(string function, ReadOnlySpan<object> arguments)
    {
        var texts = new List<string>();
        foreach (var argument in arguments)
        {
            texts.Add(Show.Text(argument));
        }

        return $"{function}({string.Join(", ", texts)})";
    }

    private static ulong Hash(ulong from, string function, ReadOnlySpan<object> arguments)
    {
        var hash = Hash(from ^ 14695981039346656037, function);
        foreach (var argument in arguments)
        {
            hash = Mix(TextHash.AddValue(hash, argument));
        }

        return hash;
    }

    // FNV-1a over characters, with its high bits mixed into the low ones.
    private static ulong Hash(ulong from, string text) => Mix(TextHash.Add(from, text));

    private static ulong Mix(ulong hash)
    {
        hash = unchecked((hash ^ (hash >> 32)) * 0x9E3779B97F4A7C15);
        return hash ^ (hash >> 29);
    }
}

/// <summary>Where a value that may be any is taken from: the same number gives the same value.</summary>
/// <param name="Number">The number.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct Sample(ulong Number)
{
    /// <summary>An Int that is not negative.</summary>
    public long Int => (long)(IsSmall ? Number >> 62 : Number >> 1);

    /// <summary>A Bool.</summary>
    public bool Bool => (Number & 1) == 1;

    /// <summary>A name.</summary>
    public string Name => Told ?? "x" + Number.ToString("x16", CultureInfo.InvariantCulture);

    /// <summary>The name that it gives instead, where the calls that led to it are told.</summary>
    internal string? Told { get; init; }

    // A simulation makes calls from small numbers, so that some are alike and pass guards. That goes for every Int in the arguments.
    private bool IsSmall { get; init; }

    /// <summary>Another number, for a part of the value.</summary>
    /// <param name="part">The number of the part.</param>
    /// <returns>What the part is made from.</returns>
    public Sample Part(int part) =>
        part == 0
            ? this
            : new(unchecked((Number + (ulong)part) * 0x9E3779B97F4A7C15 + 1442695040888963407))
            {
                IsSmall = IsSmall || Number <= ushort.MaxValue,
            };

    /// <summary>A case of an ENUM with fields.</summary>
    /// <param name="count">How many cases there are.</param>
    /// <returns>Its index.</returns>
    public int Case(int count) => (int)(Number % (ulong)count);

    /// <summary>What the fields of that case are made from. Small numbers give different cases the same fields, so that calls interact.</summary>
    /// <param name="count">How many cases there are.</param>
    /// <returns>The sample of the first field.</returns>
    public Sample InCase(int count) => IsSmall ? Part(1) : new(Number / (ulong)count);

    /// <summary>A digest of no known value.</summary>
    /// <typeparam name="T">The RECORD or TYPE.</typeparam>
    /// <returns>The digest.</returns>
    public Digest<T> Digest<T>()
        where T : notnull
    {
        Span<byte> bytes = stackalloc byte[System.Security.Cryptography.SHA256.HashSizeInBytes];
        System.Buffers.Binary.BinaryPrimitives.WriteUInt64BigEndian(bytes, Number);
        return new(bytes);
    }

    /// <summary>A member of a set.</summary>
    /// <typeparam name="T">The type of the members.</typeparam>
    /// <param name="members">The set, not empty.</param>
    /// <returns>The member.</returns>
    public T Of<T>(IReadOnlyCollection<T> members)
    {
        ArgumentNullException.ThrowIfNull(members);
        return members.Count > 0
            ? members.ElementAt((int)(Number % (ulong)members.Count))
            : throw new SpecificationException("the stand-in application cannot choose a value from an empty set");
    }
}
