using System.Collections;
using System.Runtime.InteropServices;

namespace Mommie.Cluster.Driving;

/// <summary>The system calls behind <see cref="ProcessGroup"/>. Their constants are the same on Linux and macOS.</summary>
internal static class Posix
{
    internal const short Readable = 1;
    internal const short Writable = 4;
    internal const int KillSignal = 9;

    private const int Interrupted = 4;
    private const int BrokenPipeSignal = 13;
    private const short SetsGroupAndSignals = 2 | 4;

    // More than any C library needs for the opaque structures of posix_spawn.
    private const int OpaqueBytes = 1024;

    /// <summary>Starts a command as the leader of a new process group, which .NET cannot do. No shell is involved.</summary>
    /// <param name="command">The program, which is looked up in PATH, and its arguments.</param>
    /// <param name="streams">The descriptors that become its standard input, output and error.</param>
    /// <param name="process">Its id.</param>
    /// <returns>0, or the number of the error.</returns>
    internal static int Spawn(IReadOnlyList<string> command, int[] streams, out int process)
    {
        var variables = Environment.GetEnvironmentVariables().Cast<DictionaryEntry>().Select(v => $"{v.Key}={v.Value}");
        nint[] arguments = [.. command.Select(Marshal.StringToCoTaskMemUTF8), 0];
        nint[] environment = [.. variables.Select(Marshal.StringToCoTaskMemUTF8), 0];
        var actions = Marshal.AllocCoTaskMem(OpaqueBytes);
        var attributes = Marshal.AllocCoTaskMem(OpaqueBytes);
        var signals = Marshal.AllocCoTaskMem(OpaqueBytes);
        _ = InitActions(actions);
        _ = InitAttributes(attributes);
        try
        {
            foreach (var (standard, descriptor) in streams.Index())
                _ = AddDuplicate(actions, descriptor, standard);
            // .NET ignores SIGPIPE, and a child would inherit that.
            _ = EmptySignals(signals);
            _ = AddSignal(signals, BrokenPipeSignal);
            _ = SetDefaultSignals(attributes, signals);
            _ = SetFlags(attributes, SetsGroupAndSignals);
            return Spawn(out process, arguments[0], actions, attributes, arguments, environment);
        }
        finally
        {
            _ = DestroyActions(actions);
            _ = DestroyAttributes(attributes);
            foreach (var block in arguments.Concat(environment).Concat([actions, attributes, signals]))
                Marshal.FreeCoTaskMem(block);
        }
    }

    /// <summary>Waits for a child to end. Returns its wait status, or null if the system has not kept it.</summary>
    internal static int? Reap(int process)
    {
        int status;
        while (WaitFor(process, out status, 0) < 0)
            if (Marshal.GetLastPInvokeError() != Interrupted)
                return null;
        return status;
    }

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

    [DllImport("libc", EntryPoint = "waitpid", SetLastError = true)]
    private static extern int WaitFor(int process, out int status, int options);

    [DllImport("libc", EntryPoint = "posix_spawnp")]
    private static extern int Spawn(
        out int process,
        nint file,
        nint actions,
        nint attributes,
        nint[] arguments,
        nint[] environment
    );

    [DllImport("libc", EntryPoint = "posix_spawn_file_actions_init")]
    private static extern int InitActions(nint actions);

    [DllImport("libc", EntryPoint = "posix_spawn_file_actions_adddup2")]
    private static extern int AddDuplicate(nint actions, int descriptor, int target);

    [DllImport("libc", EntryPoint = "posix_spawn_file_actions_destroy")]
    private static extern int DestroyActions(nint actions);

    [DllImport("libc", EntryPoint = "posix_spawnattr_init")]
    private static extern int InitAttributes(nint attributes);

    [DllImport("libc", EntryPoint = "posix_spawnattr_setflags")]
    private static extern int SetFlags(nint attributes, short flags);

    [DllImport("libc", EntryPoint = "posix_spawnattr_setsigdefault")]
    private static extern int SetDefaultSignals(nint attributes, nint signals);

    [DllImport("libc", EntryPoint = "posix_spawnattr_destroy")]
    private static extern int DestroyAttributes(nint attributes);

    [DllImport("libc", EntryPoint = "sigemptyset")]
    private static extern int EmptySignals(nint signals);

    [DllImport("libc", EntryPoint = "sigaddset")]
    private static extern int AddSignal(nint signals, int signal);

    /// <summary>A <c>pollfd</c>. A negative descriptor is not watched.</summary>
    [StructLayout(LayoutKind.Sequential)]
    internal record struct Watch(int Descriptor, short Wanted, short Happened = 0);
}
