using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Mommie.Runtime.Modules.Logs;

/// <summary>A node's directory belongs to its service's user, and operators work in it as root. That user must be able to read what they write.</summary>
internal static class Owners
{
    // From statx(2). The struct has the same layout on every architecture.
    private const int CurrentDirectory = -100;
    private const uint UserAndGroup = 0x8 | 0x10;
    private const int StatxWords = 64;
    private const int UserWord = 5;
    private const int GroupWord = 6;

    /// <summary>For root on Linux, gives a new file the owner of its directory. Where that is not possible, it stays root's.</summary>
    public static void Inherit(SafeFileHandle file, string directory)
    {
        if (!OperatingSystem.IsLinux() || !Environment.IsPrivilegedProcess)
        {
            return;
        }

        try
        {
            var status = new uint[StatxWords];
            if (
                Statx(CurrentDirectory, Encoding.UTF8.GetBytes(directory + '\0'), 0, UserAndGroup, status) == 0
                && status[UserWord] != 0
            )
            {
                _ = Fchown(file, status[UserWord], status[GroupWord]);
            }
        }
        catch (EntryPointNotFoundException)
        {
            // musl has statx only from 1.2.5 on.
        }
    }

    [DllImport("libc", EntryPoint = "statx")]
    private static extern int Statx(int start, byte[] path, int flags, uint mask, [Out] uint[] status);

    [DllImport("libc", EntryPoint = "fchown")]
    private static extern int Fchown(SafeFileHandle file, uint user, uint group);
}
