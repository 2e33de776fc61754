using System.Buffers.Binary;
using System.Numerics;

namespace Mommie.Replication.State;

/// <summary>
/// Remembers the leading bits of the hashes of keys that were used recently, since SHA-256 costs as much as the rest of a lookup.
/// </summary>
/// <remarks>
/// A hint is only a guess, and must count only if the page that it leads to holds the key. A key is in one page, so that page is
/// the one to which its hash leads. Replicas may therefore have different hints, and none is ever invalidated. Keys that collide
/// here, by chance or by a caller's choice, cost each lookup one further descent.
/// </remarks>
internal sealed class HashHints
{
    private const int SlotsPerKey = 4;
    private const int MaxSlots = 1 << 18;
    private const int TagShift = 24;
    private const uint TagMask = 0xFF;

    // The low bits of a key's checksum select its slot, which holds 24 bits of its hash and the checksum's top 8.
    private uint[] slots = new uint[SlotsPerKey];

    /// <summary>A value that probably begins as the key's hash does; null if there is none.</summary>
    public ulong? Guess(ReadOnlySpan<byte> key)
    {
        var (table, checksum) = (slots, ChecksumOf(key));
        var slot = table[checksum & (table.Length - 1)];
        return (slot & TagMask) == checksum >> TagShift ? (ulong)(slot & ~TagMask) << 32 : null;
    }

    /// <param name="key">A key that is stored.</param>
    /// <param name="hash">Its hash.</param>
    /// <param name="count">How many keys are stored.</param>
    public void Note(ReadOnlySpan<byte> key, ulong hash, int count)
    {
        var (table, checksum) = (slots, ChecksumOf(key));
        var wanted = (uint)Math.Min((long)count * SlotsPerKey, MaxSlots);
        if (table.Length < wanted)
        {
            slots = table = new uint[BitOperations.RoundUpToPowerOf2(wanted)];
        }

        table[checksum & (table.Length - 1)] = ((uint)(hash >> 32) & ~TagMask) | (checksum >> TagShift);
    }

    private static uint ChecksumOf(ReadOnlySpan<byte> key)
    {
        var crc = (uint)key.Length;
        for (; key.Length >= sizeof(ulong); key = key[sizeof(ulong)..])
        {
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(key));
        }

        foreach (var part in key)
        {
            crc = BitOperations.Crc32C(crc, part);
        }

        return crc;
    }
}
