using System.Text;
using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Input;

/// <summary>
/// Programs, deployments, traces and manifests as people save and paste them: each form gives the clean file's answer, or one
/// message that names the cause.
/// </summary>
[Integration]
public sealed class FormTests : IDisposable
{
    /// <summary>Both lines below the comments matter: without them nothing is violated, and nothing refuted.</summary>
    private const string Program = """
        PROGRAM P
        ROLE Node N;
        RECORD Ask { Int n; }
        // What is asked is counted: é
        NODE Node IN N { VAR Int x <- 0; VAR String s <- ""; INPUT go();
          ON go() @@{ x <- x + 1; s <- "ok"; PUBLISH [ME, N, NOONE] Ask(x - 1); @@} }
        // It is counted once.
        INVARIANT Zero : FORALL n IN N : n.x == 0 || n.s != "ok"
        MODEL m { N = {n1}; }

        """;

    private const string Deployment = """
        // A lie has to be found: é
        [Authentication]
        // Nobody is known by it.
        N -> N : Plain;

        """;

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    private static byte[] Utf8(string text) => Encoding.UTF8.GetBytes(text);

    /// <summary>How a text is saved, by the name of the form.</summary>
    private static readonly Dictionary<string, Func<string, byte[]>> Saved = new()
    {
        ["as it is"] = Utf8,
        ["lines that end with CR LF"] = t => Utf8(t.ReplaceLineEndings("\r\n")),
        ["lines that end with CR"] = t => Utf8(t.ReplaceLineEndings("\r")),
        ["a byte order mark"] = t => [0xEF, 0xBB, 0xBF, .. Utf8(t)],
        ["UTF-16"] = t => [0xFF, 0xFE, .. Encoding.Unicode.GetBytes(t)],
        ["UTF-16, the other way round"] = t => [0xFE, 0xFF, .. Encoding.BigEndianUnicode.GetBytes(t)],
        ["UTF-32"] = t => [0xFF, 0xFE, 0, 0, .. Encoding.UTF32.GetBytes(t)],
        ["no end of the last line"] = t => Utf8(t.TrimEnd()),
        ["blanks at the ends"] = t => Utf8(t.Replace("\n", "  \t\n")),
    };

    /// <summary>How a program or a deployment is typed or pasted.</summary>
    private static readonly Dictionary<string, Func<string, string>> Typed = new()
    {
        ["blanks that do not break"] = t => Outside(t, ' ', '\u00A0'),
        ["wide blanks"] = t => Outside(t, ' ', '\u3000'),
        ["tabs"] = t => Outside(t, ' ', '\t'),
    };

    /// <summary>How a program or a deployment is typed or pasted, and what is said of it.</summary>
    private static readonly Dictionary<string, (Func<string, string> Form, string Message)> Named = new()
    {
        ["a fence"] = (t => $"```text\n{t}```\n", "it has a Markdown code fence"),
        ["line numbers"] = (t => Numbered(t, "{0,3}  "), "it has line numbers at the start of its lines"),
        ["line numbers and bars"] = (t => Numbered(t, "{0} | "), "it has line numbers at the start of its lines"),
        ["a quoted message"] = (
            t => "> " + t.TrimEnd().Replace("\n", "\n> "),
            "it has `>` quote markers at the start of its lines"
        ),
        ["the colours of a terminal"] = (
            t => t.Replace("N ", "\u001B[1;31mN\u001B[0m "),
            "it has terminal colour codes"
        ),
        ["another semicolon"] = (t => t.Replace(';', '\u037E'), "expected `;`, found `\u037E` (U+037E)"),
        ["full-width signs"] = (t => t.Replace(':', '\uFF1A'), "expected `:`, found `\uFF1A` (U+FF1A)"),
    };

    private static string Outside(string text, char from, char to) =>
        string.Join(
            '\n',
            text.Split('\n').Select(l => l.StartsWith("//", StringComparison.Ordinal) ? l : l.Replace(from, to))
        );

    private static string Numbered(string text, string format) =>
        string.Concat(text.TrimEnd().Split('\n').Select((l, i) => string.Format(null, format, i + 1) + l + "\n"));

    public static TheoryData<string> SavedForms => [.. Saved.Keys];

    public static TheoryData<string> TypedForms => [.. Typed.Keys];

    public static TheoryData<string> NamedForms => [.. Named.Keys];

    // The diagnostics alone: one line each, with codes and places.
    private (ExitCode, string) Answer(byte[] program, byte[]? deployment)
    {
        File.WriteAllBytes(scratch.PathOf("p.mommie"), program);
        File.Delete(scratch.PathOf("d.deploy"));
        if (deployment is not null)
            File.WriteAllBytes(scratch.PathOf("d.deploy"), deployment);
        var outcome = Tool.Run("verify", scratch.PathOf("p.mommie"), "--format", "msbuild");
        return (outcome.Code, outcome.Output);
    }

    private (ExitCode Code, string Output) Clean => Answer(Utf8(Program), Utf8(Deployment));

    [Fact]
    public void The_clean_files_are_refuted_for_both_lines()
    {
        Assert.Equal(ExitCode.Refuted, Clean.Code);
        Assert.Contains("error MOM4008: Zero is violated", Clean.Output);
        Assert.Contains("error MOM3105: AUTHENTIC is refuted", Clean.Output);
    }

