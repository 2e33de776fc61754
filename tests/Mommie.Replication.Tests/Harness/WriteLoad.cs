using System.Diagnostics;

namespace Mommie.Replication.Tests;

/// <summary>Connections that each write small values to the store, one after another.</summary>
/// <param name="Connections">How many there are.</param>
/// <param name="Window">How long one measurement takes.</param>
internal sealed record WriteLoad(int Connections, TimeSpan Window)
{
    /// <summary>Returns the writes per second, and the longest that one has taken.</summary>
    public async Task<(double Rate, TimeSpan LongestWait)> RunAsync(HttpClient http, Task until)
    {
        var clock = Stopwatch.StartNew();
        var connections = await Task.WhenAll(Enumerable.Range(0, Connections).Select(WriteAsync));
        await until;
        return (connections.Sum(c => c.Writes) / clock.Elapsed.TotalSeconds, connections.Max(c => c.LongestWait));

        async Task<(int Writes, TimeSpan LongestWait)> WriteAsync(int connection)
        {
            var (writes, longest) = (0, TimeSpan.Zero);
            for (; !until.IsCompleted; writes++)
            {
                var start = clock.Elapsed;
                await http.WriteAsync($"small{connection}-{writes % 100}", $"{start.Ticks}");
                longest = clock.Elapsed - start > longest ? clock.Elapsed - start : longest;
            }

            return (writes, longest);
        }
    }
}
