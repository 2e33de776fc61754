using System.Runtime.InteropServices;
using System.Text.Json;
using Mommie.Api;

namespace Mommie.Cluster.Driving;

/// <summary>Says in the program's terms what a node's messages and state stand for.</summary>
/// <param name="model">The program's names.</param>
/// <param name="map">That of <c>--map</c>, if there is one.</param>
internal sealed class Translator(DrivenModel model, LogMap? map = null)
{
    // A statement lies deeper than the body that it comes from.
    private static readonly JsonDocumentOptions Reading = new() { MaxDepth = 1024 };

    private readonly SortedSet<string> untyped = new(StringComparer.Ordinal);

    /// <summary>The kinds of message so far that nothing gives a record or says to have none, and the rules that no state has used.</summary>
    internal IEnumerable<RunGap> Gaps => [.. untyped.Select(Untyped), .. map?.GapsInStates ?? []];

    /// <summary>The principal that a node means by a name. Null if there is none.</summary>
    internal string? Principal(string name) =>
        map?.Nodes.GetValueOrDefault(name) ?? (model.Principals.Contains(name) ? name : null);

    /// <summary>A message's statements: the adapter's, or else the map's, or else the body itself if its type is a RECORD.</summary>
    /// <exception cref="NodeException">The map cannot translate it.</exception>
    internal IReadOnlyList<JsonElement> Statements(Reply.Send send, string node)
    {
        if (send.Statements is { } given)
            return given;
        if (map is { HasRecords: true })
            return Parsed(map.Records(send.Body, node), "a message", send.Body);
        var type = Protocol.Text(send.Body, "type");
        if (type is null || !model.HasRecord(type))
        {
            untyped.Add(type ?? "without a type");
            return [];
        }

        var statement = Protocol.Line(json =>
        {
            json.WriteString("record", type);
            json.WriteStartObject("value");
            foreach (var field in send.Body.EnumerateObject().Where(field => field.Name != "type"))
                Protocol.Copy(json, field.Name, field.Value);
            json.WriteEndObject();
        });
        return [JsonElement.Parse(statement, Reading)];
    }

    /// <summary>The log's <c>state</c> for that of a <c>done</c>.</summary>
    /// <exception cref="NodeException">The map cannot translate it.</exception>
    internal JsonElement? State(JsonElement state, string node) =>
        map is null ? state
        : Parsed(map.State(state, node), "a state", state) is [var mapped] ? mapped
        : null;

    private static RunGap Untyped(string kind) =>
        UncheckedSection.Other(
            $"message {kind}",
            "",
            $"a message {Words.Printable(Words.Short(kind))} was delivered unchecked, since it stands for no RECORD",
            "Give it the name of its RECORD as its `type`, or a `statement`, which is null if it has none."
        );

    private static List<JsonElement> Parsed(Mapped result, string what, JsonElement original) =>
        result.Problem is { } problem
            ? throw new NodeException(
                Misbehaviour.Protocol,
                $"printed {what} that the map cannot translate, {Protocol.Excerpt(JsonMarshal.GetRawUtf8Value(original))}: {problem.Message}",
                problem.Mend ?? "Correct the map, or what the node prints."
            )
            {
                Place = problem.Span,
            }
            : [.. result.Objects.Select(text => JsonElement.Parse(text, Reading))];
}
