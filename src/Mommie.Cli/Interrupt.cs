using System.Runtime.InteropServices;

namespace Mommie.Cli;

/// <summary>
/// Signals as requests to stop. The first asks for what was established so far; one that comes later than
/// <see cref="OneWish"/> after it ends the process at once.
/// </summary>
internal sealed class Interrupt
{
    /// <summary>
    /// What comes within this time is the same wish: `timeout` signals a process and then its whole group, and a closed
    /// terminal says so more than once.
    /// </summary>
    internal static readonly TimeSpan OneWish = TimeSpan.FromSeconds(2);

    private readonly CancellationTokenSource source = new();
    private readonly List<PosixSignalRegistration> registrations = [];
    private long first = long.MinValue;

    /// <summary>Cancelled by the first signal.</summary>
    internal CancellationToken Token => source.Token;

    /// <summary>Takes SIGINT, SIGTERM and SIGHUP. One that was ignored when the process started (`nohup`) stays so.</summary>
    /// <param name="takesQuit">Whether to take SIGQUIT too, which does not reach children in process groups of their own.</param>
    internal void Listen(bool takesQuit)
    {
        PosixSignal[] usual = [PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP];
        foreach (var signal in takesQuit ? [.. usual, PosixSignal.SIGQUIT] : usual)
            registrations.Add(
                PosixSignalRegistration.Create(signal, context => context.Cancel = Take(Environment.TickCount64))
            );
    }

    /// <summary>Takes a signal.</summary>
    /// <param name="now">Milliseconds on a clock that only goes forward.</param>
    /// <returns>Whether the process goes on to its end.</returns>
    internal bool Take(long now)
    {
        var before = Interlocked.CompareExchange(ref first, now, long.MinValue);
        if (before != long.MinValue)
            return now - before < (long)OneWish.TotalMilliseconds;
        source.Cancel();
        return true;
    }
}
