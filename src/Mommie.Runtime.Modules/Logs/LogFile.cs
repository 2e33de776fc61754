using Microsoft.Win32.SafeHandles;

namespace Mommie.Runtime.Modules.Logs;

/// <summary>A file that one process at a time has open, readable by its owner alone.</summary>
public sealed class LogFile : ILogStorage
{
    private readonly FileStream file;

    /// <summary>Opens the file, or makes it.</summary>
    /// <param name="path">Its path.</param>
    /// <exception cref="IOException">Another process has it open, or it cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not write it.</exception>
    public LogFile(string path)
    {
        Name = path;
        var options = new FileStreamOptions
        {
            Mode = FileMode.OpenOrCreate,
            Access = FileAccess.ReadWrite,
            Share = FileShare.None,
            BufferSize = 0,
        };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        file = new(path, options);
        Handle = file.SafeFileHandle;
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
    public void Write(long at, ReadOnlySpan<byte> bytes) => RandomAccess.Write(Handle, bytes, at);

    /// <inheritdoc/>
    public void Flush() => RandomAccess.FlushToDisk(Handle);

    /// <inheritdoc/>
    public void Cut(long length) => RandomAccess.SetLength(Handle, length);

    /// <inheritdoc/>
    public void Dispose() => file.Dispose();
}
