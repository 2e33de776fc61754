namespace Mommie.Seeding;

/// <summary>
/// The cases of a randomized test. As a test it gets fixed seeds. As an oracle of a campaign, it gets the campaign's
/// seeds until its share of the time is up.
/// </summary>
public static class Seeds
{
    /// <summary>The campaign that <c>./test.sh</c> has started, if any.</summary>
    public static CampaignRun? Campaign { get; } =
        CampaignRun.Parse(Environment.GetEnvironmentVariable("MOMMIE_CAMPAIGN"), TimeProvider.System);

    /// <summary><c>MOMMIE_SEEDS=FIRST:COUNT</c>, which repeats chosen seeds of a test.</summary>
    public static (int First, int Count)? Chosen { get; } =
        Environment.GetEnvironmentVariable("MOMMIE_SEEDS")?.Split(':') switch
        {
            null or [""] => null,
            [var first, var count] => (CampaignRun.Number(first), CampaignRun.Number(count)),
            _ => throw new FormatException("MOMMIE_SEEDS must be FIRST:COUNT"),
        };

    /// <summary>Whether the seeds are the test's own. Only then may it assert how much they cover.</summary>
    public static bool AreFixed => Campaign is null && Chosen is null;

    /// <summary>The seeds of a test: <paramref name="count"/> from <paramref name="first"/> on.</summary>
    /// <remarks>
    /// A campaign adds its own seed to <paramref name="first"/>, which therefore still selects a generator's range.
    /// Its sequence ends by the clock, so judge each seed before taking the next, and never collect the sequence.
    /// </remarks>
    public static IEnumerable<int> Draw(int count, int first = 1) =>
        Campaign?.Draw(first) ?? Enumerable.Range(Chosen?.First ?? first, Chosen?.Count ?? count);

    /// <summary>A seeded sample of a corpus. A campaign takes all of it, in its own order, while there is time.</summary>
    /// <remarks><c>MOMMIE_SEEDS</c> selects by position in the corpus, from 1.</remarks>
    public static IEnumerable<T> Sample<T>(IEnumerable<T> corpus, int count)
    {
        var all = corpus.ToList();
        var positions =
            Campaign is null && Chosen is (var first, var chosen)
                ? Enumerable.Range(first, chosen).Where(position => position <= all.Count)
                : Campaign?.Walk(all.Count) ?? CampaignRun.Shuffled(all.Count, seed: 1).Take(count);
        return positions.Select(position => all[position - 1]);
    }

    /// <summary>Counts cases on which the oracle reached a verdict. A case that it skipped or excused is not one.</summary>
    public static void Judged(int cases = 1) => Campaign?.Judge(cases);
}
