using System.Runtime.CompilerServices;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication;

/// <summary>
/// Runs code in the background before it is needed, so that calls do not wait for the JIT compiler during a failover or a handover.
/// Nobody waits for a warm-up, and one that fails costs only that delay.
/// </summary>
internal static class WarmUp
{
    private static readonly ConditionalWeakTable<object, object?> Started = [];

    /// <summary>Starts the work, unless this owner has had its warm-up. A simulation runs it too, since a service may notice it.</summary>
    public static void Once(object owner, Func<Task> work)
    {
        if (Started.TryAdd(owner, null))
        {
            _ = Tasks.Run(work);
        }
    }

    /// <summary>The same for work that only computes. It gets a thread of its own, and a simulation skips it.</summary>
    public static void OnceInMemory(object owner, Action work)
    {
        if (!Simulated.IsRunning)
        {
            Once(owner, () =>
                Task.Factory.StartNew(work, default, TaskCreationOptions.LongRunning, TaskScheduler.Default)
            );
        }
    }
}
