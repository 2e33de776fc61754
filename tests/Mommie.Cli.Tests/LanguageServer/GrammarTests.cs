using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Mommie.Core.Syntax;
using Xunit;

namespace Mommie.Cli.Tests.LanguageServer;

/// <summary>The grammar that colours texts before a server has looked at them.</summary>
public sealed class GrammarTests
{
    [Fact]
    public void The_reserved_words_are_those_of_the_language()
    {
        var path = Repository.PathOf("editors", "vscode", "syntaxes", "mommie.tmLanguage.json");
        var words = JsonNode.Parse(File.ReadAllText(path))!["repository"]!["words"]!["patterns"]!.AsArray();
        // The last two patterns are those of names.
        var coloured = words
            .Take(words.Count - 2)
            .SelectMany(p => Regex.Matches((string)p!["match"]!, "(?<=[:|])[A-Z]+(?=[|)])").Select(m => m.Value))
            .Distinct()
            .Order(StringComparer.Ordinal);
        // Only the server colours these.
        string[] leftOut = ["DEPTH", "FREE"];
        var proofWords = ContextualWords.at(ContextualWords.Place.Proof);
        Assert.Equal(
            Drafts
                .keywords.Concat(Drafts.contextualWords)
                .Concat(proofWords)
                .Except(leftOut)
                .Order(StringComparer.Ordinal),
            coloured
        );
    }

    /// <summary>Colours all of specs/ as an editor does, with the packages of the extension: wants node and npm.</summary>
    [Fact]
    [Long]
    public void Every_file_of_specs_is_coloured()
    {
        foreach (var words in new[] { "ci --no-audit --no-fund", "test" })
        {
            using var npm = Process.Start(
                new ProcessStartInfo("npm", words)
                {
                    WorkingDirectory = Repository.PathOf("editors", "vscode"),
                    RedirectStandardError = true,
                }
            )!;
            var complaint = npm.StandardError.ReadToEnd();
            npm.WaitForExit();
            Assert.True(npm.ExitCode == 0, complaint);
        }
    }
}
