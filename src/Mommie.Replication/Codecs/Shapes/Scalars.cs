using System.Collections;
using System.Globalization;
using System.Net;
using System.Numerics;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The shapes of the framework's types that have no parts.</summary>
internal static class Scalars
{
    private static readonly Type[] Converted =
    [
        typeof(bool),
        typeof(byte),
        typeof(sbyte),
        typeof(short),
        typeof(ushort),
        typeof(int),
        typeof(uint),
        typeof(long),
        typeof(ulong),
        typeof(Int128),
        typeof(UInt128),
        typeof(decimal),
        typeof(Guid),
        typeof(TimeSpan),
        typeof(DateTime),
        typeof(DateTimeOffset),
        typeof(DateOnly),
        typeof(TimeOnly),
        typeof(Uri),
        typeof(Version),
        typeof(byte[]),
        typeof(Memory<byte>),
        typeof(ReadOnlyMemory<byte>),
        typeof(JsonElement),
        typeof(JsonDocument),
        typeof(JsonNode),
        typeof(JsonObject),
        typeof(JsonArray),
        typeof(JsonValue),
    ];

    private static readonly Dictionary<Type, Shape> Custom = new()
    {
        [typeof(string)] = new StringShape(),
        [typeof(char)] = new TextShape<char>(c => c.ToString(), char.Parse),
        [typeof(Half)] = new FloatShape<Half>(),
        [typeof(float)] = new FloatShape<float>(),
        [typeof(double)] = new FloatShape<double>(),
        [typeof(BigInteger)] = new TextShape<BigInteger>(
            n => n.ToString(CultureInfo.InvariantCulture),
            text => BigInteger.Parse(text, CultureInfo.InvariantCulture)
        ),
        [typeof(IPAddress)] = new TextShape<IPAddress>(address => address.ToString(), IPAddress.Parse),
        [typeof(IPEndPoint)] = new TextShape<IPEndPoint>(address => address.ToString(), IPEndPoint.Parse),
        [typeof(StringBuilder)] = new TextShape<StringBuilder>(
            text => text.ToString(),
            text => new(text),
            isMutable: true
        ),
        [typeof(BitArray)] = new TextShape<BitArray>(
            bits => string.Concat(bits.Cast<bool>().Select(bit => bit ? '1' : '0')),
            text => new([.. text.Select(bit => bit == '1')]),
            isMutable: true
        ),

        // A lock is free between commands.
        [typeof(Lock)] = new TextShape<Lock>(_ => "", _ => new()),
    };

    // What format 2 changes in silence.
    private static readonly Dictionary<Type, Shape> SinceFormat4 = new()
    {
        [typeof(Uri)] = new UriShape(),
        [typeof(IPEndPoint)] = new TextShape<IPEndPoint>(
            address => address.ToString(),
            IPEndPoint.Parse,
            isMutable: true
        ),
        [typeof(JsonNode)] = new JsonNodeShape<JsonNode>(),
        [typeof(JsonObject)] = new JsonNodeShape<JsonObject>(),
        [typeof(JsonArray)] = new JsonNodeShape<JsonArray>(),
        [typeof(JsonValue)] = new JsonNodeShape<JsonValue>(),
        [typeof(JsonElement)] = new ConvertedShape<JsonElement>(Audits.JsonElement),
        [typeof(JsonDocument)] = new ConvertedShape<JsonDocument>(Audits.JsonElement),
        [typeof(Memory<byte>)] = new ConvertedShape<Memory<byte>>(Audits.Memory<byte>()),
        [typeof(ReadOnlyMemory<byte>)] = new ConvertedShape<ReadOnlyMemory<byte>>(Audits.ReadOnlyMemory<byte>()),
    };

    /// <summary>The scalars other than enums.</summary>
    public static IEnumerable<Type> Types => Converted.Concat(Custom.Keys);

    public static bool Contains(Type type) => type.IsEnum || Custom.ContainsKey(type) || Converted.Contains(type);

