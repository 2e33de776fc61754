using System.Text.Json.Nodes;
using Xunit;

namespace Mommie.Cli.Tests.LanguageServer;

/// <summary>Programs of several files in an editor.</summary>
[Integration]
public sealed class ImportTests : IDisposable
{
    private const string Base = """
        PROGRAM Base
        ROLE Peer P;
        DURATION term;
        /// How far it counts.
        FUNCTION Int limit() = 1;
        NODE Peer IN P {
          VAR Int count <- 0;
          DEADLINE lease;
          TRANSITION Step FOR Int n IN { count } WHERE n < limit() @@{ count <- n + 1; lease <- term; @@}
          TRANSITION Stay WHERE count < 0 @@{ count <- 0; @@}
        }
        INVARIANT Low : FORALL p IN P : p.count < 2
        MODEL small { P = { a }; }
        """;

    private const string Variant = """
        PROGRAM Variant
        IMPORT "Base.mommie" EXCEPT Peer.Stay;
        OVERRIDE FUNCTION Int limit() = 2;
        NODE Peer IN P {
          OVERRIDE VAR Int count <- 1;
          TRANSITION Late WHERE PASSED(lease) && count > limit() @@{ lease <- term; @@}
        }
        """;

    private const string Deployment = """
        DEPLOYMENT lan FOR Variant
        [Principals]
          a : Peer;
        [Timeouts]
          term = 1s;
        """;

    private const string Module = "MODULE Twice\nFUNCTION Int twice() = 2 * limit();\n";
    private const string User = "PROGRAM User\nIMPORT \"lib/Twice.mommie\";\nFUNCTION Int limit() = 3;\n";

    private readonly ScratchDirectory scratch = new("imports");

    public ImportTests()
    {
        Write("Base.mommie", Base);
        Write("Variant.mommie", Variant);
        Write("lan.deploy", Deployment);
    }

    public void Dispose() => scratch.Dispose();

    [Fact]
    public async Task An_unsaved_error_shows_at_the_import_until_its_file_is_closed()
    {
        await using var editor = await Editor.StartAsync();
        var variant = await OpenAsync(editor, "Variant.mommie");
        Assert.Empty(await editor.DiagnosticsAsync(variant, 1));
        var original = await OpenAsync(editor, "Base.mommie");

        var since = editor.Heard.Count;
        await ReplaceAsync(editor, original, "p.count", "p.cont");
        var found = Assert.Single(await HearAsync(editor, variant, since, all => all.Count > 0))!;
        Assert.StartsWith("in Base.mommie, line 12: ", (string?)found["message"], StringComparison.Ordinal);
        Assert.Equal(1, (int)found["range"]!["start"]!["line"]!);
        Assert.Equal("Base.mommie:12", Place(found["relatedInformation"]![0]!["location"]));

        // The fix is for the other file, and must not be applied to this one.
        var asked = new { textDocument = new { uri = variant }, range = found["range"] };
        Assert.Empty((await editor.AskAsync("textDocument/codeAction", asked))!.AsArray());

        since = editor.Heard.Count;
        await editor.TellAsync("textDocument/didClose", new { textDocument = new { uri = original } });
        await HearAsync(editor, variant, since, all => all.Count == 0);
    }

    [Fact]
    public async Task A_change_on_disk_reaches_deployments_and_proof_files()
    {
        Write("Variant.mommie", "PROGRAM Variant\nIMPORT \"Base.mommie\";\n");
        Write("Variant.proof", "PROOF OF Variant\nLEMMA Small : limit() < 5\n");
        await using var editor = await Editor.StartAsync(
            """{ "workspace": { "didChangeWatchedFiles": { "dynamicRegistration": true } } }"""
        );
        await editor.HearAsync("client/registerCapability", p => p.ToJsonString().Contains("*.mommie"));
        var deployment = await OpenAsync(editor, "lan.deploy");
        var proof = await OpenAsync(editor, "Variant.proof");
        Assert.False(Mentions(await editor.DiagnosticsAsync(deployment, 1), "`term`"));
        Assert.Empty(await editor.DiagnosticsAsync(proof, 1));

        var uri = Write("Base.mommie", Base.Replace("term", "span").Replace("limit", "bound"));
        await editor.TellAsync("workspace/didChangeWatchedFiles", new { changes = new[] { new { uri, type = 2 } } });
        await HearAsync(editor, deployment, 0, all => Mentions(all, "`term`"));
        await HearAsync(editor, proof, 0, all => Mentions(all, "'limit'"));
    }

