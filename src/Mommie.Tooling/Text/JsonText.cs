using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace Mommie.Tooling;

/// <summary>JSON as this tool writes it: indented by two, <c>\n</c> at line ends, nothing escaped that need not be.</summary>
internal static class JsonText
{
    private static readonly JsonWriterOptions Options = new()
    {
        Indented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    // Made on first use: the native executable calls only `Object`, and has no reflection.
    private static JsonSerializerOptions Serializing =>
        field ??= new(JsonSerializerOptions.Default)
        {
            PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
            WriteIndented = Options.Indented,
            NewLine = Options.NewLine,
            Encoder = Options.Encoder,
        };

    /// <summary>The text of a record, ended by a line end. Its properties are the keys, in camel case.</summary>
    internal static string Of(object record) => JsonSerializer.Serialize(record, Serializing) + "\n";

    /// <summary>One object with the members of several records or objects, in order. A null part adds none.</summary>
    internal static object Merge(params IEnumerable<object?> parts) =>
        new OrderedDictionary<string, object?>(parts.OfType<object>().SelectMany(MembersOf));

    /// <summary>The text of one object, ended by a line end.</summary>
    internal static string Object(Action<Utf8JsonWriter> body)
    {
        using var buffer = new MemoryStream();
        using (var json = new Utf8JsonWriter(buffer, Options))
        {
            json.WriteStartObject();
            body(json);
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(buffer.GetBuffer(), 0, (int)buffer.Length) + "\n";
    }

    private static IEnumerable<KeyValuePair<string, object?>> MembersOf(object part) =>
        part as IEnumerable<KeyValuePair<string, object?>>
        ?? Serializing.GetTypeInfo(part.GetType()).Properties.Select(p => KeyValuePair.Create(p.Name, p.Get!(part)));
}
