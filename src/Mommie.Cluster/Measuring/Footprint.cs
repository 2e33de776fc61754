namespace Mommie.Cluster.Measuring;

/// <summary>The resources that a process of nodes holds at the end of a run.</summary>
/// <param name="Principals">Whose nodes run in it.</param>
/// <param name="LiveHeapBytes">The managed heap that survives a full collection.</param>
/// <param name="DirectoryBytes">The size of all files in its nodes' directories.</param>
/// <param name="CpuSeconds">The processor time it has used since its nodes started.</param>
internal sealed record Footprint(
    IReadOnlyList<string> Principals,
    long LiveHeapBytes,
    long DirectoryBytes,
    double CpuSeconds
)
{
    /// <summary>After a restart, the time from opening the directories to the end of recovery; otherwise null.</summary>
    public double? RecoverySeconds { get; init; }

    /// <summary>After a restart, the time from the start of the process until it was connected; otherwise null.</summary>
    public double? RestartSeconds { get; init; }

    /// <summary>Measures this process.</summary>
    /// <param name="keys">The directory that holds those of all principals.</param>
    /// <param name="principals">Whose nodes run here.</param>
    /// <param name="cpuAtStart">The processor time that was used until they had started.</param>
    internal static Footprint Measure(string keys, IReadOnlyList<string> principals, TimeSpan cpuAtStart)
    {
        var cpu = Environment.CpuUsage.TotalTime - cpuAtStart;
        GC.Collect();
        GC.WaitForPendingFinalizers();
        GC.Collect();
        return new(
            principals,
            GC.GetGCMemoryInfo(GCKind.FullBlocking).PromotedBytes,
            principals.Sum(principal => SizeOf(Path.Combine(keys, principal))),
            cpu.TotalSeconds
        );
    }

    // A compaction may remove a file meanwhile. Exists caches the attributes, so that Length cannot fail afterwards.
    private static long SizeOf(string directory) =>
        new DirectoryInfo(directory).EnumerateFiles("*", SearchOption.AllDirectories).Sum(f => f.Exists ? f.Length : 0);
}
