using System.Globalization;
using System.Text;

namespace Mommie.Cli.Rendering;

/// <summary>What diagrams are drawn with: texts cut to their room, and arrows between lanes.</summary>
internal sealed class Drawing
{
    private readonly StringBuilder svg = new();

    /// <summary>Puts in what is SVG already.</summary>
    internal void Add(FormattableString text) => svg.Append(text.ToString(CultureInfo.InvariantCulture));

    /// <summary>A text that ends with an ellipsis where it is too long.</summary>
    /// <param name="style">The class in trace.css; its typeface has a fixed width.</param>
    /// <param name="anchor"><c>start</c>, <c>middle</c> or <c>end</c>: which part of the text stands at <paramref name="x"/>.</param>
    /// <param name="x">From the left.</param>
    /// <param name="y">The base line, from the top.</param>
    /// <param name="text">The text.</param>
    /// <param name="room">The pixels it may take.</param>
    internal void Text(string style, string anchor, int x, int y, string text, int room) =>
        Add(
            $"<text{(style.Length == 0 ? "" : $" class=\"{style}\"")} x=\"{x}\" y=\"{y}\" text-anchor=\"{anchor}\">{Page.Escape(Cut(text, Fitting(style, room)))}</text>"
        );

    /// <summary>The characters that have room.</summary>
    internal static int Fitting(string style, int room) => Math.Max(3, (int)(room / CharacterOf(style)));

    /// <summary>The pixels that a text takes.</summary>
    internal static int WidthOf(string style, string text) => (int)Math.Ceiling(text.Length * CharacterOf(style));

    /// <summary>A line with a head at each lane it is for, and a diamond at each auditor's.</summary>
    internal void Arrow(int from, int y, IReadOnlyList<int> to, IReadOnlyList<int> auditors)
    {
        var all = to.Concat(auditors).Append(from).ToList();
        if (all.Min() < all.Max())
            Add($"<line x1=\"{all.Min()}\" y1=\"{y}\" x2=\"{all.Max()}\" y2=\"{y}\"/>");
        Add($"<circle class=\"head\" cx=\"{from}\" cy=\"{y}\" r=\"3.5\"/>");
        foreach (var x in to)
            Add($"<path class=\"head\" d=\"M{x} {y}l{(x > from ? -9 : 9)} -4v8z\"/>");
        foreach (var x in auditors)
            Add($"<path class=\"audit\" d=\"M{x - 5} {y}l5 -5l5 5l-5 5z\"><title>auditor</title></path>");
    }

    /// <summary>An arrow through two or more points. That of a lost statement ends in a cross.</summary>
    internal void Slanted(IReadOnlyList<(int X, int Y)> points, bool isLost)
    {
        var (from, last, to) = (points[0], points[^2], points[^1]);
        var degrees = (int)Math.Round(double.RadiansToDegrees(Math.Atan2(to.Y - last.Y, to.X - last.X)));
        foreach (var (a, b) in points.Zip(points.Skip(1)))
            Add($"<line x1=\"{a.X}\" y1=\"{a.Y}\" x2=\"{b.X}\" y2=\"{b.Y}\"/>");
        Add($"<circle class=\"head\" cx=\"{from.X}\" cy=\"{from.Y}\" r=\"2.5\"/>");
        if (isLost)
            Add($"<path class=\"cross\" d=\"M{to.X + (last.X < to.X ? -12 : 2)} {to.Y - 7}l10 10m0 -10l-10 10\"/>");
        else
            Add($"<path class=\"head\" d=\"M0 0l-9 -4v8z\" transform=\"translate({to.X} {to.Y}) rotate({degrees})\"/>");
    }

    /// <summary>A text in lines that fit, broken at spaces if possible. Further lines are indented.</summary>
    internal static IEnumerable<string> Wrapped(string style, string text, int room)
    {
        const string Indent = "\u00a0\u00a0";
        var (most, start) = (Fitting(style, room) - Indent.Length, 0);
        while (text.Length - start > most)
        {
            var space = text.LastIndexOf(' ', start + most, most / 2);
            var end = space < 0 ? start + most - (char.IsLowSurrogate(text[start + most]) ? 1 : 0) : space;
            yield return (start == 0 ? "" : Indent) + text[start..end];
            start = space < 0 ? end : end + 1;
        }

        yield return (start == 0 ? "" : Indent) + text[start..];
    }

    /// <summary>The SVG.</summary>
    public override string ToString() => svg.ToString();

    // The sizes are those of trace.css.
    private static double CharacterOf(string style) => style is "name" or "told" or "verdict" ? 7.3 : 6.7;

    private static string Cut(string text, int most) =>
        text.Length <= most ? text : string.Concat(text.AsSpan(0, most - 1), "\u2026");
}
