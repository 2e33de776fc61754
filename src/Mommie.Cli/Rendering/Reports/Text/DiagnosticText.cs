using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Rendering;

/// <summary>Diagnostics as text: location, message, source snippet and fix.</summary>
internal sealed class DiagnosticText(TextWriter output, Style style, Files files)
{
    /// <summary>Writes one diagnostic. With a story, its headline and cause stand for the message, and brief values share lines.</summary>
    internal void Write(Diagnostic d, bool withSource = true, Story? story = null, bool isBrief = false)
    {
        var severity = d.Severity switch
        {
            Severity.Error => style.Bad("error"),
            Severity.Warning => style.Doubtful("warning"),
            _ => style.Strong("info"),
        };
        output.WriteLine(
            $"{Words.Place(d.Span)}: {severity} {d.Code}: {Words.Printable(story?.Headline ?? d.Message)}"
        );
        foreach (var line in Source(d.Span))
            output.WriteLine(line);
        foreach (var lines in story?.Cause.GroupBy(line => line.Name, line => line.Value) ?? [])
        foreach (var (i, line) in (isBrief && lines.Key == "with" ? TraceText.Filled(lines, 100) : lines).Index())
            output.WriteLine($"  {style.Strong((i == 0 ? $"{lines.Key}:" : "").PadRight(6))} {Words.Printable(line)}");
        foreach (var related in d.Related)
        {
            output.WriteLine($"  {Words.Place(related.Span)}: {Words.Printable(related.Message)}");
            foreach (var line in Source(related.Span))
                output.WriteLine($"  {line}");
        }

        if (d.Mend is not null)
            output.WriteLine($"  {style.Strong("fix:")} {Words.Printable(d.Mend)}");

        IReadOnlyList<string> Source(SourceSpan span) =>
            withSource ? Snippet.Of(files.Remembered(span.File), span, style) : [];
    }

    /// <summary>Writes warnings and notes that differ only in location once, and notes without their snippets.</summary>
    internal void WriteMerged(IEnumerable<Diagnostic> diagnostics)
    {
        var groups = diagnostics.GroupBy(d =>
            (
                d.Code,
                d.Severity,
                d.Message,
                d.Mend,
                Related: string.Join('\n', d.Related.Select(r => $"{Words.Place(r.Span)}: {r.Message}")),
                Place: d.Severity == Severity.Error ? Words.Place(d.Span) : ""
            )
        );
        foreach (var group in groups)
        {
            Write(group.First(), withSource: group.Key.Severity != Severity.Info);
            var others = group.Select(d => Words.Place(d.Span)).Distinct().Skip(1).ToList();
            if (others.Count > 0)
                output.WriteLine($"  also at {string.Join(", ", others)}");
        }
    }
}
