using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>
/// An enum with versioned values, or a versioned converter. A build that lacks a value still accepts its number, so a caller wraps an added
/// value in an object, which such a build cannot decode.
/// </summary>
/// <param name="view">The versions.</param>
/// <param name="declared">The enum's shape with its converter, if it has one.</param>
internal sealed class VersionedEnumShape<T>(VersionView view, Shape<T> declared) : Shape<T>
    where T : struct, Enum
{
    private static readonly JsonSerializerOptions Options = LegacyJson.Portable.Options;
    private static readonly JsonConverter<T> Numbers = JsonMetadataServices.GetEnumConverter<T>(Options);

    private readonly bool isConverted = view.HasConverter(typeof(T).GetCustomAttribute<VersionedAttribute>());

    public override Audit? Audit => isConverted ? declared.Audit : null;

    public override void Write(ValueWriter writer, T value)
    {
        var versions = VersionedEnums.Of(value);
        if (writer.IsForAnyVersion && versions.Exists(one => one.AddedIn > 1))
        {
            writer.Json.WriteStartObject();
            writer.Json.WritePropertyName("$added"u8);
            Numbers.Write(writer.Json, value, Options);
            writer.Json.WriteEndObject();
        }
        else if (isConverted && !versions.Exists(view.IsBefore))
        {
            declared.Write(writer, value);
        }
        else
        {
            Numbers.Write(writer.Json, value, Options);
        }
    }

    public override T Read(ref Utf8JsonReader json, ValueReader reader)
    {
        var token = json.TokenType;
        var isWrapped = token == JsonTokenType.StartObject && ValueReader.TryEnterProperty(ref json, "$added"u8);
        var value =
            isConverted && !isWrapped ? declared.Read(ref json, reader) : Numbers.Read(ref json, typeof(T), Options);
        if (isWrapped)
        {
            ValueReader.ReadEndOfObject(ref json);
        }

        VersionedEnums.Require(value, token, reader);
        return value;
    }
}

/// <summary>The versions in which an enum's values exist.</summary>
internal static class VersionedEnums
{
    private static readonly ConcurrentDictionary<
        Type,
        (Enum Value, bool IsFlag, VersionedAttribute Versions)[]
    > Values = new();

    public static bool Contains(Type type) =>
        type.IsEnum && (type.IsDefined(typeof(VersionedAttribute)) || ValuesOf(type).Length > 0);

    /// <summary>The attribute of a value, or those of its flags.</summary>
    public static List<VersionedAttribute> Of(Enum value) =>
        [
            .. ValuesOf(value.GetType())
                .Where(one => one.IsFlag ? value.HasFlag(one.Value) : value.Equals(one.Value))
                .Select(one => one.Versions),
        ];

    /// <summary>Rejects a command's value that the version lacks. The bare number of a future one passes, as in an older build.</summary>
    public static void Require(Enum value, JsonTokenType token, ValueReader reader)
    {
        var view = reader.Coding.Shapes.View;
        if (
            reader.Usage == Usage.Command
            && Of(value).Exists(one => view.IsBefore(one) ? token != JsonTokenType.Number : !view.Has(one))
        )
        {
            throw new JsonException(
                $"{value.GetType().Name}.{value} does not exist in the service's application version"
            );
        }
    }

    private static (Enum Value, bool IsFlag, VersionedAttribute Versions)[] ValuesOf(Type type) =>
        Values.GetOrAdd(type, static one =>
            [
                .. from field in one.GetFields(BindingFlags.Public | BindingFlags.Static)
                from versions in field.GetCustomAttributes<VersionedAttribute>()
                let value = (Enum)field.GetValue(null)!
                select (value, one.IsDefined(typeof(FlagsAttribute)) && !value.Equals(Enum.ToObject(one, 0)), versions),
            ]
        );
}
