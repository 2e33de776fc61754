using System.Collections.Immutable;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>Simulates one run after the other, each with the next seed.</summary>
public static class Simulator
{
    /// <summary>Looks for a run in which an INVARIANT is violated or a node has to stop.</summary>
    /// <param name="system">The program and its deployment.</param>
    /// <param name="seed">The seed of the first run.</param>
    /// <param name="steps">How many steps all runs have together. They get as many more to settle.</param>
    /// <param name="progress">Told how many steps were made.</param>
    /// <param name="cancel">Ends it with what was found.</param>
    /// <returns>What was found.</returns>
    public static SimulationResult Run(
        SimulatedSystem system,
        long seed,
        long steps,
        Action<long> progress,
        CancellationToken cancel
    )
    {
        ArgumentNullException.ThrowIfNull(system);
        ArgumentNullException.ThrowIfNull(progress);
        var result = new SimulationResult();
        List<Series> all = [.. FastTimers.Thresholds(system).Select(timersOff => new Series(timersOff))];
        if (SwarmWeights.Apply(system))
        {
            all.Add(all[^1] with { IsWeighted = true });
        }

        while (
            !cancel.IsCancellationRequested
            && all.Where(s => s.Spent < steps && s.Runs < system.MostRuns).MinBy(s => s.Spent) is { } series
        )
        {
            var next = unchecked(seed + series.Runs);
            var run = new SimulatedRun(system, (ulong)next, timersOff: series.TimersOff, isWeighted: series.IsWeighted);
            run.Run(Left(series.Steps), Left(series.SettlingSteps), cancel);
            var index = all.IndexOf(series);
            all[index] = series.After(run);
            result = WithFindings(index == 0 ? Counted(result, all[0], run, next) : result, run, next) with
            {
                WithoutTimers = [.. all.Skip(1).Where(s => s.Runs > 0 && !s.IsWeighted)],
                Weighted = all.Where(s => s.IsWeighted).Sum(s => s.Runs),
            };
            progress(all.Sum(s => Math.Min(s.Spent, steps)) / all.Count);
            if (run.Violation is { } violation)
            {
                system.Reached?.Invoke(result with { Failure = new(system, run, run.Tape, next, violation) });
                return result with { Failure = Failure(system, next, run, violation, cancel) };
            }

            system.Reached?.Invoke(result);
        }

        return result;

        int Left(long used) => (int)Math.Clamp(steps - used, 0, int.MaxValue);
    }

    // The figures are those of the runs that have all their timers.
    private static SimulationResult Counted(SimulationResult result, Series series, SimulatedRun run, long seed) =>
        result with
        {
            Runs = series.Runs,
            Steps = series.Steps,
            SettlingSteps = series.SettlingSteps,
            Settling = result.Settling + (run.Settling is null ? 0 : 1),
            Judged = result.Judged + (run.Settling?.IsJudged == true ? 1 : 0),
            OutOfOwnBudget = result.OutOfOwnBudget + (run.Settling?.Cut == SettlingCut.OwnBudget ? 1 : 0),
            OutOfSharedSteps = result.OutOfSharedSteps + (run.Settling?.Cut == SettlingCut.SharedSteps ? 1 : 0),
            CutOff = result.CutOff + (run.IsCutOff ? 1 : 0),
            LatestCut = Math.Max(result.LatestCut, run.IsCutOff ? run.Length : 0),
            Firings = result.Firings + run.Firings,
            Restarts = result.Restarts + run.Restarts,
            Snapshots = result.Snapshots + run.Snapshots,
            Attacked = result.Attacked + (run.IsAttacked ? 1 : 0),
            Refusals = result.Refusals + run.Refusals,
            Calls = result.Calls + run.Calls.Made,
            Answered = result.Answered + run.Calls.Answered,
            Stalled = result.Stalled + (run.IsStalled ? 1 : 0),
            FirstStalled = result.FirstStalled ?? (run.IsStalled ? new(seed, [.. run.Calls.Awaited]) : null),
        };

