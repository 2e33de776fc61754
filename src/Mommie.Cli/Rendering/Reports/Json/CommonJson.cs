using Mommie.Api;
using static Mommie.Tooling.JsonText;

namespace Mommie.Cli.Rendering;

/// <summary>The parts that several JSON reports have.</summary>
internal static class CommonJson
{
    internal static object Of(Diagnostic d) =>
        Merge(
            new { d.Code, Severity = Words.Of(d.Severity) },
            Span(d.Span),
            new
            {
                d.Message,
                d.Mend,
                Related = d.Related.Select(r => Merge(Span(r.Span), new { r.Message })),
                Fixes = d.Fixes.Select(Of),
            }
        );

    internal static object Of(TextFix fix) => Merge(new { fix.Title }, Span(fix.Span), new { fix.Text });

    internal static object Of(Shortfall s) =>
        new
        {
            s.Budget,
            s.What,
            s.Count,
            s.Option,
        };

    internal static object Of(Violation v) =>
        Merge(
            new
            {
                v.Property,
                v.Code,
                v.Conjunct,
                v.Message,
                v.Diagnostic.Mend,
            },
            Line(v.Span, v.ProgramFile),
            new { Values = Named(v.Values), v.TraceLength },
            v.IsRunKnown ? null : new { RunKnown = false },
            v.Cycle >= 0 ? new { v.Cycle } : null,
            new { Trace = v.Trace.Select(step => Of(step, v.ProgramFile)) }
        );

    /// <summary>The items that <c>--set</c> has put into a MODEL; null if there are none.</summary>
    internal static object? Changes(string changes) => changes.Length > 0 ? new { Set = changes } : null;

    /// <summary>A line of the program, and its file unless that is the program's own.</summary>
    internal static object Line(SourceSpan span, string program) =>
        ProgramLines.IsElsewhere(span, program)
            ? new { Line = span.StartLine, span.File }
            : new { Line = span.StartLine };

    internal static object Span(SourceSpan span) =>
        new
        {
            span.File,
            Line = span.StartLine,
            Column = span.StartColumn,
            span.EndLine,
            span.EndColumn,
        };

    /// <summary>Names and values as an object. If a name is repeated the last value counts, as it would to a reader of JSON.</summary>
    internal static Dictionary<string, string> Named(IEnumerable<NamedValue> values) =>
        values.GroupBy(v => v.Name, StringComparer.Ordinal).ToDictionary(same => same.Key, same => same.Last().Value);

    private static object Of(TraceStep step, string program) =>
        Merge(
            new
            {
                Step = step.Number,
                step.Node,
                step.Transition,
            },
            Line(step.Span, program),
            new
            {
                Bindings = Named(step.Bindings),
                Used = step.Used.Select(Of),
                Changes = step.Changes.Select(c => new
                {
                    c.Node,
                    c.Variable,
                    c.Before,
                    c.After,
                }),
                Published = step.Published.Select(Of),
                Answers = Named(step.Answers),
                Emitted = step.Emitted.Select(e => new { Output = e.Name, Arguments = e.Value }),
            }
        );

    private static object Of(StepStatement statement) => new { Statement = statement.Text, statement.Lie };
}
