using System.Runtime.CompilerServices;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Network;

/// <summary>Wakes everybody who waits for something to change.</summary>
internal sealed class Signal
{
    private TaskCompletionSource next = new(Tasks.Asynchronous);

    /// <summary>Completes at the next pulse. Take it before reading what may change.</summary>
    public Task Next => Volatile.Read(ref next).Task;

    /// <summary>Waits for a task, a timeout or cancellation, and never throws.</summary>
    public static ConfiguredTaskAwaitable WaitAsync(Task task, TimeSpan timeout, CancellationToken cancellation) =>
        task.Within(timeout, cancellation).NoThrow();

    /// <summary>Waits for a time or cancellation, and never throws.</summary>
    public static async Task PauseAsync(TimeSpan time, CancellationToken cancellation) =>
        await Clock.DelayAsync(time, cancellation).NoThrow();

    public void Pulse() => Interlocked.Exchange(ref next, new(Tasks.Asynchronous)).SetResult();

    /// <summary>Whether the condition came to hold in time.</summary>
    public async Task<bool> UntilAsync(Func<bool> condition, TimeSpan timeout, CancellationToken cancellation)
    {
        for (var (start, pulse) = (Clock.Timestamp, Next); !condition(); pulse = Next)
        {
            var left = timeout - Clock.Since(start);

            // A timer counts whole milliseconds, so waiting for less would spin.
            if (left.TotalMilliseconds < 1 || cancellation.IsCancellationRequested)
            {
                return false;
            }

            await WaitAsync(pulse, left, cancellation);
        }

        return true;
    }
}
