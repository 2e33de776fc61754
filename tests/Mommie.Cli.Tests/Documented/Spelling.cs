using System.Text.RegularExpressions;
using Mommie.Cli.Rendering;

namespace Mommie.Cli.Tests.Documented;

/// <summary>Looks at a command without running it: what it names has to be there.</summary>
internal static partial class Spelling
{
    private static readonly string[] Rooms =
    [
        "docs",
        "editors",
        "proofs",
        "samples",
        "scripts",
        "specs",
        "src",
        "tests",
    ];

    private static readonly System.CommandLine.Command Root = CommandLine.Root(new Session(new Terminal()));

    private static readonly Lazy<IReadOnlyList<(string Project, string Text)>> Sources = new(() =>
        [
            .. new[] { "tests", "scripts" }
                .SelectMany(d => Directory.EnumerateFiles(Repository.PathOf(d), "*", SearchOption.AllDirectories))
                .Where(f => Path.GetExtension(f) is ".cs" or ".fs" or ".sh" && !Built().IsMatch(f))
                .Select(f => (Path.GetRelativePath(Repository.PathOf("tests"), f).Split('/')[0], File.ReadAllText(f))),
        ]
    );

    /// <summary>What a command names that is not there.</summary>
    internal static IEnumerable<string> Problems(string command)
    {
        foreach (
            var variable in Words.VariablesOf(command).Where(v => v.StartsWith("MOMMIE_", StringComparison.Ordinal))
        )
        {
            if (!Sources.Value.Any(s => s.Text.Contains($"\"{variable}\"", StringComparison.Ordinal)))
                yield return $"nothing reads {variable}";
        }

        var words = Words.Of(command);
        foreach (var word in words.Where(w => Rooms.Contains(w.Split('/')[0]) && w.Contains('/')))
        {
            if (!Path.Exists(Repository.PathOf(word)))
                yield return $"there is no {word}";
        }

        var found = words[0] switch
        {
            "mommie" or "./mommie" => OfTheTool(words),
            "./test.sh" => OfTestScript([.. words.Skip(1).Select(w => w.Trim('[', ']'))]),
            _ => [],
        };
        foreach (var problem in found)
            yield return problem;
    }

    private static IEnumerable<string> OfTheTool(IReadOnlyList<string> words)
    {
        var verb = Root;
        foreach (var word in words.Skip(1).TakeWhile(w => w != "--"))
        {
            if (verb.Subcommands.FirstOrDefault(c => c.Name == word) is { } found)
                verb = found;
            else if (verb == Root && !word.StartsWith('-') && !Words.IsPlaceholder(word))
                yield return $"there is no verb {word}";
            else if (
                word.StartsWith('-')
                && word.Length > 1
                && !verb.Options.Concat(Root.Options).Any(o => o.Name == word || o.Aliases.Contains(word))
            )
                yield return $"{verb.Name} has no option {word}";
        }
    }

    private static IEnumerable<string> OfTestScript(string[] words) =>
        words switch
        {
            ["--campaign", var name, .. var options] => OfCampaign(name, options),
            [] or ["--help" or "--list-campaigns"] or ["--campaign"] => [],
            ["--long", "--seed", _, .. var rest] => OfTests(rest),
            ["--integration" or "--long" or "--update", .. var rest] => OfTests(rest),
            _ => OfTests(words),
        };

    private static IEnumerable<string> OfCampaign(string name, string[] options)
    {
        if (Words.IsPlaceholder(name) && options is [])
            yield break;
        if (!Words.IsPlaceholder(name) && !Enum.GetNames<Campaigns>().Any(c => c.ToLowerInvariant() == name))
            yield return $"no campaign is named {name}";
        if (!options.Contains("--minutes"))
            yield return "a campaign needs --minutes";
        foreach (var option in options.Where(o => o.StartsWith('-') && o is not ("--minutes" or "--seed" or "--part")))
            yield return $"a campaign has no option {option}";
    }

    // `NAME --filter-class '*Class' --filter-method '*words of its name*'`
    private static IEnumerable<string> OfTests(string[] words)
    {
        if (words is [] || Words.IsPlaceholder(words[0]))
            yield break;
        var texts = Sources.Value.Where(s => s.Project.Contains(words[0], StringComparison.Ordinal)).ToList();
        if (texts.Count == 0)
        {
            yield return $"no test project is named {words[0]}";
            yield break;
        }

        foreach (var (option, filter) in words.Zip(words.Skip(1)))
        {
            var name = option switch
            {
                "--filter-class" => $"class {filter.Trim('*')}",
                "--filter-method" => filter.Trim('*'),
                _ => "",
            };
            if (!texts.Any(s => s.Text.Contains(name, StringComparison.Ordinal)))
                yield return $"no test of {words[0]} is found by {filter}";
        }
    }

    [GeneratedRegex("/(bin|obj)/")]
    private static partial Regex Built();
}