    /// <summary>Null if the type is no scalar.</summary>
    public static Shape? Find(Type type, bool isVerifying) =>
        (isVerifying ? SinceFormat4.GetValueOrDefault(type) : null)
        ?? Custom.GetValueOrDefault(type)
        ?? (
            Contains(type)
                ? ShapeSet.Create(
                    typeof(ConvertedShape<>),
                    [type],
                    isVerifying && HasOwnConverter(type) ? Audits.ConvertedEnum : null
                )
                : null
        );

    /// <summary>Whether a string has no unpaired surrogate, which UTF-8 cannot express.</summary>
    public static bool IsUnicode(ReadOnlySpan<char> text)
    {
        while (text.IndexOfAnyInRange('\ud800', '\udfff') is >= 0 and var at)
        {
            if (at + 1 == text.Length || !char.IsSurrogatePair(text[at], text[at + 1]))
            {
                return false;
            }

            text = text[(at + 2)..];
        }

        return true;
    }

    private static bool HasOwnConverter(Type type) =>
        type.IsEnum
        && type.GetCustomAttribute<JsonConverterAttribute>() is { } attribute
        && !(attribute.ConverterType is { } converter && ApplicationTypes.IsFramework(converter));

    private sealed class ConvertedShape<T>(Audit? audit) : Shape<T>
    {
        private readonly JsonSerializerOptions options = LegacyJson.Portable.Options;
        private readonly JsonConverter<T> converter =
            (JsonConverter<T>)LegacyJson.Portable.Options.GetConverter(typeof(T));

        public override bool HasIdentity => typeof(T) == typeof(byte[]);

        public override Audit? Audit => audit;

        public override bool NeedsVisit => typeof(T) == typeof(JsonElement) || audit is not null;

        public override bool IsMutable => HasIdentity || (audit is not null && !typeof(T).IsEnum);

        public override void Write(ValueWriter writer, T value)
        {
            if (typeof(T) == typeof(JsonElement) && value is JsonElement { ValueKind: JsonValueKind.Undefined })
            {
                throw writer.Refuse("is an undefined JsonElement", "make it nullable");
            }

            if (audit is not null)
            {
                writer.Verify(value!, audit);
            }

            converter.Write(writer.Json, value, options);
        }

        public override T Read(ref Utf8JsonReader json, ValueReader reader) =>
            converter.Read(ref json, typeof(T), options)!;
    }

    private sealed class FloatShape<T> : Shape<T>
        where T : IFloatingPointIeee754<T>
    {
        private readonly ConvertedShape<T> finite = new(null);

        public override void Write(ValueWriter writer, T value)
        {
            if (T.IsFinite(value))
            {
                finite.Write(writer, value);
            }
            else
            {
                writer.Json.WriteStringValue(value.ToString(null, CultureInfo.InvariantCulture));
            }
        }

        public override T Read(ref Utf8JsonReader json, ValueReader reader) =>
            json.TokenType == JsonTokenType.String
                ? T.Parse(json.GetString()!, CultureInfo.InvariantCulture)
                : finite.Read(ref json, reader);
    }

    /// <summary>A text such as <c>/etc/hosts</c> is an absolute or a relative URI, depending on how it was constructed.</summary>
    private sealed class UriShape : Shape<Uri>
    {
        private readonly StringShape text = new();

        public override void Write(ValueWriter writer, Uri value)
        {
            // A key that format 2 stored must still be found.
            if (
                Uri.TryCreate(value.OriginalString, UriKind.RelativeOrAbsolute, out var parsed)
                && (parsed.IsAbsoluteUri == value.IsAbsoluteUri || writer.Usage == Usage.Key)
                && IsUnicode(value.OriginalString)
            )
            {
                writer.Json.WriteStringValue(value.OriginalString);
                return;
            }

            writer.Json.WriteStartObject();
            writer.Json.WritePropertyName(value.IsAbsoluteUri ? "$absolute"u8 : "$relative"u8);
            text.Write(writer, value.OriginalString);
            writer.Json.WriteEndObject();
        }

