using System.Text;
using System.Text.Json;

namespace Mommie.Cluster.Driving;

/// <summary>The plain log of a driven run (docs/implementations.md): a header, a line for each node's start, and one for each move.</summary>
internal sealed class EventLog
{
    private const int ExcerptLength = 200;
    private static readonly JsonDocumentOptions Reading = new() { MaxDepth = 1024 };

    private readonly List<byte> bytes = [];

    internal EventLog(string model, string? setting) =>
        bytes.AddRange(
            Protocol.Line(json =>
            {
                json.WriteString("format", "mommie-trace");
                json.WriteNumber("version", 1);
                json.WriteBoolean("plain", true);
                json.WriteString("model", model);
                if (setting is not null)
                    json.WriteString("setting", setting);
            })
        );

    internal int Events { get; private set; }

    /// <summary>The first line in which two logs differ by more than the order of keys: its number, and an excerpt from each.</summary>
    internal static (int Line, string First, string Second)? FirstDifference(byte[] first, byte[] second)
    {
        var (left, right) = (Encoding.UTF8.GetString(first).Split('\n'), Encoding.UTF8.GetString(second).Split('\n'));
        // Each ends with an empty string, so a shorter log differs there.
        foreach (var (i, (one, other)) in left.Zip(right).Index())
        {
            if (one == other || one.Length > 0 && other.Length > 0 && AreEqual(one, other))
                continue;
            var start = Math.Max(0, one.AsSpan().CommonPrefixLength(other) - ExcerptLength / 2);
            return (i + 1, Excerpt(one, start), Excerpt(other, start));
        }

        return null;
    }

    internal byte[] ToArray() => [.. bytes];

    /// <summary>Logs one step.</summary>
    /// <param name="node">Who took it.</param>
    /// <param name="move">Null for the node's first start.</param>
    /// <param name="received">The message of a delivery.</param>
    /// <param name="sent">What the node has sent.</param>
    /// <param name="done">How it ended the step.</param>
    /// <param name="state">Its state, in the program's terms.</param>
    internal void Add(
        string node,
        Move? move,
        Message? received,
        IReadOnlyList<Message> sent,
        Reply.Done done,
        JsonElement? state
    )
    {
        var line = Protocol.Line(json =>
        {
            json.WriteString("node", node);
            if (move?.Kind == MoveKind.Restart)
                json.WriteBoolean("restart", true);
            WriteStatements(json, received is null ? [] : [received], areReceived: true);
            if (move?.Kind == MoveKind.Call && !done.RejectsCall)
            {
                json.WriteStartObject("called");
                json.WriteString("name", move.Name);
                json.WritePropertyName("arguments");
                json.WriteRawValue(move.Arguments);
                json.WriteEndObject();
            }

            WriteStatements(json, sent, areReceived: false);
            foreach (var name in Protocol.LoggedFields)
                if (Protocol.Field(done.Body, name) is { } value)
                    Protocol.Copy(json, name, value);
            if (state is { } variables)
                Protocol.Copy(json, "state", variables);
        });
        bytes.AddRange(line);
        Events++;
    }

    private static bool AreEqual(string one, string other)
    {
        try
        {
            return JsonElement.DeepEquals(JsonElement.Parse(one, Reading), JsonElement.Parse(other, Reading));
        }
        catch (ArgumentOutOfRangeException)
        {
            // A number's exponent is too large to compare.
            return false;
        }
    }

    private static string Excerpt(string line, int start)
    {
        var end = Math.Min(line.Length, start + ExcerptLength);
        return line.Length == 0
            ? "no line"
            : $"'{(start > 0 ? "..." : "")}{line[start..end]}{(end < line.Length ? "..." : "")}'";
    }

    private static void WriteStatements(Utf8JsonWriter json, IReadOnlyList<Message> messages, bool areReceived)
    {
        if (messages.All(message => message.Statements.Count == 0))
            return;
        json.WriteStartArray(areReceived ? "received" : "sent");
        foreach (var message in messages)
        foreach (var statement in message.Statements)
        {
            json.WriteStartObject();
            if (!areReceived)
                json.WriteString("to", message.To);
            // A statement that is forwarded names its issuer.
            else if (!statement.TryGetProperty("from", out _))
                json.WriteString("from", message.From);
            foreach (var field in statement.EnumerateObject())
                if (areReceived || field.Name != "audited")
                    Protocol.Copy(json, field.Name, field.Value);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }
}
