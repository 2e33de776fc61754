namespace Mommie.Simulation.Costing;

/// <summary>What all nodes have done since counting began.</summary>
internal sealed class Usage
{
    /// <summary>The simulating thread's CPU time when counting began.</summary>
    internal double Began { get; } = ThreadClock.Microseconds();

    /// <summary>Microseconds of CPU time, at the run's prices.</summary>
    internal double Cpu { get; set; }

    /// <summary>Firings, and statements and messages received.</summary>
    internal long Steps { get; set; }

    /// <summary>Frames with statements, as <c>run</c> counts them.</summary>
    internal long Messages { get; set; }

    /// <summary>Bytes of all frames.</summary>
    internal long Bytes { get; set; }

    /// <summary>Bytes that go through a hash.</summary>
    internal long HashedBytes { get; set; }

    /// <summary>Tokens created and verified, by mechanism.</summary>
    internal SortedDictionary<string, (long Sealed, long Opened)> Tokens { get; } = new(StringComparer.Ordinal);

    /// <summary>The statements received and the bytes of their records, by record type.</summary>
    internal Dictionary<string, (long Count, long Bytes)> Records { get; } = [];
}

/// <summary>The simulated cost of a workload.</summary>
/// <param name="Usage">What it took.</param>
/// <param name="Requests">How many calls it made.</param>
/// <param name="Latency">The mean time per call, in virtual microseconds.</param>
/// <param name="Concurrency">How many calls were open at a time.</param>
internal sealed record Estimate(Usage Usage, int Requests, double Latency, int Concurrency)
{
    /// <summary>The microseconds of real CPU time that simulating it took.</summary>
    internal double SimulationTime { get; } = ThreadClock.Microseconds() - Usage.Began;
}
