using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Epochs;

/// <summary>The JSON of configurations, cards and certificates. Replicas hash some of it, so the order of members is fixed.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    UseStringEnumConverter = true
)]
[JsonSerializable(typeof(Blueprint))]
[JsonSerializable(typeof(IReadOnlyList<BuildReport>))]
[JsonSerializable(typeof(CallerChange))]
[JsonSerializable(typeof(CardRequest))]
[JsonSerializable(typeof(CardSecrets))]
[JsonSerializable(typeof(Chain))]
[JsonSerializable(typeof(Configuration))]
[JsonSerializable(typeof(ConstantDigests))]
[JsonSerializable(typeof(CredentialFile))]
[JsonSerializable(typeof(EpochRecord))]
[JsonSerializable(typeof(HandoverProgress))]
[JsonSerializable(typeof(Hello))]
[JsonSerializable(typeof(HostReport))]
[JsonSerializable(typeof(HostStatus))]
[JsonSerializable(typeof(IdentityCard))]
[JsonSerializable(typeof(Codecs.Inspection))]
[JsonSerializable(typeof(InspectRequest))]
[JsonSerializable(typeof(Introduction))]
[JsonSerializable(typeof(Proposal))]
[JsonSerializable(typeof(Signed))]
internal sealed partial class ServiceJson : JsonSerializerContext
{
    public static byte[] Write<T>(T value) => JsonSerializer.SerializeToUtf8Bytes(value, InfoOf<T>());

    /// <exception cref="InvalidDataException">The text is no such value.</exception>
    public static T Read<T>(ReadOnlySpan<byte> text)
    {
        try
        {
            return JsonSerializer.Deserialize(text, InfoOf<T>()) ?? throw new JsonException("it is null");
        }
        catch (JsonException e)
        {
            throw new InvalidDataException(e.Message, e);
        }
    }

    /// <summary>Reads a file; null if there is none.</summary>
    /// <exception cref="SettingException">It cannot be read, or is damaged.</exception>
    public static T? Load<T>(string path)
        where T : class
    {
        try
        {
            return Read<T>(PlanText.ToUtf8(File.ReadAllBytes(path)));
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or InvalidDataException or ArgumentException)
        {
            throw new SettingException($"{path} cannot be read: {e.Message}");
        }
    }

    /// <summary>Writes a file atomically and durably, for its owner only.</summary>
    public static void Save<T>(string path, T value) => Disk.Replace(path, [.. Write(value), (byte)'\n']);

    private static JsonTypeInfo<T> InfoOf<T>() => (JsonTypeInfo<T>)Default.GetTypeInfo(typeof(T))!;
}
