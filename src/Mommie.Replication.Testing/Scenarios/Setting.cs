using Microsoft.Extensions.Logging;
using Mommie.Replication.Execution;

namespace Mommie.Replication.Testing.Scenarios;

/// <summary>The kinds of trouble that a run may have. Each seed leaves some out, so that the others are not drowned.</summary>
[Flags]
internal enum Troubles
{
    None = 0,
    Restarts = 1 << 0,
    Crashes = 1 << 1,
    Pauses = 1 << 2,
    Partitions = 1 << 3,
    SlowDisks = 1 << 4,
    FullDisks = 1 << 5,
    SmallDisks = 1 << 6,
    ClockJumps = 1 << 7,
    SlowCalls = 1 << 8,
    OldDirectories = 1 << 9,
    OldBuilds = 1 << 10,
    Byzantine = 1 << 11,
    Operators = 1 << 12,
    Absences = 1 << 13,
    DeadSuccessors = 1 << 14,
    Echoes = 1 << 15,
    Rescues = 1 << 16,
    Changes = 1 << 17,
    OldFormat = 1 << 18,
    SmallLimits = 1 << 19,
    Impatience = 1 << 20,
    All = (1 << 21) - 1,
}

/// <summary>What is tested, and how.</summary>
/// <param name="Create">Makes the state machine of a replica with that name.</param>
/// <param name="NextCall">Draws an encoded command or query.</param>
internal sealed record Setting(
    Func<string, ILogger, ICommandExecutor> Create,
    Func<Random, (byte[] Payload, bool IsQuery)> NextCall
)
{
    /// <summary>Null to let the seed choose.</summary>
    public ReplicationProtocol? Protocol { get; init; }

    /// <summary>Those from which the seed chooses.</summary>
    public Troubles Possible { get; init; } = Troubles.All;

    /// <summary>Those that every run has.</summary>
    public Troubles Certain { get; init; }

    /// <summary>The application version of the first calls. A host with an old build has only version 1.</summary>
    public int FirstVersion { get; init; } = 1;

    /// <summary>Whether the hosts choose the first version instead, as outside a simulation.</summary>
    public bool StartsInLatestVersion { get; init; }

    /// <summary>How often there are faults. The operator attempts at least one change each time.</summary>
    public int Rounds { get; init; } = 4;

    /// <summary>The chance that a change is followed by another, under new faults and with no calm between.</summary>
    public double Persistence { get; init; } = 0.6;

    /// <summary>A run goes on until so many calls have been answered.</summary>
    public int Calls { get; init; }
}
