using Mommie.Cluster.Driving;

namespace Mommie.Cli.Rendering;

/// <summary>What <c>drive</c> says besides its diagnostics.</summary>
/// <param name="Report">The result.</param>
/// <param name="Log">The file with the log of the run that is shown; null if none was written.</param>
/// <param name="ScheduleFile">The file with its schedule; null if there is none.</param>
/// <param name="Repeat">The command that repeats it, if it failed or is undecided.</param>
internal sealed record DriveSummary(DriveReport Report, string? Log, string? ScheduleFile, string? Repeat)
{
    private const int MostMovesListed = 60;
    private const int MostKindsListed = 10;

    internal IEnumerable<string> Lines =>
        [
            .. Report.Shown is { Failure: not null } failed ? OfFailure(failed) : OfSearch(),
            .. OfUnrecorded(),
            .. LeftOut.Lines(Report.LeftOut),
            .. Repeat is null ? [] : new[] { $"to repeat it: {Repeat}" },
            .. GapList.Lines,
        ];

    internal object Json =>
        new
        {
            Report.Model,
            Report.Runs,
            Report.UndecidedRuns,
            Report.Events,
            Coverage = Report.Coverage.ToDictionary(),
            Report.Unexercised,
            Report.Holding,
            Deviations = DeviationList.Json(Report.Deviations),
            WithoutRecord = Report.Unrecorded,
            LeftOut = Report.LeftOut.Select(CommonJson.Of),
            Gaps = GapList.Json,
            Log,
            Schedule = ScheduleFile,
            Repeat,
            Failure = Report.Shown is { Failure: not null, Run: var run }
                ? new
                {
                    run.Schedule.Seed,
                    Report.OriginalMoves,
                    Moves = run.Schedule.Moves.Select(Schedule.JsonOf),
                    StandardError = run.Mishap?.LastErrors ?? [],
                }
                : null,
        };

    private GapList GapList => new(Report.Gaps, Report.Stated, Report.Code);

    private IEnumerable<string> OfFailure(JudgedRun failed)
    {
        if (failed.Mishap is { LastErrors.Count: > 0 } mishap)
        {
            yield return $"the standard error of {mishap.Node} ends with:";
            foreach (var line in mishap.LastErrors)
                yield return $"  {line}";
        }

        var (seed, moves) = failed.Run.Schedule;
        if (moves.Count == 0 || failed.Code != ExitCode.Refuted)
            yield break;
        var shrunk = moves.Count < Report.OriginalMoves ? $", shrunk from {Words.Number(Report.OriginalMoves)}" : "";
        var end = Math.Min(moves.Count, Math.Max(MostMovesListed, Report.FailingMove ?? moves.Count));
        var last =
            end < moves.Count ? $"; the {MostMovesListed} up to move {end} are"
            : moves.Count > MostMovesListed ? $"; the last {MostMovesListed} are"
            : "";
        yield return $"seed {seed} fails in {Words.Count(moves.Count, "move")}{shrunk}{last}:";
        foreach (var (i, move) in moves.Index().Take(end).TakeLast(MostMovesListed))
            yield return $"{i + 1, 4}. {move.Text}";
    }

    private IEnumerable<string> OfSearch()
    {
        if (Report.Runs == 0)
            yield break;
        var verdict =
            Report.UndecidedRuns == 0
                ? "all valid"
                : $"{Words.Count(Report.UndecidedRuns, "run")} undecided, first with seed {Report.Shown!.Run.Schedule.Seed}";
        yield return $"{Words.Count(Report.Runs, "run")} of MODEL {Report.Model}, {Words.Count(Report.Events, "event")}: {verdict}";
        if (Report.Holding.Count > 0)
            yield return $"holds in the runs that were tried: {string.Join(", ", Report.Holding)}";
        yield return Report.Unexercised.Count == 0
            ? "every transition was exercised"
            : $"never exercised: {string.Join(", ", Report.Unexercised)}";
        foreach (var line in DeviationList.Lines(Report.Deviations))
            yield return line;
    }

    // These may also be why a run fails: a node acts on what the program never got.
    private IEnumerable<string> OfUnrecorded()
    {
        if (Report.Unrecorded.Count > 0)
            yield return $"delivered unchecked, without a record: {string.Join(", ", Report.Unrecorded.Take(MostKindsListed).Select(Words.Short))}{(Report.Unrecorded.Count > MostKindsListed ? ", ..." : "")}";
    }
}
