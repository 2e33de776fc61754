using System.Runtime.InteropServices;
using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>
/// A type with a <c>[JsonConverter]</c>, or a framework class whose fields are not ours to store. System.Text.Json encodes it,
/// and each value is compared with its copy.
/// </summary>
/// <param name="shapes">Those of its format.</param>
/// <param name="serializer">Has the converter.</param>
/// <param name="fallback">Encodes the values that the serializer would change; null to refuse them.</param>
internal sealed class SerializerShape<T>(ShapeSet shapes, LegacyJson serializer, Lazy<Shape>? fallback) : Shape<T>
{
    private static readonly bool HasValueEquality = ObjectComparer.OverridesEquals(typeof(T));

    public override IEnumerable<Shape> Parts => fallback is null ? [] : [fallback.Value];

    // A converter may copy an object that the rest of the document shares.
    public override Audit? Audit => shapes.IsVerifying && fallback?.Value.IsImmutable != true ? Serialized : null;

    public override bool NeedsVisit => fallback is null || base.NeedsVisit;

    public override bool HasIdentity => fallback?.Value.HasIdentity ?? !HasValueEquality;

    public override bool IsMutable => fallback is null;

    public override Shape? Unconverted => fallback?.Value;

    private Audit Serialized => field ??= Audits.Serialized(typeof(T), hasConverter: fallback is not null);

    public override void Write(ValueWriter writer, T value)
    {
        // A leading $ could be taken for a reference or a discriminator.
        if (serializer.EncodeIfExact(value) is { } bytes && !bytes.AsSpan().StartsWith("{\"$"u8))
        {
            if (value is not null)
            {
                writer.Verify(value, Audit);
            }

            writer.Json.WriteRawValue(bytes, skipInputValidation: true);
            return;
        }

        var shape = fallback?.Value
            ?? throw writer.Refuse(
                $"holds {(value is Delegate ? "a delegate" : $"a {TypeNames.Short(typeof(T))}")}",
                Cautions.UsePlainData
            );
        writer.Json.WriteStartObject();
        writer.Json.WritePropertyName("$fields"u8);
        ((Shape<T>)shape).Write(writer, value);
        writer.Json.WriteEndObject();
    }

    public override T Read(ref Utf8JsonReader json, ValueReader reader)
    {
        if (
            fallback is null
            || json.TokenType != JsonTokenType.StartObject
            || !ValueReader.TryEnterProperty(ref json, "$fields"u8)
        )
        {
            return fallback is not null && reader.IsStrict && shapes.IsVerifying
                ? ReadStored(ref json, reader)
                : Convert(ref json, reader);
        }

        var value = ((Shape<T>)fallback.Value).Read(ref json, reader);
        ValueReader.ReadEndOfObject(ref json);
        if (reader.Coding.IsGuarded)
        {
            // The converter's exceptions reject the input, as if it had read it.
            serializer.Decode<T>(serializer.Encode(value));
        }

        return value;
    }

    private T Convert(ref Utf8JsonReader json, ValueReader reader)
    {
        var token = json.TokenType;
        var value = JsonSerializer.Deserialize<T>(ref json, serializer.Options)!;
        if (value is Enum named)
        {
            VersionedEnums.Require(named, token, reader);
        }

        return value;
    }

    // The value may have been stored by its fields, before it had a converter.
    private T ReadStored(ref Utf8JsonReader json, ValueReader reader)
    {
        var fields = json;
        T converted;
        try
        {
            converted = Convert(ref json, reader);
        }
        catch (Exception e) when (!LocalFaults.Includes(e))
        {
            if (!TryReadFields(ref fields, reader, out var stored))
            {
                throw;
            }

            json = fields;
            return stored;
        }

        // A lenient converter skips the fields that it does not know, and would return an empty value.
        return
            reader.Coding.IsPortable
            && fields.TokenType == JsonTokenType.StartObject
            && !IsWrittenAs(converted, fields)
            && TryReadFields(ref fields, reader, out var value)
            ? value
            : converted;
    }

    private bool IsWrittenAs(T value, Utf8JsonReader stored)
    {
        try
        {
            using var document = JsonDocument.ParseValue(ref stored);
            return JsonMarshal.GetRawUtf8Value(document.RootElement).SequenceEqual(serializer.Encode(value));
        }
        catch (Exception e) when (!LocalFaults.Includes(e))
        {
            return false;
        }
    }

    private bool TryReadFields(ref Utf8JsonReader json, ValueReader reader, out T value)
    {
        var depth = reader.Depth;
        try
        {
            value = ((Shape<T>)fallback!.Value).Read(ref json, reader);
            return true;
        }
        catch (Exception e) when (e is not Nesting.NeedsLargeStackException && !LocalFaults.Includes(e))
        {
            (value, reader.Depth) = (default!, depth);
            return false;
        }
    }
}

/// <summary>A type whose contents reflection cannot see, such as an inline array.</summary>
internal sealed class OpaqueShape<T> : Shape<T>
{
    public override bool NeedsVisit => true;

    public override bool IsMutable => true;

    public override void Write(ValueWriter writer, T value) =>
        throw writer.Refuse($"holds a {TypeNames.Short(typeof(T))} with pointers or inline elements", "use an array");

    public override T Read(ref Utf8JsonReader json, ValueReader reader) =>
        throw new JsonException($"a {TypeNames.Short(typeof(T))} cannot be decoded");
}
