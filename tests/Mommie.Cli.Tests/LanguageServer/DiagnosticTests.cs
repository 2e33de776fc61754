using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.LanguageServer;

/// <summary>What is said about texts while they are written.</summary>
public sealed class DiagnosticTests
{
    [Fact]
    public async Task Mistakes_come_and_go_with_what_is_written()
    {
        await using var editor = await Editor.StartAsync();
        var uri = await editor.OpenFileAsync("PrimaryBackup", "PrimaryBackup.mommie");
        Assert.Empty(await editor.DiagnosticsAsync(uri, 1));

        var at = editor.TextOf(uri).IndexOf("nextSeqNo + 1", StringComparison.Ordinal);
        var version = await editor.EditAsync(uri, (at, at + 1, "m"));
        var found = Assert.Single(await editor.DiagnosticsAsync(uri, version));
        Assert.Equal("MOM2003", (string?)found!["code"]);
        Assert.Equal(1, (int)found["severity"]!);
        Assert.True(
            JsonNode.DeepEquals(
                found["range"]!["start"],
                System.Text.Json.JsonSerializer.SerializeToNode(editor.At(uri, "mextSeqNo"))
            )
        );
        var page = new Uri((string)found["codeDescription"]!["href"]!).LocalPath;
        Assert.Contains("MOM2003", File.ReadAllText(page), StringComparison.Ordinal);

        version = await editor.EditAsync(uri, (at, at + 1, "n"));
        Assert.Empty(await editor.DiagnosticsAsync(uri, version));
    }

    [Fact]
    public async Task A_second_declaration_names_the_first()
    {
        await using var editor = await Editor.StartAsync();
        await editor.OpenAsync("untitled:1", "PROGRAM P\nROLE A S;\nCONST Int S;\n");
        var found = (await editor.DiagnosticsAsync("untitled:1", 1)).Single(d => (string?)d!["code"] == "MOM2001");
        var other = Assert.Single(found!["relatedInformation"]!.AsArray());
        Assert.Equal("untitled:1", (string?)other!["location"]!["uri"]);
        Assert.Equal(1, (int)other["location"]!["range"]!["start"]!["line"]!);
    }

    [Fact]
    public async Task A_deployment_is_held_against_the_program_as_it_is_open()
    {
        await using var editor = await Editor.StartAsync();
        var program = await editor.OpenFileAsync("PrimaryBackup", "PrimaryBackup.mommie");
        var deployment = await editor.OpenFileAsync("PrimaryBackup", "lan.deploy");
        Assert.DoesNotContain(await editor.DiagnosticsAsync(deployment, 1), d => (int)d!["severity"]! == 1);

        // The program's timeout gets another name: the deployment's line is about nothing.
        var text = editor.TextOf(program);
        var edits = Regex
            .Matches(text, "orderTimeout")
            .Reverse()
            .Select(m => (m.Index, m.Index + m.Length, "patience"))
            .ToArray();
        await editor.EditAsync(program, edits);
        await editor.HearAsync("textDocument/publishDiagnostics", p =>
            (string?)p["uri"] == deployment
            && p["diagnostics"]!.AsArray().Any(d => ((string)d!["message"]!).Contains("orderTimeout"))
        );
    }
}
