using Mommie.Api;

namespace Mommie.Cluster.Driving;

/// <summary>How <c>drive</c> searches.</summary>
internal sealed record DriveOptions
{
    internal const int UsualRuns = 20;

    /// <summary>The seed of the first run.</summary>
    internal int Seed { get; init; } = 1;

    internal int Runs { get; init; } = UsualRuns;

    /// <summary>The moves of each run.</summary>
    internal int Moves { get; init; } = 300;

    /// <summary>No run begins after this time.</summary>
    internal TimeSpan TimeLimit { get; init; } = TimeSpan.MaxValue;

    internal DriveFaults Faults { get; init; } = DriveFaults.All;

    /// <summary>The most runs to spend on shrinking a failure.</summary>
    internal int ShrinkRuns { get; init; } = 2_000;

    /// <summary>The one schedule to repeat, in place of a search.</summary>
    internal Schedule? Schedule { get; init; }

    internal UncheckedSection Stated { get; init; } = UncheckedSection.None;

    /// <inheritdoc cref="ReplayOptions.Allowed"/>
    internal IReadOnlyList<string> Allowed { get; init; } = [];

    /// <summary>The file that diagnostics name for the log.</summary>
    internal string LogPath { get; init; } = "run.ndjson";

    /// <inheritdoc cref="ReplayOptions.MaxStates"/>
    internal int MaxStates { get; init; } = new ReplayOptions().MaxStates;

    /// <inheritdoc cref="ReplayOptions.StepsShown"/>
    internal int StepsShown { get; init; }
}
