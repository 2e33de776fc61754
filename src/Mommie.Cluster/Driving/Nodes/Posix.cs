using System.Runtime.InteropServices;

namespace Mommie.Cluster.Driving;

/// <summary>The system calls behind <see cref="ProcessGroup"/> that .NET lacks. Their constants are the same on Linux and macOS.</summary>
internal static class Posix
{
    internal const short Readable = 1;
    internal const short Writable = 4;
    internal const int KillSignal = 9;

    /// <summary>Whether a member of the process group has not ended. A zombie has, and stays for good where nothing reaps orphans.</summary>
    internal static bool IsGroupRunning(int group) =>
        Kill(-group, 0) == 0 && (!Directory.Exists("/proc/self") || MembersOf(group).Any(path => !HasEnded(path)));

    /// <summary>Whether a thread of the group computes or waits for the disk. False where there is no /proc to say so.</summary>
    internal static bool IsGroupBusy(int group) => Directory.Exists("/proc/self") && MembersOf(group).Any(IsBusy);

    [DllImport("libc", EntryPoint = "kill")]
    internal static extern int Kill(int process, int signal);

    [DllImport("libc", EntryPoint = "poll")]
    internal static extern int Poll([In, Out] Watch[] watches, nuint count, int milliseconds);

    private static IEnumerable<string> MembersOf(int group) =>
        Directory
            .EnumerateDirectories("/proc")
            .Where(path => int.TryParse(Path.GetFileName(path), out var id) && GroupOf(id) == group);

    private static bool IsBusy(string procDirectory)
    {
        try
        {
            // The state follows the command's name, which is in parentheses.
            return Directory
                .EnumerateDirectories(Path.Combine(procDirectory, "task"))
                .Select(thread => File.ReadAllText(Path.Combine(thread, "stat")))
                .Any(stat => stat.AsSpan(stat.LastIndexOf(')') + 1) is [_, 'R' or 'D', ..]);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private static bool HasEnded(string procDirectory)
    {
        try
        {
            // The first thread is a zombie while the others still exit.
            var status = File.ReadAllText(Path.Combine(procDirectory, "status"));
            return status.Contains("\nState:\tZ", StringComparison.Ordinal)
                && status.Contains("\nThreads:\t1\n", StringComparison.Ordinal);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return true;
        }
    }

    [DllImport("libc", EntryPoint = "getpgid")]
    private static extern int GroupOf(int process);

    /// <summary>A <c>pollfd</c>. A negative descriptor is not watched.</summary>
    [StructLayout(LayoutKind.Sequential)]
    internal record struct Watch(int Descriptor, short Wanted, short Happened = 0);
}
