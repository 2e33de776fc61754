using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Mommie.Simulation.Costing;

/// <summary>The CPU time of the current thread, which other work on the machine does not inflate.</summary>
internal static class ThreadClock
{
    // CLOCK_THREAD_CPUTIME_ID. Windows counts thread time in ticks of 16 ms, which is too coarse: it gets wall time.
    private static readonly int? ClockId =
        !Environment.Is64BitProcess ? null
        : OperatingSystem.IsLinux() ? 3
        : OperatingSystem.IsMacOS() ? 16
        : null;

    /// <summary>The microseconds that some work takes on this thread.</summary>
    internal static double Time(Action work)
    {
        var start = Microseconds();
        work();
        return Microseconds() - start;
    }

    /// <summary>The clock's reading.</summary>
    internal static double Microseconds() =>
        ClockId is { } id && GetTime(id, out var time) == 0
            ? (time.Seconds * 1e6) + (time.Nanoseconds / 1e3)
            : Stopwatch.GetTimestamp() * 1e6 / Stopwatch.Frequency;

    [DllImport("libc", EntryPoint = "clock_gettime")]
    private static extern int GetTime(int clock, out TimeSpec time);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct TimeSpec(long Seconds, long Nanoseconds);
}
