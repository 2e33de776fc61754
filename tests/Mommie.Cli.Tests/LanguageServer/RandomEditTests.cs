using Xunit;

namespace Mommie.Cli.Tests.LanguageServer;

/// <summary>
/// Somebody writes without sense: nothing fails, and the server has the text that the editor has.
/// </summary>
[Integration]
public sealed class RandomEditTests
{
    private static readonly string[] Pieces =
    [
        "\n",
        "\r\n",
        "\r",
        " ",
        "{",
        "}",
        "@@{",
        "@@}",
        "{{",
        "}}",
        "(",
        ")",
        "[",
        "]",
        ";",
        ",",
        ".",
        "<-",
        "==",
        "=",
        "/*",
        "*/",
        "//",
        "///",
        "\"",
        "'",
        "_",
        "x",
        "é",
        "😀",
        "\u2028",
        "\0",
        "1",
        "99999999999999999999",
        "VAR",
        "NODE",
        "MODEL",
        "WHEN",
        "PUBLISH",
        "[ME, R, NOONE]",
        "FORALL x IN R : ",
        "TRANSITION",
        "PROGRAM",
        "[Authentication]",
        "->",
        "HMAC-SHA256",
    ];

    private static readonly string[] Questions =
    [
        "textDocument/hover",
        "textDocument/definition",
        "textDocument/references",
        "textDocument/documentHighlight",
        "textDocument/prepareRename",
        "textDocument/completion",
        "textDocument/documentSymbol",
        "textDocument/foldingRange",
        "textDocument/semanticTokens/full",
        "textDocument/formatting",
        "textDocument/codeLens",
    ];

    [Fact]
    [Campaign(Campaigns.Fuzz)]
    public async Task Edits_without_sense_break_nothing()
    {
        var files = Directory
            .EnumerateFiles(Repository.PathOf("specs"), "*", SearchOption.AllDirectories)
            .Where(f => f.EndsWith(".mommie") || f.EndsWith(".deploy"))
            .Order(StringComparer.Ordinal)
            .ToList();
        await Seeded.EachAsync(6, EditAsync, first: 0);

        async Task EditAsync(int seed)
        {
            var random = new Random(seed);
            await using var editor = await Editor.StartAsync();
            var path = files[random.Next(files.Count)];
            var uri = new Uri(path).AbsoluteUri;
            await editor.OpenAsync(
                uri,
                File.ReadAllText(path),
                path.EndsWith(".deploy") ? "mommie-deployment" : "mommie"
            );
            var version = 1;
            for (var i = 0; i < 50; i++)
            {
                version = await editor.EditAsync(uri, Edits(random, editor.TextOf(uri)));
                if (random.Next(4) == 0)
                    await AskAsync(editor, uri, random);
            }

            // An answer comes after everything that was said before the question.
            await editor.AskAboutAsync("textDocument/documentSymbol", uri);
            Assert.Equal(editor.TextOf(uri), editor.Workspace.Find(uri)!.Text);
            await editor.DiagnosticsAsync(uri, version);
            Assert.DoesNotContain(editor.Heard, m => (string?)m["method"] == "window/logMessage");
        }
    }

    private static async Task AskAsync(Editor editor, string uri, Random random)
    {
        var text = editor.TextOf(uri);
        var method = Questions[random.Next(Questions.Length)];
        var answer = await editor.AnswerAsync(
            method,
            new
            {
                textDocument = new { uri },
                position = new { line = random.Next(text.Count(c => c == '\n') + 2), character = random.Next(90) },
                context = new { includeDeclaration = true },
            }
        );
        Assert.True(answer["error"] is null, $"{method}: {answer["error"]?.ToJsonString()}");
    }

    private static (int Start, int End, string Text)[] Edits(Random random, string text)
    {
        var edits = new (int, int, string)[random.Next(1, 4)];
        for (var i = 0; i < edits.Length; i++)
        {
            var start = Between(text, random.Next(text.Length + 1));
            var end = random.Next(3) == 0 ? Between(text, Math.Min(text.Length, start + random.Next(60))) : start;
            var piece = random.Next(5) == 0 ? "" : Pieces[random.Next(Pieces.Length)];
            edits[i] = (start, end, piece);
            text = text[..start] + piece + text[end..];
        }

        return edits;
    }

    // No editor has a place inside a line end or a character of two units.
    private static int Between(string text, int at) =>
        at > 0 && at < text.Length && ((text[at - 1] == '\r' && text[at] == '\n') || char.IsLowSurrogate(text[at]))
            ? at - 1
            : at;
}
