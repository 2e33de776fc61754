using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs;

/// <summary>What the default codec of one build writes, in each application version.</summary>
/// <param name="Format">That of this document.</param>
/// <param name="IsPlain">Whether the build needs no exemption from plain data. Only the tool of 0.7.0 reads it.</param>
/// <param name="LatestVersion">The build's.</param>
/// <param name="Views">One for version 1, and one for each later version that changes a type.</param>
internal sealed record TypeDescription(int Format, bool IsPlain, int LatestVersion, IReadOnlyList<TypeView> Views)
{
    public const int LatestFormat = 1;

    /// <summary>The version that the service has reached; null outside a service.</summary>
    public int? Version { get; init; }

    /// <summary>Identifies the application's code; null outside a service.</summary>
    public string? Build { get; init; }

    /// <summary>The element names of the tuples in the state machine's own declaration, such as a dictionary's keys.</summary>
    public IReadOnlyList<string>? Tuples { get; init; }

    /// <summary>How many dictionaries the snapshot of a new state machine has, in version 1.</summary>
    public int InitialDictionaries { get; init; }

    /// <summary>How many it creates, for any version.</summary>
    [JsonIgnore]
    public int Dictionaries => In(1).Roots.Count(root => root.Usage == Usage.Key);

    private bool IsWellFormed =>
        Views is [{ From: 1 }, ..]
        && Tuples?.Contains(null) != true
        && Views.All(view =>
            view is not null
            && view.Roots.All(root => root is not null && root.Shared?.Values.Contains(null) != true)
            && view.Types.Values.All(entry => entry?.IsWellFormed == true)
        );

    /// <exception cref="InvalidDataException">The text is not a description that this release can read.</exception>
    public static TypeDescription Read(ReadOnlySpan<byte> text)
    {
        try
        {
            return JsonSerializer.Deserialize(text, DescriptionJson.Readable.TypeDescription) switch
            {
                { Format: not LatestFormat } => throw new JsonException("another release of MOMMIE wrote it"),
                { IsWellFormed: true } description => description,
                _ => throw new JsonException("it is malformed"),
            };
        }
        catch (JsonException e)
        {
            throw new InvalidDataException(e.Message, e);
        }
    }

    public TypeView In(int version) => Views.Last(view => view.From <= Math.Max(1, version));

    public byte[] Write() =>
        [.. JsonSerializer.SerializeToUtf8Bytes(this, DescriptionJson.Readable.TypeDescription), (byte)'\n'];
}

/// <param name="From">The first application version that has these types.</param>
/// <param name="Roots">In the order in which the state machine creates their codecs.</param>
/// <param name="Types">By C# name. Scalars have no entry.</param>
internal sealed record TypeView(int From, IReadOnlyList<RootEntry> Roots, IReadOnlyDictionary<string, TypeEntry> Types);

internal sealed record RootEntry(Usage Usage, string Type)
{
    public const string OwnCodec = "own codec";

    /// <summary>The objects that a state may share with readonly fields outside it: their digests, by the names that it writes.</summary>
    public IReadOnlyDictionary<string, string>? Shared { get; init; }
}

/// <param name="Kind">For the application's types, how they are shared and compared. Otherwise the generic definition.</param>
internal sealed record TypeEntry(string Kind)
{
    /// <summary>The type arguments of a collection or tuple, or the collection from which a class derives.</summary>
    public IReadOnlyList<string>? Items { get; init; }

    public string? Converter { get; init; }

    public IReadOnlyList<MemberEntry>? Members { get; init; }

    /// <summary>An enum's numbers, by stored name.</summary>
    public IReadOnlyDictionary<string, string>? Values { get; init; }

    /// <summary>The name of the property that selects a subclass.</summary>
    public string? Discriminator { get; init; }

    /// <summary>By their discriminators.</summary>
    public IReadOnlyDictionary<string, string>? Subclasses { get; init; }

    /// <summary>The static objects whose names are written.</summary>
    public IReadOnlyList<string>? Statics { get; init; }

    /// <summary>Those of them whose contents are not written.</summary>
    public IReadOnlyList<string>? Constants { get; init; }

    [JsonIgnore]
    public bool IsWellFormed =>
        new IEnumerable<object?>?[] { Items, Members, Values?.Values, Subclasses?.Values, Statics, Constants }.All(
            parts => parts?.Contains(null) != true
        );
}

/// <param name="Name">Its stored name.</param>
/// <param name="Type">Its type.</param>
internal sealed record MemberEntry(string Name, string Type)
{
    public string? Converter { get; init; }

    /// <summary>The names of the elements of the tuples in its type, which are stored by position.</summary>
    public IReadOnlyList<string?>? Elements { get; init; }

    /// <summary>Whether its default value is omitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOptional { get; init; }

    /// <summary>Whether it has <see cref="VersionedAttribute.From"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsComputedAtFirst { get; init; }
}

[JsonSerializable(typeof(TypeDescription))]
internal sealed partial class DescriptionJson : JsonSerializerContext
{
    /// <summary>For a file that people commit and compare.</summary>
    public static DescriptionJson Readable { get; } =
        new(
            new()
            {
                PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
                RespectNullableAnnotations = true,
                RespectRequiredConstructorParameters = true,
                WriteIndented = true,
                NewLine = "\n",
                Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
                Converters = { new JsonStringEnumConverter<Usage>() },
                DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
            }
        );
}
