using System.Buffers.Binary;
using System.Security.Cryptography;
using Mommie.Replication.Execution;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Directories;

/// <summary>A backup on disk: a magic number, the format, the header, length-prefixed pages, and the SHA-256 of all these.</summary>
internal static class BackupFile
{
    /// <summary>The file's name in the directory of a replica that was restored from it.</summary>
    public const string Name = "backup";

    private const byte LatestFormat = 2;

    private static ReadOnlySpan<byte> Magic => "MOMMIE backup\n"u8;

    /// <summary>Writes pages as a backup, with their length in its header, and returns the header and the hash.</summary>
    public static (BackupHeader Header, string Hash) Write(
        string path,
        BackupHeader header,
        IReadOnlyList<Page> pages,
        CancellationToken cancellation = default
    )
    {
        var content = new PinnedSnapshot(header.Position, pages);
        header = header with { Length = content.Length };
        return (header, WriteAsync(path, header, Parts().ToAsyncEnumerable()).GetAwaiter().GetResult());

        IEnumerable<ReadOnlyMemory<byte>> Parts()
        {
            for (var offset = 0L; offset < content.Length; )
            {
                cancellation.ThrowIfCancellationRequested();
                var part = content.Read(offset);
                offset += part.Length;
                yield return part;
            }
        }
    }

    /// <summary>Writes a backup atomically and durably, and returns its hash.</summary>
    public static async Task<string> WriteAsync(
        string path,
        BackupHeader header,
        IAsyncEnumerable<ReadOnlyMemory<byte>> content
    )
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        using var file = new PendingFile(path);
        Append([.. Magic, header.FileFormat, .. header.Encode().Span]);
        await foreach (var part in content.NoContext())
        {
            Append(part.Span);
        }

        var checksum = hash.GetHashAndReset();
        file.Stream.Write(checksum);
        file.Commit();
        return Convert.ToHexStringLower(checksum);

        void Append(ReadOnlySpan<byte> bytes)
        {
            hash.AppendData(bytes);
            file.Stream.Write(bytes);
        }
    }

    /// <summary>Copies a backup atomically and durably.</summary>
    public static void Copy(string from, string to)
    {
        using var source = File.OpenRead(from);
        using var file = new PendingFile(to);
        source.CopyTo(file.Stream);
        file.Commit();
    }

    /// <summary>Reads and verifies a backup.</summary>
    /// <exception cref="InvalidDataException">The file is not a backup, or is damaged.</exception>
    public static Backup Read(string path)
    {
        using var file = File.OpenRead(path);
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        if (file.Length <= Magic.Length || !Next(Magic.Length).AsSpan().SequenceEqual(Magic))
        {
            throw new InvalidDataException("it is not a file that `mommie backup` wrote");
        }

        var format = Next(1)[0];
        if (format is 0 or > LatestFormat)
        {
            throw new InvalidDataException(
                $"it has format {format}, and this version of MOMMIE reads formats 1 to {LatestFormat}"
            );
        }

        var header = BackupHeader.Decode(Next(BackupHeader.SizeIn(format)));
        var pages = new List<Page>();
        while (file.Length - file.Position > SHA256.HashSizeInBytes)
        {
            var length = BinaryPrimitives.ReadInt32LittleEndian(Next(sizeof(int)));
            pages.Add(length <= Page.MaxLength ? new(Next(length)) : throw Damaged());
        }

        var checksum = hash.GetCurrentHash();
        return Next(checksum.Length).AsSpan().SequenceEqual(checksum)
            ? new(header, Convert.ToHexStringLower(checksum), pages)
            : throw Damaged();

        byte[] Next(int count)
        {
            var bytes = count >= 0 && count <= file.Length - file.Position ? new byte[count] : throw Damaged();
            file.ReadExactly(bytes);
            hash.AppendData(bytes);
            return bytes;
        }
    }

    private static InvalidDataException Damaged() => new("it is truncated or damaged");

    // Readable by its owner only: a backup holds all the application's data.
    private sealed class PendingFile(string path) : IDisposable
    {
        public FileStream Stream { get; } = Create(path + ".partial");

        public void Commit()
        {
            Stream.Flush();
            Disk.Sync(Stream.SafeFileHandle, path);
            Stream.Dispose();
            File.Move(Stream.Name, path, overwrite: true);
            Disk.SyncDirectory(Path.GetDirectoryName(Stream.Name)!);
        }

        public void Dispose()
        {
            try
            {
                Stream.Dispose();
            }
            finally
            {
                File.Delete(Stream.Name);
            }
        }

        // A leftover file would keep its mode. Opening it first fails if another backup is writing it.
        private static FileStream Create(string partial)
        {
            if (File.Exists(partial))
            {
                File.Open(partial, FileMode.Open, FileAccess.Read, FileShare.None).Dispose();
            }

            File.Delete(partial);
            return Disk.OpenPrivate(partial, FileMode.CreateNew, FileAccess.Write, FileShare.None);
        }
    }
}
