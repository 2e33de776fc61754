using System.Text.Json;
using System.Text.Json.Nodes;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>A <see cref="JsonNode"/> in format 4. It is wrapped if it has options, or could be taken for a reference or a discriminator.</summary>
internal sealed class JsonNodeShape<T> : Shape<T>
    where T : JsonNode
{
    public override bool HasIdentity => true;

    public override bool IsMutable => true;

    public override Audit Audit => Audits.JsonNode;

    public override void Write(ValueWriter writer, T value)
    {
        writer.Verify(value, Audit);
        var ignoresCase = value.Options?.PropertyNameCaseInsensitive == true;
        var isWrapped =
            ignoresCase || (value is JsonObject { Count: > 0 } members && members.GetAt(0).Key.StartsWith('$'));
        if (isWrapped)
        {
            writer.Json.WriteStartObject();
            writer.Json.WriteBoolean("$ignoreCase"u8, ignoresCase);
            writer.Json.WritePropertyName("$node"u8);
        }

        value.WriteTo(writer.Json);
        if (isWrapped)
        {
            writer.Json.WriteEndObject();
        }
    }

    public override T Read(ref Utf8JsonReader json, ValueReader reader)
    {
        if (json.TokenType != JsonTokenType.StartObject || !ValueReader.TryEnterProperty(ref json, "$ignoreCase"u8))
        {
            return Parse(ref json, null);
        }

        JsonNodeOptions? options = json.GetBoolean() ? new() { PropertyNameCaseInsensitive = true } : null;
        ValueReader.EnterProperty(ref json, "$node"u8);
        var node = Parse(ref json, options);
        ValueReader.ReadEndOfObject(ref json);
        return node;
    }

    private static T Parse(ref Utf8JsonReader json, JsonNodeOptions? options) =>
        JsonNode.Parse(ref json, options) as T ?? throw new JsonException($"expected a {typeof(T).Name}");
}
