using Xunit;

namespace Mommie.Cli.Tests.LanguageServer;

/// <summary>Checks and proofs from the editor.</summary>
public sealed class VerificationTests
{
    [Fact]
    [Integration]
    public async Task A_refuted_line_shows_its_attack_and_its_fix_proves_the_deployment()
    {
        await using var editor = await Editor.StartAsync();
        var uri = await editor.OpenFileAsync("PrimaryBackup", "refuted", "plain.deploy");
        var hover = await editor.AskAtAsync("textDocument/hover", uri, "C -> R");
        Assert.Contains("AUTHENTIC is refuted", (string?)hover!["contents"]!["value"]);
        Assert.Contains("in c1's name", (string?)hover["contents"]!["value"]);
        var sound = await editor.AskAtAsync("textDocument/hover", uri, "R -> C");
        Assert.Contains("**Provides**", (string?)sound!["contents"]!["value"]);

        var lenses = (await editor.AskAboutAsync("textDocument/codeLens", uri))!.AsArray();
        var prove = lenses.Single(l => (string?)l!["command"]!["title"] == "prove")!["command"]!;
        var said = await editor.AskAsync("workspace/executeCommand", prove.DeepClone());
        Assert.Contains("is refuted", (string?)said);
        var told = await editor.HearAsync("textDocument/publishDiagnostics", p =>
            p["diagnostics"]!.AsArray().Any(d => (string?)d!["code"] == "MOM3105")
        );
        var refuted = told["diagnostics"]!.AsArray().Single(d => (string?)d!["code"] == "MOM3105");
        Assert.True(refuted!["relatedInformation"]!.AsArray().Count > 2, "the attack has few steps");

        var actions = await editor.AskAsync(
            "textDocument/codeAction",
            new
            {
                textDocument = new { uri },
                range = refuted["range"]!.DeepClone(),
                context = new { diagnostics = Array.Empty<object>() },
            }
        );
        var fix = Assert.Single(actions!.AsArray());
        await editor.ApplyAsync(uri, fix!["edit"]!["changes"]![uri]!);
        Assert.Contains("is proved", (string?)await editor.AskAsync("workspace/executeCommand", prove.DeepClone()));
    }

    [Fact]
    [Long]
    public async Task The_lens_of_an_invariant_proves_it_or_marks_the_refuting_run()
    {
        await using var editor = await Editor.StartAsync();
        const string uri = "file:///nowhere/Reports.mommie";
        await editor.OpenAsync(uri, Programs.Reports(Programs.Truthful, Programs.Single));
        var lenses = (await editor.AskAboutAsync("textDocument/codeLens", uri))!.AsArray();
        Assert.Equal(2, lenses.Count);
        var said = await editor.AskAsync("workspace/executeCommand", lenses[0]!["command"]!.DeepClone());
        Assert.StartsWith("Truthful is proved for every size", (string?)said);
        said = await editor.AskAsync("workspace/executeCommand", lenses[1]!["command"]!.DeepClone());
        Assert.StartsWith("Single is refuted by a run of 4 steps", (string?)said);
        await editor.HearAsync("textDocument/publishDiagnostics", p =>
            p["diagnostics"]!.AsArray().Any(d => (string?)d!["code"] == "MOM4008")
        );
    }

    [Fact]
    public async Task The_lens_of_a_property_proves_it()
    {
        await using var editor = await Editor.StartAsync();
        const string uri = "file:///nowhere/Reports.mommie";
        await editor.OpenAsync(
            uri,
            Programs.Reports("PROPERTY Noted : FORALL w IN W, m IN M : w.done LEADSTO w IN m.finished")
        );
        var lens = Assert.Single((await editor.AskAboutAsync("textDocument/codeLens", uri))!.AsArray());
        var said = (string?)await editor.AskAsync("workspace/executeCommand", lens!["command"]!.DeepClone());
        Assert.StartsWith("Noted is proved for every size", said);
        Assert.Contains("finitely many calls of finish", said);
    }

    [Fact]
    public async Task A_check_marks_what_is_violated_with_the_run_that_leads_there()
    {
        await using var editor = await Editor.StartAsync();
        var uri = await editor.OpenFileAsync("PrimaryBackup", "PrimaryBackupByzantine.mommie");
        var lenses = (await editor.AskAboutAsync("textDocument/codeLens", uri))!.AsArray();
        Assert.Equal(["check", "check one"], lenses.Select(l => (string?)l!["command"]!["title"]));
        var said = await editor.AskAsync("workspace/executeCommand", lenses[1]!["command"]!.DeepClone());
        Assert.Contains("MODEL one is violated", (string?)said);
        var told = await editor.HearAsync("textDocument/publishDiagnostics", p =>
            p["diagnostics"]!.AsArray().Any(d => (string?)d!["code"] == "MOM4008")
        );
        var violated = told["diagnostics"]!.AsArray().Single(d => (string?)d!["code"] == "MOM4008");
        // The first related place is the invariant, in the imported file.
        Assert.Contains("Submit", (string?)violated!["relatedInformation"]![1]!["message"]);
        Assert.Contains(editor.Heard, m => (string?)m["params"]?["value"]?["kind"] == "begin");

        // Nothing is known of the next version.
        var version = await editor.EditAsync(uri, (0, 0, "\n"));
        Assert.Empty(await editor.DiagnosticsAsync(uri, version));
    }
}
