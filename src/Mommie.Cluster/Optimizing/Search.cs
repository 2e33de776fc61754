using Mommie.Api;
using Mommie.Simulation.Costing;

namespace Mommie.Cluster.Optimizing;

/// <summary>One way to decide all choices, and what came of trying it.</summary>
/// <param name="Picks">The index of a candidate for each choice.</param>
/// <param name="Estimate">Null if it is not proved or does not complete the workload.</param>
/// <param name="Obstacle">Why it must not be chosen; null if it may be.</param>
internal sealed record Trial(IReadOnlyList<int> Picks, Estimate? Estimate, string? Obstacle)
{
    /// <summary>The estimate per request.</summary>
    internal Figures? Figures => Estimate is null ? null : Figures.Of(Estimate);
}

/// <summary>Coordinate descent: decides one choice at a time, until a sweep over all of them changes nothing.</summary>
/// <param name="choices">What is open.</param>
/// <param name="prices">Rules out mechanisms that cannot win.</param>
/// <param name="objective">What is minimised.</param>
/// <param name="evaluate">Proves and simulates.</param>
internal sealed class Search(
    IReadOnlyList<OpenChoice> choices,
    Prices prices,
    Objective objective,
    Func<IReadOnlyList<int>, Trial> evaluate
)
{
    // A smaller saving is within the noise of the prices, and not worth a line.
    private const double LeastSaving = 0.02;

    // Stages make calls wait whenever a preferred node is down, which fault-free costs do not show.
    private const double LeastSavingOfStages = 0.1;
    private const int MostSweeps = 3;
    private const int DigestBytes = 32;

    private readonly Dictionary<string, Trial> trials = [];
    private readonly Dictionary<int, List<Trial>> rivals = [];
    private double bestThroughput;

    /// <summary>Everything that was tried, in order.</summary>
    internal IReadOnlyCollection<Trial> Trials => trials.Values;

    /// <summary>The trials that a choice was last decided among; they differ in that choice alone.</summary>
    internal IReadOnlyList<Trial> RivalsOf(int choice) => rivals.GetValueOrDefault(choice) ?? [];

    /// <summary>Whether a trial may be chosen at all.</summary>
    internal bool IsEligible(Trial trial) =>
        trial is { Obstacle: null, Figures: { } figures } && figures.KeepsUpWith(bestThroughput, objective);

    /// <summary>Searches from a trial that has an estimate.</summary>
    /// <returns>The best one found.</returns>
    internal Trial From(Trial start)
    {
        var current = trials[KeyOf(start.Picks)] = start;
        bestThroughput = start.Figures!.Throughput;
        current = WithCheapestMac(current);
        var unchanged = 0;
        for (var turn = 0; unchanged < choices.Count && turn < MostSweeps * choices.Count; turn++)
        {
            var next = Decide(current, turn % choices.Count);
            unchanged = ReferenceEquals(next, current) ? unchanged + 1 : 1;
            current = next;
        }

        return current;
    }

    private static string KeyOf(IEnumerable<int> picks) => string.Join(',', picks);

    // Line by line, each saving might be too small to count.
    private Trial WithCheapestMac(Trial current)
    {
        var trial = Try([.. current.Picks.Select((pick, index) => Cheapest(choices[index], pick))]);
        var saves =
            IsEligible(trial) && trial.Figures!.For(objective) < current.Figures!.For(objective) * (1 - LeastSaving);
        return saves ? trial : current;

        int Cheapest(OpenChoice choice, int pick) =>
            choice.Candidates[pick] is { HasToken: true, IsSignature: false }
                ? choice
                    .Candidates.Index()
                    .Where(c => c.Item is { HasToken: true, IsSignature: false })
                    .FirstOrDefault(
                        c => !choice.Candidates.Any(other => Dominates(other, c.Item, choice)),
                        (Index: pick, Item: null!)
                    )
                    .Index
                : pick;
    }

    private Trial Decide(Trial current, int index)
    {
        var choice = choices[index];
        var best = current;
        var tried = rivals[index] = [];
        for (var pick = 0; pick < choice.Candidates.Count; pick++)
        {
            var (candidate, incumbent) = (choice.Candidates[pick], choice.Candidates[current.Picks[index]]);
            if (pick != current.Picks[index] && !CanMatter(choice, candidate, incumbent, current.Estimate!.Usage))
                continue;
            var trial = Try([.. current.Picks.Select((own, i) => i == index ? pick : own)]);
            tried.Add(trial);
            if (IsBetter(trial, best, index))
            {
                best = trial;
                bestThroughput = Math.Max(bestThroughput, trial.Figures!.Throughput);
            }
            else if (choice.Section == "Batching" && pick > Math.Max(best.Picks[index], 1))
            {
                // Delays ascend, and this one is already too long.
                break;
            }
        }

        return best;
    }

    private Trial Try(IReadOnlyList<int> picks)
    {
        var key = KeyOf(picks);
        return trials.TryGetValue(key, out var known) ? known : trials[key] = evaluate(picks);
    }

    private bool IsBetter(Trial trial, Trial incumbent, int index)
    {
        if (ReferenceEquals(trial, incumbent) || !IsEligible(trial))
            return false;
        var (mine, theirs) = (trial.Figures!, incumbent.Figures!);
        var least = choices[index].Section == "Dissemination" ? LeastSavingOfStages : LeastSaving;
        var dropsLine = choices[index].Candidates[trial.Picks[index]].Value is null;
        var limit = dropsLine ? 1 + (least / 2) : 1 - least;
        // Latency that comes free is taken.
        return mine.For(objective) <= theirs.For(objective) * limit
            || (mine.For(objective) <= theirs.For(objective) && mine.Latency < theirs.Latency * 0.8);
    }

    private bool CanMatter(OpenChoice choice, OpenCandidate candidate, OpenCandidate incumbent, Usage usage)
    {
        if (candidate.HasToken)
            return !choice.Candidates.Any(other => Dominates(other, candidate, choice))
                && (!incumbent.HasToken || CanReplace(choice, candidate, incumbent, usage));
        if (choice.Records.Count == 0 || candidate.Value is null)
            return true;
        var sent = choice.Records.Where(usage.Records.ContainsKey).Select(record => usage.Records[record]).ToList();
        if (choice.Section != "References")
            return sent.Count > 0;
        var avoidable = sent.Sum(record => Math.Max(record.Bytes - (record.Count * DigestBytes), 0));
        return objective == Objective.Bytes
            ? avoidable > LeastSaving * usage.Bytes
            : avoidable * (prices.Byte + (2 * prices.HashedByte)) > LeastSaving * usage.Cpu;
    }

    private bool CanReplace(OpenChoice choice, OpenCandidate candidate, OpenCandidate incumbent, Usage usage)
    {
        // A signature beats a MAC only if it is created anyway. The preferred one is tried for the report's sake.
        if (candidate.IsSignature != incumbent.IsSignature)
            return !candidate.IsSignature
                || usage.Tokens.ContainsKey(candidate.Value!)
                || ReferenceEquals(candidate, choice.Candidates.First(c => c.IsSignature));
        var (mine, theirs) = (prices.Tokens[candidate.Value!], prices.Tokens[incumbent.Value!]);
        var (created, verified) = usage.Tokens.GetValueOrDefault(incumbent.Value!);
        var mostSaved =
            (created * Math.Max(theirs.Seal - mine.Seal, 0)) + (verified * Math.Max(theirs.Open - mine.Open, 0));
        return objective == Objective.Bytes ? mine.Bytes < theirs.Bytes : mostSaved > LeastSaving * usage.Cpu;
    }

    // Mechanisms of one kind create and verify equally many tokens, so their prices alone can decide between them.
    private bool Dominates(OpenCandidate one, OpenCandidate other, OpenChoice choice)
    {
        const double Noise = 1.2;
        if (ReferenceEquals(one, other) || !one.HasToken || one.IsSignature != other.IsSignature)
            return false;
        var (mine, theirs) = (prices.Tokens[one.Value!], prices.Tokens[other.Value!]);
        if (objective == Objective.Bytes && mine.Bytes != theirs.Bytes)
            return mine.Bytes < theirs.Bytes;
        var isPreferred = choice.Candidates.First(c => ReferenceEquals(c, one) || ReferenceEquals(c, other)) == one;
        var slack = isPreferred ? Noise : 1 / Noise;
        return mine.Seal <= theirs.Seal * slack && mine.Open <= theirs.Open * slack;
    }
}
