using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>System.Text.Json's own contracts, with public fields and sorted hash collections.</summary>
internal sealed class LegacyJson
{
    private readonly JsonSerializerOptions writing;
    private JsonSerializerOptions? strict;

    private LegacyJson(JsonSerializerOptions reading)
    {
        Options = reading;
        writing = new(reading) { Converters = { new SortingConverter() } };
    }

    /// <summary>The encoding of service format 1, which must never change.</summary>
    public static LegacyJson Format1 { get; } =
        new(
            new()
            {
                IncludeFields = true,
                NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,

                // The relaxed encoder leaves non-ASCII text at its size; these bytes are never part of an HTML page.
                Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,

                // Explicit, because a trimmed application has no default resolver.
                TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
            }
        );

    /// <summary>The same, but independent of the machine's time zone.</summary>
    public static LegacyJson Portable { get; } = Format1.With(new ZonelessConverter());

    public JsonSerializerOptions Options { get; }

    public LegacyJson With(JsonConverter converter)
    {
        var options = new JsonSerializerOptions(Options);
        options.Converters.Insert(0, converter);
        return new(options);
    }

    public byte[] Encode<T>(T value) => JsonSerializer.SerializeToUtf8Bytes(value, writing);

    public T Decode<T>(ReadOnlySpan<byte> bytes) => JsonSerializer.Deserialize<T>(bytes, Options)!;

    /// <summary>Decodes stored data, of which no member may be dropped.</summary>
    public T DecodeWhole<T>(ReadOnlySpan<byte> bytes)
    {
        var value = Decode<T>(bytes);
        try
        {
            JsonSerializer.Deserialize<T>(
                bytes,
                strict ??= new(Options) { UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow }
            );
            return value;
        }
        catch (JsonException e)
        {
            throw new UnsupportedValueException(
                $"the stored member at {e.Path} is no part of {TypeNames.Short(typeof(T))}, so its value would be lost: put it back, with [JsonIgnore] if it may go"
            );
        }
    }

    /// <summary>The encoding of a value if it decodes to an equal object; otherwise null.</summary>
    public byte[]? EncodeIfExact<T>(T value)
    {
        try
        {
            var bytes = Encode(value);
            return ObjectComparer.Difference(value, Decode<T>(bytes)) is null ? bytes : null;
        }
        catch (Exception e) when (IsRefusal(e))
        {
            return null;
        }
    }

    /// <summary>Whether an exception says that a value or document does not fit. Converters and accessors may throw anything.</summary>
    public static bool IsRefusal(Exception e) => e is not OutOfMemoryException;

    /// <summary>Keeps the clock time of a local <see cref="DateTime"/>, as on a machine in UTC.</summary>
    private sealed class ZonelessConverter : JsonConverter<DateTime>
    {
        public override DateTime Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            reader.GetDateTime() is { Kind: not DateTimeKind.Local } time
                ? time
                : DateTime.SpecifyKind(reader.GetDateTimeOffset().UtcDateTime, DateTimeKind.Local);

        public override void Write(Utf8JsonWriter writer, DateTime value, JsonSerializerOptions options)
        {
            if (value.Kind == DateTimeKind.Local)
            {
                writer.WriteStringValue(new DateTimeOffset(value.Ticks, TimeSpan.Zero));
            }
            else
            {
                writer.WriteStringValue(value);
            }
        }

        public override DateTime ReadAsPropertyName(
            ref Utf8JsonReader reader,
            Type typeToConvert,
            JsonSerializerOptions options
        )
        {
            var quoted = new Utf8JsonReader([(byte)'"', .. reader.ValueSpan, (byte)'"']);
            quoted.Read();
            return Read(ref quoted, typeToConvert, options);
        }

        public override void WriteAsPropertyName(
            Utf8JsonWriter writer,
            DateTime value,
            JsonSerializerOptions options
        ) =>
            writer.WritePropertyName(
                value.Kind == DateTimeKind.Local
                    ? new DateTimeOffset(value.Ticks, TimeSpan.Zero).ToString("O", CultureInfo.InvariantCulture)
                    : value.ToString("O", CultureInfo.InvariantCulture)
            );
    }
}
