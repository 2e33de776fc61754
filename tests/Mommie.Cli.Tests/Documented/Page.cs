using System.Globalization;
using System.Text.RegularExpressions;

namespace Mommie.Cli.Tests.Documented;

/// <summary>What a page of the documentation asks its reader to do.</summary>
internal abstract record Part(int Line);

/// <summary>A file that the reader writes.</summary>
internal sealed record WrittenFile(int Line, string Name, string Text) : Part(Line);

/// <summary>A change of a file.</summary>
internal sealed record Change(int Line, string Name, string Before, string After) : Part(Line);

/// <summary>A command with what it prints, where the page says it.</summary>
internal sealed record Command(int Line, string Text, IReadOnlyList<string> Output) : Part(Line)
{
    /// <summary>The reason for which it is not run.</summary>
    internal string? NotRun { get; init; }

    /// <summary>The exit code that it must have if the page shows no output.</summary>
    internal int Exits { get; init; }

    /// <summary>Whether every figure may be another one.</summary>
    internal bool FiguresVary { get; init; }

    /// <summary>Whether it stands in running text or in a table.</summary>
    internal bool IsQuoted { get; init; }
}

/// <summary>
/// Reads pages. A file stands behind its name in backquotes, a change behind the name of its file, a command behind <c>$</c> in a
/// block <c>console</c>, and its output under it. Comments right above the block say <c>not run: REASON</c>, <c>figures vary</c>
/// and <c>exits N</c>. A command in running text or in a table stands in backquotes, and its comments stand on its line.
/// </summary>
internal static partial class Page
{
    internal static IReadOnlyList<Part> Read(string text)
    {
        var parts = new List<Part>();
        var end = 0;
        foreach (Match block in Block().Matches(text))
        {
            var before = text[end..block.Index];
            end = block.Index + block.Length;
            var line = LineOf(text, block.Index);
            var lines = block.Groups["text"].Value.Split('\n')[..^1];
            var name = FileName().Matches(before).LastOrDefault()?.Groups["name"].Value;
            switch (block.Groups["kind"].Value)
            {
                case "mommie" or "python" or "toml" when name is not null:
                case "json" when name?.EndsWith(".log", StringComparison.Ordinal) is true:
                    parts.Add(new WrittenFile(line, name, block.Groups["text"].Value));
                    break;
                case "diff":
                    parts.Add(new Change(line, name!, Marked(lines, '-'), Marked(lines, '+')));
                    break;
                case "console":
                    var remarks = Remarks().Match(before).Value;
                    parts.AddRange(
                        Commands(line, lines)
                            .Select(c =>
                                c with
                                {
                                    NotRun = ReasonIn(remarks),
                                    Exits = ExitCodeIn(remarks),
                                    FiguresVary = remarks.Contains("<!-- figures vary -->"),
                                }
                            )
                    );
                    break;
            }
        }

        return [.. parts.Concat(Quoted(text)).OrderBy(p => p.Line)];
    }

    /// <summary>The lines with commands that stand in a block of another kind, where nothing would run them.</summary>
    internal static IEnumerable<int> Unread(string text) =>
        from Match block in Block().Matches(text)
        where block.Groups["kind"].Value is "" or "sh" or "bash" or "shell" or "text"
        from Match command in CommandLine().Matches(block.Groups["text"].Value)
        select LineOf(text, block.Groups["text"].Index + command.Index);

    private static int LineOf(string text, int index) => text.AsSpan(0, index).Count('\n') + 1;

    private static string? ReasonIn(string text) =>
        NotRun().Match(text) is { Success: true } match ? match.Groups["reason"].Value : null;

    private static int ExitCodeIn(string text) =>
        Exits().Match(text) is { Success: true } match
            ? int.Parse(match.Groups["code"].Value, CultureInfo.InvariantCulture)
            : 0;

    private static string Marked(string[] lines, char mark) =>
        string.Concat(lines.Where(l => l.StartsWith(mark)).Select(l => l[1..] + "\n"));

    private static IEnumerable<Command> Commands(int line, string[] lines)
    {
        for (var i = 0; i < lines.Length; )
        {
            var at = i++;
            var command = lines[at].TrimStart('$', ' ');
            while (command.EndsWith('\\'))
                command = command[..^1] + lines[i++].Trim();
            var output = lines.Skip(i).TakeWhile(l => !l.StartsWith("$ ", StringComparison.Ordinal)).ToList();
            i += output.Count;
            yield return new(line + 1 + at, command, output);
        }
    }

    private static IEnumerable<Command> Quoted(string text)
    {
        var prose = Block().Replace(text, block => new string('\n', block.Value.Count(c => c == '\n')));
        return prose
            .Split('\n')
            .SelectMany(
                (line, i) =>
                    Quote()
                        .Matches(line)
                        .Select(quote => quote.Groups["text"].Value.Replace("\\|", "|"))
                        .Where(quote => CommandLine().IsMatch(quote))
                        .Select(quote => new Command(i + 1, quote, [])
                        {
                            NotRun = ReasonIn(line),
                            Exits = ExitCodeIn(line),
                            IsQuoted = true,
                        })
            );
    }

    [GeneratedRegex(@"^ *```(?<kind>\w*)\n(?<text>.*?)^ *```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Block();

    [GeneratedRegex(@"`(?<name>[\w.-]+\.(mommie|proof|deploy|py|toml|log))`")]
    private static partial Regex FileName();

    [GeneratedRegex(@"(^<!-- [^\n]* -->\n)*\z", RegexOptions.Multiline)]
    private static partial Regex Remarks();

    [GeneratedRegex("<!-- not run: (?<reason>.*?) -->")]
    private static partial Regex NotRun();

    [GeneratedRegex("<!-- exits (?<code>[0-9]+) -->")]
    private static partial Regex Exits();

    [GeneratedRegex("`(?<text>[^`]+)`")]
    private static partial Regex Quote();

    // What begins like a command of this project, or of a tool that its users have.
    [GeneratedRegex(
        @"^ *(\$ )?(\w+=\S* )*((\./)?mommie|\./test\.sh|(scripts|samples|editors)/[\w/-]+(\.sh)?|dotnet|java|curl|scp|code|apt-get)( |$)",
        RegexOptions.Multiline
    )]
    private static partial Regex CommandLine();
}
