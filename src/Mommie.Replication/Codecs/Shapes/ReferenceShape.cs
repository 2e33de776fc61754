using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>A variable of a reference type: null, a reference to an earlier object, or an instance of any allowed type.</summary>
internal sealed class ReferenceShape<T> : Shape<T?>
    where T : class
{
    private readonly Variants variants = new(typeof(T));

    public override IEnumerable<Shape> Parts => variants.Shapes;

    public override bool NeedsVisit => variants.IsOpen;

    public override void Write(ValueWriter writer, T? value)
    {
        if (value is null || (writer.IsChecking && IsTotal))
        {
            writer.Json.WriteNullValue();
            return;
        }

        var variant = variants.Of(value, writer);
        if (value is Array { Length: 0 } || !writer.TryAbbreviate(value, variant.Shape))
        {
            Write(writer, variant, value);
        }
    }

    public override T? Read(ref Utf8JsonReader json, ValueReader reader)
    {
        if (json.TokenType == JsonTokenType.Null)
        {
            return null;
        }

        var (start, expanded) = (reader.Start = json.TokenStartIndex, reader.ExpandedBytes);
        var isObject = json.TokenType == JsonTokenType.StartObject;
        if (isObject && reader.HasReferences && ValueReader.TryEnterProperty(ref json, "$ref"u8))
        {
            var shared = reader.Resolve<T>(json.GetInt64());
            ValueReader.ReadEndOfObject(ref json);
            return shared;
        }

        var value =
            isObject && ValueReader.TryEnterProperty(ref json, variants.DiscriminatorName)
                ? ReadTagged(ref json, reader)
                : variants.Untagged.ReadObject(ref json, reader);
        if (value is not null)
        {
            reader.Register(start, value, json.BytesConsumed - start + (reader.ExpandedBytes - expanded));
        }

        return (T?)value;
    }

    private void Write(ValueWriter writer, Variant variant, T value)
    {
        var json = writer.Json;
        if (variant.Discriminator is null)
        {
            variant.Shape.WriteObject(writer, value);
            return;
        }

        json.WriteStartObject();
        if (variant.Discriminator is int number)
        {
            json.WriteNumber(variants.DiscriminatorName, number);
        }
        else
        {
            json.WriteString(variants.DiscriminatorName, (string)variant.Discriminator);
        }

        if (variant.Shape is IMemberwiseShape memberwise)
        {
            memberwise.WriteMembers(writer, value);
        }
        else
        {
            json.WritePropertyName("$value"u8);
            variant.Shape.WriteObject(writer, value);
        }

        json.WriteEndObject();
    }

    private object? ReadTagged(ref Utf8JsonReader json, ValueReader reader)
    {
        var shape = variants.Named(json.TokenType == JsonTokenType.Number ? json.GetInt32() : json.GetString() ?? "");
        if (shape is IMemberwiseShape memberwise)
        {
            return memberwise.ReadMembers(ref json, reader);
        }

        var value = ValueReader.TryEnterProperty(ref json, "$value"u8)
            ? shape.ReadObject(ref json, reader)
            : throw new JsonException($"expected $value at offset {json.BytesConsumed}");
        ValueReader.ReadEndOfObject(ref json);
        return value;
    }
}
