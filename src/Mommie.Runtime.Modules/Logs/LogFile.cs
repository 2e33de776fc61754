using Microsoft.Win32.SafeHandles;

namespace Mommie.Runtime.Modules.Logs;

/// <summary>A file that one process at a time has open, readable by its owner alone.</summary>
public sealed class LogFile : ILogStorage
{
    private readonly FileStream file;

    /// <summary>Opens the file, or makes it.</summary>
    /// <param name="path">Its path.</param>
    /// <exception cref="IOException">Another process has it open, or it cannot be locked or written.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not write it.</exception>
    public LogFile(string path)
        : this(path, syncsDirectory: true) { }

    internal LogFile(string path, bool syncsDirectory)
    {
        Name = path;
        file = Disk.OpenPrivate(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        Handle = file.SafeFileHandle;
        try
        {
            Disk.Lock(Handle, path);
            if (syncsDirectory)
            {
                Disk.SyncDirectory(Path.GetDirectoryName(file.Name)!);
            }
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    public string Name { get; }

    /// <inheritdoc/>
    public long Length => RandomAccess.GetLength(Handle);

    // A stream seeks each time that it is asked for its handle.
    private SafeFileHandle Handle { get; }

    /// <inheritdoc/>
    public int Read(long at, Span<byte> bytes)
    {
        var count = 0;
        while (count < bytes.Length)
        {
            var more = RandomAccess.Read(Handle, bytes[count..], at + count);
            if (more == 0)
            {
                break;
            }

            count += more;
        }

        return count;
    }

    /// <inheritdoc/>
    public void Write(long at, ReadOnlySpan<byte> bytes) => Disk.Write(Handle, Name, at, bytes);

    /// <inheritdoc/>
    public void Flush() => Disk.Sync(Handle, Name);

    /// <inheritdoc/>
    public void Cut(long length)
    {
        try
        {
            RandomAccess.SetLength(Handle, length);
        }
        catch (UnauthorizedAccessException e)
        {
            throw new IOException(e.Message, e);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => file.Dispose();
}
