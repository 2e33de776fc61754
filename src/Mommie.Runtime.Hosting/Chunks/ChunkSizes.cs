using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Chunks;

/// <summary>What chunks cost, and which values count as large.</summary>
internal static class ChunkSizes
{
    /// <summary>The memory that a chunk takes beside its bytes, roughly.</summary>
    public const int Overhead = 256;

    /// <summary>A value that costs more is never pushed.</summary>
    public const int Large = 4 << 20;

    /// <summary>What a whole subtree counts against a quota.</summary>
    public static long Cost(this ChunkId id) => id.Length + ((long)id.Pages * Overhead);

    public static bool IsLarge(this ChunkId id) => id.Cost() > Large;
}
