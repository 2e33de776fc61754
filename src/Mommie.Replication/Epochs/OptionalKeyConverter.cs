using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Epochs;

/// <summary>
/// A key that may be missing. Stored services have an empty string for that, since generated serializers write a null
/// array so. Replicas hash these texts, so it stays the encoding.
/// </summary>
internal sealed class OptionalKeyConverter : JsonConverter<byte[]?>
{
    public override bool HandleNull => true;

    public override byte[]? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType != JsonTokenType.Null && reader.GetBytesFromBase64() is { Length: > 0 } key ? key : null;

    public override void Write(Utf8JsonWriter writer, byte[]? value, JsonSerializerOptions options) =>
        writer.WriteBase64StringValue(value);
}
