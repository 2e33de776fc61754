using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>The only exceptions of a codec that other replicas may not get. Any other is a verdict on the value or the bytes.</summary>
internal static class LocalFaults
{
    private const double FullHeap = 0.5;

    /// <summary>Call it after the stack has unwound, when what the codec allocated can be collected.</summary>
    public static bool Includes(Exception e) =>
        e switch
        {
            UnsupportedValueException => false,
            Nesting.NoStackException => true,
            OutOfMemoryException => IsHeapFull(),
            FileNotFoundException { FileName: var name } => IsAssembly(name),
            FileLoadException { FileName: var name } => IsAssembly(name),
            _ => e.InnerException is { } cause && Includes(cause),
        };

    /// <summary>An array or string beyond the runtime's size limits fails on any heap.</summary>
    /// <remarks>
    /// A wrong "not full" would turn this replica's lack of memory into an answer that the others do not give. So it counts the
    /// survivors of a full collection: <see cref="GC.GetTotalMemory"/> under-reports while objects are pinned.
    /// </remarks>
    public static bool IsHeapFull()
    {
        GC.Collect();
        var heap = GC.GetGCMemoryInfo(GCKind.FullBlocking);
        return heap.PromotedBytes > FullHeap * heap.TotalAvailableMemoryBytes;
    }

    private static bool IsAssembly(string? name) =>
        name?.Contains(", PublicKeyToken=", StringComparison.Ordinal) == true;
}
