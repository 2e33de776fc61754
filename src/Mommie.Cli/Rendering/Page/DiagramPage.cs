using System.Globalization;
using System.Text;

namespace Mommie.Cli.Rendering;

/// <summary>A page with a diagram whose steps can be chosen: a run, or an attack. It needs nothing else, and loads nothing.</summary>
internal static class DiagramPage
{
    private const string Keys =
        "<nav aria-label=\"Steps\"><button data-key=\"Home\" aria-label=\"first step\">&#x21e4;</button><button data-key=\"ArrowLeft\" aria-label=\"previous step\">&#x2190;</button><button data-key=\"ArrowRight\" aria-label=\"next step\">&#x2192;</button><button data-key=\"End\" aria-label=\"last step\">&#x21e5;</button><output aria-live=\"polite\"></output></nav>";

    /// <summary>What the marks and keys of a page mean, as HTML.</summary>
    /// <param name="items">The explanations, as HTML.</param>
    internal static string Legend(params string[] items) =>
        $"<details class=\"legend\"><summary>legend and keys</summary><ul>\n{string.Concat(items.Select(item => $"<li>{item}</li>\n"))}</ul></details>\n";

    /// <summary>The page.</summary>
    /// <param name="title">What the window is called.</param>
    /// <param name="body">The result of <see cref="Body"/>.</param>
    internal static string Of(string title, string body) =>
        $"{Page.Head(title, "trace.css", hasScript: true)}\n<body>\n<div class=\"shown\">\n{body}</div>\n<script>\n{Page.Resource("trace.js")}</script>\n</body>\n</html>\n".ReplaceLineEndings(
            "\n"
        );

    /// <summary>The header, the diagram and the panel beside it.</summary>
    /// <param name="head">What stands on top, as HTML. It ends with the <see cref="Legend"/>.</param>
    /// <param name="width">The width of the diagram in pixels.</param>
    /// <param name="lanes">The names above the diagram's lanes, as HTML.</param>
    /// <param name="diagram">The diagram, as SVG.</param>
    /// <param name="steps">An article for each step of the diagram.</param>
    /// <param name="state">The state after the steps, as HTML; empty where there is none.</param>
    internal static string Body(
        string head,
        int width,
        string lanes,
        string diagram,
        IEnumerable<string> steps,
        string state
    )
    {
        var html = new StringBuilder();
        html.Append(
            CultureInfo.InvariantCulture,
            $"""
            <header class="top">
            {head}</header>
            <main style="--diagram:{width}px">
            <div class="run">
            <div class="heads" style="width:{width}px">
            {lanes}</div>
            {diagram}</div>
            <section class="panel" aria-label="The chosen step">
            {Keys}
            <div class="steps">

            """
        );
        foreach (var step in steps)
            html.Append(step);
        html.Append("</div>\n");
        if (state.Length > 0)
            html.Append(
                CultureInfo.InvariantCulture,
                $"<div class=\"state\" aria-label=\"The state after the step\">\n{state}</div>\n"
            );
        return html.Append("</section>\n</main>\n").ToString();
    }
}
