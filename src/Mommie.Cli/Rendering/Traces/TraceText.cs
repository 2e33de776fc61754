using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>A run as text, in full: one block per step.</summary>
internal static class TraceText
{
    // More initial values than this are grouped by the nodes that share them.
    private const int MaxSingleInitials = 6;

    private const int Width = 80;

    /// <summary>The lines of a whole run.</summary>
    /// <param name="steps">The steps, the start first.</param>
    /// <param name="cycle">How many steps lead to the cycle of a run without end; -1 of a run that ends.</param>
    /// <param name="program">The program's own file.</param>
    /// <param name="style">Colours.</param>
    internal static IEnumerable<string> Lines(IReadOnlyList<StoryStep> steps, int cycle, string program, Style style) =>
        WithCycle(steps, cycle, style, told =>
        {
            var step = told.Step;
            var at = step.Span.StartLine > 0 ? style.Faint($"   line {ProgramLines.Of(step.Span, program)}") : "";
            return Details(told)
                .Select(detail => Detail(detail.Label, detail.Text, style))
                .Prepend($"  {step.Number, 3}. {style.Strong(Words.Printable(Words.Title(step)))}{at}");
        });

    /// <summary>A labelled line under a step.</summary>
    internal static string Detail(string label, string text, Style style)
    {
        var word = label.PadRight(9);
        return $"         {(label is "lie" or "lies" or "knows lie" ? style.Bad(word) : style.Faint(word))} {Words.Printable(text)}";
    }

    /// <summary>The lines of each step, and those that mark the cycle of a run without end.</summary>
    internal static IEnumerable<string> WithCycle(
        IReadOnlyList<StoryStep> steps,
        int cycle,
        Style style,
        Func<StoryStep, IEnumerable<string>> linesOf
    )
    {
        var last = steps.Count == 0 ? 0 : steps[^1].Step.Number;
        foreach (var told in steps)
        {
            if (cycle >= 0 && cycle < last && told.Step.Number == cycle + 1)
                yield return $"  {style.Strong("what follows is repeated for ever:")}";
            foreach (var line in linesOf(told))
                yield return line;
        }

        if (cycle >= 0)
            yield return cycle < last
                ? $"  {style.Strong($"and again from step {cycle + 1} on")}"
                : $"  {style.Strong("and nothing more happens")}";
    }

    /// <summary>What it takes to read the steps: the notation of statements, the names of fields, and the constants.</summary>
    internal static IEnumerable<string> Key(Story story, Style style, bool isBrief)
    {
        var statements = story.Steps.SelectMany(s => s.Step.Used.Concat(s.Step.Published).Concat(s.Known)).ToList();
        var lies = statements.Exists(s => s.Lie) ? "; a lie is any statement of a Byzantine node" : "";
        (string Label, IEnumerable<string> Items)[] rows =
        [
            ("notation", isBrief || statements.Count == 0 ? [] : [$"[issuer, verifiers, auditors] Record{lies}"]),
            ("fields", story.Records),
            ("constants", story.Constants),
        ];
        return rows.Where(row => row.Items.Any())
            .SelectMany(row =>
                Filled(row.Items, isBrief ? 100 : Width)
                    .Select(line => style.Faint($"         {row.Label, -9} {Words.Printable(line)}"))
            );
    }

    /// <summary>What the claim reads in the last state, or its history of calls; nothing if that is not known.</summary>
    internal static IEnumerable<string> State(Story story, Style style) =>
        story.Calls.Count > 0
            ? CallTimeline
                .Lines(story)
                .Select(line => $"         {(line.IsUnexplained ? style.Bad(line.Text) : line.Text)}")
                .Prepend($"  {style.Strong(CallTimeline.Title(story))}")
        : story.State.Count == 0 ? []
        : story
            .State.Select(value => $"         {Words.Printable($"{value.Name} {value.Value}")}")
            .Prepend($"  {style.Strong("the state that the claim reads:")}");

    private static IEnumerable<(string Label, string Text)> Details(StoryStep told)
    {
        var step = told.Step;
        return
        [
            .. step.Used.Select(used => (used.Lie ? "lie" : "uses", Received(used))),
            .. told.Known.Select(known => (known.Lie ? "knows lie" : "knows", Received(known))),
            .. step.Answers.Select(answer => ("answered", $"{answer.Name} = {answer.Value}")),
            .. step.Number == 0
                ? Initials(step.Changes).Select(text => ("initially", text))
                : told.Changes.Select(change => ("changes", $"{change.Name}: {change.Value}")),
            .. step.Published.Select(statement => (statement.Lie ? "lies" : "publishes", statement.Text)),
            .. step.Emitted.Select(output => ("emits", $"{output.Name}({output.Value})")),
            .. told.Digests.Select(digest => ("where", $"{digest.Name} = {digest.Value}")),
        ];
    }

    /// <summary>A statement that a step uses. An auditor does not learn who its verifiers were.</summary>
    internal static string Received(StepStatement statement) =>
        statement.Audited
            ? $"[{statement.Issuer}, _, {Auditors(statement.Auditors)}] {statement.Value}"
            : statement.Text;

    private static string Auditors(IReadOnlyList<string> names) =>
        names switch
        {
            [] => "NOONE",
            ["ANYONE"] => "ANYONE",
            _ => $"{{{string.Join(", ", names)}}}",
        };

    private static IEnumerable<string> Initials(IReadOnlyList<Change> initial) =>
        initial.Count <= MaxSingleInitials
            ? initial.Select(c => $"{(c.Node.Length == 0 ? "" : c.Node + ".")}{c.Variable} = {c.After}")
            : initial
                .GroupBy(c => $"{c.Variable} = {c.After}", c => c.Node)
                .GroupBy(nodes => string.Join(", ", nodes), nodes => nodes.Key)
                .SelectMany(values => Filled(values, Width).Select(line => $"{values.Key}: {line}"));

    /// <summary>The values, separated by commas, in lines of about this width.</summary>
    internal static IEnumerable<string> Filled(IEnumerable<string> values, int width)
    {
        var line = "";
        foreach (var value in values)
        {
            if (line.Length > 0 && line.Length + value.Length > width)
            {
                yield return line;
                line = "";
            }

            line += line.Length == 0 ? value : $", {value}";
        }

        yield return line;
    }
}
