using System.Globalization;
using System.Runtime.InteropServices;
using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>
/// A run as a sequence diagram, with time going down. Each step is a numbered box on its node's lane, and is described beside the
/// lanes, where no arrow can cross its text. An arrow runs from the step that publishes a statement to each step that uses it.
/// A lie comes straight across from its issuer's lane when it is used, since a Byzantine node may have sent it at any time. Other
/// arrows slope, so none covers it.
/// </summary>
internal sealed class TraceDiagram
{
    private const int BoxWidth = 26;
    private const int BoxHeight = 18;
    private const int LineHeight = 14;
    private const int VerdictLineHeight = 17;
    private const int RowGap = 8;
    private const int Clearance = 3;
    private const int LeastTextWidth = 240;
    private const int LeastLaneWidth = 48;
    private const string LostStyle = " lost";

    // With a scroll bar, this fits beside the panel or the explorer's controls in a window of 1280 pixels, and into one of 800.
    private const int WantedWidth = 760;

    private readonly RunView run;
    private readonly Story story;
    private readonly Lanes lanes;
    private readonly int textWidth;
    private readonly Drawing arrows = new();
    private readonly Drawing lies = new();
    private readonly Drawing rows = new();

    // The middle and the top of each step's box, from the top down.
    private readonly List<(int X, int Y)> boxes = [];

    // The steps that have published each statement.
    private readonly Dictionary<
        (string Issuer, string Value),
        List<(int Step, int Y, StepStatement Statement)>
    > published = [];
    private readonly Dictionary<(string Issuer, string Value, string Node), int> uses = [];
    private readonly Dictionary<int, List<string>> arrowsOf = [];
    private int arrowCount;

    internal TraceDiagram(RunView run)
    {
        this.run = run;
        story = run.Trace.Violation.Story.Value;
        var issuers = run
            .Steps.SelectMany(s => s.Step.Used.Concat(s.Step.Published).Concat(s.Known))
            .Select(s => s.Issuer);
        var named = run.Steps.Select(s => s.Step.Node).Where(n => n.Length > 0).Concat(issuers).ToList();
        lanes = new Lanes(run.Trace.Lanes, named, LaneWidth(run.Trace.Lanes, named), room: 0);
        textWidth = Math.Max(WantedWidth - lanes.Width, LeastTextWidth);
        Height = Draw();
    }

    /// <summary>The width in pixels.</summary>
    internal int Width => lanes.Width + textWidth;

    /// <summary>The height in pixels.</summary>
    internal int Height { get; }

    private bool HasVerdict => run.Trace.Violation.Property.Length > 0;

    /// <summary>The names of the lanes, as HTML.</summary>
    internal string Heads() => lanes.Heads(lying: "Byzantine");

