using System.Collections.Concurrent;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Runtime.Hosting.Monitoring;

/// <summary>Adds something other than a node to the readiness check of this process, until it is disposed of.</summary>
internal sealed class ReadinessProbe : IDisposable
{
    private static readonly ConcurrentDictionary<ReadinessProbe, bool> Probes = new();

    /// <param name="directory">The key directory that it belongs to.</param>
    /// <param name="check">Its readiness; null if it has nothing to report.</param>
    public ReadinessProbe(string directory, Func<NodeHealth?> check)
    {
        (Directory, Check) = (directory, check);
        if (!Simulated.IsRunning)
        {
            Probes[this] = true;
        }
    }

    public static ICollection<ReadinessProbe> All => Probes.Keys;

    public string Directory { get; }

    public Func<NodeHealth?> Check { get; }

    public void Dispose() => Probes.TryRemove(this, out _);
}
