namespace Mommie.Runtime.Wire.Kinds;

/// <summary>
/// The members of a collection as they are read. Room is made as they come, not by the count that the bytes begin with, and
/// the array is the right one in the end.
/// </summary>
internal struct Collected<T>(int count)
{
    internal const int AtOnce = 64;

    private T[] items = count == 0 ? [] : new T[Math.Min(count, AtOnce)];
    private int length;

    internal void Add(T item)
    {
        if (length == items.Length)
        {
            Array.Resize(ref items, Math.Min(count, 2 * length));
        }

        items[length++] = item;
    }

    /// <summary>The members, once all have come.</summary>
    internal readonly T[] ToArray() => items;
}
