using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>The gaps of <c>replay</c> or <c>drive</c>, with the lines that state them.</summary>
/// <param name="All">Those that were found.</param>
/// <param name="Stated">Those that the map states.</param>
/// <param name="Code">How the command ends.</param>
internal sealed record GapList(IReadOnlyList<RunGap> All, UncheckedSection Stated, ExitCode Code)
{
    internal IEnumerable<string> Lines
    {
        get
        {
            var gaps = All.DistinctBy(gap => gap.Key).ToLookup(Stated.Has);
            if (gaps[true].Any())
                yield return $"unchecked, as the map states: {string.Join("; ", gaps[true].Select(gap => gap.Key))}";
            if (Code != ExitCode.Undecided || !gaps[false].Any())
                yield break;
            yield return "undecided: close these gaps, or state them in the file of --map:";
            yield return "  [unchecked]";
            foreach (var gap in gaps[false])
                yield return $"  {UncheckedSection.LineFor(gap)}";
        }
    }

    internal IEnumerable<object> Json =>
        All.DistinctBy(gap => gap.Key)
            .Select(gap => new
            {
                gap.Key,
                gap.Warning.Message,
                Stated = Stated.Has(gap),
                Line = UncheckedSection.LineFor(gap),
            });
}
