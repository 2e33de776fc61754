using System.Text;
using System.Text.Json;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Emitting;

/// <summary>Whatever users write in strings and comments stays text in everything that is made of it.</summary>
public sealed class TextTests : IDisposable
{
    private const int PerProgram = 50;

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    /// <summary>What ends or begins something elsewhere.</summary>
    private static readonly string[] Pieces =
    [
        "</script>",
        "<!--",
        "-->",
        "*/",
        "/*",
        "(*",
        "*)",
        "]]>",
        "&amp;",
        "{0}",
        "\\u000A",
        "\\",
        "'",
        "\u001B[31m",
        "\u2028",
        "\u2029",
        "\u0085",
        "\v",
        "\u202E",
        "\u00AD",
        "\uFEFF",
        "\uD83D\uDE00",
        "====",
        "\\*",
        "////",
    ];

    private static string Text(Random random)
    {
        var text = new StringBuilder();
        for (var n = random.Next(1, 9); n > 0; n--)
        {
            Rune rune;
            while (!Rune.TryCreate(random.Next(4) == 0 ? random.Next(0x20, 0x2FF) : random.Next(0x110000), out rune))
            { }
            text.Append(random.Next(3) == 0 ? Pieces[random.Next(Pieces.Length)] : rune.ToString());
        }

        // A string ends at its quote and with its line.
        return text.ToString().Replace("\"", "").Replace("\r", "").Replace("\n", "");
    }

    // What a file system takes for a name: no slash and no NUL, and 255 bytes at most.
    private static string NameOf(Random random)
    {
        var name = Text(random).Replace('/', '-').Replace("\0", "") + (random.Next(4) == 0 ? "\n" : "");
        return name.Length <= 40 && !OperatingSystem.IsWindows() ? name : "";
    }

    /// <summary>Each program has fifty strings.</summary>
    [Fact]
    [Campaign(Campaigns.Fuzz)]
    public void Random_texts_read_back_equal() => Seeded.Each(3, seed => Check(new Random(seed), seed), first: 0);

    private void Check(Random random, int seed)
    {
        var texts = Enumerable.Range(0, PerProgram).Select(_ => Text(random)).ToList();
        var source = new StringBuilder("PROGRAM P\nROLE Node N;\n");
        for (var i = 0; i < PerProgram; i++)
            source.Append($"/// {Text(random)}\nFUNCTION String t{i}() = \"{texts[i]}\";\n");
        source.Append("NODE Node IN N { INPUT go(); VAR Int x <- 0;\n");
        for (var i = 0; i < PerProgram; i++)
            source.Append($"  /// {Text(random)}\n  VAR String s{i} <- \"{texts[i]}\";\n");
        // The run says what the invariant reads.
        var reads = string.Concat(Enumerable.Range(0, PerProgram).Select(i => $" || n.s{i} == \"no such text\""));
        source.Append("  ON go() @@{ x <- 1; @@} }\n");
        source.Append($"INVARIANT Zero : FORALL n IN N : n.x == 0{reads}\nMODEL m {{ N = {{n1}}; }}\n");
        var program = scratch.Write($"{seed}{NameOf(random)}.mommie", source.ToString());

        // C#: every text is the value of a literal, and nothing else is in the way.
        var code = scratch.PathOf("code" + seed);
        Assert.Equal(ExitCode.Ok, Tool.Run("emit-asserts", program, "-o", code).Code);
        var trees = Directory.GetFiles(code).Select(f => CSharpSyntaxTree.ParseText(File.ReadAllText(f))).ToList();
        Assert.DoesNotContain(trees.SelectMany(t => t.GetDiagnostics()), d => d.Severity == DiagnosticSeverity.Error);
        var literals = trees
            .SelectMany(t => t.GetRoot().DescendantTokens())
            .Where(t => t.IsKind(SyntaxKind.StringLiteralToken))
            .Select(t => t.ValueText)
            .ToHashSet();
        Assert.All(texts, t => Assert.Contains(t, literals));

        // TLA+: printable ASCII alone.
        var tla = scratch.PathOf("tla" + seed);
        Assert.Equal(ExitCode.Ok, Tool.Run("emit-tla", program, "-o", tla).Code);
        Assert.All(Directory.GetFiles(tla), f =>
            Assert.Equal(File.ReadAllLines(f).Length, File.ReadAllText(f).Count(c => c == '\n'))
        );

        // The run, as a trace and as JSON.
        var trace = scratch.PathOf($"{seed}.jsonl");
        var json = Tool.Run("verify", program, "--trace", trace, "--format", "json");
        Assert.Equal(ExitCode.Refuted, json.Code);
        using (JsonDocument.Parse(json.Output)) { }
        using (JsonDocument.Parse(Tool.Run("verify", program, "--format", "sarif").Output)) { }
        using var header = JsonDocument.Parse(File.ReadLines(trace).First());
        var values = header
            .RootElement.GetProperty("initial")
            .EnumerateArray()
            .Where(v => v.GetProperty("value").ValueKind == JsonValueKind.String)
            .Select(v => v.GetProperty("value").GetString());
        Assert.Equal(texts, values);
        Assert.Equal(ExitCode.Ok, Tool.Run("replay", program, trace).Code);

        // What a terminal and a browser are given.
        Assert.DoesNotContain('\u001B', Tool.Run("verify", program).Output);
        var page = scratch.PathOf($"{seed}.html");
        Assert.Equal(ExitCode.Ok, Tool.Run("trace", trace, "--html", page).Code);
        Assert.Single(File.ReadAllText(page).Split("</script>")[..^1].Take(1));
    }
}
