using System.Globalization;
using System.Text;
using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>The lanes of a diagram: one for each principal, from left to right.</summary>
internal sealed class Lanes
{
    /// <summary>The pixels for each character of a name.</summary>
    internal const int NameCharacter = 9;

    private readonly Dictionary<string, int> centres = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Lane> known;
    private readonly int apart;

    /// <param name="known">The principals with their roles.</param>
    /// <param name="named">Others that a step or statement names; they have a lane, too.</param>
    /// <param name="apart">The pixels between two lanes, where there are many.</param>
    /// <param name="room">The width that few lanes are spread over.</param>
    internal Lanes(IReadOnlyList<Lane> known, IEnumerable<string> named, int apart, int room)
    {
        this.known = known.ToDictionary(l => l.Name, StringComparer.Ordinal);
        var names = known.Select(l => l.Name).Concat(named).Distinct(StringComparer.Ordinal).ToList();
        var others = Math.Max(0, names.Count - 1);
        apart = Math.Max(apart, room / Math.Max(1, names.Count));
        var margin = Math.Max((apart / 2) + 5, (room - (others * apart)) / 2);
        foreach (var name in names)
            centres[name] = margin + (centres.Count * apart);
        this.apart = apart;
        Width = (2 * margin) + (others * apart);
    }

    /// <summary>The width in pixels.</summary>
    internal int Width { get; }

    /// <summary>The principals.</summary>
    internal IReadOnlyCollection<string> Names => centres.Keys;

    /// <summary>The middle of a principal's lane.</summary>
    internal int this[string name] => centres.GetValueOrDefault(name, Width / 2);

    /// <summary>Whether a name has a lane: NOONE and ANYONE have none.</summary>
    internal bool Has(string name) => centres.ContainsKey(name);

    private string RoleOf(string name) => known.GetValueOrDefault(name)?.Role ?? "";

    /// <summary>Whether the principal is a liar.</summary>
    internal bool Lies(string name) => known.TryGetValue(name, out var lane) && lane.Liar;

    /// <summary>The names above the lanes, as HTML.</summary>
    /// <param name="lying">What stands instead of the role of whoever lies.</param>
    internal string Heads(string lying)
    {
        var heads = new StringBuilder();
        foreach (var (name, x) in centres)
        {
            var role = Lies(name) ? lying : RoleOf(name);
            var title = Page.Escape(role.Length == 0 ? name : $"{name}, {role}");
            heads.Append(
                CultureInfo.InvariantCulture,
                $"<span style=\"left:{x}px;--lane:{apart}px\" title=\"{title}\"{(Lies(name) ? " class=\"liar\"" : "")}>{Page.Escape(Shortened(name))}<small>{Page.Escape(role)}</small></span>\n"
            );
        }

        return heads.ToString();
    }

    // Principals mostly differ at the ends of their names, so a long one loses its middle.
    private string Shortened(string name)
    {
        const int Kept = 2;
        var most = apart / NameCharacter;
        return name.Length <= most ? name : $"{name[..(most - Kept - 2)]}\u2026{name[^Kept..]}";
    }

    /// <summary>The lines of the lanes, as SVG.</summary>
    internal string Lines(int height)
    {
        var lines = new StringBuilder();
        foreach (var (name, x) in centres)
            lines.Append(
                CultureInfo.InvariantCulture,
                $"<line class=\"lane{(Lies(name) ? " lies" : "")}\" x1=\"{x}\" y1=\"0\" x2=\"{x}\" y2=\"{height}\"/>\n"
            );
        return lines.ToString();
    }
}
