using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;

namespace Mommie.Replication.Codecs;

/// <summary>Reads little-endian integers and length-prefixed blocks. Throws <see cref="InvalidDataException"/> past the end.</summary>
internal struct ByteCursor(ReadOnlyMemory<byte> bytes)
{
    private ReadOnlyMemory<byte> rest = bytes;

    public readonly bool IsAtEnd => rest.IsEmpty;

    public byte ReadByte() => Read(1).Span[0];

    public int ReadInt32() => BinaryPrimitives.ReadInt32LittleEndian(Read(sizeof(int)).Span);

    public long ReadInt64() => BinaryPrimitives.ReadInt64LittleEndian(Read(sizeof(long)).Span);

    public ReadOnlyMemory<byte> ReadBlock() => Read(ReadInt32());

    public string ReadText() => Encoding.UTF8.GetString(ReadBlock().Span);

    public Guid ReadGuid() => new(Read(16).Span);

    /// <summary>Counts the rest as items that are a byte, a block and a trailer. It reads nothing, and stops at a malformed one.</summary>
    public readonly int CountItems(int trailerBytes = 0)
    {
        var (count, overhead) = (0, 1 + sizeof(int) + trailerBytes);
        for (var items = rest.Span; items.Length >= overhead; count++)
        {
            var length = BinaryPrimitives.ReadUInt32LittleEndian(items[1..]);
            if (length > items.Length - overhead)
            {
                break;
            }

            items = items[(overhead + (int)length)..];
        }

        return count;
    }

    /// <summary>Reads a count, and so many names with a number.</summary>
    public void ReadNumbers(IDictionary<string, long> numbers)
    {
        for (var count = ReadInt32(); count > 0; count--)
        {
            numbers[ReadText()] = ReadInt64();
        }
    }

    private ReadOnlyMemory<byte> Read(int count)
    {
        if (count < 0 || count > rest.Length)
        {
            throw new InvalidDataException($"expected {count} more bytes, found {rest.Length}");
        }

        var part = rest[..count];
        rest = rest[count..];
        return part;
    }
}

/// <summary>Writes what <see cref="ByteCursor"/> reads.</summary>
internal static class BufferWriting
{
    public static void WriteByte(this ArrayBufferWriter<byte> buffer, byte value)
    {
        buffer.GetSpan(1)[0] = value;
        buffer.Advance(1);
    }

    /// <summary>Unlike the extension method of <see cref="IBufferWriter{T}"/>, it makes no interface calls.</summary>
    public static void WriteBytes(this ArrayBufferWriter<byte> buffer, ReadOnlySpan<byte> bytes)
    {
        if (!bytes.IsEmpty)
        {
            bytes.CopyTo(buffer.GetSpan(bytes.Length));
            buffer.Advance(bytes.Length);
        }
    }

    /// <summary>What was written, without a copy if it fills the buffer exactly. The buffer must not be used again.</summary>
    public static byte[] Detach(this ArrayBufferWriter<byte> buffer) =>
        buffer.FreeCapacity == 0 && MemoryMarshal.TryGetArray(buffer.WrittenMemory, out var whole)
            ? whole.Array!
            : buffer.WrittenSpan.ToArray();

    public static void WriteInt32(this ArrayBufferWriter<byte> buffer, int value)
    {
        BinaryPrimitives.WriteInt32LittleEndian(buffer.GetSpan(sizeof(int)), value);
        buffer.Advance(sizeof(int));
    }

    public static void WriteInt64(this ArrayBufferWriter<byte> buffer, long value)
    {
        BinaryPrimitives.WriteInt64LittleEndian(buffer.GetSpan(sizeof(long)), value);
        buffer.Advance(sizeof(long));
    }

    public static void WriteBlock(this ArrayBufferWriter<byte> buffer, ReadOnlySpan<byte> block)
    {
        buffer.WriteInt32(block.Length);
        buffer.WriteBytes(block);
    }

    public static void WriteText(this ArrayBufferWriter<byte> buffer, string text) =>
        buffer.WriteBlock(Encoding.UTF8.GetBytes(text));

    public static void WriteNumbers(this ArrayBufferWriter<byte> buffer, SortedDictionary<string, long> numbers)
    {
        buffer.WriteInt32(numbers.Count);
        foreach (var (name, number) in numbers)
        {
            buffer.WriteText(name);
            buffer.WriteInt64(number);
        }
    }
}
