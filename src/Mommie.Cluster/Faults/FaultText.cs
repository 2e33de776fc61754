using System.Text.RegularExpressions;
using Mommie.Api;

namespace Mommie.Cluster.Faults;

/// <summary>Failures as the command line writes them: <c>r1@500ms</c>, <c>r2@2s+3s</c>, <c>r1,r2/r3,r4@5s+3s</c>.</summary>
internal static partial class FaultText
{
    private const long MostMicroseconds = 1_000_000 * TimeSpan.MicrosecondsPerSecond;

    /// <summary>Reads a failure.</summary>
    /// <param name="kind">What fails.</param>
    /// <param name="text">Who, when, and for how long.</param>
    /// <returns>The failure; null where the text is none of this kind.</returns>
    internal static Fault? Read(FaultKind kind, string text)
    {
        var match = kind == FaultKind.Partition ? Partition().Match(text) : Single().Match(text);
        if (!match.Success || match.Groups["for"].Success == IsMoment(kind))
            return null;
        IReadOnlyList<string>[] sides =
        [
            .. match.Groups["who"].Value.Split('/').Select(side => side.Split(',', StringSplitOptions.TrimEntries)),
        ];
        var names = sides.SelectMany(s => s).ToList();
        var when = match.Groups["at"].Value;
        if (kind == FaultKind.Restart && when == "end")
            return new(kind, sides, Fault.End);
        if (names.Distinct().Count() < names.Count || Time(when) is not { } at)
            return null;
        if (IsMoment(kind))
            return new(kind, sides, at);
        return Time(match.Groups["for"].Value) is { } length ? new(kind, sides, at, length) : null;
    }

    /// <summary>A time such as <c>500ms</c> or <c>2.5s</c>; null where the text is none.</summary>
    internal static TimeSpan? Time(string text) =>
        Quantities.Microseconds(text) is <= MostMicroseconds and var time ? TimeSpan.FromMicroseconds(time) : null;

    private static bool IsMoment(FaultKind kind) => kind is FaultKind.Kill or FaultKind.Restart;

    [GeneratedRegex(@"\A(?<who>\s*\w+\s*)@(?<at>[^+]+)(\+(?<for>[^+]+))?\z", RegexOptions.CultureInvariant)]
    private static partial Regex Single();

    [GeneratedRegex(
        @"\A(?<who>\s*\w+\s*(,\s*\w+\s*)*(/\s*\w+\s*(,\s*\w+\s*)*)+)@(?<at>[^+]+)(\+(?<for>[^+]+))?\z",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex Partition();
}
