using System.Buffers;
using System.Buffers.Binary;

namespace Mommie.Runtime.Hosting.Connections;

/// <summary>What a frame carries.</summary>
internal enum FrameKind : byte
{
    /// <summary>A sealed statement.</summary>
    Statement = 1,

    /// <summary>How many statements of this connection were taken in, and which of them were refused.</summary>
    Acknowledgement = 2,

    /// <summary>Nothing: the sender is alive.</summary>
    Alive = 3,

    /// <summary>How many statements follow (two bytes), and a sealed batch of them.</summary>
    Batch = 4,

    /// <summary>A frame of another kind in which hashes stand for what the verifier may have.</summary>
    Digests = 5,

    /// <summary>A statement, sealed for several verifiers, of whom the receiver may have to serve some.</summary>
    Envelopes = 6,

    /// <summary>Names a message that the sender has accepted, though its issuer did not send it.</summary>
    Accepted = 7,

    /// <summary>The name of a statement of the sender, and who can be asked for it.</summary>
    Announcement = 8,

    /// <summary>The name of a statement that the sender asks for.</summary>
    Question = 9,

    /// <summary>How much of the sender's history is durable.</summary>
    Watermark = 10,

    /// <summary>The pages of a value that the next statements name by its Merkle root.</summary>
    Value = 11,

    /// <summary>A Merkle root, and the ids of chunks below it that the sender lacks.</summary>
    ChunkRequest = 12,

    /// <summary>The chunk that was requested first among those still open, or nothing if the sender lacks it.</summary>
    Chunk = 13,

    /// <summary>For the receiver's extension. Not acknowledged.</summary>
    Report = 14,

    /// <summary>The name of a statement that the sender is about to attest, and its ticket.</summary>
    Ticket = 15,

    /// <summary>A statement that the receiver has sent or cited, and for which the sender lacks attestations.</summary>
    Missing = 16,

    /// <summary>A ticket of the receiver, and the statement that it is to attest again.</summary>
    Redemption = 17,

    /// <summary>A sealed statement of the sender that the receiver is to attest again.</summary>
    Reminder = 18,
}

/// <summary>
/// Frames that wait to be sent: the length of what follows (four bytes, little endian), a byte for the kind, the content.
/// </summary>
internal sealed class FrameBuffer : IBufferWriter<byte>
{
    /// <summary>The bytes of a length.</summary>
    public const int LengthSize = 4;

    private const int InitialSize = 4096;
    private const int KeptSize = 1 << 20;

    private byte[] bytes = new byte[InitialSize];

    /// <summary>How many bytes wait.</summary>
    public int Count { get; private set; }

    /// <summary>The bytes that wait.</summary>
    public ReadOnlyMemory<byte> Written => bytes.AsMemory(0, Count);

    /// <summary>Begins a frame.</summary>
    /// <returns>Where it begins.</returns>
    public int Begin(FrameKind kind)
    {
        var start = Count;
        Reserve(LengthSize + 1);
        bytes[start + LengthSize] = (byte)kind;
        Count += LengthSize + 1;
        return start;
    }

    /// <summary>Ends the frame that began at a place.</summary>
    /// <returns>The length that stands before it.</returns>
    public int End(int start)
    {
        var length = Count - start - LengthSize;
        BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(start), length);
        return length;
    }

    /// <summary>Writes a frame whose content has two parts.</summary>
    public void Write(FrameKind kind, ReadOnlySpan<byte> head, ReadOnlySpan<byte> rest)
    {
        var start = Begin(kind);
        this.Write(head);
        this.Write(rest);
        End(start);
    }

    /// <summary>Inserts a frame before all others.</summary>
    public void Prepend(FrameKind kind, ReadOnlySpan<byte> content)
    {
        var size = LengthSize + 1 + content.Length;
        Reserve(size);
        bytes.AsSpan(0, Count).CopyTo(bytes.AsSpan(size));
        BinaryPrimitives.WriteInt32LittleEndian(bytes, 1 + content.Length);
        bytes[LengthSize] = (byte)kind;
        content.CopyTo(bytes.AsSpan(LengthSize + 1));
        Count += size;
    }

    /// <summary>The content of the frame that began at a place, with the byte for its kind.</summary>
    public ReadOnlySpan<byte> Since(int start) => bytes.AsSpan((start + LengthSize)..Count);

    /// <summary>Takes back what was written since a place.</summary>
    public void Undo(int start) => Count = start;

    /// <summary>Forgets what was sent; room for an unusually large frame goes, too.</summary>
    public void Clear()
    {
        Count = 0;
        if (bytes.Length > KeptSize)
        {
            bytes = new byte[InitialSize];
        }
    }

    /// <summary>Whether a frame carries statements.</summary>
    public static bool IsMessage(FrameKind kind) =>
        kind is not (FrameKind.Acknowledgement or FrameKind.Alive or FrameKind.Watermark or FrameKind.Report)
        && !IsAboutChunks(kind)
        && !IsAboutAttestations(kind);

    public static bool IsAboutAttestations(FrameKind kind) => kind is >= FrameKind.Ticket and <= FrameKind.Reminder;

    public static bool IsAboutChunks(FrameKind kind) =>
        kind is FrameKind.Value or FrameKind.ChunkRequest or FrameKind.Chunk;

    /// <summary>How many of the frames that wait carry statements.</summary>
    public int CountMessages()
    {
        var messages = 0;
        for (var at = 0; at < Count; at += LengthSize + BinaryPrimitives.ReadInt32LittleEndian(bytes.AsSpan(at)))
        {
            messages += IsMessage((FrameKind)bytes[at + LengthSize]) ? 1 : 0;
        }

        return messages;
    }

    /// <inheritdoc/>
    public void Advance(int count) => Count += count;

    /// <inheritdoc/>
    public Memory<byte> GetMemory(int sizeHint = 0)
    {
        Reserve(Math.Max(sizeHint, 1));
        return bytes.AsMemory(Count);
    }

    /// <inheritdoc/>
    public Span<byte> GetSpan(int sizeHint = 0) => GetMemory(sizeHint).Span;

    private void Reserve(int size)
    {
        if (bytes.Length - Count < size)
        {
            Array.Resize(ref bytes, Math.Max(checked(Count + size), bytes.Length * 2));
        }
    }
}
