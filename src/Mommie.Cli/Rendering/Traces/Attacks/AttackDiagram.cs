using System.Globalization;
using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>
/// The attacks on a deployment as a sequence diagram: each step is a sentence across the lanes, with an arrow for the message that it
/// tells of. A bar stands above each attack.
/// </summary>
internal sealed class AttackDiagram
{
    private const int TextHeight = 15;
    private const int LineHeight = 21;
    private const int Gap = 5;

    private readonly Lanes lanes;
    private readonly Drawing drawing = new();
    private readonly int height = 4;
    private int step;
    private int said;

    internal AttackDiagram(IReadOnlyList<ObligationReport> attacks)
    {
        var messages = attacks.SelectMany(a => a.Messages).ToList();
        var liars = messages.Where(m => m.InNameOf.Length > 0).Select(m => m.From).ToHashSet(StringComparer.Ordinal);
        lanes = new Lanes(
            messages
                .SelectMany(m => new[] { m.InNameOf, m.From, m.To })
                .Where(name => name.Length > 0)
                .Distinct(StringComparer.Ordinal)
                .Select(name => new Lane("", name, liars.Contains(name)))
                .ToList(),
            [],
            120,
            374
        );
        for (var i = 0; i < attacks.Count; i++)
            height = Draw(attacks[i], $"attack {i + 1} of {attacks.Count}", height) + Gap;
    }

    /// <summary>The width in pixels.</summary>
    internal int Width => lanes.Width;

    /// <summary>The names of the lanes, as HTML.</summary>
    internal string Heads() => lanes.Heads(lying: "attacker");

    /// <summary>The diagram, as SVG to stand in HTML.</summary>
    internal string Svg() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"<svg width=\"{Width}\" height=\"{height}\" viewBox=\"0 0 {Width} {height}\" role=\"group\" aria-label=\"The attack, step by step\">\n{lanes.Lines(height)}{drawing}</svg>\n"
        );

    private int Draw(ObligationReport attack, string place, int y)
    {
        y = Box(y, AttackPage.Title(attack), "name", [], place);
        for (var i = 0; i < attack.Attack.Count; i++)
        {
            var told = attack.Messages.Where(m => m.Step == i + 1).ToList();
            var ids = told.ConvertAll(_ => string.Create(CultureInfo.InvariantCulture, $"said-{++said}"));
            y = Box(y, $"{i + 1}. {attack.Attack[i]}", "told", ids, $"step {i + 1} of {attack.Attack.Count}");
            for (var k = 0; k < told.Count; k++)
                y = Arrow(y - 2, told[k], ids[k]);
        }

        return y;
    }

    private int Box(int y, string text, string style, IReadOnlyList<string> statements, string place)
    {
        var lines = Wrapped(text, Drawing.Fitting(style, Width - 32)).ToList();
        var tall = (lines.Count * TextHeight) + 7;
        drawing.Add(
            $"<g class=\"step\" role=\"button\" tabindex=\"0\" data-step=\"{step++}\" data-place=\"{Page.Escape(place)}\" data-statements=\"{string.Join(' ', statements)}\" aria-label=\"{Page.Escape(text)}\"><rect x=\"8\" y=\"{y}\" width=\"{Width - 16}\" height=\"{tall}\" rx=\"5\"/>"
        );
        for (var i = 0; i < lines.Count; i++)
            drawing.Text(style, "start", 18, y + 15 + (i * TextHeight), lines[i], Width);
        drawing.Add($"</g>\n");
        return y + tall + Gap;
    }

    private int Arrow(int y, AttackMessage message, string id)
    {
        var (from, to) = (lanes[message.From], lanes[message.To]);
        var name =
            message.InNameOf.Length == 0 ? ""
            : message.InNameOf == message.From ? "LIE "
            : $"LIE as {message.InNameOf}: ";
        var label = name + message.Text;
        var half = Math.Min(Width - 8, Drawing.WidthOf("", label)) / 2;
        drawing.Add(
            $"<g class=\"said{(name.Length > 0 ? " lie" : "")}\" id=\"{id}\"><title>{Page.Escape($"{message.From} to {message.To}: {label}")}</title>"
        );
        drawing.Arrow(from, y + 15, [to], []);
        drawing.Text("", "middle", Math.Clamp((from + to) / 2, half + 4, Width - half - 4), y + 10, label, Width - 8);
        drawing.Add($"</g>\n");
        return y + LineHeight + Gap;
    }

    // The text in lines of that many characters, broken between words where there are any.
    private static IEnumerable<string> Wrapped(string text, int most)
    {
        while (text.Length > most)
        {
            var at = text.LastIndexOf(' ', most);
            yield return text[..(at > 0 ? at : most)];
            text = text[(at > 0 ? at + 1 : most)..];
        }

        yield return text;
    }
}
