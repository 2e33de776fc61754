using System.Text.Json;
using Mommie.Api;

namespace Mommie.Cluster.Driving;

/// <summary>Says in the program's terms what a node's messages and state stand for.</summary>
internal sealed class Translator(DrivenModel model)
{
    /// <summary>The principal that a node means by a name. Null if there is none.</summary>
    internal string? Principal(string name) => model.Principals.Contains(name) ? name : null;

    /// <summary>A message's statements: those that the adapter gives, or else the body itself if its type is a RECORD.</summary>
    internal IReadOnlyList<JsonElement> Statements(Reply.Send send, string node)
    {
        if (send.Statements is { } given)
            return given;
        if (Protocol.Text(send.Body, "type") is not { } type || !model.HasRecord(type))
            return [];
        var statement = Protocol.Line(json =>
        {
            json.WriteString("record", type);
            json.WriteStartObject("value");
            foreach (var field in send.Body.EnumerateObject().Where(field => field.Name != "type"))
                Protocol.Copy(json, field.Name, field.Value);
            json.WriteEndObject();
        });
        return [JsonElement.Parse(statement, new() { MaxDepth = 128 })];
    }

    /// <summary>The log's <c>state</c> for that of a <c>done</c>.</summary>
    internal JsonElement? State(JsonElement state, string node) => state;
}
