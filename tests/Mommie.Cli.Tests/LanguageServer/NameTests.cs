using System.Text.Json.Nodes;
using Xunit;

namespace Mommie.Cli.Tests.LanguageServer;

/// <summary>What names stand for, where they are, and giving them others.</summary>
public sealed class NameTests
{
    [Fact]
    public async Task Hover_tells_the_type_the_documentation_and_what_a_pattern_may_match()
    {
        await using var editor = await Editor.StartAsync();
        var uri = await editor.OpenFileAsync("PrimaryBackup", "PrimaryBackup.mommie");
        Assert.Contains("VAR SET<Reply> accepted", await HoverAsync(editor, uri, "accepted UNION"));
        Assert.Contains("Reply r", await HoverAsync(editor, uri, "r.m.client"));
        var variant = await editor.OpenFileAsync("PrimaryBackup", "PrimaryBackupRepaired.mommie");
        var pattern = await HoverAsync(editor, variant, "Order order");
        Assert.Contains("`Replica.Assign`", pattern);
        Assert.Contains("any Byzantine Replica", pattern);
        Assert.DoesNotContain("Client", pattern);

        await editor.OpenAsync(
            "untitled:1",
            "PROGRAM P\nROLE A S;\n/// How many may fail.\nCONST Int f;\nASSUME f == 1;\n"
        );
        Assert.Contains("How many may fail.", await HoverAsync(editor, "untitled:1", "f == 1"));
        Assert.Null(await editor.AskAtAsync("textDocument/hover", "untitled:1", "ASSUME"));
    }

    [Fact]
    [Integration]
    public async Task A_name_is_found_where_it_is_declared_and_wherever_it_stands()
    {
        await using var editor = await Editor.StartAsync();
        var uri = await editor.OpenFileAsync("PrimaryBackup", "PrimaryBackup.mommie");
        // A field of a field of a pattern's record.
        var declared = Assert.Single(
            (await editor.AskAtAsync("textDocument/definition", uri, "client == ME"))!.AsArray()
        );
        Assert.Equal(editor.At(uri, "client; Int stamp").ToString(), Shown(declared!["range"]!["start"]!));

        var places = await editor.AskAsync(
            "textDocument/references",
            new
            {
                textDocument = new { uri },
                position = editor.At(uri, "seqNo; }"),
                context = new { includeDeclaration = true },
            }
        );
        // The declaration, and a constraint in each of two patterns.
        Assert.Equal(3, places!.AsArray().Count(p => (string?)p!["uri"] == uri));
    }

    [Fact]
    [Long]
    public async Task The_names_of_every_program_are_resolved()
    {
        await using var editor = await Editor.StartAsync();
        foreach (
            var path in Directory.EnumerateFiles(Repository.PathOf("specs"), "*.mommie", SearchOption.AllDirectories)
        )
        {
            var uri = new Uri(path).AbsoluteUri;
            await editor.OpenAsync(uri, File.ReadAllText(path));
            var document = editor.Workspace;
            await editor.AskAboutAsync("textDocument/documentSymbol", uri);
            var program = document.Find(uri)!.Program;
            var lines = editor.TextOf(uri).Split('\n');
            var comments = program
                .Colours.Where(c => c.Colour is Api.Editing.WordColour.Comment or Api.Editing.WordColour.Text)
                .ToLookup(c => c.Line);
            var known = program.Colours.Select(c => (c.Line, c.Column)).ToHashSet();
            for (var line = 1; line <= lines.Length; line++)
            {
                foreach (
                    System.Text.RegularExpressions.Match word in System.Text.RegularExpressions.Regex.Matches(
                        lines[line - 1],
                        "[A-Za-z_][A-Za-z0-9_']*"
                    )
                )
                {
                    var column = word.Index + 1;
                    var isProse = comments[line].Any(c => c.Column <= column && column < c.Column + c.Length);
                    if (isProse || word.Value is "_" or "Int" or "Bool" or "String" or "DEPTH" or "FREE" or "EXCEPT")
                        continue;
                    Assert.True(known.Contains((line, column)), $"{path}({line},{column}): {word.Value} means nothing");
                }
            }
        }
    }

    [Theory]
    [InlineData("Peer")]
    [InlineData("Note")]
    [InlineData("ready")]
    [InlineData("Take")]
    public async Task Renaming_reaches_the_names_in_EXPECT_lines(string word)
    {
        await using var editor = await Editor.StartAsync();
        const string Text = """
            PROGRAM P ROLE Peer S; RECORD Note { }
            NODE Peer IN S { FUNCTION Bool ready() = FALSE; TRANSITION Take WHEN [_, ME, NOONE] Note WHERE ready() }
            MODEL m { S = { s1 }; }
            EXPECT UNFIRED Peer.Take;
            EXPECT VIOLATED Take IN m;
            EXPECT UNSEARCHED Note, Peer.ready;
            """;
        await editor.OpenAsync("untitled:1", Text);

        var edit = await RenameAsync(editor, "untitled:1", word, "other");
        await editor.ApplyAsync("untitled:1", edit["changes"]!["untitled:1"]!);

        Assert.Equal(Text.Replace(word, "other"), editor.TextOf("untitled:1"));
    }

