using System.Globalization;
using System.Text;
using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>
/// A run as one page that needs nothing else: what is violated on top, the diagram, and beside it the chosen step with the state after
/// it. Without scripts the page shows all steps one below the other, and of each variable all its values.
/// </summary>
internal static class TracePage
{
    /// <summary>The page.</summary>
    /// <param name="trace">A trace without errors, retold with the names of fields.</param>
    /// <param name="source">The program's text, for the lines of the steps; null where it is not at hand.</param>
    internal static string Of(TraceReport trace, SourceText? source)
    {
        var v = trace.Violation;
        var callees = source is null ? null : Traces.Callees(source);
        var model = Words.Model(trace.Model, trace.ModelChanges);
        var title =
            v.Property.Length == 0
                ? $"{trace.ProgramName}: a run of {model}"
                : $"{trace.ProgramName}: {v.Property} is {Words.Shown(v)} in {model}";
        return DiagramPage.Of(title, Body(trace, source, callees, int.MaxValue));
    }

    /// <summary>The page without its frame. The diagram wraps its texts to fit into <paramref name="room"/> pixels, if it can.</summary>
    internal static string Body(
        TraceReport trace,
        SourceText? source,
        IReadOnlyDictionary<SourceSpan, IReadOnlyList<SourceSpan>>? callees,
        int room
    )
    {
        var story = trace.Violation.Story.Value;
        var diagram = new TraceDiagram(trace, room);
        var filter = new StepFilter([.. story.Steps.Select(told => told.Step)]);
        return DiagramPage.Body(
            Head(trace) + filter.Controls(),
            diagram.Width,
            diagram.Heads(),
            diagram.Svg(),
            story.Steps.Select(told =>
                StepDetails.Of(
                    told,
                    source,
                    callees?.GetValueOrDefault(told.Step.Span) ?? [],
                    filter.Attributes(told.Step)
                )
            ),
            StateTables.Of(trace) + Digests(story)
        );
    }

    private static string Head(TraceReport trace)
    {
        var v = trace.Violation;
        var story = v.Story.Value;
        var head = new StringBuilder("<h1>");
        if (v.Property.Length == 0)
            head.Append(CultureInfo.InvariantCulture, $"A run of {Page.Escape(trace.ProgramName)}");
        else
            head.Append(CultureInfo.InvariantCulture, $"<b>{Page.Escape(story.Headline)}</b>");
        head.Append(CultureInfo.InvariantCulture, $" <small>{Meta(trace)}</small></h1>\n");
        if (v.Property.Length == 0)
            return head.ToString();

        head.Append("<div class=\"why\">");
        if (story.Formula.Length > 0)
            head.Append(CultureInfo.InvariantCulture, $"<span class=\"claim\">{Page.Escape(story.Formula)}</span>\n");
        foreach (var line in story.Cause)
        {
            var (style, text) = line switch
            {
                { Name: "cause", Value: ['`', .. var rest] } when rest.LastIndexOf('`') is > 0 and var end => (
                    "conjunct",
                    $"<code>{Page.Escape(rest[..end])}</code>{Page.Escape(rest[(end + 1)..])}"
                ),
                { Name: "cause" } => ("conjunct", Page.Escape(line.Value)),
                { Name: "claim" or "stuck" } => (line.Name, Page.Escape(line.Value)),
                _ => ("value", Page.Escape(line.Value)),
            };
            head.Append(CultureInfo.InvariantCulture, $"<span class=\"{style}\">{text}</span>\n");
        }

        if (story.Calls.Count > 0)
        {
            var lines = CallTimeline
                .Lines(story)
                .Select(line => line.IsUnexplained ? $"<mark>{Page.Escape(line.Text)}</mark>" : Page.Escape(line.Text));
            head.Append(
                CultureInfo.InvariantCulture,
                $"<pre class=\"calls\">{string.Join('\n', lines.Prepend(CallTimeline.Title(story)))}</pre>\n"
            );
        }

        if (story.Constants.Count > 0)
            head.Append(
                CultureInfo.InvariantCulture,
                $"<span class=\"claim\">constants: {Page.Escape(string.Join(", ", story.Constants))}</span>\n"
            );
        return head.Append("</div>\n").ToString();
    }

    private static string Digests(Story story)
    {
        var html = new StringBuilder();
        StepDetails.Part(
            html,
            "digests",
            story.Steps.SelectMany(s => s.Digests).Select(d => Page.Escape($"{d.Name} = {d.Value}"))
        );
        return html.ToString();
    }

    private static string Meta(TraceReport trace)
    {
        var v = trace.Violation;
        var liars = trace.Lanes.Where(l => l.Liar).Select(l => l.Name).ToList();
        var who =
            liars.Count == 0
                ? "no Byzantine nodes"
                : $"<span class=\"liar\">{Page.Escape(Words.List(liars))} {(liars.Count == 1 ? "is" : "are")} Byzantine</span>";
        var line =
            v.Property.Length > 0 && v.Span.StartLine > 0
                ? $", line {Page.Escape(ProgramLines.Of(v.Span, v.ProgramFile))}"
                : "";
        var set = trace.ModelChanges.Length > 0 ? $"; --set {Page.Escape(trace.ModelChanges)}" : "";
        return $"{who}; {(v.Property.Length == 0 ? $"MODEL {Page.Escape(trace.Model)} of " : "")}{Page.Escape(trace.ProgramName)}, {Page.Escape(trace.ProgramFile)}{line}{set}";
    }
}
