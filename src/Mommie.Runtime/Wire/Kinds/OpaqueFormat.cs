using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace Mommie.Runtime.Wire.Kinds;

internal sealed class OpaqueFormat<T>(
    Func<T, ReadOnlyMemory<byte>> write,
    Func<ReadOnlyMemory<byte>, T?> read,
    Func<string, T?> fromText
) : ApplicationFormat<T>(fromText)
    where T : class
{
    private const int RecentValues = 512;
    private const int LongestRecent = 256;

    // One value comes in a record of each phase of a protocol: it is read once, and held once. Any thread may replace an entry.
    private readonly Tuple<byte[], T>?[] recent = new Tuple<byte[], T>?[RecentValues];

    // Their hashes, which spare a cache miss on an old entry. A stale one only costs a decoding.
    private readonly int[] hashes = new int[RecentValues];

    // Stored values that this version of the application would write differently. Their identity is their original bytes.
    private ConditionalWeakTable<T, byte[]>? originals;

    public override void Write(WireWriter writer, T value) =>
        writer.WriteBlock(originals?.TryGetValue(value, out var original) == true ? original : write(value).Span);

    public override bool TryRead(ref WireReader reader, [MaybeNullWhen(false)] out T value)
    {
        var start = reader.Position;
        value = null;
        if (!reader.TryReadBlock(out var bytes))
        {
            return false;
        }

        var code = default(HashCode);
        code.AddBytes(bytes[..Math.Min(bytes.Length, LongestRecent)]);
        var hash = code.ToHashCode();
        var slot = hash & (RecentValues - 1);
        ref var place = ref recent[slot];
        if (hashes[slot] == hash && Volatile.Read(ref place) is { } known && bytes.SequenceEqual(known.Item1))
        {
            value = known.Item2;
            return true;
        }

        // The application may keep what it is given, so it gets a copy; and it may throw whatever it likes.
        var copy = bytes.ToArray();
        try
        {
            value = read(copy);
            if (value is not null && write(value).Span.SequenceEqual(bytes))
            {
                Volatile.Write(ref place, bytes.Length <= LongestRecent ? new(bytes.ToArray(), value) : null);
                hashes[slot] = hash;
                return true;
            }

            if (value is not null && reader.IsStored)
            {
                LazyInitializer.EnsureInitialized(ref originals).AddOrUpdate(value, bytes.ToArray());
                return true;
            }
        }
        catch (Exception)
        {
            // A refusal, like null.
        }

        value = null;
        return reader.Fail(Expected, start);
    }
}
