using System.Buffers;

namespace Mommie.Runtime.Modules.Logs;

/// <summary>A position between two groups of a log file, from which groups are read or appended.</summary>
/// <param name="Storage">The file.</param>
/// <param name="Header">Its header.</param>
/// <param name="End">The offset.</param>
/// <param name="Check">The checksum of the preceding group, or of the header.</param>
internal sealed record LogCursor(ILogStorage Storage, LogHeader Header, long End, byte[] Check)
{
    // Copying so much is cheaper than a second system call.
    private const int MaxCopiedBytes = 1 << 16;

    private static readonly byte[] Zeros = new byte[1 << 16];

    /// <summary>Empties a file, and writes a header. Nothing is flushed.</summary>
    public static LogCursor Create(ILogStorage storage, LogHeader header)
    {
        var bytes = header.ToBytes();
        storage.Cut(0);
        storage.Write(0, bytes);
        return new(storage, header, bytes.Length, bytes[^LogGroup.CheckSize..]);
    }

    /// <summary>Reads the next group; null if there is no valid one.</summary>
    public (byte[] Content, LogCursor Next)? Read()
    {
        var head = new byte[LogGroup.HeadSize];
        var length = LogGroup.LengthOf(head.AsSpan(0, Storage.Read(End, head)), Header.Mark);
        if (length < 0 || length > Array.MaxLength || length > Storage.Length - End - head.Length)
        {
            return null;
        }

        var content = new byte[length];
        return Storage.Read(End + head.Length, content) == length && LogGroup.IsWhole(head, Check, content)
            ? (content, After(head, length))
            : null;
    }

    /// <summary>Writes a group without flushing it, and returns the position after it.</summary>
    public LogCursor Append(ReadOnlySpan<byte> content)
    {
        Span<byte> head = stackalloc byte[LogGroup.HeadSize];
        LogGroup.WriteHead(head, Header.Mark, Check, content);
        if (content.Length > MaxCopiedBytes)
        {
            Storage.Write(End, head);
            Storage.Write(End + head.Length, content);
        }
        else
        {
            WriteTogether(head, content);
        }

        return After(head, content.Length);
    }

    /// <summary>Writes the marker of the next group: damage before it is then not taken for a torn write.</summary>
    public void WriteMarker() => Storage.Write(End, Header.Mark);

    /// <summary>Fills the file with zeros from behind the marker up to a size.</summary>
    public void Preallocate(long size)
    {
        for (var at = End + LogHeader.MarkSize; at < size; at += Zeros.Length)
        {
            Storage.Write(at, Zeros.AsSpan(0, (int)Math.Min(Zeros.Length, size - at)));
        }
    }

    /// <summary>Whether only zeros follow the place of the marker.</summary>
    public bool IsFollowedByZeros()
    {
        var part = new byte[Math.Clamp(Storage.Length - End, 0, Zeros.Length)];
        for (var at = End + LogHeader.MarkSize; at < Storage.Length; at += part.Length)
        {
            if (part.AsSpan(0, Storage.Read(at, part)).ContainsAnyExcept((byte)0))
            {
                return false;
            }
        }

        return true;
    }

    private void WriteTogether(ReadOnlySpan<byte> head, ReadOnlySpan<byte> content)
    {
        var group = ArrayPool<byte>.Shared.Rent(head.Length + content.Length);
        head.CopyTo(group);
        content.CopyTo(group.AsSpan(head.Length));
        Storage.Write(End, group.AsSpan(0, head.Length + content.Length));
        ArrayPool<byte>.Shared.Return(group);
    }

    private LogCursor After(Span<byte> head, int length) =>
        this with
        {
            End = End + head.Length + length,
            Check = LogGroup.CheckOf(head).ToArray(),
        };
}
