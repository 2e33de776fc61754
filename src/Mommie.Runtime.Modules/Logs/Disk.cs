using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Runtime.Modules.Logs;

/// <summary>
/// fsync and flock with their errors, each an <see cref="IOException"/>. On Unix, .NET's <c>Flush(true)</c> ignores a failed
/// fsync, and <see cref="FileShare.None"/> ignores every error of flock but EWOULDBLOCK.
/// </summary>
internal static class Disk
{
    // The same on Linux, macOS and FreeBSD.
    private const int EINTR = 4;
    private const int EACCES = 13;
    private const int EINVAL = 22;
    private const int ENOTTY = 25;
    private const int ExclusiveWithoutWaiting = 2 | 4;

    private const int MacNotSupported = 45;
    private const int MacFullFsync = 51;

    /// <summary>Makes the content of a file durable. Its name needs <see cref="SyncDirectory"/>.</summary>
    public static void Sync(SafeFileHandle file, string path)
    {
        if (Simulated.Process is { } process)
        {
            process.Sync(file);
            return;
        }

        if (OperatingSystem.IsWindows())
        {
            RandomAccess.FlushToDisk(file);
            return;
        }

        Check("fsync", path, ErrorOf(file, Fsync));
    }

    /// <summary>Makes the names in a directory durable. Windows has no such call.</summary>
    public static void SyncDirectory(string path)
    {
        if (OperatingSystem.IsWindows() || Simulated.IsRunning)
        {
            Simulated.Process?.Sync(null);
            return;
        }

        var directory = Libc.OpenDir(Path.GetFullPath(path));
        if (directory == 0)
        {
            // A directory that may be written but not listed cannot be synced.
            var refusal = Marshal.GetLastPInvokeError();
            Check("opendir", path, refusal == EACCES ? 0 : refusal);
            return;
        }

        var error = ErrorOf(Libc.DirFd(directory), Fsync);
        _ = Libc.CloseDir(directory);
        // EINVAL: the file system has no fsync for directories.
        Check("fsync", path, error == EINVAL ? 0 : error);
    }

    /// <summary>Creates or replaces a file, with mode 0600 and the owner of its directory. After a crash it has its old content or the new one.</summary>
    public static void Replace(string path, ReadOnlySpan<byte> content)
    {
        var target = Path.GetFullPath(path);
        var temporary = $"{target}.{Guid.NewGuid():N}.tmp";
        try
        {
            try
            {
                using (var file = OpenPrivate(temporary, FileMode.CreateNew, FileAccess.Write, FileShare.None))
                {
                    Owners.Inherit(file.SafeFileHandle, Path.GetDirectoryName(target)!);
                    Write(file.SafeFileHandle, path, 0, content);
                    Sync(file.SafeFileHandle, path);
                }

                File.Move(temporary, target, overwrite: true);
            }
            catch when (File.Exists(temporary))
            {
                File.Delete(temporary);
                throw;
            }
        }
        catch (UnauthorizedAccessException e)
        {
            throw new IOException(e.Message, e);
        }

        SyncDirectory(Path.GetDirectoryName(target)!);
    }

    /// <summary>Writes at an offset. .NET reports EFBIG, EPERM, EACCES and EBADF as other exceptions than I/O errors.</summary>
    public static void Write(SafeFileHandle file, string path, long offset, ReadOnlySpan<byte> bytes)
    {
        try
        {
            Simulated.Process?.Writing(file, path, offset, bytes.Length);
            RandomAccess.Write(file, bytes, offset);
        }
        catch (ArgumentOutOfRangeException e)
        {
            throw new IOException($"write of {path} failed: File too large", e);
        }
        catch (UnauthorizedAccessException e)
        {
            throw new IOException(e.Message, e);
        }
    }

    /// <summary>Locks a file that was opened with <see cref="FileShare.None"/>, until it is closed.</summary>
    public static void Lock(SafeFileHandle file, string path)
    {
        if (!OperatingSystem.IsWindows())
        {
            Check("flock", path, ErrorOf(file, descriptor => Libc.Flock(descriptor, ExclusiveWithoutWaiting)));
        }
    }

