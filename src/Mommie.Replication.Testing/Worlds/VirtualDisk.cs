using Microsoft.Win32.SafeHandles;
using Mommie.Runtime.Modules.Keys;
using Mommie.Simulation;

namespace Mommie.Replication.Testing.Worlds;

/// <summary>
/// The faults of one machine's directory: it is slow, fills up, and loses or tears writes that were not flushed. Creating,
/// renaming and deleting a file are durable at once.
/// </summary>
internal sealed class VirtualDisk(string? directory, Dice dice)
{
    private const long Plenty = 1L << 40;

    private static readonly TimeSpan QuickestFlush = TimeSpan.FromMicroseconds(100);
    private static readonly TimeSpan UsualFlush = TimeSpan.FromMilliseconds(3);

    private readonly List<UnflushedWrite> unflushed = [];
    private readonly List<FileStream> open = [];
    private long exhaustedAt = long.MaxValue;

    public double Slowdown { get; set; } = 1;

    /// <summary>Whether somebody else has filled it, so that no file can grow.</summary>
    public bool IsFull { get; set; }

    /// <summary>The space for epochs that have not been chosen; null for any amount. Once they have used it, no file can grow.</summary>
    public (long Bytes, Func<string, bool> IsChosen)? Slack
    {
        get;
        set => (field, exhaustedAt) = (value, long.MaxValue);
    }

    /// <summary>How many writes it has refused.</summary>
    public int Refusals { get; private set; }

    public TimeSpan FlushTime => dice.Between(QuickestFlush, UsualFlush) * Slowdown;

    public long FreeBytes =>
        IsFull ? 0
        : Slack is not var (bytes, _) ? Plenty
        : StagedBytes() is var staged && staged >= exhaustedAt ? 0
        : Math.Max(0, bytes - staged);

    public void Opened(FileStream file)
    {
        open.RemoveAll(known => !known.CanWrite);
        open.Add(file);
    }

    public void Writing(SafeFileHandle file, string path, long offset, int length)
    {
        if (directory is null)
        {
            return;
        }

        var size = RandomAccess.GetLength(file);
        if (offset + length - size is > 0 and var growth && FreeBytes < (IsStaged(path) ? growth : 1))
        {
            exhaustedAt = Slack is null || IsFull ? exhaustedAt : Math.Max(1, StagedBytes());
            Refusals++;
            throw new IOException($"No space left on device : '{path}'");
        }

        var old = new byte[Math.Clamp(size - offset, 0, length)];
        if (old.Length > 0)
        {
            RandomAccess.Read(file, old, offset);
        }

        unflushed.Add(new(file, offset, length, old, size));
    }

    public void Flushed(SafeFileHandle? file) =>
        unflushed.RemoveAll(write => write.File == file || write.File.IsClosed);

    /// <summary>Undoes the latest unflushed writes, the earliest of them perhaps in part.</summary>
    public void LosePower()
    {
        var lost = unflushed.Where(write => !write.File.IsClosed).Skip(dice.Next(unflushed.Count + 1)).ToList();
        for (var i = lost.Count - 1; i >= 0; i--)
        {
            var (file, offset, length, old, size) = lost[i];
            var kept = i == 0 && dice.Chance(0.5) ? dice.Next(length + 1) : 0;
            if (kept < old.Length)
            {
                RandomAccess.Write(file, old.AsSpan(kept), offset + kept);
            }

            RandomAccess.SetLength(
                file,
                Math.Min(RandomAccess.GetLength(file), kept > 0 ? Math.Max(size, offset + kept) : size)
            );
        }

        unflushed.Clear();
    }

    /// <summary>Copies the directory, and returns what puts that copy in its place.</summary>
    public Action SaveImage()
    {
        if (directory is null || !Directory.Exists(directory))
        {
            return () => { };
        }

        var image = Path.Combine(Path.GetDirectoryName(Path.GetDirectoryName(directory))!, $"image-{dice.Next():x}");
        CopyTo(image);
        return () =>
        {
            Directory.Delete(directory, recursive: true);
            Directory.Move(image, directory);
        };
    }

    /// <summary>Copies the directory as it is now, also while its process runs.</summary>
    public void CopyTo(string target) => Copy(directory!, target);

    private void Copy(string from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (var file in Directory.GetFiles(from))
        {
            File.WriteAllBytes(Path.Combine(to, Path.GetFileName(file)), Read(file));
        }

        Array.ForEach(Directory.GetDirectories(from), sub => Copy(sub, Path.Combine(to, Path.GetFileName(sub))));
    }

    // A locked file can only be read through its own handle. A compacted log was opened under the name of its replacement.
    private byte[] Read(string path)
    {
        try
        {
            return File.ReadAllBytes(path);
        }
        catch (IOException)
        {
            var held = open.FindAll(file => file.CanWrite && (file.Name == path || file.Name == path + ".new"));
            var file = File.Exists(path + ".new") ? held[0] : held[^1];
            var bytes = new byte[file.CanRead ? RandomAccess.GetLength(file.SafeFileHandle) : 0];
            return bytes.Length > 0 ? bytes[..RandomAccess.Read(file.SafeFileHandle, bytes, 0)] : bytes;
        }
    }

    private IEnumerable<string> StagedEpochs() =>
        Path.Combine(directory!, KeyFiles.Epochs) is var epochs
        && Slack is var (_, isChosen)
        && Directory.Exists(epochs)
            ? Directory.GetDirectories(epochs).Where(epoch => !isChosen(Path.GetFileNameWithoutExtension(epoch)))
            : [];

    private bool IsStaged(string path) => StagedEpochs().Any(epoch => path.StartsWith(epoch, StringComparison.Ordinal));

    private long StagedBytes() =>
        StagedEpochs()
            .SelectMany(epoch => new DirectoryInfo(epoch).GetFiles("*", SearchOption.AllDirectories))
            .Sum(file => file.Length);

    private sealed record UnflushedWrite(SafeFileHandle File, long Offset, int Length, byte[] Old, long Size);
}