    [Theory]
    [InlineData("IMPORT \"Gone.mommie\";", "MOM2020")]
    [InlineData("IMPORT \"Broken.mommie\";", "MOM1010")]
    [InlineData("IMPORT \"Back.mommie\";", "MOM2021")]
    public async Task An_import_that_fails_is_one_error(string import, string code)
    {
        Write("Broken.mommie", "MODULE Broken\nTYPE ;");
        Write("Back.mommie", "MODULE Back\nIMPORT \"Main.mommie\";");
        Write("Main.mommie", $"PROGRAM Main\n{import}\nOVERRIDE CONST T c;");
        await using var editor = await Editor.StartAsync();
        var found = Assert.Single(await editor.DiagnosticsAsync(await OpenAsync(editor, "Main.mommie"), 1))!;
        Assert.Equal((code, 1), ((string?)found["code"], (int)found["range"]!["start"]!["line"]!));
    }

    [Fact]
    public async Task A_module_is_checked_through_an_importer_or_only_for_syntax()
    {
        Write("lib/Twice.mommie", Module + "OVERRIDE CONST Int c;");
        await using var editor = await Editor.StartAsync();
        var module = await OpenAsync(editor, "lib/Twice.mommie");
        Assert.Empty(await editor.DiagnosticsAsync(module, 1));
        Assert.Empty(await editor.DiagnosticsAsync(module, await ReplaceAsync(editor, module, "OVERRIDE ", "")));

        Write("User.mommie", User.Replace("Int limit() = 3", "Bool limit() = TRUE"));
        await OpenAsync(editor, "User.mommie");
        var found = Assert.Single(await HearAsync(editor, module, 0, all => all.Count > 0))!;
        Assert.Equal(1, (int)found["range"]!["start"]!["line"]!);
        Assert.Equal(["User.mommie:3"], await PlacesAsync(editor, "definition", module, "limit"));
    }

    [Theory]
    [InlineData("Base.mommie", "Base.mommie:1")]
    [InlineData("Stay", "Base.mommie:10")]
    [InlineData("OVERRIDE FUNCTION", "Base.mommie:5")]
    [InlineData("limit() = 2", "Base.mommie:5")]
    [InlineData("count <- 1", "Base.mommie:7")]
    [InlineData("limit() @@", "Variant.mommie:3")]
    [InlineData("lease)", "Base.mommie:8")]
    [InlineData("Peer IN", "Base.mommie:2")]
    public async Task Definitions_are_in_the_right_file(string word, string place)
    {
        await using var editor = await Editor.StartAsync();
        var variant = await OpenAsync(editor, "Variant.mommie");
        Assert.Equal([place], await PlacesAsync(editor, "definition", variant, word));
    }

    [Fact]
    public async Task Answers_about_a_file_leave_out_what_it_imports()
    {
        await using var editor = await Editor.StartAsync();
        var variant = await OpenAsync(editor, "Variant.mommie");
        var outline = (await editor.AskAboutAsync("textDocument/documentSymbol", variant))!.AsArray();
        Assert.Equal(["\"Base.mommie\"", "limit", "Peer"], outline.Select(s => (string?)s!["name"]));
        Assert.Equal(2, (await editor.AskAtAsync("textDocument/documentHighlight", variant, "count"))!.AsArray().Count);
        var hover = await editor.AskAtAsync("textDocument/hover", variant, "limit");
        Assert.Contains("Replaces `limit` of Base.mommie, line 5.", (string?)hover!["contents"]!["value"]);

        var deployment = await OpenAsync(editor, "lan.deploy");
        Assert.Equal(["Base.mommie:3"], await PlacesAsync(editor, "definition", deployment, "term"));
        Assert.Equal(
            ["Base.mommie:3", "Base.mommie:9", "Variant.mommie:6", "lan.deploy:5"],
            await PlacesAsync(editor, "references", deployment, "term")
        );
    }

    [Theory]
    [InlineData("Variant.mommie", "limit")]
    [InlineData("Variant.mommie", "count")]
    [InlineData("Variant.mommie", "Stay")]
    [InlineData("Variant.mommie", "Peer")]
    [InlineData("Base.mommie", "Peer")]
    [InlineData("Base.mommie", "term")]
    [InlineData("Base.mommie", "lease")]
    [InlineData("lib/Twice.mommie", "limit")]
    public async Task A_rename_changes_each_file_of_the_family(string file, string word)
    {
        Write("lib/Twice.mommie", Module);
        Write("Other.mommie", "PROGRAM Other\nIMPORT \"Base.mommie\";\nIMPORT \"lib/Twice.mommie\";\n");
        var unrelated = Write("Copy.mommie", Base.Replace("PROGRAM Base", "PROGRAM Copy"));
        await using var editor = await Editor.StartAsync();
        var changes = (await RenameAsync(editor, await OpenAsync(editor, file), word, "renamed"))["changes"]!;
        Assert.Null(changes[unrelated]);
        foreach (var name in new[] { "Base.mommie", "Variant.mommie", "lib/Twice.mommie", "lan.deploy" })
        {
            var uri = await OpenAsync(editor, name);
            var expected = editor.TextOf(uri).Replace(" counts", "~").Replace(word, "renamed").Replace("~", " counts");
            await editor.ApplyAsync(uri, changes[uri] ?? new JsonArray());
            Assert.Equal(expected, editor.TextOf(uri));
        }
    }

