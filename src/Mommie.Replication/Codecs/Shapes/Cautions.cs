namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The warnings that both the codec and the inspection before an upgrade give.</summary>
internal static class Cautions
{
    public const string RaiseFormat = "this ends with service format 5";

    public const string Decide =
        "mark it [StoredByName] if it is a constant, or else [StoredByName(false)]" + WithVersion;

    public const string WithVersion =
        ". In service format 5, that needs AddedIn = N and a switch to application version N";

    /// <summary>Part of answers, on which replicas of different releases must agree. People see it <see cref="Corrected"/>.</summary>
    public const string UsePlainData = "store plain data instead, or mark it [JsonIgnore] if it is a cache";

    private const int MaxQuoted = 80;

    /// <summary>A message of the codec without its advice to ignore a member, which would lose that member's value.</summary>
    public static string Corrected(string message) =>
        message
            .Replace(UsePlainData, "store plain data instead, or compute it each time", StringComparison.Ordinal)
            .Replace(
                "a removed one as [JsonIgnore]",
                "a removed one as [Versioned(RemovedIn = N)]",
                StringComparison.Ordinal
            );

    public static string Copied(string name) =>
        $"{name} has mutable parts, so commands, results and dictionaries hold a copy of it, which is not == to it: {Decide}";

    public static string NewField(IReadOnlyList<string> names) =>
        $"Its values refer to static fields by name, most recently {string.Join(", ", names)}. "
        + "If this build adds such a field, mark it [Versioned(AddedIn = N)] and use it only from application version N. "
        + "If it renames one, keep the old name with [JsonPropertyName]";

    /// <summary>A caller's text, made safe for a log.</summary>
    public static string Quote(string text) =>
        $"'{string.Concat(text.Take(MaxQuoted).Select(c => char.IsControl(c) ? '?' : c))}'";
}
