using System.Diagnostics.Metrics;
using Microsoft.Win32.SafeHandles;

namespace Mommie.Runtime.Modules.Platform;

/// <summary>What a simulator supplies in place of the operating system and the thread pool.</summary>
internal interface ISimulatedProcess
{
    TimeProvider Time { get; }

    /// <summary>The space that is left on its disk.</summary>
    long FreeBytes { get; }

    void Fill(Span<byte> random);

    /// <summary>Runs work later, as the thread pool would.</summary>
    void Queue(Action work);

    /// <summary>Runs work after the time of a flush, in the order of the calls.</summary>
    Task RunOnDisk(Action work);

    /// <summary>Registers what the end of a real process would release.</summary>
    void Own(IDisposable resource);

    /// <summary>Is told before a write, which it may refuse with an <see cref="IOException"/>.</summary>
    void Writing(SafeFileHandle file, string path, long offset, int length);

    /// <summary>Replaces fsync; the handle is null for a directory.</summary>
    void Sync(SafeFileHandle? file);

    Task<Stream> ConnectAsync(string address, CancellationToken cancellation);

    /// <summary>Accepts connections until the result is disposed of. Each comes with its first bytes, which are still unread.</summary>
    IDisposable Listen(string address, Action<Stream, byte[]> accept);

    /// <inheritdoc cref="Simulated.Limit"/>
    long Limit(string name, long usual, long least);

    /// <inheritdoc cref="Simulated.Wait"/>
    TimeSpan Wait(TimeSpan usual);
}

/// <summary>
/// The switch behind <see cref="Clock"/>, <see cref="Entropy"/>, <see cref="Tasks"/>, disks and sockets. It is per thread, so a
/// simulation affects nothing else in its process.
/// </summary>
internal static class Simulated
{
    /// <summary>The simulated process whose code this thread is running; null outside a simulation.</summary>
    [field: ThreadStatic]
    public static ISimulatedProcess? Process { get; set; }

    public static bool IsRunning => Process is not null;

    /// <summary>A limit that a simulation may shrink, alike for all its processes, so that rare paths become common.</summary>
    public static long Limit(string name, long usual, long least) => Process?.Limit(name, usual, least) ?? usual;

    /// <summary>The same for a long wait, which most simulations shorten since nothing happens in it.</summary>
    public static TimeSpan Wait(TimeSpan usual) => Process?.Wait(usual) ?? usual;

    /// <summary>Meters are global, so a simulated process publishes none.</summary>
    public static Meter UnlessSimulated(this Meter meter)
    {
        if (IsRunning)
        {
            meter.Dispose();
        }

        return meter;
    }
}
