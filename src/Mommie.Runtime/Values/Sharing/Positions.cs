namespace Mommie.Runtime.Sharing;

/// <summary>Sets of positions, a bit each; null is the empty one.</summary>
internal static class Positions
{
    internal static bool Contains(ulong[]? positions, int position) =>
        positions is not null && position >> 6 < positions.Length && (positions[position >> 6] >> position & 1) != 0;

    /// <summary>A copy with room for the positions below a length.</summary>
    internal static ulong[] Copy(ulong[]? positions, int length)
    {
        var copy = new ulong[(length + 63) >> 6];
        positions?.CopyTo(copy, 0);
        return copy;
    }

    internal static bool HasRoom(ulong[]? positions, int position) => position >> 6 < positions?.Length;

    internal static void Remove(ulong[] positions, int position) => positions[position >> 6] &= ~(1UL << position);

    internal static void Add(ulong[] positions, int position) => positions[position >> 6] |= 1UL << position;
}
