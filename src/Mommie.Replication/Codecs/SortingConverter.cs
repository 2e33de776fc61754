using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs;

/// <summary>Writes hash-based collections in sorted order: their own depends on their history, or on the process.</summary>
internal sealed class SortingConverter : JsonConverterFactory
{
    private const int MaxDepth = 32;

    // Each is first serialised through an interface, to which this converter does not apply.
    private static readonly Dictionary<Type, Type> Interfaces = new()
    {
        [typeof(Dictionary<,>)] = typeof(IReadOnlyDictionary<,>),
        [typeof(ConcurrentDictionary<,>)] = typeof(IReadOnlyDictionary<,>),
        [typeof(ImmutableDictionary<,>)] = typeof(IReadOnlyDictionary<,>),
        [typeof(HashSet<>)] = typeof(IEnumerable<>),
        [typeof(ImmutableHashSet<>)] = typeof(IEnumerable<>),
    };

    [ThreadStatic]
    private static int depth;

    public override bool CanConvert(Type typeToConvert) =>
        typeToConvert.IsGenericType && Interfaces.ContainsKey(typeToConvert.GetGenericTypeDefinition());

    public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options)
    {
        var view = Interfaces[typeToConvert.GetGenericTypeDefinition()]
            .MakeGenericType(typeToConvert.GenericTypeArguments);
        return (JsonConverter)Activator.CreateInstance(typeof(Sorted<>).MakeGenericType(typeToConvert), view)!;
    }

    // The serialiser's own depth limit starts anew with each nested call, so a cycle would overflow the stack.
    private static JsonElement Serialize(object? value, Type view, JsonSerializerOptions options)
    {
        try
        {
            return ++depth <= MaxDepth
                ? JsonSerializer.SerializeToElement(value, view, options)
                : throw new JsonException($"collections are nested more than {MaxDepth} deep, or form a cycle");
        }
        finally
        {
            depth--;
        }
    }

    private sealed class Sorted<T>(Type view) : JsonConverter<T>
    {
        public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            throw new NotSupportedException("this converter only writes");

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options)
        {
            var element = Serialize(value, view, options);
            if (element.ValueKind == JsonValueKind.Object)
            {
                writer.WriteStartObject();
                foreach (var property in element.EnumerateObject().OrderBy(p => p.Name, StringComparer.Ordinal))
                {
                    property.WriteTo(writer);
                }

                writer.WriteEndObject();
                return;
            }

            writer.WriteStartArray();
            foreach (var item in element.EnumerateArray().OrderBy(i => i.GetRawText(), StringComparer.Ordinal))
            {
                item.WriteTo(writer);
            }

            writer.WriteEndArray();
        }
    }
}
