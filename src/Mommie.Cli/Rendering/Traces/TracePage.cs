using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>
/// The one rendering of a run, for a page that needs nothing else and for the explorer: what is violated on top, the diagram, and
/// the chosen step with the state after it. Without scripts it shows all steps one below the other, and all values of each variable.
/// </summary>
internal static class TracePage
{
    // Finding the callees type-checks the program, which a click in the explorer must not wait for.
    private static readonly ConditionalWeakTable<
        SourceText,
        IReadOnlyDictionary<SourceSpan, IReadOnlyList<SourceSpan>>
    > Callees = [];

    private static readonly string Legend = DiagramPage.Legend(
        "<b class=\"s\">&#x25cf;&#x2192;</b> a statement, from where it is published to where it is used; dashed for a KNOWN",
        "<b class=\"l\">&#x25cf;&#x2192; LIE</b> a statement from a Byzantine node",
        "<b class=\"x\">&#x25cf;&#xb7;&#xb7;&#xd7;</b> a statement that is lost",
        "[issuer, verifiers, auditors] Record: an auditor can be convinced of the statement by others",
        "<mark>framed</mark> in the state: what the cause is about",
        "<b>&#x25b8;</b> in the state: changed by this step",
        "&#x2190; &#x2192; Home End choose a step; / searches, Esc ends that"
    );

    /// <summary>The page.</summary>
    /// <param name="run">The view of a trace without errors.</param>
    /// <param name="source">The program's text, for the lines of the steps; null where it is not at hand.</param>
    internal static string Of(RunView run, SourceText? source)
    {
        var (trace, v) = (run.Trace, run.Trace.Violation);
        var model = Words.Model(trace.Model, trace.ModelChanges);
        var title =
            v.Property.Length == 0
                ? $"{trace.ProgramName}: a run of {model}"
                : $"{trace.ProgramName}: {v.Property} is {Words.Shown(v)} in {model}";
        return DiagramPage.Of(title, Body(run, source));
    }

    /// <summary>The page without its frame.</summary>
    internal static string Body(RunView run, SourceText? source)
    {
        var callees = source is null ? null : Callees.GetValue(source, Traces.Callees);
        var diagram = new TraceDiagram(run);
        var filter = new StepFilter([.. run.Steps.Select(told => told.Step)]);
        return DiagramPage.Body(
            Head(run.Trace) + filter.Controls() + Legend,
            diagram.Width,
            diagram.Heads(),
            diagram.Svg(),
            run.Steps.Select(told =>
                StepDetails.Of(
                    told,
                    source,
                    callees?.GetValueOrDefault(told.Step.Span) ?? [],
                    filter.Attributes(told.Step)
                )
            ),
            StateTables.Of(run) + Digests(run)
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

    private static string Digests(RunView run)
    {
        var html = new StringBuilder();
        StepDetails.Part(
            html,
            "digests",
            run.Steps.SelectMany(s => s.Digests).Select(d => Page.Escape($"{d.Name} = {d.Value}"))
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
