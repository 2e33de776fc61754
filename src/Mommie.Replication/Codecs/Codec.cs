using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Mommie.Replication.Codecs;

namespace Mommie.Replication;

/// <summary>The built-in codecs.</summary>
public static class Codec
{
    // The relaxed encoder leaves non-ASCII text at its size; these bytes are never part of an HTML page.
    private static readonly JsonSerializerOptions Reading = new()
    {
        IncludeFields = true,
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private static readonly JsonSerializerOptions Writing = new(Reading) { Converters = { new SortingConverter() } };

    /// <summary>Strings as UTF-8, without escapes.</summary>
    public static ICodec<string> Utf8 { get; } = new Utf8Codec();

    /// <summary>Byte arrays as they are.</summary>
    public static ICodec<byte[]> Bytes { get; } = new BytesCodec();

    /// <summary>System.Text.Json with public fields included, and with hash sets and dictionaries written in sorted order.</summary>
    /// <typeparam name="T">The type.</typeparam>
    /// <returns>The codec.</returns>
    public static ICodec<T> Json<T>() => new JsonCodec<T>();

    private sealed class JsonCodec<T> : ICodec<T>
    {
        public byte[] Encode(T value) => JsonSerializer.SerializeToUtf8Bytes(value, Writing);

        public T Decode(ReadOnlySpan<byte> bytes) => JsonSerializer.Deserialize<T>(bytes, Reading)!;
    }

    private sealed class Utf8Codec : ICodec<string>
    {
        private static readonly UTF8Encoding Strict = new(false, throwOnInvalidBytes: true);

        public byte[] Encode(string value) => Strict.GetBytes(value);

        public string Decode(ReadOnlySpan<byte> bytes) => Strict.GetString(bytes);
    }

    private sealed class BytesCodec : ICodec<byte[]>
    {
        public byte[] Encode(byte[] value) => [.. value];

        public byte[] Decode(ReadOnlySpan<byte> bytes) => bytes.ToArray();
    }
}
