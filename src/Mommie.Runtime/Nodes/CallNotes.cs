using System.ComponentModel;
using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.RegularExpressions;

namespace Mommie.Runtime.Nodes;

/// <summary>
/// Which calls led to the results of stand-ins: a result is a name made from a hash, and traces tell the calls instead,
/// <c>execute(b) after [execute(a)]</c>. All nodes of a run share it.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial class CallNotes
{
    private readonly Dictionary<ulong, (string Call, ulong Before)> calls = [];
    private readonly Dictionary<ulong, (string Call, ulong After)> results = [];
    private readonly HashSet<ulong> snapshots = [];
    private List<ExternCall>? answers;

    internal Preimages Preimages { get; } = new();

    /// <summary>A text with the calls in place of the results that came from them.</summary>
    /// <param name="text">The text.</param>
    /// <returns>The text as traces have it.</returns>
    public string Tell(string text) => Names().Replace(text, name => Told(name));

    /// <summary>From now on answers are kept that are no names, and so do not tell their calls.</summary>
    public void KeepAnswers() => answers ??= [];

    /// <summary>Takes the answers that were kept since the last time, each call once unless its answers differ.</summary>
    /// <returns>The calls, in their order.</returns>
    public IReadOnlyList<ExternCall> TakeAnswers()
    {
        var results = (answers ?? []).ToLookup(a => a.ToString(), a => a.Result);
        var varying = results.Where(call => call.Distinct().Skip(1).Any()).Select(call => call.Key).ToHashSet();
        var listed = new HashSet<string>();
        var taken = (answers ?? [])
            .Where(a => a.ToString() is var call && (listed.Add(call) || varying.Contains(call)))
            .ToList();
        answers?.Clear();
        return taken;
    }

    /// <summary><see cref="Tell"/> for the lines of a trace, in which the quotes of a String argument must be escaped.</summary>
    internal string TellInJson(string json) =>
        Names().Replace(json, name => JavaScriptEncoder.UnsafeRelaxedJsonEscaping.Encode(Told(name)));

    /// <summary>A call was answered.</summary>
    internal void Answered(string function, object? result, ReadOnlySpan<object> arguments) =>
        answers?.Add(new(function, [.. arguments], result));

    /// <summary>A call has changed the state of an application.</summary>
    internal void Called(string call, ulong before, ulong after)
    {
        calls.TryAdd(after, (call, before));
        results.TryAdd(after, (call, before));
    }

    /// <summary>A call has returned something that depends on the state of an application.</summary>
    internal void Returned(string call, ulong state, ulong result) => results.TryAdd(result, (call, state));

    /// <summary>A READS call has returned a value from which the state can be restored.</summary>
    internal void Read(string call, ulong state, ulong result)
    {
        Returned(call, state, result);
        snapshots.Add(result);
    }

    /// <summary>The state that a value is a copy of; null where no READS has returned it.</summary>
    internal ulong? StateOf(string text) =>
        text.Length == 17
        && text[0] == 'x'
        && ulong.TryParse(text.AsSpan(1), NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var result)
        && snapshots.Contains(result)
            ? results[result].After
            : null;

    private string Told(Match name)
    {
        var number = ulong.Parse(name.ValueSpan[1..], NumberStyles.HexNumber, CultureInfo.InvariantCulture);
        if (!results.TryGetValue(number, out var result))
        {
            // Nobody computed it: it stands for any value, and a short name is one, too.
            return string.Create(CultureInfo.InvariantCulture, $"x{number:x}");
        }

        var history = new Stack<string>();
        for (var state = result.After; calls.TryGetValue(state, out var call); state = call.Before)
        {
            history.Push(Tell(call.Call));
        }

        var told = Tell(result.Call);
        return history.Count == 0 ? told : $"{told} after [{string.Join(", ", history)}]";
    }

    [GeneratedRegex(@"\bx[0-9a-f]{16}\b")]
    private static partial Regex Names();
}
