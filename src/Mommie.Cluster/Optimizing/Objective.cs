using Mommie.Simulation.Costing;

namespace Mommie.Cluster.Optimizing;

/// <summary>What <c>optimize</c> minimises.</summary>
internal enum Objective
{
    /// <summary>CPU time per request at all nodes together.</summary>
    Cpu,

    /// <summary>Bytes sent per request.</summary>
    Bytes,

    /// <summary>Mean latency, which in a closed loop also maximises throughput.</summary>
    Latency,
}

/// <summary>What a deployment costs per request, simulated or measured.</summary>
/// <param name="Cpu">Microseconds of CPU time at all nodes.</param>
/// <param name="Bytes">Bytes sent.</param>
/// <param name="Messages">Messages sent.</param>
/// <param name="Latency">The mean, in milliseconds.</param>
/// <param name="Throughput">Requests per second.</param>
internal sealed record Figures(double Cpu, double Bytes, double Messages, double Latency, double Throughput)
{
    /// <summary>The figures of a simulation.</summary>
    internal static Figures Of(Estimate estimate) =>
        new(
            estimate.Usage.Cpu / estimate.Requests,
            (double)estimate.Usage.Bytes / estimate.Requests,
            (double)estimate.Usage.Messages / estimate.Requests,
            estimate.Latency / 1e3,
            estimate.Concurrency * 1e6 / estimate.Latency
        );

    /// <summary>The figure that an objective minimises.</summary>
    internal double For(Objective objective) =>
        objective switch
        {
            Objective.Cpu => Cpu,
            Objective.Bytes => Bytes,
            _ => Latency,
        };

    /// <summary>
    /// Whether the objective may be bought at this throughput. Waiting for a batch always saves CPU time and bytes, so
    /// without a floor the longest delay would win.
    /// </summary>
    internal bool KeepsUpWith(double throughput, Objective objective) =>
        Throughput >= throughput * (objective == Objective.Bytes ? 0.5 : 0.95);
}
