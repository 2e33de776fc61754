using System.Diagnostics;
using Xunit;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>The counts and findings of a campaign, which it reports as it goes.</summary>
internal sealed class Tally
{
    // The test runner holds back Console.Error until a test ends.
    private static readonly TextWriter Progress = TextWriter.Synchronized(
        new StreamWriter(Console.OpenStandardError()) { AutoFlush = true }
    );

    private readonly SortedDictionary<string, int> counts = new(StringComparer.Ordinal);
    private readonly List<string> findings = [];

    /// <summary>Whether there has been a disagreement.</summary>
    internal bool HasFindings => findings.Count > 0;

    /// <summary>How often something was counted.</summary>
    internal int this[string name] => counts.GetValueOrDefault(name);

    /// <summary>Prints a line at once.</summary>
    internal static void Say(string line) => Progress.WriteLine(line);

    /// <summary>Counts one occurrence.</summary>
    internal void Count(string name) => Add(name, 1);

    /// <summary>Counts several occurrences.</summary>
    internal void Add(string name, int times) => counts[name] = this[name] + times;

    /// <summary>Counts the milliseconds until the result is disposed.</summary>
    internal IDisposable Time(string activity) => new Timing(this, $"ms {activity}");

    /// <summary>Notes a disagreement, and prints its first line.</summary>
    internal void Find(string finding)
    {
        findings.Add(finding);
        Say(finding.Split('\n')[0]);
    }

    /// <summary>Prints the counts, and fails if there was a disagreement.</summary>
    internal void Conclude()
    {
        foreach (var (name, count) in counts)
            Say($"{count, 8}  {name}");
        Assert.True(findings.Count == 0, $"{findings.Count} disagreements, such as {findings.FirstOrDefault()}");
    }

    private sealed class Timing(Tally tally, string name) : IDisposable
    {
        private readonly long start = Stopwatch.GetTimestamp();

        public void Dispose() =>
            tally.counts[name] = tally[name] + (int)Stopwatch.GetElapsedTime(start).TotalMilliseconds;
    }
}
