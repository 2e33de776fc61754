using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Mommie.Runtime.Hosting.Loops;

/// <summary>Keeps the last file descriptors for the .NET runtime, which aborts if it has none to start a thread with.</summary>
internal static class Descriptors
{
    private const int Reserve = 32;
    private const int ENFILE = 23;
    private const int EMFILE = 24;

    /// <summary>How many the process may have open; null if that is unknown.</summary>
    public static ulong? Limit
    {
        get
        {
            var openFiles = OperatingSystem.IsLinux() ? 7 : 8; // RLIMIT_NOFILE
            var softAndHard = new nuint[2];
            return !OperatingSystem.IsWindows() && GetLimit(openFiles, softAndHard) == 0 ? softAndHard[0] : null;
        }
    }

    /// <summary>Whether a new socket took one of them. Unix gives out the lowest free number.</summary>
    public static bool IsInReserve(Socket socket) => (ulong)socket.SafeHandle.DangerousGetHandle() + Reserve >= Limit;

    /// <summary>Whether a failure may be due to a lack of descriptors. Not every exception names that cause, so this also looks.</summary>
    public static bool MayExplain(Exception? failure)
    {
        for (; failure is not null; failure = failure.InnerException)
        {
            if (
                failure
                is IOException { HResult: EMFILE or ENFILE }
                    or SocketException { SocketErrorCode: SocketError.TooManyOpenSockets }
            )
            {
                return true;
            }
        }

        try
        {
            using var probe = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            return IsInReserve(probe);
        }
        catch (SocketException e)
        {
            return e.SocketErrorCode == SocketError.TooManyOpenSockets;
        }
    }

    [DllImport("libc", EntryPoint = "getrlimit")]
    private static extern int GetLimit(int resource, [Out] nuint[] limits);
}
