using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Gate;

/// <summary>A directory with one correct program, whose transition Burn fires only in the MODEL <c>large</c>.</summary>
internal sealed class LampProject : IDisposable
{
    internal const string Text = """
        PROGRAM Lamp
        ROLE Bulb B;
        NODE Bulb IN B {
          VAR Int level <- 0;
          VAR Bool burnt <- FALSE;
          INPUT turn();
          TRANSITION Turn ON turn() @@{ level <- level + 1; @@}
          TRANSITION Burn WHERE level == 2 @@{ burnt <- TRUE; @@}
        }
        INVARIANT Dim : FORALL b IN B : b.level <= 2
        INVARIANT Natural : FORALL b IN B : b.level >= 0
        PROPERTY Stays : FORALL b IN B : b.level > 0 LEADSTO b.level >= 1
        REACHABLE Lit : EXISTS b IN B : b.level == 1
        SCENARIO evening IN small { b1.turn(); EXPECT b1.level == 1; }
        MODEL small { B = { b1 }; INPUT turn AT MOST 1; }
        MODEL large { B = { b1 }; INPUT turn AT MOST 2; }

        """;

    private readonly Scratch scratch = new();

    internal LampProject() => Program = scratch.Write("specs/Lamp/Lamp.mommie", Text);

    internal string Program { get; }

    internal string Manifest => scratch.PathOf("specs", "Lamp", "manifest.json");

    public void Dispose() => scratch.Dispose();

    internal void Add(string name, string text) => scratch.Write($"specs/{name}", text);

    internal void Edit(string old, string replacement)
    {
        var text = File.ReadAllText(Program);
        Assert.Contains(old, text);
        File.WriteAllText(Program, text.Replace(old, replacement, StringComparison.Ordinal));
    }

    internal void Append(string line) => File.AppendAllText(Program, line + "\n");

    internal void DeleteLine(string start) =>
        Edit(File.ReadLines(Program).Single(line => line.StartsWith(start, StringComparison.Ordinal)), "");

    /// <summary>Edits the entry of the MODEL <c>large</c>.</summary>
    internal void EditLarge(Func<JsonNode, JsonNode> edit)
    {
        var manifest = JsonNode.Parse(File.ReadAllText(Manifest))!;
        var models = manifest["programs"]![0]!["models"]!;
        models[1] = edit(models[1]!.DeepClone());
        File.WriteAllText(Manifest, manifest.ToJsonString());
    }

    /// <summary>Records the program, and marks the MODEL <c>large</c> as long.</summary>
    internal void RecordAsLong()
    {
        Green("--update", "--hashes");
        MarkLong();
    }

    internal void MarkLong() =>
        EditLarge(model =>
        {
            model["long"] = true;
            return model;
        });

    internal string Green(params string[] options) => Gate(ExitCode.Ok, options);

    internal string Red(params string[] options) => Gate(ExitCode.Refuted, options);

    /// <summary>An update that fails, and leaves the manifest as it was.</summary>
    internal string Refused(params string[] options)
    {
        var before = ManifestText();
        var output = Red(["--update", .. options]);
        Assert.Equal(before, ManifestText());
        return output;
    }

    /// <summary>Runs the command with <c>--accept</c> that a report prints.</summary>
    internal static void Follow(string report)
    {
        var command = Regex.Match(report, "`mommie (gate [^`]*--accept[^`]*)`").Groups[1].Value;
        var words = Regex.Matches(command, @"'[^']*'|\S+").Select(word => word.Value.Trim('\''));
        var outcome = Tool.Run([.. words]);
        Assert.True(outcome.Code == ExitCode.Ok, report + outcome.Output + outcome.Error);
    }

    private string? ManifestText() => File.Exists(Manifest) ? File.ReadAllText(Manifest) : null;

    private string Gate(ExitCode expected, string[] options)
    {
        var outcome = Tool.Run(["gate", scratch.PathOf("specs"), .. options]);
        Assert.True(outcome.Code == expected, outcome.Output + outcome.Error);
        return outcome.Output;
    }
}
