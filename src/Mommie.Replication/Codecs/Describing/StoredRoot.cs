namespace Mommie.Replication.Codecs;

/// <summary>A type of which the default codec writes whole documents.</summary>
internal sealed record StoredRoot(Type Type, Usage Usage)
{
    /// <summary>Whether the application's codec writes it instead, so that only that fact is described.</summary>
    public bool HasOwnCodec { get; init; }

    public string Title => TitleOf(Usage);

    /// <summary>What a message calls such a document.</summary>
    public static string TitleOf(Usage usage) =>
        usage switch
        {
            Usage.Command => "the command",
            Usage.State => "the state",
            Usage.Key => "a PagedDictionary's key",
            Usage.Value => "a PagedDictionary's value",
            _ => "the result, or a value of Codec.Json,",
        };
}
