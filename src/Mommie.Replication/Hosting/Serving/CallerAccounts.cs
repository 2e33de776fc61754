using System.Collections.Concurrent;
using Mommie.Replication.Network;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Hosting;

/// <summary>Bounds what each credential can make a host hold, over all its connections. One that uses up its share delays only itself.</summary>
internal sealed class CallerAccounts(HostLimits limits)
{
    private const long MinBytes = 32 << 20;
    private const int LargestCalls = 4;

    private readonly ConcurrentDictionary<string, CallerAccount> accounts = new();

    public CallerAccount Of(string caller) =>
        accounts.GetOrAdd(caller, _ => new(Math.Max(MinBytes, (long)LargestCalls * limits.CallBytes)));
}

/// <summary>The connections, requests and answers of one credential at one host.</summary>
internal sealed class CallerAccount(long maxBytes)
{
    public const int MaxConnections = 4096;

    // What an open request takes beside its payload, roughly.
    private const int RequestOverhead = 1 << 10;

    private readonly Signal released = new();
    private long bytes;
    private int connections;
    private int waiting;

    /// <summary>Counts a connection until <paramref name="ended"/> is cancelled, unless there are too many.</summary>
    public bool TryConnect(CancellationToken ended)
    {
        if (Interlocked.Increment(ref connections) > MaxConnections)
        {
            Interlocked.Decrement(ref connections);
            return false;
        }

        ended.Register(() => Interlocked.Decrement(ref connections));
        return true;
    }

    /// <summary>Waits until there is room for a request.</summary>
    public Task ReserveAsync(int length, CancellationToken cancellation) =>
        TryReserve(length, maxBytes) ? Task.CompletedTask : WaitAsync(length, cancellation);

    /// <summary>Answers have room of their own, so that waiting requests cannot keep them from leaving.</summary>
    public bool TryReserveAnswer(int length) => TryReserve(length, 2 * maxBytes);

    public void Release(int length)
    {
        Interlocked.Add(ref bytes, -(length + RequestOverhead));
        if (Volatile.Read(ref waiting) > 0)
        {
            released.Pulse();
        }
    }

    private bool TryReserve(int length, long limit)
    {
        for (
            var known = Volatile.Read(ref bytes);
            known + length + RequestOverhead <= limit;
            known = Volatile.Read(ref bytes)
        )
        {
            if (Interlocked.CompareExchange(ref bytes, known + length + RequestOverhead, known) == known)
            {
                return true;
            }
        }

        return false;
    }

    private async Task WaitAsync(int length, CancellationToken cancellation)
    {
        Interlocked.Increment(ref waiting);
        try
        {
            for (var pulse = released.Next; !TryReserve(length, maxBytes); pulse = released.Next)
            {
                await pulse.WaitAsync(cancellation).NoContext();
            }
        }
        finally
        {
            Interlocked.Decrement(ref waiting);
        }
    }
}
