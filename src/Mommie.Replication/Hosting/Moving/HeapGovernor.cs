using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Hosting;

/// <summary>
/// Bounds the garbage of a copy. Its ops pass through large buffers, and the collector would otherwise let those grow to about
/// the size of the state before it reclaims them.
/// </summary>
internal static class HeapGovernor
{
    private const long MinSlackBytes = 24 << 20;
    private const int HeapBytesPerSlackByte = 8;

    private static long collectedAt;

    /// <summary>Asks for a background collection if enough has been allocated since the last.</summary>
    public static void Check()
    {
        if (Simulated.IsRunning)
        {
            return;
        }

        var slack = Math.Max(MinSlackBytes, GC.GetTotalMemory(forceFullCollection: false) / HeapBytesPerSlackByte);
        if (GC.GetTotalAllocatedBytes() is var allocated && allocated - Volatile.Read(ref collectedAt) > slack)
        {
            Volatile.Write(ref collectedAt, allocated);
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: false);
        }
    }
}
