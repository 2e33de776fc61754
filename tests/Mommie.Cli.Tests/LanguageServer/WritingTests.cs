using Mommie.Api;
using Xunit;

namespace Mommie.Cli.Tests.LanguageServer;

/// <summary>What helps to write: completion, fixes, formatting, and what shows how a text is built.</summary>
public sealed class WritingTests
{
    [Theory]
    [InlineData("    accepted <- r.", "m res", "client accepted")]
    [InlineData("    accepted <- r.m.cl", "client stamp op", "res")]
    [InlineData("    acc", "accepted Reply PUBLISH", "VAR MODEL")]
    [InlineData("    EMIT ", "done", "submit accepted")]
    [InlineData("    accepted <- accepted ", "UNION IN", "VAR r")]
    [InlineData("    IF (KNOWN [", "R PRIMARY ME", "VAR")]
    [InlineData("    IF (KNOWN [PRIMARY, ME, NOONE] ", "Order Reply", "accepted")]
    [InlineData("    IF (KNOWN [PRIMARY, ME, NOONE] Order {{ ", "seqNo m", "client")]
    [InlineData("    accepted <- ", "CONCAT SLICE GET SUM", "EVERY")]
    [InlineData("    // acc", "", "accepted")]
    public async Task What_fits_in_a_body_is_proposed(string line, string wanted, string unwanted) =>
        await ProposesAsync("    accepted <- accepted UNION", line, wanted, unwanted);

    [Theory]
    [InlineData("  ", "VAR TRANSITION", "MODEL PUBLISH")]
    [InlineData("  VAR ", "Reply Int SET", "accepted")]
    [InlineData("  VAR SET<", "Reply Int", "accepted")]
    [InlineData("  TRANSITION T ", "AFTER EVERY", "GET")]
    [InlineData("  TRANSITION T ON ", "submit", "done")]
    public async Task What_fits_in_a_node_is_proposed(string line, string wanted, string unwanted) =>
        await ProposesAsync("  VAR SET<Reply> accepted", line, wanted, unwanted);

    [Theory]
    [InlineData("", "NODE INVARIANT", "PUBLISH")]
    [InlineData("INVARIANT I : FORALL c IN C : c.", "accepted stamp", "submit")]
    [InlineData("MODEL m { LIES ", "AT", "CHECK")]
    [InlineData("MODEL m { CHECK ", "Agreement Validity", "C")]
    public async Task What_fits_in_a_program_is_proposed(string line, string wanted, string unwanted) =>
        await ProposesAsync("INVARIANT Agreement", line, wanted, unwanted);

    [Theory]
    [InlineData("  C -> R : ", "HMAC-SHA256 ED25519", "C")]
    [InlineData("  ", "C R [Batching]", "HMAC-SHA256 [Authentication]")]
    public async Task Mechanisms_and_principals_are_proposed_in_their_place(string line, string wanted, string unwanted)
    {
        await using var editor = await Editor.StartAsync();
        var uri = await editor.OpenFileAsync("PrimaryBackup", "refuted", "plain.deploy");
        Proposes(await CompleteAsync(editor, uri, "  R -> C", line), wanted, unwanted);
    }

    [Fact]
    public async Task A_fix_mends_what_it_is_offered_for()
    {
        await using var editor = await Editor.StartAsync();
        await editor.OpenAsync("untitled:1", "PROGRAM P\nROLE A S;\nCONST Int most;\nASSUME mots == 1;\n");
        var actions = await editor.AskAsync(
            "textDocument/codeAction",
            new
            {
                textDocument = new { uri = "untitled:1" },
                range = new { start = editor.At("untitled:1", "mots"), end = editor.At("untitled:1", "mots") },
                context = new { diagnostics = Array.Empty<object>() },
            }
        );
        var action = Assert.Single(actions!.AsArray());
        Assert.Equal("quickfix", (string?)action!["kind"]);
        var version = await editor.ApplyAsync("untitled:1", action["edit"]!["changes"]!["untitled:1"]!);
        Assert.Empty(await editor.DiagnosticsAsync("untitled:1", version));
        Assert.Contains("ASSUME most == 1;", editor.TextOf("untitled:1"));
    }

    [Theory]
    [Integration]
    [InlineData("\n")]
    [InlineData("\r\n")]
    public async Task Formatting_gives_what_fmt_gives(string end)
    {
        await using var editor = await Editor.StartAsync();
        foreach (
            var name in new[] { "PrimaryBackup/PrimaryBackup.mommie", "PrimaryBackup/lan.deploy", "Paxos/Paxos.mommie" }
        )
        {
            var path = Repository.PathOf(["specs", .. name.Split('/')]);
            var text = "  " + File.ReadAllText(path).ReplaceLineEndings(end);
            var uri = new Uri(path).AbsoluteUri;
            await editor.OpenAsync(uri, text);
            await editor.ApplyAsync(uri, (await editor.AskAboutAsync("textDocument/formatting", uri))!);
            var wanted = Formatter.Format(new SourceText(path, text)).Files[0].Text.ReplaceLineEndings(end);
            Assert.Equal(wanted, editor.TextOf(uri));
            Assert.Empty((await editor.AskAboutAsync("textDocument/formatting", uri))!.AsArray());
        }
    }

    [Fact]
    public async Task The_outline_the_folds_and_the_colours_are_there_for_a_text_with_errors()
    {
        await using var editor = await Editor.StartAsync();
        var uri = await editor.OpenFileAsync("PrimaryBackup", "PrimaryBackup.mommie");
        var at = editor.TextOf(uri).IndexOf("stamp + 1", StringComparison.Ordinal);
        await editor.EditAsync(uri, (at, at, "+ "));
        var outline = (await editor.AskAboutAsync("textDocument/documentSymbol", uri))!.AsArray();
        var client = outline.Last(s => (string?)s!["name"] == "Client");
        Assert.Contains(client!["children"]!.AsArray(), s => (string?)s!["name"] == "accepted");
        Assert.Contains(outline, s => (string?)s!["name"] == "Agreement");
        Assert.NotEmpty((await editor.AskAboutAsync("textDocument/foldingRange", uri))!.AsArray());
        var colours = (await editor.AskAboutAsync("textDocument/semanticTokens/full", uri))!["data"]!.AsArray();
        Assert.Equal(0, colours.Count % 5);
        Assert.True(colours.Count > 1000, "few words have colours");
    }

    private static async Task ProposesAsync(string before, string line, string wanted, string unwanted)
    {
        await using var editor = await Editor.StartAsync();
        var uri = await editor.OpenFileAsync("PrimaryBackup", "PrimaryBackup.mommie");
        Proposes(await CompleteAsync(editor, uri, before, line), wanted, unwanted);
    }

    // What is proposed at the end of a new line that is written before some text.
    private static async Task<List<string>> CompleteAsync(Editor editor, string uri, string before, string line)
    {
        var at = editor.TextOf(uri).IndexOf(before, StringComparison.Ordinal);
        Assert.True(at >= 0, $"'{before}' is not there");
        await editor.EditAsync(uri, (at, at, line + "\n"));
        var answer = await editor.AskAtAsync("textDocument/completion", uri, line + "\n" + before, 0, line.Length);
        return answer!["items"]!.AsArray().Select(i => (string)i!["label"]!).ToList();
    }

    private static void Proposes(List<string> found, string wanted, string unwanted)
    {
        foreach (var word in wanted.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            Assert.Contains(word, found);
        foreach (var word in unwanted.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            Assert.DoesNotContain(word, found);
    }
}
