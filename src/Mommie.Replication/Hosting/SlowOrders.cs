using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Hosting;

/// <summary>Lets a caller's retries share one order, if ordering its envelope takes longer than a host may keep a request open.</summary>
/// <remarks>
/// The answer to an order that has timed out is discarded. If every retry were ordered anew, a service that needs longer than the limit
/// would order copies for ever, and answer none. So the first retry starts an order that outlives its request, and later ones wait for
/// that. Entries are keyed by the authenticated caller, so nobody can read or spoil another's answer.
/// </remarks>
/// <param name="limit">How long a request may wait.</param>
internal sealed class SlowOrders(TimeSpan limit)
{
    private const int MaxEntries = 1024;
    private const long MaxBytes = 64 << 20;

    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(2);
    private static readonly Answer Retry = new(AnswerStatus.Retry, default);

    // Also the lock.
    private readonly Dictionary<(string Caller, string Digest), Entry> entries = [];
    private volatile bool isEmpty = true;

    /// <summary>The answer, or <see cref="AnswerStatus.Retry"/> if none comes within the limit.</summary>
    /// <param name="caller">The name under which the connection was admitted.</param>
    /// <param name="envelope">The encoded envelope.</param>
    /// <param name="order">Orders it, and answers <see cref="AnswerStatus.Retry"/> after the given time.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public async Task<Answer> OrderAsync(
        string caller,
        byte[] envelope,
        Func<TimeSpan, Task<Answer>> order,
        CancellationToken cancellation
    )
    {
        if (isEmpty || Find(KeyOf(caller, envelope)) is not { } entry)
        {
            var answer = await order(limit).NoContext();
            if (answer.Status == AnswerStatus.Retry)
            {
                Add(KeyOf(caller, envelope), envelope.Length);
            }

            return answer;
        }

        var shared = entry.Start(order);
        await Signal.WaitAsync(shared, limit, cancellation);
        if (!shared.IsCompleted)
        {
            return Retry;
        }

        // An order is cancelled with the connection that started it.
        Remove(entry);
        return shared.IsCanceled ? Retry : await shared.NoContext();
    }

    private static (string, string) KeyOf(string caller, byte[] envelope) =>
        (caller, Envelope.IsWhole(envelope) ? Convert.ToBase64String(Envelope.DigestOf(envelope)) : "");

    private Entry? Find((string, string) key)
    {
        lock (entries)
        {
            foreach (var old in entries.Values.Where(entry => entry.Due < Clock.Milliseconds).ToList())
            {
                entries.Remove(old.Key);
            }

            isEmpty = entries.Count == 0;
            return entries.GetValueOrDefault(key);
        }
    }

    // Without room, retries are ordered anew.
    private void Add((string, string) key, int bytes)
    {
        lock (entries)
        {
            if (entries.Count < MaxEntries && entries.Values.Sum(entry => entry.Bytes) + bytes <= MaxBytes)
            {
                entries.TryAdd(key, new(key, bytes));
                isEmpty = false;
            }
        }
    }

    private void Remove(Entry entry)
    {
        lock (entries)
        {
            if (entries.GetValueOrDefault(entry.Key) == entry)
            {
                entries.Remove(entry.Key);
                isEmpty = entries.Count == 0;
            }
        }
    }

    private sealed class Entry((string, string) key, long bytes)
    {
        private readonly Lock gate = new();
        private Task<Answer>? started;

        public (string, string) Key => key;

        public long Bytes => bytes;

        public long Due { get; } = Clock.Milliseconds + (long)Lifetime.TotalMilliseconds;

        public Task<Answer> Start(Func<TimeSpan, Task<Answer>> order)
        {
            lock (gate)
            {
                return started ??= order(TimeSpan.FromMilliseconds(Math.Max(0, Due - Clock.Milliseconds)));
            }
        }
    }
}
