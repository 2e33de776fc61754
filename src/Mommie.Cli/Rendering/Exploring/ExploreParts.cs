using System.Globalization;
using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Cli.Exploring;

namespace Mommie.Cli.Rendering;

/// <summary>The parts of <see cref="ExplorePage"/> that describe the run, as HTML.</summary>
internal static partial class ExploreParts
{
    private const string OutdatedVerdict =
        "The trace's verdict is about another version of the program, so it is not shown. Find a counterexample to check this one.";

    /// <summary>The parts, by the id of their element.</summary>
    internal static Dictionary<string, string> Of(WatchedRun run)
    {
        var exploration = run.Current;
        var view = exploration.View(Path.GetFileName(run.Source.Path));
        string[] notices = exploration.HasOutdatedVerdict ? [.. run.Notice, OutdatedVerdict] : [.. run.Notice];
        return new(StringComparer.Ordinal)
        {
            ["run"] = TracePage.Body(view, run.Source),
            ["problems"] = Problems(run),
            ["replaced"] = run.HasReplaced ? Button("restore", "", "Restore run") : "",
            ["remarks"] = Lines("notice", notices) + Reply(exploration.Remarks(), "refused"),
            ["disabled"] = string.Concat(exploration.Disabled().Lines.Select(label => Button("why", label, label))),
            ["starts"] = Starts(exploration.Start("").Lines, view),
        };
    }

    /// <summary>An answer, or a refusal with its code, reason and fix.</summary>
    internal static string Reply(ExplorationReply reply, string style = "answer") =>
        Lines(style, reply.Lines) + Lines("refused", [.. reply.Diagnostics.SelectMany(Describe)]);

    private static IEnumerable<string> Describe(Diagnostic problem)
    {
        yield return $"error {problem.Code}: {problem.Message}";
        if (problem.Mend is not null)
            yield return $"fix: {problem.Mend}";
    }

    private static string Problems(WatchedRun run)
    {
        if (run.Problems.Count == 0)
            return "";
        using var text = new StringWriter(CultureInfo.InvariantCulture) { NewLine = "\n" };
        new DiagnosticText(text, new Style(false), run.Files).WriteMerged(run.Problems);
        return "<h2>The saved program has errors. The run continues in the last version without any.</h2>"
            + $"<pre>{Page.Escape(text.ToString())}</pre>";
    }

    // The first initial state usually has no faulty node, and so no lies. The others are therefore in sight until a step is taken.
    private static string Starts(IReadOnlyList<string> listed, RunView view)
    {
        var trace = view.Trace;
        var present = string.Join(
            ", ",
            trace.Violation.Trace[0].Bindings.Select(chosen => $"{chosen.Name} = {chosen.Value}")
        );
        var buttons = listed
            .Select(line => line.Trim().Split(' ', 2, StringSplitOptions.TrimEntries))
            .Select(words =>
                words is [var number, var chosen]
                    ? Button("start", number, chosen, isCurrent: chosen == present)
                    : Button("start", words[0], "the initial state")
            );
        var summary =
            view.Steps.Count == 1 && listed.Count > 1
                ? "<details open><summary>Choose the initial state</summary>"
                : "<details><summary>Start again</summary>";
        var hint =
            !trace.Lanes.Any(lane => lane.Liar) && listed.Any(SomeByzantineNode().IsMatch)
                ? "<p>No node lies in this run; choose a Byzantine node to see lies.</p>"
                : "";
        return $"{hint}{summary}<div class=\"group\">{string.Concat(buttons)}</div></details>";
    }

    private static string Button(string action, string argument, string text, bool isCurrent = false) =>
        $"<button data-action=\"{action}\" data-argument=\"{Page.Escape(argument)}\"{(isCurrent ? " aria-current=\"true\"" : "")}>{Page.Escape(text)}</button>";

    private static string Lines(string style, IReadOnlyList<string> lines) =>
        lines.Count == 0 ? "" : $"<pre class=\"{style}\">{Page.Escape(string.Join('\n', lines))}</pre>";

    [GeneratedRegex(@"\bByzantine = \{[^}]")]
    private static partial Regex SomeByzantineNode();
}
