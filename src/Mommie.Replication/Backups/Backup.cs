using System.Buffers;
using Mommie.Replication.Messages;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Backups;

/// <summary>What replicas state about a backup.</summary>
/// <param name="Position">The position of the call that began it.</param>
/// <param name="Version">The version of the state machine.</param>
/// <param name="IsFinal">Whether the service executes no later command.</param>
/// <param name="Length">The size of its length-prefixed pages.</param>
internal sealed record BackupHeader(long Position, int Version, bool IsFinal, long Length)
{
    public const int Size = sizeof(long) + sizeof(int) + 1 + sizeof(long);

    public static BackupHeader Decode(ReadOnlyMemory<byte> bytes)
    {
        var cursor = new ByteCursor(bytes);
        return new(cursor.ReadInt64(), cursor.ReadInt32(), cursor.ReadByte() != 0, cursor.ReadInt64());
    }

    public ReadOnlyMemory<byte> Encode()
    {
        var buffer = new ArrayBufferWriter<byte>(Size);
        buffer.WriteInt64(Position);
        buffer.WriteInt32(Version);
        buffer.WriteByte(IsFinal ? (byte)1 : (byte)0);
        buffer.WriteInt64(Length);
        return buffer.WrittenMemory;
    }
}

/// <summary>A backup whose checksum has been verified.</summary>
/// <param name="Header">What it is.</param>
/// <param name="Hash">Its checksum in hexadecimal, by which a plan names it.</param>
/// <param name="Pages">The state machine's snapshot.</param>
internal sealed record Backup(BackupHeader Header, string Hash, IReadOnlyList<Page> Pages);
