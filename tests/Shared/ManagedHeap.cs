namespace Mommie.Tests;

/// <summary>Measures the managed heap of the test process.</summary>
internal static class ManagedHeap
{
    /// <summary>The bytes that survive a full collection.</summary>
    /// <remarks>
    /// <see cref="GC.GetTotalMemory"/> under-reports while objects are pinned, and can even be negative
    /// (dotnet/runtime#106712).
    /// </remarks>
    internal static long LiveBytes()
    {
        GC.Collect();
        GC.WaitForPendingFinalizers();
        GC.Collect();
        return GC.GetGCMemoryInfo(GCKind.FullBlocking).PromotedBytes;
    }
}