    /// <summary>The diagram, as SVG to stand in HTML.</summary>
    internal string Svg() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"<svg width=\"{Width}\" height=\"{Height}\" viewBox=\"0 0 {Width} {Height}\" role=\"group\" aria-label=\"The run, step by step\">\n{lanes.Lines(Height)}{arrows}{lies}{rows}</svg>\n"
        );

    // Names may take all the room that the texts can spare, and roles less. What is then cut has a tooltip.
    private static int LaneWidth(IReadOnlyList<Lane> known, List<string> named)
    {
        var names = known.Select(lane => lane.Name).Union(named, StringComparer.Ordinal).ToList();
        var roles = known.Select(lane => lane.Role).Append("Byzantine");
        var share = (WantedWidth - LeastTextWidth - 10) / Math.Max(1, names.Count);
        var forNames = Math.Min(share, (Lanes.NameCharacter * names.Append("").Max(name => name.Length)) + 4);
        var forRoles = Math.Min(share * 5 / 6, (7 * roles.Max(role => role.Length)) + 4);
        return Math.Max(LeastLaneWidth, Math.Max(forNames, forRoles));
    }

    private static string Describe(IEnumerable<StepStatement> statements, string verb) =>
        $"{verb} {statements.First().Value} from {string.Join(", ", statements.Select(s => s.Issuer))}{(statements.Any(s => s.Audited) ? ", as an auditor" : "")}";

    private static IEnumerable<(string Style, string Text)> Describe(StoryStep told)
    {
        var step = told.Step;
        if (step.Number > 0 && step.Used.Count == 0 && step.Bindings.Count > 0)
            yield return ("note", $"with {string.Join(", ", step.Bindings.Select(b => $"{b.Name} = {b.Value}"))}");
        foreach (var (statements, verb) in new[] { (step.Used, "uses"), (told.Known, "knows") })
        foreach (var same in statements.GroupBy(s => (s.Value, s.Lie)))
            yield return same.Key.Lie ? ("note lie", Describe(same, $"{verb} LIE")) : ("note", Describe(same, verb));
        foreach (var answer in step.Answers)
            yield return ("note", $"{answer.Name} returns {answer.Value}");
        foreach (var change in step.Number == 0 ? [] : told.Changes)
            yield return ("change", $"{change.Name}: {StepDetails.Arrowed(change.Value)}");
        foreach (var s in step.Published)
            yield return (
                s.Lie ? "sends lie" : "sends",
                $"publishes {s.Value} to {(s.Verifiers.Count == 0 ? (s.Lie ? "everyone" : "no one") : string.Join(", ", s.Verifiers))}"
            );
        foreach (var output in step.Emitted)
            yield return ("change", $"emits {output.Name}({output.Value})");
        foreach (var digest in told.Digests)
            yield return ("note", $"where {digest.Name} = {digest.Value}");
    }

    private int Draw()
    {
        var (y, cycle) = (6, -1);
        var placed = new List<(StoryStep Told, int Y)>();
        foreach (var told in run.Steps)
        {
            if (story.Cycle >= 0 && told.Step.Number == story.Cycle + 1)
                (cycle, y) = (y, y + 20);
            placed.Add((told, y));
            DrawArrows(told, y);
            boxes.Add((lanes[told.Step.Node], y));
            y += RowHeight(told);
            if (placed.Count == story.Steps.Count)
                y = DrawVerdict(DrawCycle(cycle, y));
        }

        // Only now is it known which arrows leave a step.
        placed.ForEach(row => DrawRow(row.Told, row.Y));
        return y;
    }

    // Its label stands among the texts of the steps, where no arrow runs.
    private int DrawCycle(int top, int y)
    {
        if (story.Cycle < 0)
            return y;
        if (top < 0)
        {
            rows.Add($"<g class=\"cycle\"><text x=\"{lanes.Width}\" y=\"{y + 11}\">nothing more happens</text></g>\n");
            return y + 20;
        }

        rows.Add(
            $"<g class=\"cycle\"><rect x=\"3\" y=\"{top}\" width=\"{Width - 6}\" height=\"{y - top}\" rx=\"6\"/><text x=\"{lanes.Width}\" y=\"{top + 13}\">&#x21bb; repeated for ever</text></g>\n"
        );
        return y + 8;
    }

    private int DrawVerdict(int y)
    {
        if (!HasVerdict)
            return y;
        var lines = Drawing.Wrapped("verdict", story.Headline, textWidth - 12).ToList();
        var height = (lines.Count * VerdictLineHeight) + 5;
        rows.Add(
            $"<g class=\"end\" data-after=\"{story.Steps.Count - 1}\"><rect x=\"{lanes.Width - 6}\" y=\"{y}\" width=\"{textWidth}\" height=\"{height}\" rx=\"5\"/>"
        );
        foreach (var (i, line) in lines.Index())
            rows.Text("verdict", "start", lanes.Width, y + 15 + (i * VerdictLineHeight), line, textWidth);
        rows.Add($"</g>\n");
        return y + height + RowGap;
    }

    private List<(string Style, string Text)> LinesOf(StoryStep told) =>
        [
            .. Describe(told)
                .Prepend(
                    (
                        Style: "name",
                        Text: told.Step.Number == 0
                            ? Words.Title(told.Step)
                            : $"{told.Step.Number}. {told.Step.Node}: {told.Step.Transition}"
                    )
                )
                .SelectMany(line =>
                    Drawing.Wrapped(line.Style, line.Text, textWidth - 12).Select(text => (line.Style, text))
                ),
        ];

    private int RowHeight(StoryStep told) => Math.Max(BoxHeight + 6, LinesOf(told).Count * LineHeight) + RowGap;

    private void DrawRow(StoryStep told, int y)
    {
        var step = told.Step;
        var title = Page.Escape(Words.Title(step));
        var middle = step.Number == 0 ? lanes.Width / 2 : lanes[step.Node];
        var width =
            step.Number == 0
                ? Math.Max(BoxWidth + 20, lanes.Width - 16)
                : Math.Max(BoxWidth, Drawing.WidthOf("name", $"{step.Number}") + 8);
        // No single step of a run without end is to blame.
        var violates = HasVerdict && story.Cycle < 0 && step.Number == story.Steps[^1].Step.Number;
        rows.Add(
            $"<g class=\"step\" role=\"button\" tabindex=\"0\" data-step=\"{step.Number}\"{(violates ? " data-violates" : "")} data-statements=\"{string.Join(' ', arrowsOf.GetValueOrDefault(step.Number, []))}\" aria-label=\"step {step.Number}: {title}\"><title>{title}</title>"
        );
        rows.Add(
            $"<rect class=\"row\" x=\"{lanes.Width - 6}\" y=\"{y - 2}\" width=\"{textWidth}\" height=\"{RowHeight(told) - 2}\" rx=\"4\"/>"
        );
        rows.Add(
            $"<rect class=\"box\" x=\"{middle - (width / 2)}\" y=\"{y}\" width=\"{width}\" height=\"{BoxHeight}\" rx=\"5\"/>"
        );
        rows.Text("name", "middle", middle, y + 13, step.Number == 0 ? "start" : $"{step.Number}", width + 8);
        foreach (var (i, (style, text)) in LinesOf(told).Index())
            rows.Text(style, "start", lanes.Width, y + 12 + (i * LineHeight), text, textWidth);
        rows.Add($"</g>\n");
    }

    private void DrawArrows(StoryStep told, int y)
    {
        var step = told.Step;
        var lost = run.Losses.Where(loss => loss.Step == step.Number).Select(loss => (loss.Statement, LostStyle));
        var used = step.Used.Select(s => (s, "")).Concat(told.Known.Select(s => (s, " known")));
        foreach (var (statement, style) in used.Concat(lost))
        {
            var sources = published.GetValueOrDefault((statement.Issuer, statement.Value), []);
            var index = SourceOf(statement, step.Node, sources.ConvertAll(source => source.Statement));
            if (sources.Count > 0 && statement.Issuer != step.Node)
                DrawArrow(statement, style, (sources[index].Step, sources[index].Y + BoxHeight), (step, y));
            else if (sources.Count == 0 && statement.Issuer != step.Node)
                DrawArrow(statement, style, (-1, y + (BoxHeight / 2)), (step, y));
        }

        foreach (var statement in step.Published)
        {
            published.TryAdd((statement.Issuer, statement.Value), []);
            published[(statement.Issuer, statement.Value)].Add((step.Number, y, statement));
        }
    }

    // Equal messages of a link are taken in the order of their sends. Any other statement is sent to a node only once.
    private int SourceOf(StepStatement used, string node, List<StepStatement> sources)
    {
        var earlier = CollectionsMarshal.GetValueRefOrAddDefault(uses, (used.Issuer, used.Value, node), out _)++;
        var addressed = sources.Index().Where(source => source.Item.Verifiers.Contains(node));
        return addressed.Take(earlier + 1).LastOrDefault().Index;
    }

    private void DrawArrow(StepStatement statement, string style, (int Step, int Y) from, (TraceStep Step, int Y) to)
    {
        var id = string.Create(CultureInfo.InvariantCulture, $"said-{++arrowCount}");
        foreach (var end in new[] { from.Step, to.Step.Number })
        {
            arrowsOf.TryAdd(end, []);
            arrowsOf[end].Add(id);
        }

        var (x, target) = (lanes[statement.Issuer], lanes[to.Step.Node]);
        var isLie = statement.Lie || lanes.Lies(statement.Issuer);
        var layer = isLie ? lies : arrows;
        layer.Add(
            $"<g class=\"said{(isLie ? " lie" : "")}{style}\" id=\"{id}\" data-from=\"{from.Step}\" data-to=\"{to.Step.Number}\"><title>{Page.Escape((isLie ? "LIE " : "") + statement.Text)}</title>"
        );
        var side = x < target ? -1 : 1;
        layer.Slanted(
            Route((x, from.Y), (target + (side * BoxWidth / 2), to.Y + (BoxHeight / 2)), side),
            style == LostStyle
        );
        layer.Add($"</g>\n");
    }

    // An arrow that would pass behind a box goes above it, and then down the gap on that side of its target's lane, where no box stands.
    private (int X, int Y)[] Route((int X, int Y) from, (int X, int Y) to, int side)
    {
        var bend = to;
        while (FirstCrossed(from, bend) is { } top)
            bend = (to.X + (side * 18), top - Clearance);
        return bend == to ? [from, to] : [from, bend, (to.X + (side * 10), to.Y - 12), to];
    }

    // The top of the highest box that a line down the page touches.
    private int? FirstCrossed((int X, int Y) from, (int X, int Y) to)
    {
        int XAt(int y) => from.X + ((to.X - from.X) * (y - from.Y) / (to.Y - from.Y));

        foreach (var (x, top) in boxes.Where(box => box.Y > from.Y && box.Y < to.Y))
        {
            var (upper, lower) = (XAt(top) - x, XAt(top + BoxHeight) - x);
            const int Reach = (BoxWidth / 2) + Clearance;
            if (Math.Min(upper, lower) < Reach && Math.Max(upper, lower) > -Reach)
                return top;
        }

        return null;
    }
}
