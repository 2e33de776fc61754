using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics.X86;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// Starts loading memory that is needed soon, so that cache misses overlap. The instruction never faults, so neither null nor an
/// object that the GC has just moved does any harm.
/// </summary>
internal static unsafe class Prefetch
{
    private const int CacheLine = 64;

    /// <summary>Prefetches the first two cache lines of an object.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static void Object(object? target)
    {
        if (Sse.IsSupported)
        {
            var address = (byte*)Unsafe.As<object?, nuint>(ref target);
            Sse.Prefetch0(address);
            Sse.Prefetch0(address + CacheLine);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static void At<T>(ref T location)
    {
        if (Sse.IsSupported)
        {
            Sse.Prefetch0(Unsafe.AsPointer(ref location));
        }
    }
}