    /// <summary>Excludes other processes until the result is disposed of. It waits a few seconds for them, and leaves no file behind.</summary>
    public static FileStream WaitForLock(string path)
    {
        const int Attempts = 500;
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return new(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None, 0, FileOptions.DeleteOnClose);
            }
            catch (IOException e) when (attempt < Attempts && e is not DirectoryNotFoundException)
            {
                Thread.Sleep(10);
            }
        }
    }

    /// <summary>The space that is left for a directory; <see cref="long.MaxValue"/> if its file system does not say.</summary>
    public static long FreeBytes(string path)
    {
        try
        {
            return Simulated.Process?.FreeBytes
                ?? (
                    new DriveInfo(Path.GetFullPath(path)) is { TotalSize: > 0 } drive
                        ? drive.AvailableFreeSpace
                        : long.MaxValue
                );
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return long.MaxValue;
        }
    }

    /// <summary>Opens a file unbuffered; a new one gets mode 0600. Throws what <see cref="FileStream"/> throws.</summary>
    public static FileStream OpenPrivate(string path, FileMode mode, FileAccess access, FileShare share)
    {
        var options = new FileStreamOptions
        {
            Mode = mode,
            Access = access,
            Share = share,
            BufferSize = 0,
        };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        var file = new FileStream(path, options);
        Simulated.Process?.Own(file);
        return file;
    }

    private static int Fsync(int descriptor)
    {
        // On macOS, fsync leaves the data in the drive's cache. Not every file system there has F_FULLFSYNC.
        if (OperatingSystem.IsMacOS())
        {
            var result = Libc.Fcntl(descriptor, MacFullFsync);
            if (result != -1 || Marshal.GetLastPInvokeError() is not (MacNotSupported or ENOTTY or EINVAL))
            {
                return result;
            }
        }

        return Libc.Fsync(descriptor);
    }

    private static int ErrorOf(SafeFileHandle file, Func<int, int> call)
    {
        var isHeld = false;
        file.DangerousAddRef(ref isHeld);
        try
        {
            return ErrorOf((int)file.DangerousGetHandle(), call);
        }
        finally
        {
            file.DangerousRelease();
        }
    }

    // Only EINTR is retried: after EIO the kernel may have dropped the dirty pages, and a second fsync would succeed.
    private static int ErrorOf(int descriptor, Func<int, int> call)
    {
        int error;
        do
        {
            error = call(descriptor) == -1 ? Marshal.GetLastPInvokeError() : 0;
        } while (error == EINTR);

        return error;
    }

    private static void Check(string call, string path, int error)
    {
        if (error != 0)
        {
            throw new IOException($"{call} of {path} failed: {Marshal.GetPInvokeErrorMessage(error)}", error);
        }
    }

    // Symbols are looked up in the global scope, as for a C program: [DllImport("libc")] would bypass LD_PRELOAD.
    private static class Libc
    {
        public static readonly OnDescriptor Fsync = Find<OnDescriptor>("fsync");
        public static readonly WithCommand Flock = Find<WithCommand>("flock");
        public static readonly WithCommand Fcntl = Find<WithCommand>("fcntl");
        public static readonly OnPath OpenDir = Find<OnPath>("opendir");
        public static readonly OnDirectory DirFd = Find<OnDirectory>("dirfd");
        public static readonly OnDirectory CloseDir = Find<OnDirectory>("closedir");

        // Keeps the runtime from running the initialisers early, on Windows.
        static Libc() { }

        [UnmanagedFunctionPointer(CallingConvention.Cdecl, SetLastError = true)]
        public delegate int OnDescriptor(int descriptor);

        [UnmanagedFunctionPointer(CallingConvention.Cdecl, SetLastError = true)]
        public delegate int WithCommand(int descriptor, int command);

        [UnmanagedFunctionPointer(CallingConvention.Cdecl, SetLastError = true)]
        public delegate nint OnPath([MarshalAs(UnmanagedType.LPUTF8Str)] string path);

        [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
        public delegate int OnDirectory(nint directory);

        private static T Find<T>(string name)
            where T : Delegate =>
            Marshal.GetDelegateForFunctionPointer<T>(
                NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), name)
            );
    }
}