        public override Uri Read(ref Utf8JsonReader json, ValueReader reader)
        {
            if (json.TokenType != JsonTokenType.StartObject)
            {
                return new(text.Read(ref json, reader), UriKind.RelativeOrAbsolute);
            }

            var isAbsolute = ValueReader.TryEnterProperty(ref json, "$absolute"u8);
            if (!isAbsolute)
            {
                ValueReader.EnterProperty(ref json, "$relative"u8);
            }

            var value = new Uri(text.Read(ref json, reader), isAbsolute ? UriKind.Absolute : UriKind.Relative);
            ValueReader.ReadEndOfObject(ref json);
            return value;
        }
    }

    private sealed class StringShape : Shape<string>
    {
        public override void Write(ValueWriter writer, string value)
        {
            if (IsUnicode(value))
            {
                writer.Json.WriteStringValue(value);
                return;
            }

            writer.Json.WriteStartObject();
            writer.Json.WriteBase64String("$utf16"u8, MemoryMarshal.AsBytes(value.AsSpan()));
            writer.Json.WriteEndObject();
        }

        public override string Read(ref Utf8JsonReader json, ValueReader reader)
        {
            if (json.TokenType != JsonTokenType.StartObject || !ValueReader.TryEnterProperty(ref json, "$utf16"u8))
            {
                ValueReader.Expect(in json, JsonTokenType.String);
                return json.GetString()!;
            }

            var text = new string(MemoryMarshal.Cast<byte, char>(json.GetBytesFromBase64()));
            ValueReader.ReadEndOfObject(ref json);
            return text;
        }
    }

    private sealed class TextShape<T>(Func<T, string> print, Func<string, T> parse, bool isMutable = false) : Shape<T>
    {
        // Parsing a number takes more than linear time.
        private const int MaxCommandLength = 100_000;

        private readonly StringShape text = new();

        public override bool HasIdentity => isMutable;

        public override bool IsMutable => isMutable;

        public override void Write(ValueWriter writer, T value) => text.Write(writer, print(value));

        public override T Read(ref Utf8JsonReader json, ValueReader reader) =>
            text.Read(ref json, reader) is var written
            && (isMutable || reader.Usage != Usage.Command || written.Length <= MaxCommandLength)
                ? parse(written)
                : throw new JsonException($"a {typeof(T).Name} has more than {MaxCommandLength} characters");
    }
}

/// <summary>A nullable value type.</summary>
internal sealed class NullableShape<T>(ShapeSet shapes) : Shape<T?>
    where T : struct
{
    private Shape<T> Present => field ??= shapes.Of<T>();

    public override IEnumerable<Shape> Parts => [Present];

    public override void Write(ValueWriter writer, T? value)
    {
        if (value is { } present)
        {
            if (
                typeof(T) == typeof(JsonElement)
                && shapes.IsVerifying
                && present is JsonElement { ValueKind: JsonValueKind.Null }
            )
            {
                throw writer.Refuse(
                    "is a nullable JsonElement that holds a JSON null",
                    "set it to null, or make it not nullable"
                );
            }

            Present.Write(writer, present);
        }
        else
        {
            writer.Json.WriteNullValue();
        }
    }

    public override T? Read(ref Utf8JsonReader json, ValueReader reader) =>
        json.TokenType == JsonTokenType.Null ? null : Present.Read(ref json, reader);
}

/// <summary>A variable that holds null or an immutable scalar.</summary>
internal sealed class OptionalShape<T>(Shape<T> scalar) : Shape<T?>
    where T : class
{
    public override IEnumerable<Shape> Parts => [scalar];

    public override void Write(ValueWriter writer, T? value)
    {
        if (value is null)
        {
            writer.Json.WriteNullValue();
        }
        else
        {
            scalar.Write(writer, value);
        }
    }

    public override T? Read(ref Utf8JsonReader json, ValueReader reader) =>
        json.TokenType == JsonTokenType.Null ? null : scalar.Read(ref json, reader);
}
