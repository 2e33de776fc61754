using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;

namespace Mommie.Replication.Tests.Linearizability;

/// <summary>HTTP clients that record what they see.</summary>
internal sealed class Workload(Uri store) : IDisposable
{
    private const int ContendedKeys = 8;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(10);

    private readonly HttpClient http = new() { BaseAddress = store, Timeout = TimeSpan.FromSeconds(10) };
    private readonly ConcurrentQueue<Operation> history = new();
    private long values;
    private long answered;
    private long timedOut;
    private long failed;
    private long longestWait;
    private volatile string lastFailure = "none";

    public IReadOnlyCollection<Operation> History => history;

    public long Answered => Interlocked.Read(ref answered);

    /// <summary>The calls that ran out of time, as any may on a busy machine.</summary>
    public long TimedOut => Interlocked.Read(ref timedOut);

    /// <summary>The calls that got no answer for another reason, such as a refusal.</summary>
    public long Failed => Interlocked.Read(ref failed);

    /// <summary>What the clients have seen so far. After a timeout, the gateway says how many replicas it reaches.</summary>
    public string Summary => $"{Answered} answered, {TimedOut} timed out, {Failed} failed; last failure: {lastFailure}";

    /// <summary>Whether the gateway's response says that the replicas did not answer in time.</summary>
    public static bool IsTimeout(HttpStatusCode status, string body) =>
        status == HttpStatusCode.ServiceUnavailable
        && body.StartsWith("too few replicas answered", StringComparison.Ordinal);

    /// <summary>The longest that an answered call has taken since this was last asked.</summary>
    public TimeSpan TakeLongestWait() => new(Interlocked.Exchange(ref longestWait, 0));

    /// <summary>
    /// Reads and writes a few contended keys. One call in twenty writes a key of its own, whose loss no later write can hide.
    /// </summary>
    public async Task RunClientAsync(int seed, CancellationToken stop)
    {
        var random = new Random(seed);
        while (!stop.IsCancellationRequested)
        {
            var key = $"key{random.Next(ContendedKeys)}";
            var value = $"VALUE{Interlocked.Increment(ref values)}";
            await (
                random.Next(20) switch
                {
                    0 => WriteAsync(value, value),
                    < 10 => WriteAsync(key, value),
                    _ => TryReadAsync(key),
                }
            );
            await Task.Delay(Pause * random.NextDouble(), CancellationToken.None);
        }
    }

    public Task ReadEveryKeyAsync(CancellationToken cancellation) =>
        Parallel.ForEachAsync(
            history.Select(o => o.Key).Distinct().ToList(),
            new ParallelOptions { MaxDegreeOfParallelism = 64, CancellationToken = cancellation },
            async (key, token) =>
            {
                while (!await TryReadAsync(key))
                    await Task.Delay(Pause, token);
            }
        );

    public void Dispose() => http.Dispose();

    private async Task WriteAsync(string key, string value)
    {
        var start = Stopwatch.GetTimestamp();
        var isStored = await SendAsync(new(HttpMethod.Put, key) { Content = new StringContent(value) }) is not null;
        history.Enqueue(new(key, IsWrite: true, value, start, isStored ? Stopwatch.GetTimestamp() : Operation.Unknown));
    }

    private async Task<bool> TryReadAsync(string key)
    {
        var start = Stopwatch.GetTimestamp();
        if (await SendAsync(new(HttpMethod.Get, key)) is not var (status, body))
            return false;
        var value = status == HttpStatusCode.OK ? body.TrimEnd('\n') : null;
        history.Enqueue(new(key, IsWrite: false, value, start, Stopwatch.GetTimestamp()));
        return true;
    }

    // Null if the outcome is unknown.
    private async Task<(HttpStatusCode Status, string Body)?> SendAsync(HttpRequestMessage request)
    {
        bool isTimeout;
        try
        {
            var start = Stopwatch.GetTimestamp();
            using var response = await http.SendAsync(request);
            var body = await response.Content.ReadAsStringAsync();
            if (response.StatusCode is HttpStatusCode.OK or HttpStatusCode.NotFound)
            {
                Interlocked.Increment(ref answered);
                lock (history)
                    longestWait = Math.Max(longestWait, Stopwatch.GetElapsedTime(start).Ticks);
                return (response.StatusCode, body);
            }

            isTimeout = IsTimeout(response.StatusCode, body);
            lastFailure = $"{response.StatusCode}: {body.TrimEnd()}";
        }
        catch (Exception e) when (e is HttpRequestException or TaskCanceledException)
        {
            // The gateway is down or stopped.
            isTimeout = e is TaskCanceledException;
            lastFailure = e.Message;
        }
        finally
        {
            request.Dispose();
        }

        Interlocked.Increment(ref isTimeout ? ref timedOut : ref failed);
        await Task.Delay(10 * Pause);
        return null;
    }
}
