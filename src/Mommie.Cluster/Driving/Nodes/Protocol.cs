using System.Buffers;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Unicode;

namespace Mommie.Cluster.Driving;

/// <summary>The lines that <c>drive</c> and a node exchange (docs/driving.md, docs/drive.schema.json).</summary>
internal static class Protocol
{
    /// <summary>The name of the driver in envelopes.</summary>
    internal const string Driver = "mommie";

    private const string SeeThePage = "See docs/driving.md, The protocol.";
    private static readonly string[] EnvelopeFields = ["src", "dest", "body", "statement"];
    private static readonly string[] StatementFields = ["record", "value", "from", "auditors", "audited"];
    private static readonly JsonDocumentOptions Reading = new() { AllowDuplicateProperties = false };
    private static readonly JsonWriterOptions Writing = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>The fields of <c>done</c> that go into the log as they are.</summary>
    internal static string[] LoggedFields { get; } = ["outputs", "answers", "dropped"];

    /// <summary>One JSON object and a line feed.</summary>
    internal static byte[] Line(Action<Utf8JsonWriter> fields)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer, Writing))
        {
            json.WriteStartObject();
            fields(json);
            json.WriteEndObject();
        }

        return [.. buffer.WrittenSpan, (byte)'\n'];
    }

    /// <summary>A line from the driver itself.</summary>
    internal static byte[] Order(string node, string type, Action<Utf8JsonWriter>? fields = null) =>
        Line(json =>
        {
            json.WriteString("src", Driver);
            json.WriteString("dest", node);
            json.WriteStartObject("body");
            json.WriteString("type", type);
            fields?.Invoke(json);
            json.WriteEndObject();
        });

    /// <summary>The line that delivers a message.</summary>
    internal static byte[] Delivery(Message message) =>
        Line(json =>
        {
            json.WriteString("src", message.From);
            json.WriteString("dest", message.To);
            Copy(json, "body", message.Body);
        });

    /// <summary>Writes a field with the bytes that the node wrote, so that no number is rounded.</summary>
    internal static void Copy(Utf8JsonWriter json, string name, JsonElement value)
    {
        json.WritePropertyName(name);
        json.WriteRawValue(JsonMarshal.GetRawUtf8Value(value), skipInputValidation: true);
    }

    /// <summary>The beginning of a node's output, in quotes.</summary>
    internal static string Excerpt(ReadOnlySpan<byte> output) =>
        $"'{Words.Short(Encoding.UTF8.GetString(output[..Math.Min(output.Length, 400)]).Trim().ReplaceLineEndings(" "))}'";

    /// <summary>The field of an object, unless it is missing or null.</summary>
    internal static JsonElement? Field(JsonElement value, string name) =>
        value.ValueKind == JsonValueKind.Object
        && value.TryGetProperty(name, out var field)
        && field.ValueKind != JsonValueKind.Null
            ? field
            : null;

    /// <summary>The field of an object, if it is a string.</summary>
    internal static string? Text(JsonElement value, string name) =>
        Field(value, name) is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;

    /// <summary>Parses a line. Null if it is not JSON, or has a string that is not Unicode.</summary>
    internal static JsonElement? Parse(ReadOnlySpan<byte> line)
    {
        try
        {
            for (var reader = new Utf8JsonReader(line); reader.Read(); )
                if (reader.ValueIsEscaped)
                    _ = reader.GetString();
            return Utf8.IsValid(line) ? JsonElement.Parse(line, Reading) : null;
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>Reads a line that a node has printed. Null if it is blank.</summary>
    /// <exception cref="NodeException">It is not a line of the protocol.</exception>
    internal static Reply? Read(ReadOnlySpan<byte> line, string node)
    {
        line = (line.StartsWith(Encoding.UTF8.Preamble) ? line[Encoding.UTF8.Preamble.Length..] : line).Trim(" \t\r"u8);
        if (line.IsEmpty)
            return null;
        if (Parse(line) is not { ValueKind: JsonValueKind.Object } envelope)
            throw new NodeException(
                Misbehaviour.Protocol,
                $"printed {Excerpt(line)}, which is not a JSON object in UTF-8 with distinct keys",
                "Standard output is for the protocol, with one object on each line. Log to standard error."
            );
        if (Text(envelope, "dest") is not { } dest || Field(envelope, "body") is not { } body)
            throw new NodeException(
                Misbehaviour.Protocol,
                $"printed {Excerpt(line)}, which lacks a string `dest` or a `body`",
                $"If that is the node's own logging, send it to standard error. {SeeThePage}"
            );
        ExpectFields(envelope, "a line", EnvelopeFields);
        if (Field(envelope, "src") is not null && Text(envelope, "src") != node)
            throw Broken($"printed {Excerpt(line)}, whose `src` is not {node}");
        return dest == Driver ? Done(body) : new Reply.Send(dest, body, Statements(envelope));
    }

    private static NodeException Broken(string message) => new(Misbehaviour.Protocol, message, SeeThePage);

    // A misspelled field would be left unchecked, so none is ignored.
    private static void ExpectFields(JsonElement value, string what, string[] known)
    {
        if (value.ValueKind != JsonValueKind.Object)
            throw Broken($"printed {what} that is not an object");
        foreach (var field in value.EnumerateObject())
            if (!known.Contains(field.Name))
                throw Broken(
                    $"printed {what} with the field `{Words.Short(field.Name)}`, which is none of {Words.List(known)}"
                );
    }

    private static List<JsonElement>? Statements(JsonElement envelope)
    {
        if (!envelope.TryGetProperty("statement", out var given))
            return null;
        List<JsonElement> statements = given.ValueKind switch
        {
            JsonValueKind.Null => [],
            JsonValueKind.Array => [.. given.EnumerateArray()],
            _ => [given],
        };
        foreach (var statement in statements)
        {
            ExpectFields(statement, "a `statement`", StatementFields);
            if (Text(statement, "record") is null)
                throw Broken("printed a `statement` without the name of its `record`");
        }

        return statements;
    }

    private static Reply.Done Done(JsonElement body)
    {
        if (Text(body, "type") != "done")
            throw Broken($"sent {Driver} a body whose `type` is not \"done\"");
        ExpectFields(body, "a `done`", ["type", "state", "timers", "rejected", .. LoggedFields]);
        if (Field(body, "rejected") is { ValueKind: not (JsonValueKind.True or JsonValueKind.False) })
            throw Broken("printed a `done` whose `rejected` is not true or false");
        var timers = Field(body, "timers");
        if (
            timers is { } given
            && (
                given.ValueKind != JsonValueKind.Array
                || given.EnumerateArray().Any(timer => timer.ValueKind != JsonValueKind.String)
            )
        )
            throw Broken("printed a `done` whose `timers` is not an array of strings");
        return new(
            body,
            timers
                ?.EnumerateArray()
                .Select(timer => timer.GetString()!)
                .Distinct()
                .Order(StringComparer.Ordinal)
                .ToList(),
            Field(body, "rejected")?.GetBoolean() ?? false
        );
    }
}

/// <summary>A line of a node's output.</summary>
internal abstract record Reply
{
    /// <summary>A message. <paramref name="Statements"/> is null if the adapter does not say what it stands for.</summary>
    internal sealed record Send(string To, JsonElement Body, IReadOnlyList<JsonElement>? Statements) : Reply;

    /// <summary>The end of a step. <paramref name="Timers"/> is null if they stay as they were.</summary>
    internal sealed record Done(JsonElement Body, IReadOnlyList<string>? Timers, bool RejectsCall) : Reply;
}