    [Theory]
    [Long]
    [MemberData(nameof(SavedForms))]
    public void A_program_and_a_deployment_in_any_form_have_one_answer(string form)
    {
        Assert.Equal(Clean, Answer(Saved[form](Program), Utf8(Deployment)));
        Assert.Equal(Clean, Answer(Utf8(Program), Saved[form](Deployment)));
    }

    [Theory]
    [MemberData(nameof(TypedForms))]
    public void Blanks_are_blanks(string form) =>
        Assert.Equal(Clean, Answer(Utf8(Typed[form](Program)), Utf8(Typed[form](Deployment))));

    [Theory]
    [Long]
    [InlineData('\v')]
    [InlineData('\f')]
    [InlineData('\u0085')]
    [InlineData('\u2028')]
    [InlineData('\u2029')]
    public void A_comment_ends_with_its_line_however_that_ends(char end)
    {
        // The places differ by the lines that are none; the findings do not.
        static string Findings(string output) => Regex.Replace(output, @"\(\d+,\d+,\d+,\d+\)", "");
        var program = Program.Replace("once.\n", "once." + end);
        var deployment = Deployment.Replace("it.\n", "it." + end);
        var (code, output) = Answer(Utf8(program), Utf8(deployment));
        Assert.Equal(Clean.Code, code);
        Assert.Equal(Findings(Clean.Output), Findings(output));
    }

    [Theory]
    [MemberData(nameof(NamedForms))]
    public void What_is_around_a_text_or_looks_like_ours_is_named(string form)
    {
        var (change, message) = Named[form];
        var (code, output) = Answer(Utf8(change(Program)), null);
        Assert.Equal(ExitCode.Input, code);
        Assert.Contains(message, output);
        (code, output) = Answer(Utf8(Program), Utf8(change(Deployment)));
        Assert.Equal(ExitCode.Input, code);
        Assert.Contains(message, output);
    }

    [Fact]
    public void Keywords_in_lower_case_are_told_once()
    {
        var lower = Regex.Replace(Program, @"\b[A-Z]{2,}\b", m => m.Value.ToLowerInvariant());
        var (code, output) = Answer(Utf8(lower), null);
        Assert.Equal(ExitCode.Input, code);
        Assert.Single(Regex.Matches(output, "error MOM"));
        Assert.Contains("expected `PROGRAM`, found `program`", output);
    }

    [Fact]
    public void Encodings_that_cannot_be_known_are_named()
    {
        Assert.Contains("U+0000", Answer(Encoding.Unicode.GetBytes(Program.Replace("é", "e")), null).Item2);
        Assert.Contains("found the byte 0xE9", Answer(Encoding.Latin1.GetBytes(Program), null).Item2);
    }

    [Fact]
    public void The_other_language_is_named()
    {
        Assert.Contains("expected a program, found a deployment", Answer(Utf8(Deployment), null).Item2);
        Assert.Contains("expected a deployment, found a program", Answer(Utf8(Program), Utf8(Program)).Item2);
    }

    [Fact]
    public void Texts_that_look_the_same_are_told_apart()
    {
        var (_, output) = Answer(Utf8(Program.Replace("!= \"ok\"", "!= \"o\u00ADk\"")), null);
        Assert.Contains("warning MOM1039: this string looks like the one on line 6", output);
        Assert.Contains("U+00AD", output);
    }

    [Theory]
    [MemberData(nameof(SavedForms))]
    public void Traces_and_manifests_in_any_form_are_read(string form)
    {
        var program = scratch.Write("p.mommie", Program);
        var trace = scratch.PathOf("t.jsonl");
        Tool.Run("verify", program, "--trace", trace);
        File.WriteAllBytes(trace, Saved[form](File.ReadAllText(trace)));
        Assert.Equal(ExitCode.Ok, Tool.Run("replay", program, trace).Code);

        var manifest = scratch.Write(
            "manifest.json",
            """{"version":2,"programs":[{"file":"p.mommie","tla":[],"models":[],"deployments":[]}]}"""
        );
        Tool.Run("gate", scratch.Root, "--update", "--accept", "p.mommie:m");
        File.WriteAllBytes(manifest, Saved[form](File.ReadAllText(manifest)));
        Assert.Equal(ExitCode.Ok, Tool.Run("gate", scratch.Root).Code);
    }

    [Theory]
    [MemberData(nameof(SavedForms))]
    public void Formatting_keeps_the_encoding_and_the_line_ends(string form)
    {
        var file = scratch.Write("p.mommie", Program);
        Tool.Run("fmt", file);
        var formatted = File.ReadAllText(file);
        // What is formatted anew is the text, not how the file holds it.
        var held = Saved[form](formatted);
        var isText = form is "no end of the last line" or "blanks at the ends";
        File.WriteAllBytes(file, held);
        Assert.Equal(isText ? ExitCode.Refuted : ExitCode.Ok, Tool.Run("fmt", "--check", file).Code);
        Tool.Run("fmt", file);
        Assert.Equal(isText ? Utf8(formatted) : held, File.ReadAllBytes(file));
    }

    [Fact]
    public void A_line_that_ends_unlike_the_others_is_named()
    {
        var file = scratch.Write("p.mommie", Program);
        Tool.Run("fmt", file);
        var lines = File.ReadAllText(file).Split('\n');
        File.WriteAllText(file, $"{lines[0]}\r\n{string.Join('\n', lines[1..])}");
        var outcome = Tool.Run("fmt", "--check", file);
        Assert.Equal(ExitCode.Refuted, outcome.Code);
        Assert.Contains("expected line 1 to end with LF", outcome.Output);
    }
}
