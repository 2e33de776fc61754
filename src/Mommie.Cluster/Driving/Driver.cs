using System.Diagnostics;
using Mommie.Api;
using Mommie.Simulation;

namespace Mommie.Cluster.Driving;

/// <summary><c>mommie drive</c>: random runs of an implementation until one fails, and then a short one (docs/adr/0098-driving.md).</summary>
/// <param name="program">What the implementation must follow.</param>
/// <param name="subject">The implementation.</param>
/// <param name="options">How to search.</param>
/// <param name="show">Takes a line of progress.</param>
/// <param name="cancel">Ends the search, which then reports what it has.</param>
internal sealed class Driver(
    SourceText program,
    Subject subject,
    DriveOptions options,
    Action<string> show,
    CancellationToken cancel
)
{
    private readonly Judge judge = new(program, options, cancel);
    private readonly Coverage coverage = new(subject.Model.Transitions);
    private readonly SortedSet<string> unrecorded = new(StringComparer.Ordinal);
    private readonly List<Diagnostic> warnings = [];
    private readonly List<Shortfall> leftOut = [];
    private readonly List<RunGap> gapsOfClaims = [];
    private readonly OrderedDictionary<string, KnownDeviation> deviations = [];
    private IReadOnlyList<string>? holding;
    private JudgedRun? shown;
    private int originalMoves;
    private int runs;
    private int undecided;
    private long events;

    internal DriveReport Run()
    {
        try
        {
            if (options.Schedule is { } schedule)
                Repeat(schedule);
            else
                Search();
            if (options.StepsShown > 0 && shown is not null)
                shown = shown with { Replay = judge.Of(shown.Run, stepsShown: options.StepsShown).Replay };
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            warnings.Add(Interruption.Warning());
        }

        var fails = shown?.Failure is not null;
        var open = subject.Translator.Gaps.Where(gap => !options.Stated.Has(gap)).Select(gap => gap.Warning).ToList();
        RunGap[] gaps = [.. subject.Translator.Gaps, .. gapsOfClaims];
        var isFinished = !fails && warnings.Count == 0 && undecided == 0;
        return new()
        {
            Model = subject.Model.Name,
            Code =
                fails ? shown!.Code
                : isFinished && open.Count == 0 ? ExitCode.Ok
                : ExitCode.Undecided,
            Diagnostics =
            [
                .. Findings(),
                .. fails ? [] : open,
                .. warnings,
                .. isFinished ? options.Stated.Stale(gaps, IsOfReplay) : [],
            ],
            Gaps = gaps,
            Stated = options.Stated,
            Runs = runs,
            UndecidedRuns = undecided,
            Events = events,
            Coverage = coverage.Counts,
            Holding = fails ? [] : holding ?? [],
            Deviations = [.. deviations.Values],
            Unrecorded = [.. unrecorded],
            LeftOut = leftOut,
            Shown = shown,
            OriginalMoves = originalMoves,
            FailingMove =
                shown?.Error is { } error && error.Span.File == options.LogPath ? MoveAt(error.Span.StartLine) : null,
        };
    }

    // A driven run has no files, and uses only the rules of [state].
    private static bool IsOfReplay(string key) =>
        key.Split(' ') is ["file" or "field" or "lines", ..] or ["rule", not "state", ..];

    private void Search()
    {
        var began = Stopwatch.GetTimestamp();
        do
        {
            var seed = (int)(((long)options.Seed + runs) & int.MaxValue);
            var dice = new Dice((ulong)seed);
            var swarm = coverage.NextSwarm(dice.Other(0));
            var environment = new RandomEnvironment(subject.Model, options.Faults, swarm, dice.Other(1));
            var exercised = coverage.Counts.Count(c => c.Runs > 0);
            show(
                $"seed {seed}: {Words.Count(events, "event")} so far, {exercised} of {Words.Count(coverage.Counts.Count, "transition")} exercised"
            );
            Count(
                judge.Of(DrivenRun.Record(subject, seed, run => environment.Play(run, options.Moves, cancel))),
                swarm
            );
        } while (shown!.Failure is null && runs < options.Runs && Stopwatch.GetElapsedTime(began) < options.TimeLimit);

        // Each attempt to shrink a hang would wait for the timeout.
        if (shown.Code == ExitCode.Refuted && shown.Mishap?.Cause.Kind != Misbehaviour.Hang && options.ShrinkRuns > 0)
            Shrink(shown);
    }

    private void Repeat(Schedule schedule)
    {
        var recording = Follow(schedule);
        Count(judge.Of(recording), new(0));
        var made = recording.Schedule.Moves.Count;
        if (shown!.Failure is null && made < schedule.Moves.Count)
            Warn(
                "MOM8204",
                $"the run stopped before move {made + 1} of {schedule.Moves.Count}, which is not possible: {schedule.Moves[made].Text}",
                "The implementation or the options have changed since the schedule was written. Search again without --schedule."
            );
    }

    private Recording Follow(Schedule schedule) =>
        DrivenRun.Record(subject, schedule.Seed, run => _ = schedule.Moves.All(run.TryMake));

    private void Count(JudgedRun judged, Dice swarm)
    {
        runs++;
        events += judged.Run.Events;
        unrecorded.UnionWith(judged.Run.Unrecorded);
        if (judged.Failure is not null || undecided == 0)
            (shown, originalMoves) = (judged, judged.Run.Schedule.Moves.Count);
        if (judged.Failure is not null || judged.Replay is not { } replay)
            return;
        if (judged.Code == ExitCode.Undecided)
            undecided++;
        if (replay.Accepted)
            coverage.Add(swarm, replay.Unexercised);
        foreach (var d in replay.Deviations)
            deviations[d.Name] = new(d.Name, d.Count + (deviations.GetValueOrDefault(d.Name)?.Count ?? 0), d.Unchecked);
        holding = [.. (holding ?? replay.Holding).Intersect(replay.Holding)];
        gapsOfClaims.AddRange([.. replay.Gaps.ExceptBy(gapsOfClaims.Select(gap => gap.Key), gap => gap.Key)]);
        // One example for each budget. `replay` has the options that raise them.
        foreach (var shortfall in replay.LeftOut.Where(s => leftOut.All(known => known.Budget != s.Budget)))
            leftOut.Add(
                new(
                    shortfall.Budget,
                    $"{shortfall.What}, first with seed {judged.Run.Schedule.Seed}",
                    shortfall.Count,
                    shortfall.Option.StartsWith("--max-states", StringComparison.Ordinal) ? shortfall.Option : ""
                )
            );
    }

    private void Shrink(JudgedRun found)
    {
        show($"seed {found.Run.Schedule.Seed} fails; repeating it");
        if (!IsRepeatable(found))
            return;
        var shrinker = new Shrinker(subject, judge, found, options.ShrinkRuns, s =>
            show($"shrinking {originalMoves} moves: {s.Best.Run.Schedule.Moves.Count} left, attempt {s.Attempts}")
        );
        try
        {
            shrinker.Shrink();
        }
        finally
        {
            // An interrupt keeps the shortest run so far.
            shown = shrinker.Best;
        }

        if (!IsRepeatable(shrinker.Best))
            shown = found;
        else if (shrinker.IsCutShort)
            leftOut.Add(
                new(
                    "shrink-runs",
                    $"shorter schedules than {Words.Count(shrinker.Attempts, "attempt")} have found",
                    shrinker.Attempts,
                    $"--shrink-runs {4L * options.ShrinkRuns}"
                )
            );
    }

    /// <summary>Whether the same schedule gives the same log, as far as the failure. What a node does after that does not matter.</summary>
    private bool IsRepeatable(JudgedRun failed)
    {
        var first = failed.Run;
        var second = Follow(first.Schedule);
        var differing = EventLog.FirstDifference(first.Log, second.Log);
        if (
            failed.Error is { } error
            && error.Span.File == options.LogPath
            && !(differing?.Line <= error.Span.StartLine)
        )
            return true;
        if (differing is null && first.Mishap?.Cause.Kind == second.Mishap?.Cause.Kind)
            return true;
        var difference = differing is var (line, before, after)
            ? $"another log {(MoveAt(line) < 1 ? "at the start" : $"in move {MoveAt(line)}")}, first {before} and then {after}"
            : "the same log, but a node misbehaved in another way or only once";
        Warn(
            "MOM8203",
            $"the implementation is not deterministic: the same schedule gave {difference}, so the run is kept as it was found",
            "The failure stands. To have it shrunk, look for files outside the `dir` of `init`, the real clock, random numbers without its `seed`, work after `done`, and the order of a hash table."
        );
        return false;
    }

    /// <summary>The move that a line of a run's log records. The header and the nodes' starts come before the first.</summary>
    private int MoveAt(int line) => line - 1 - subject.Model.Nodes.Count;

    private void Warn(string code, string message, string fix) =>
        warnings.Add(Diagnostic.Create(code, Severity.Warning, SourceSpan.WholeFile(""), message, fix));

    private IReadOnlyList<Diagnostic> Findings()
    {
        if (shown?.Mishap is not { } mishap)
            return shown?.Replay?.Diagnostics ?? [];
        var moves = shown.Run.Schedule.Moves;
        var when = mishap.IsAtStart ? "at the start" : $"in move {moves.Count} ({moves[^1].Text})";
        return
        [
            Diagnostic.Create(
                shown.Failure!,
                Severity.Error,
                mishap.Cause.Place,
                $"{when}, {mishap.Node} {mishap.Cause.Message}",
                mishap.Cause.Fix
            ),
        ];
    }
}