    [Fact]
    public async Task Unreserved_words_are_keywords_only_where_they_name_nothing()
    {
        await using var editor = await Editor.StartAsync();
        const string Text =
            "PROGRAM P ROLE A S; DURATION d; ENUM M { GET } NODE A IN S { VAR MAP<M, Int> m <- MAP{};\n"
            + "TRANSITION T WHERE GET(m, GET, 0) > 0 EVERY d }";
        await editor.OpenAsync("untitled:1", Text);
        await editor.AskAboutAsync("textDocument/documentSymbol", "untitled:1");
        var keywords = editor
            .Workspace.Find("untitled:1")!
            .Program.Colours.Where(c => c is { Line: 2, Colour: Api.Editing.WordColour.Keyword })
            .Select(c => Text.Split('\n')[1].Substring(c.Column - 1, c.Length));
        Assert.Equal(["TRANSITION", "WHERE", "GET", "EVERY"], keywords);
    }

    [Fact]
    [Long]
    public async Task Renaming_keeps_the_program_and_its_deployments_right()
    {
        await using var editor = await Editor.StartAsync();
        var uri = await editor.OpenFileAsync("PrimaryBackup", "PrimaryBackup.mommie");
        var deployment = await editor.OpenFileAsync("PrimaryBackup", "byzantine.deploy");
        var opened = new HashSet<string>(StringComparer.Ordinal);
        foreach (
            var (word, name) in new[]
            {
                ("PRIMARY;", "LEADER"),
                ("Request {", "Wish"),
                ("submit(Op", "ask"),
                ("m; Int", "asked"),
            }
        )
        {
            var edit = await RenameAsync(editor, uri, word, name);
            // The files that import it change too.
            foreach (var (file, edits) in edit["changes"]!.AsObject().Where(c => c.Key != uri && c.Key != deployment))
            {
                if (opened.Add(file))
                    await editor.OpenFileAsync(
                        Path.GetRelativePath(Repository.PathOf("specs"), new Uri(file).LocalPath)
                    );
                await editor.ApplyAsync(file, edits!);
            }

            var version = await editor.ApplyAsync(uri, edit["changes"]![uri]!);
            Assert.Empty(await editor.DiagnosticsAsync(uri, version));
            if (edit["changes"]![deployment] is { } there)
            {
                version = await editor.ApplyAsync(deployment, there);
                Assert.DoesNotContain(await editor.DiagnosticsAsync(deployment, version), d =>
                    (int)d!["severity"]! == 1
                );
            }
        }

        Assert.Contains("LEADER = r1", editor.TextOf(deployment));
    }

    [Fact]
    [Integration]
    public async Task A_relay_follows_the_variable_that_says_who_it_is()
    {
        await using var editor = await Editor.StartAsync();
        var uri = await editor.OpenFileAsync("Pbft", "Pbft.mommie");
        var edit = await RenameAsync(editor, uri, "view <- 0", "term");
        var relayed = new Uri(Repository.PathOf("specs", "Pbft", "relayed.deploy")).AbsoluteUri;
        Assert.Single(edit["changes"]![relayed]!.AsArray());
    }

    [Fact]
    [Integration]
    public async Task Fields_of_one_name_are_told_apart_in_deployments()
    {
        await using var editor = await Editor.StartAsync();
        var uri = await editor.OpenFileAsync("PrimaryBackup", "PrimaryBackup.mommie");
        // digests.deploy speaks of Order.m and of Reply.m.
        var edit = await RenameAsync(editor, uri, "m; Int", "asked");
        var digests = new Uri(Repository.PathOf("specs", "PrimaryBackup", "digests.deploy")).AbsoluteUri;
        Assert.Single(edit["changes"]![digests]!.AsArray());
    }

    [Fact]
    [Integration]
    public async Task A_name_that_a_deployment_has_is_refused()
    {
        await using var editor = await Editor.StartAsync();
        var uri = await editor.OpenFileAsync("PrimaryBackup", "PrimaryBackup.mommie");
        // A trusted party of notary.deploy is called z.
        var refused = await Assert.ThrowsAsync<RefusedException>(() => RenameAsync(editor, uri, "PRIMARY;", "z"));
        Assert.Matches(@"would cause an error in \w+\.deploy", refused.Message);
    }

    [Theory]
    [InlineData("accepted <- {}", "IF", "not a valid name")]
    [InlineData("accepted <- {}", "a b", "not a valid name")]
    [InlineData("accepted <- {}", "stamp", "already declared")]
    [InlineData("r.m.client", "accepted", "names cannot be shadowed")]
    public async Task A_name_that_would_change_the_meaning_is_refused(string word, string name, string why)
    {
        await using var editor = await Editor.StartAsync();
        var uri = await editor.OpenFileAsync("PrimaryBackup", "PrimaryBackup.mommie");
        var refused = await Assert.ThrowsAsync<RefusedException>(() => RenameAsync(editor, uri, word, name));
        Assert.Equal(-32803, refused.Code);
        Assert.Contains(why, refused.Message);
    }

    private static async Task<JsonNode> RenameAsync(Editor editor, string uri, string word, string newName) =>
        (
            await editor.AskAsync(
                "textDocument/rename",
                new
                {
                    textDocument = new { uri },
                    position = editor.At(uri, word),
                    newName,
                }
            )
        )!;

    private static async Task<string> HoverAsync(Editor editor, string uri, string word) =>
        (string)(await editor.AskAtAsync("textDocument/hover", uri, word))!["contents"]!["value"]!;

    private static string Shown(JsonNode place) => $"{{ line = {place["line"]}, character = {place["character"]} }}";
}
