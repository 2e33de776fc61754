using System.Buffers;
using Mommie.Replication.Codecs;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Execution;

/// <summary>What replicas state about a backup.</summary>
/// <param name="Position">The position of the call that began it.</param>
/// <param name="Version">The version of the state machine.</param>
/// <param name="IsFinal">Whether the service executes no later command.</param>
/// <param name="Length">The size of its length-prefixed pages.</param>
/// <param name="Format">The service format in which a restored service starts.</param>
/// <param name="IsRescue">Whether the pages are a <see cref="Rescue"/>, and not the state machine's.</param>
internal sealed record BackupHeader(
    long Position,
    int Version,
    bool IsFinal,
    long Length,
    int Format = ServiceFormat.Legacy,
    bool IsRescue = false
)
{
    /// <summary>The format of its file: 1, which the first release reads, unless the last two fields are needed.</summary>
    public byte FileFormat => Format == ServiceFormat.Legacy && !IsRescue ? (byte)1 : (byte)2;

    public static int SizeIn(byte fileFormat) =>
        sizeof(long) + sizeof(int) + 1 + sizeof(long) + (fileFormat == 1 ? 0 : 2);

    public static BackupHeader Decode(ReadOnlyMemory<byte> bytes)
    {
        var cursor = new ByteCursor(bytes);
        var header = new BackupHeader(
            cursor.ReadInt64(),
            cursor.ReadInt32(),
            cursor.ReadByte() != 0,
            cursor.ReadInt64()
        );
        header = cursor.IsAtEnd
            ? header
            : header with
            {
                Format = cursor.ReadByte(),
                IsRescue = cursor.ReadByte() != 0,
            };
        return header.Format <= ServiceFormat.Latest
            ? header
            : throw new InvalidDataException(
                $"it has service format {header.Format}, which is newer than this version of MOMMIE"
            );
    }

    public ReadOnlyMemory<byte> Encode()
    {
        var buffer = new ArrayBufferWriter<byte>();
        buffer.WriteInt64(Position);
        buffer.WriteInt32(Version);
        buffer.WriteByte(IsFinal ? (byte)1 : (byte)0);
        buffer.WriteInt64(Length);
        buffer.Write([(byte)Format, IsRescue ? (byte)1 : (byte)0]);
        return buffer.WrittenMemory[..SizeIn(FileFormat)];
    }
}

/// <summary>A backup whose checksum has been verified.</summary>
/// <param name="Header">What it is.</param>
/// <param name="Hash">Its checksum in hexadecimal, by which a plan names it.</param>
/// <param name="Pages">The state machine's snapshot.</param>
internal sealed record Backup(BackupHeader Header, string Hash, IReadOnlyList<Page> Pages);
