using Mommie.Api;

namespace Mommie.Cluster.Driving;

/// <summary>What <c>drive</c> has found.</summary>
internal sealed record DriveReport
{
    internal required string Model { get; init; }

    internal required ExitCode Code { get; init; }

    internal required IReadOnlyList<Diagnostic> Diagnostics { get; init; }

    /// <summary>The runs that were judged, without those of shrinking.</summary>
    internal required int Runs { get; init; }

    internal required int UndecidedRuns { get; init; }

    internal required long Events { get; init; }

    /// <summary>Each transition, with the number of valid runs that have exercised it.</summary>
    internal required IReadOnlyList<(string Transition, int Runs)> Coverage { get; init; }

    /// <summary>The INVARIANTs that held in every run.</summary>
    internal required IReadOnlyList<string> Holding { get; init; }

    /// <summary>The known deviations, counted over the runs that did not fail.</summary>
    internal required IReadOnlyList<KnownDeviation> Deviations { get; init; }

    /// <summary>The kinds of the messages that stood for no statement, and so were not checked.</summary>
    internal required IReadOnlyList<string> Unrecorded { get; init; }

    internal required IReadOnlyList<Shortfall> LeftOut { get; init; }

    /// <summary>What the runs have left unchecked, whether or not the map states it.</summary>
    internal required IReadOnlyList<RunGap> Gaps { get; init; }

    internal required UncheckedSection Stated { get; init; }

    /// <summary>The run that failed, or else the first undecided one, or else the last. Null if none was finished.</summary>
    internal required JudgedRun? Shown { get; init; }

    /// <summary>How many moves that run had before it was shrunk.</summary>
    internal required int OriginalMoves { get; init; }

    /// <summary>The number of the move at which its log is refused, if it is.</summary>
    internal int? FailingMove { get; init; }

    internal IReadOnlyList<string> Unexercised => [.. Coverage.Where(c => c.Runs == 0).Select(c => c.Transition)];
}
