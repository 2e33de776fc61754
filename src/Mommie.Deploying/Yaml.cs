using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;
using YamlDotNet.Serialization;

namespace Mommie.Deploying;

/// <summary>A mapping of strings, numbers, Booleans, mappings and lists, which keeps the order of its keys.</summary>
internal sealed class YamlMap(IEnumerable<KeyValuePair<string, object?>> entries)
    : OrderedDictionary<string, object?>(entries);

internal static class Yaml
{
    // Kubernetes reads YAML 1.1, in which words such as `on` and `no` are Booleans.
    private static readonly ISerializer Serializer = new SerializerBuilder()
        .WithQuotingNecessaryStrings(quoteYaml1_1Strings: true)
        .WithIndentedSequences()
        .WithNewLine("\n")
        .DisableAliases()
        .Build();

    /// <summary>An explicit <c>null</c>.</summary>
    internal static object Null => new YamlScalarNode("null");

    /// <summary>Makes a mapping, without the entries whose value is null.</summary>
    internal static YamlMap Map(params (string Key, object? Value)[] entries) =>
        new(
            from entry in entries
            where entry.Value is not null
            select KeyValuePair.Create(entry.Key, Styled(entry.Value))
        );

    /// <summary>The text of a document, with a final line end.</summary>
    internal static string Write(YamlMap map) => Serializer.Serialize(map);

    // A file reads best as a literal block, but a parser would change its carriage returns.
    private static object? Styled(object? value) =>
        value is string text && text.Contains('\n')
            ? new YamlScalarNode(text)
            {
                Style = text.Any(c => c is not ('\n' or '\t') && Quoting.IsSpecial(c))
                    ? ScalarStyle.DoubleQuoted
                    : ScalarStyle.Literal,
            }
            : value;
}