    private static SimulationResult WithFindings(SimulationResult result, SimulatedRun run, long seed) =>
        result with
        {
            Transitions = result.Transitions.Union(run.Transitions),
            Fired = result.Fired.Union(run.Fired),
            FailedTriggers =
            [
                .. result.FailedTriggers.UnionBy(
                    run.FailedTriggers.Select(t => new FailedTrigger(seed, t.Node, t.Error)),
                    t => (t.Error.Transition, t.Error.SourceLine)
                ),
            ],
            Cuts = [.. result.Cuts.UnionBy(run.Cuts.Select(c => new CutInRun(seed, c.Node, c.Cut)), c => c.Cut)],
        };

    private static FailingRun Failure(
        SimulatedSystem system,
        long seed,
        SimulatedRun run,
        Violation violation,
        CancellationToken cancel
    )
    {
        if (!violation.IsOfProgram)
        {
            return new(system, run, [], seed, violation);
        }

        var shortening = new Shortening(system, run, violation);
        var tape = shortening.Shorten(run.Tape, cancel) ?? run.Tape;
        return new(system, run, tape, seed, violation);
    }
}

/// <summary>What simulated runs have shown.</summary>
public sealed record SimulationResult
{
    /// <summary>How many runs there were.</summary>
    public long Runs { get; init; }

    /// <summary>How many steps they had: turns of nodes, apart from those in which a run settled.</summary>
    public long Steps { get; init; }

    /// <summary>How many transitions of honest nodes fired.</summary>
    public long Firings { get; init; }

    /// <summary>How often a node has gone on from its log.</summary>
    public long Restarts { get; init; }

    /// <summary>How often a snapshot has replaced a log.</summary>
    public long Snapshots { get; init; }

    /// <summary>In how many runs somebody forged.</summary>
    public long Attacked { get; init; }

    /// <summary>The run in which something went wrong; null where nothing did.</summary>
    public FailingRun? Failure { get; init; }

    /// <summary>How many further steps runs took to settle.</summary>
    internal long SettlingSteps { get; init; }

    /// <summary>How many runs went on without faults, to check delivery and evidence.</summary>
    internal long Settling { get; init; }

    /// <summary>In how many of those delivery was judged.</summary>
    internal long Judged { get; init; }

    /// <summary>How many of those ended with <see cref="SettlingCut.OwnBudget"/>.</summary>
    internal long OutOfOwnBudget { get; init; }

    /// <summary>How many of those ended with <see cref="SettlingCut.SharedSteps"/>.</summary>
    internal long OutOfSharedSteps { get; init; }

    /// <summary>How many runs were still busy at the end of their length.</summary>
    internal long CutOff { get; init; }

    /// <summary>The length of the longest of those.</summary>
    internal int LatestCut { get; init; }

    /// <summary>The further runs, in which fast timers were off.</summary>
    internal IReadOnlyList<Series> WithoutTimers { get; init; } = [];

    /// <summary>How many further runs had <see cref="SwarmWeights"/>.</summary>
    internal long Weighted { get; init; }

    /// <summary>The transitions of honest nodes, as <c>Role.Name</c>.</summary>
    internal ImmutableSortedSet<string> Transitions { get; init; } =
        ImmutableSortedSet.Create<string>(StringComparer.Ordinal);

    /// <summary>Those that fired in some run.</summary>
    internal ImmutableHashSet<string> Fired { get; init; } = [];

    /// <summary>How often a full quota has refused a correct sender.</summary>
    internal long Refusals { get; init; }

    /// <summary>How many calls were made at honest nodes that have an OUTPUT.</summary>
    internal long Calls { get; init; }

    /// <summary>How many of them were answered before their run ended.</summary>
    internal long Answered { get; init; }

    /// <summary>How many fault-free runs came to rest with calls open.</summary>
    internal long Stalled { get; init; }

    /// <summary>The first of those runs; null if there is none.</summary>
    internal StalledRun? FirstStalled { get; init; }

    /// <summary>The first example of each transition with an undefined trigger.</summary>
    internal IReadOnlyList<FailedTrigger> FailedTriggers { get; init; } = [];

    /// <summary>The first example of each transition and limit with skipped candidates.</summary>
    internal IReadOnlyList<CutInRun> Cuts { get; init; } = [];
}
