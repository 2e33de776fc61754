using System.Diagnostics;
using System.Globalization;

namespace Mommie.Benchmarks.Loopback;

/// <summary>What was measured while a system answered requests.</summary>
/// <param name="Requests">How many were answered.</param>
/// <param name="Used">The processor time of all its processes.</param>
/// <param name="OfClients">That of the process of the clients.</param>
/// <param name="Length">How long it took.</param>
internal readonly record struct Slice(long Requests, TimeSpan Used, TimeSpan OfClients, TimeSpan Length)
{
    // An answer needs only some replicas. The others catch up afterwards, and acknowledgements follow: that counts, too.
    private static readonly TimeSpan Aftermath = TimeSpan.FromMilliseconds(250);

    /// <summary>The processor time for each request, in microseconds.</summary>
    public double Time => Used.TotalMicroseconds / Requests;

    /// <summary>Lets a system answer requests for a while.</summary>
    /// <param name="driver">Takes the orders.</param>
    /// <param name="processes">Whose time counts; the clients are the last.</param>
    /// <param name="length">How long.</param>
    /// <param name="answered">How many requests were answered since the beginning.</param>
    public static Slice Of(Process driver, List<Process> processes, TimeSpan length, ref long answered)
    {
        var (before, earlier) = (processes.ConvertAll(TimeOf), answered);
        var start = Stopwatch.GetTimestamp();
        driver.StandardInput.WriteLine(Member.Go);
        Thread.Sleep(length);
        driver.StandardInput.WriteLine(Member.Stop);
        answered = long.Parse(Member.Listen(driver), CultureInfo.InvariantCulture);
        var elapsed = Stopwatch.GetElapsedTime(start);
        Thread.Sleep(Aftermath);
        var used = processes.Zip(before, (process, time) => TimeOf(process) - time).ToList();
        return new(answered - earlier, used.Aggregate((x, y) => x + y), used[^1], elapsed);
    }

    /// <summary>Several as one. A median would leave out what is rare and dear, such as a collection of all garbage.</summary>
    public static Slice Sum(IEnumerable<Slice> slices) =>
        slices.Aggregate(
            (x, y) => new(x.Requests + y.Requests, x.Used + y.Used, x.OfClients + y.OfClients, x.Length + y.Length)
        );

    private static TimeSpan TimeOf(Process process)
    {
        process.Refresh();
        return process.TotalProcessorTime;
    }
}
