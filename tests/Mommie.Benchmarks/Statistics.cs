namespace Mommie.Benchmarks;

/// <summary>What measurements are made into.</summary>
internal static class Statistics
{
    /// <summary>The middle one; of an even number, the upper of both.</summary>
    public static double Median(IEnumerable<double> values) => values.Order().ElementAt(values.Count() / 2);

    /// <summary>The standard error of the mean of independent samples.</summary>
    public static double StandardError(IReadOnlyList<double> samples)
    {
        var mean = samples.Average();
        return Math.Sqrt(samples.Sum(x => (x - mean) * (x - mean)) / (samples.Count - 1) / samples.Count);
    }
}
