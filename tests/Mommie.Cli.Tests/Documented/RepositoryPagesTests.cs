using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Documented;

/// <summary>Pages that state facts about the repository: the changelog's releases, and the index of specs/.</summary>
public sealed partial class RepositoryPagesTests
{
    private static readonly string Changelog = File.ReadAllText(Repository.PathOf("CHANGELOG.md"));
    private static readonly string Index = Repository.PathOf("specs", "README.md");

    private static readonly IReadOnlyList<string> Protocols =
    [
        .. Directory
            .EnumerateDirectories(Repository.PathOf("specs"))
            .Where(directory => File.Exists(Path.Combine(directory, "manifest.json")))
            .Select(directory => Path.GetFileName(directory))
            .Order(StringComparer.Ordinal),
    ];

    [Fact]
    public void Each_release_names_its_date_and_commit() =>
        Assert.All(Release().Matches(Changelog), release =>
            Assert.Matches(
                @"\A\nReleased on \d{4}-\d\d-\d\d, from commit `[0-9a-f]{8,}`\.\n",
                release.Groups["text"].Value
            )
        );

    [Fact]
    public void The_index_of_specs_has_the_results_of_the_manifests()
    {
        var expected = string.Concat(Protocols.SelectMany(ResultRows));
        if (TestTier.UpdatesExpected)
            File.WriteAllText(Index, ResultTable().Replace(File.ReadAllText(Index), _ => expected));
        Assert.Equal(expected, ResultTable().Match(File.ReadAllText(Index)).Value);
    }

    [Fact]
    public void The_index_of_specs_names_each_protocol_and_only_constructs_that_it_uses()
    {
        var rows = ProtocolRow().Matches(File.ReadAllText(Index));
        Assert.Equal(Protocols, rows.Select(row => row.Groups["name"].Value).Order(StringComparer.Ordinal));
        var unused =
            from row in rows
            let name = row.Groups["name"].Value
            let programs = Directory.GetFiles(Repository.PathOf("specs", name), "*.mommie")
            let code = Comment().Replace(string.Concat(programs.Select(File.ReadAllText)), "")
            from keyword in Keyword().Matches(row.Value)
            where !Regex.IsMatch(code, $@"\b{keyword.Groups["word"].Value}\b")
            select $"{name}: {keyword.Value}";
        Assert.Empty(unused.ToList());
    }

    private static IEnumerable<string> ResultRows(string protocol)
    {
        var manifest = JsonNode.Parse(File.ReadAllText(Repository.PathOf("specs", protocol, "manifest.json")))!;
        foreach (var program in Items(manifest, "programs"))
        {
            var holding = WithVerdict(program, "models", "holds").Count;
            var violated = WithVerdict(program, "models", "violated").Count;
            var proved = Items(program, "proved");
            var deployments = WithVerdict(program, "deployments", "proved").ConvertAll(d => $"`{NameOf(d)}`");
            var onlyShowsABug = violated > 0 && proved.Count == 0 && deployments.Count == 0;
            if (onlyShowsABug)
                continue;

            List<string> models = [];
            if (holding > 0)
                models.Add(holding == 1 ? "1 holds" : $"{holding} hold");
            if (violated > 0)
                models.Add($"{violated} violated");
            yield return $"| [{NameOf(program)}]({protocol}/{program["file"]}) | {string.Join(", ", models)} "
                + $"| {string.Join(", ", proved)} | {string.Join(", ", deployments)} |\n";
        }
    }

    private static List<JsonNode> Items(JsonNode parent, string key) =>
        [.. parent[key]?.AsArray().OfType<JsonNode>() ?? []];

    private static List<JsonNode> WithVerdict(JsonNode program, string key, string verdict) =>
        Items(program, key).FindAll(item => (string?)item["verdict"] == verdict);

    private static string NameOf(JsonNode item) => Path.GetFileNameWithoutExtension((string)item["file"]!);

    [GeneratedRegex(
        @"^## (?<version>[\d.]+)\n(?<text>.*?)(?=^## |\z)",
        RegexOptions.Multiline | RegexOptions.Singleline
    )]
    private static partial Regex Release();

    [GeneratedRegex(@"(?<=^\| Program \|.*\n\|-.*\n)(\|.*\n)*", RegexOptions.Multiline)]
    private static partial Regex ResultTable();

    [GeneratedRegex(@"^\| \[\w+\]\((?<name>\w+)/README\.md\).*", RegexOptions.Multiline)]
    private static partial Regex ProtocolRow();

    [GeneratedRegex("`(?<word>[A-Z]+)`")]
    private static partial Regex Keyword();

    [GeneratedRegex("//.*")]
    private static partial Regex Comment();
}
