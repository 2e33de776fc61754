using Mommie.Api;

namespace Mommie.Cluster.Driving;

/// <summary>A run with its verdict.</summary>
/// <param name="Run">The run.</param>
/// <param name="Replay">The validation of its log; null if that has no event.</param>
internal sealed record JudgedRun(Recording Run, ReplayReport? Replay)
{
    /// <summary>The error in the log. It comes before a mishap, since a node often crashes because of an earlier wrong step.</summary>
    internal Diagnostic? Error => Replay?.Diagnostics.FirstOrDefault(d => d.Severity == Severity.Error);

    /// <summary>The misbehaviour that the run is reported for, if any.</summary>
    internal Mishap? Mishap => Error is null ? Run.Mishap : null;

    /// <summary>The code of the diagnostic for which the run fails; null if it does not.</summary>
    internal string? Failure =>
        Error?.Code
        ?? Mishap?.Cause.Kind switch
        {
            null => null,
            Misbehaviour.Protocol => "MOM8201",
            _ => "MOM8202",
        };

    /// <summary>A node that does not even start says nothing about the algorithm, so that is an error of the input.</summary>
    internal ExitCode Code =>
        Mishap is not { } mishap ? ExitCodes.Of(Replay!.Verdict)
        : mishap.IsAtStart || mishap.Cause.Kind == Misbehaviour.Protocol ? ExitCode.Input
        : ExitCode.Refuted;
}

/// <summary>Validates the logs of runs, exactly as <c>replay</c> does.</summary>
/// <param name="program">The program.</param>
/// <param name="drive">The log's path, the limit of states, the stated gaps and the known deviations.</param>
/// <param name="cancel">Ends a validation.</param>
internal sealed class Judge(SourceText program, DriveOptions drive, CancellationToken cancel)
{
    internal JudgedRun Of(Recording run, bool checksInvariants = true, int stepsShown = 0)
    {
        if (run.Events == 0)
            return new(run, null);
        var options = new ReplayOptions
        {
            ChecksInvariants = checksInvariants,
            MaxStates = drive.MaxStates,
            StatedGaps = drive.Stated.Keys,
            Allowed = drive.Allowed,
            StepsShown = stepsShown,
            Progress = (_, _, _) => cancel.ThrowIfCancellationRequested(),
        };
        LogStream[] logs = [new(drive.LogPath, new MemoryStream(run.Log))];
        var judged = new JudgedRun(run, Work.Finishing(cancel, () => Traces.ReplayLogs(program, logs, options)));
        // An interrupted check of the claims counts only if it has found a violation.
        if (judged.Error is null)
            cancel.ThrowIfCancellationRequested();
        return judged;
    }
}
