using System.Globalization;

namespace Mommie.Seeding;

/// <summary>This process's part of a campaign. Its oracles run one at a time, and share the remaining time equally.</summary>
public sealed class CampaignRun
{
    private readonly TimeProvider clock;
    private readonly DateTimeOffset end;
    private readonly int seed;
    private readonly int part;
    private readonly int parts;

    private int oraclesLeft;
    private DateTimeOffset oracleEnd;
    private Progress progress = new();

    private CampaignRun(TimeProvider clock, string[] fields)
    {
        this.clock = clock;
        seed = Number(fields[0]);
        part = Number(fields[1]);
        parts = Number(fields[2]);
        end = DateTimeOffset.FromUnixTimeSeconds(long.Parse(fields[3], CultureInfo.InvariantCulture));
        oraclesLeft = Number(fields[4]);
    }

    /// <summary>The seed that the campaign was given.</summary>
    public int Seed => seed;

    /// <summary>Whether the current oracle has had its share of the time.</summary>
    public bool IsOracleOver => clock.GetUtcNow() >= oracleEnd;

    /// <summary>The time that the current oracle has left, for one whose single case runs for a duration.</summary>
    public TimeSpan Remaining => IsOracleOver ? TimeSpan.Zero : oracleEnd - clock.GetUtcNow();

    /// <summary>Reads <c>SEED:PART:PARTS:END:ORACLES</c>. END is in Unix time, and ORACLES includes later projects'.</summary>
    public static CampaignRun? Parse(string? setting, TimeProvider clock) =>
        setting?.Split(':') switch
        {
            null or [""] => null,
            { Length: 5 } fields => new(clock, fields),
            _ => throw new FormatException("MOMMIE_CAMPAIGN must be SEED:PART:PARTS:END:ORACLES"),
        };

    /// <summary>Starts the next oracle's share of the time.</summary>
    public void BeginOracle()
    {
        var now = clock.GetUtcNow();
        oracleEnd = now + ((end - now) / Math.Max(1, oraclesLeft--));
        progress = new();
    }

    /// <summary>The line that reports the current oracle. <c>./test.sh</c> sums these, and fails on one that judged nothing.</summary>
    public string Summary(string oracle)
    {
        var tooLong = progress.TooLong;
        var leftOut =
            tooLong.Count == 0 ? "" : $"; left out {tooLong.Count}, which need a share of {tooLong.Max()} min";
        return $"judged {progress.Judged} ({progress.Cases}{leftOut}): {oracle}";
    }

    /// <summary>Whether the current oracle has time for a case. If not, its <see cref="Summary"/> says so.</summary>
    public bool HasRoomFor(int minutes)
    {
        if (Remaining.TotalMinutes >= minutes)
            return true;
        progress.TooLong.Add(minutes);
        return false;
    }

    /// <summary>Prints <see cref="Summary"/> past the test framework, which captures <see cref="Console.Out"/>.</summary>
    public void EndOracle(string oracle)
    {
        using var output = new StreamWriter(Console.OpenStandardOutput());
        output.WriteLine(Summary(oracle));
    }

    /// <summary>Counts cases that the current oracle has judged.</summary>
    public void Judge(int cases) => Interlocked.Add(ref progress.Judged, cases);

    /// <summary>This part's seeds, offset by <paramref name="first"/> - 1.</summary>
    public IEnumerable<int> Draw(int first)
    {
        var start = first - 1 + seed + (part - 1);
        var seeds = Enumerable.Range(0, (int.MaxValue - start) / parts).Select(index => start + (index * parts));
        var step = parts == 1 ? "" : $", in steps of {parts}";
        return WhileTimeRemains(seeds, (last, _) => $"seeds {start} to {last}{step}");
    }

    /// <summary>This part's positions in a corpus, from 1. Parts with one seed share an order, so together they cover it.</summary>
    public IEnumerable<int> Walk(int size)
    {
        var own = Shuffled(size, seed).Where((_, index) => index % parts == (part - 1) % Math.Min(parts, size));
        return WhileTimeRemains(own, (last, taken) => $"{taken} of a corpus of {size}, last at {last}");
    }

    internal static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    internal static int[] Shuffled(int size, int seed)
    {
        var positions = Enumerable.Range(1, size).ToArray();
        new Random(seed).Shuffle(positions);
        return positions;
    }

    // Many seeds give a case that an oracle skips, so one that is late still gets some until it has judged one.
    private IEnumerable<int> WhileTimeRemains(IEnumerable<int> cases, Func<int, int, string> describe)
    {
        const int MostLateCases = 200;
        var (taken, late) = (0, 0);
        foreach (var next in cases)
        {
            if (taken > 0 && IsOracleOver && (progress.Judged > 0 || ++late > MostLateCases))
                yield break;
            progress.Cases = describe(next, ++taken);
            yield return next;
        }
    }

    private sealed class Progress
    {
        internal int Judged;

        internal string Cases { get; set; } = "no seeds";

        /// <summary>The minutes that each omitted case needs.</summary>
        internal List<int> TooLong { get; } = [];
    }
}