    [Theory]
    [InlineData("IMPORT \"Base.mommie\"; DURATION renamed;", "would cause an error in Other.mommie")]
    [InlineData("IMPORT \"Base.mommie\"; CONST ;", "Other.mommie has syntax errors")]
    [InlineData("IMPORT \"Base.mommie\"; IMPORT \"lib/Twice.mommie\" EXCEPT twice;", "in Twice.mommie, line 2")]
    public async Task A_rename_that_could_break_another_program_is_refused(string other, string why)
    {
        Write("lib/Twice.mommie", Module);
        Write("Other.mommie", "PROGRAM Other\n" + other);
        await using var editor = await Editor.StartAsync();
        var variant = await OpenAsync(editor, "Variant.mommie");
        var refused = await Assert.ThrowsAsync<RefusedException>(() =>
            RenameAsync(editor, variant, "limit", "renamed")
        );
        Assert.Contains(why, refused.Message);
    }

    [Theory]
    [InlineData("Base.mommie", "Base.mommie")]
    [InlineData("Peer.Stay", "Low Peer MODELS limit small term")]
    [InlineData("Stay", "Stay Step count lease")]
    [InlineData("lease)", "lease")]
    [InlineData("term;", "term")]
    public async Task Completion_knows_what_is_imported(string word, string names)
    {
        await using var editor = await Editor.StartAsync();
        var variant = await OpenAsync(editor, "Variant.mommie");
        var items = (await editor.AskAtAsync("textDocument/completion", variant, word))!["items"]!.AsArray();
        var offered = items.Where(i => (int)i!["kind"]! != 14 || (string?)i["label"] == "MODELS");
        Assert.Equal(names.Split(' ').ToHashSet(), offered.Select(i => (string)i!["label"]!).ToHashSet());
    }

    [Fact]
    public async Task An_imported_invariant_fails_at_the_import_until_its_file_changes()
    {
        await using var editor = await Editor.StartAsync();
        var variant = await OpenAsync(editor, "Variant.mommie");
        var command = Assert.Single((await editor.AskAboutAsync("textDocument/codeLens", variant))!.AsArray())![
            "command"
        ]!;
        Assert.Equal("check small", (string?)command["title"]);
        await editor.AskAsync("workspace/executeCommand", command);
        await HearAsync(editor, variant, 0, all => Mentions(all, "in Base.mommie, line 12: "));

        var since = editor.Heard.Count;
        await ReplaceAsync(editor, await OpenAsync(editor, "Base.mommie"), "< 2", "< 3");
        await HearAsync(editor, variant, since, all => all.Count == 0);
    }

    private static bool Mentions(JsonArray diagnostics, string text) =>
        diagnostics.Any(d => ((string)d!["message"]!).Contains(text, StringComparison.Ordinal));

    // The first wanted diagnostics of a text after so many messages.
    private static async Task<JsonArray> HearAsync(Editor editor, string uri, int since, Func<JsonArray, bool> wanted)
    {
        var earlier = editor.Heard.Take(since).Select(m => m["params"]).ToHashSet();
        var told = await editor.HearAsync("textDocument/publishDiagnostics", p =>
            !earlier.Contains(p) && (string?)p["uri"] == uri && wanted(p["diagnostics"]!.AsArray())
        );
        return told["diagnostics"]!.AsArray();
    }

    private static Task<int> ReplaceAsync(Editor editor, string uri, string old, string text)
    {
        var at = editor.TextOf(uri).IndexOf(old, StringComparison.Ordinal);
        return editor.EditAsync(uri, (at, at + old.Length, text));
    }

    private static async Task<JsonNode> RenameAsync(Editor editor, string uri, string word, string newName)
    {
        var asked = new
        {
            textDocument = new { uri },
            position = editor.At(uri, word),
            newName,
        };
        return (await editor.AskAsync("textDocument/rename", asked))!;
    }

    private static async Task<string[]> PlacesAsync(Editor editor, string method, string uri, string word) =>
        [.. (await editor.AskAtAsync("textDocument/" + method, uri, word))!.AsArray().Select(Place)];

    private static string Place(JsonNode? location) =>
        $"{Path.GetFileName((string?)location!["uri"])}:{(int)location["range"]!["start"]!["line"]! + 1}";

    // One folder down, since the server also looks into the folders beside a file's.
    private string PathOf(string name) => Path.GetFullPath(Path.Combine(scratch.Path, "project", name));

    private string Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(name))!);
        File.WriteAllText(PathOf(name), text);
        return new Uri(PathOf(name)).AbsoluteUri;
    }

    private async Task<string> OpenAsync(Editor editor, string name)
    {
        var uri = new Uri(PathOf(name)).AbsoluteUri;
        await editor.OpenAsync(uri, await File.ReadAllTextAsync(PathOf(name), TestContext.Current.CancellationToken));
        return uri;
    }
}
