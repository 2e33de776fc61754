using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mommie.Runtime.Modules.Plans;

/// <summary>Plans as JSON: equal plans have equal texts.</summary>
public static class PlanText
{
    /// <summary>Writes a plan.</summary>
    /// <param name="plan">The plan.</param>
    /// <returns>UTF-8, indented, with a line end at the end.</returns>
    public static byte[] Write(Plan plan)
    {
        var text = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(text, PlanContext.Layout))
        {
            JsonSerializer.Serialize(writer, Sorted(plan), PlanContext.Default.Plan);
        }

        text.Write("\n"u8);
        return text.WrittenSpan.ToArray();
    }

    /// <summary>Reads a plan and checks it.</summary>
    /// <param name="text">The JSON: UTF-8, or UTF-16 or UTF-32 with a byte order mark.</param>
    /// <param name="plan">The plan.</param>
    /// <param name="error">Why there is none.</param>
    /// <returns>Whether there is one.</returns>
    public static bool TryRead(
        ReadOnlySpan<byte> text,
        [NotNullWhen(true)] out Plan? plan,
        [NotNullWhen(false)] out string? error
    )
    {
        plan = null;
        try
        {
            var utf8 = ToUtf8(text);
            plan = JsonSerializer.Deserialize(utf8, PlanContext.Default.Plan);
            var whole = JsonSerializer.Deserialize(utf8, PlanContext.Default.JsonElement);
            error =
                plan is null || HasHole(whole) || HasNullEntry(plan)
                    ? "it contains an unexpected null"
                    : PlanCheck.Problem(plan);
        }
        catch (JsonException e)
        {
            error = e.Message;
        }

        if (error is not null)
        {
            plan = null;
        }

        return plan is not null;
    }

    /// <summary>The hash that <see cref="Plan.DeploymentHash"/> must have: of everything but itself, the epoch and addresses.</summary>
    /// <param name="plan">The plan.</param>
    /// <returns>64 hexadecimal digits.</returns>
    public static string HashOf(Plan plan)
    {
        var rest = plan with
        {
            DeploymentHash = "",
            Epoch = "",
            Principals = [.. plan.Principals.Select(p => p with { Address = null })],
        };
        return Convert.ToHexStringLower(SHA256.HashData(Write(rest)));
    }

    // System.Text.Json minds null in properties, and not in lists and dictionaries.
    private static bool HasHole(JsonElement element) =>
        element.ValueKind switch
        {
            JsonValueKind.Array => element.EnumerateArray().Any(e => e.ValueKind == JsonValueKind.Null || HasHole(e)),
            JsonValueKind.Object => element.EnumerateObject().Any(p => HasHole(p.Value)),
            _ => false,
        };

    private static bool HasNullEntry(Plan plan) =>
        plan.Constants.Values.Any(value => value is null)
        || (plan.Dissemination ?? [])
            .Concat(plan.Revision?.First.Dissemination ?? [])
            .SelectMany(line => line.Stages)
            .Any(s => s.Holders.Values.Any(h => h is null));

    internal static ReadOnlySpan<byte> ToUtf8(ReadOnlySpan<byte> text)
    {
        using var reader = new StreamReader(new MemoryStream(text.ToArray()), new UTF8Encoding(true, true));
        try
        {
            return Encoding.UTF8.GetBytes(reader.ReadToEnd());
        }
        catch (DecoderFallbackException e)
        {
            throw new JsonException("The text is not UTF-8.", e);
        }
    }

    private static Plan Sorted(Plan plan) =>
        plan with
        {
            Constants = new SortedDictionary<string, string>(plan.Constants.ToDictionary(), StringComparer.Ordinal),
            Timeouts = Sorted(plan.Timeouts),
            Limits = plan.Limits is null ? null : Sorted(plan.Limits),
        };

    private static SortedDictionary<string, long> Sorted(IReadOnlyDictionary<string, long> values) =>
        new(values.ToDictionary(), StringComparer.Ordinal);
}

/// <summary>How System.Text.Json reads and writes plans; generated, so that no reflection is needed.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    Converters = [
        typeof(EnumNameConverter<PlanKeys>),
        typeof(EnumNameConverter<PlanStageKind>),
        typeof(EnumNameConverter<TrustPurpose>),
        typeof(EnumNameConverter<TrustDirection>),
    ],
    AllowDuplicateProperties = false,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow
)]
[JsonSerializable(typeof(Plan))]
[JsonSerializable(typeof(JsonElement))]
internal sealed partial class PlanContext : JsonSerializerContext
{
    // The relaxed encoder leaves `->` as it is; the text is never part of a page.
    internal static JsonWriterOptions Layout { get; } =
        new()
        {
            Indented = true,
            NewLine = "\n",
            Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        };
}
