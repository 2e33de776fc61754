namespace Mommie.Benchmarks.Loopback;

/// <summary>Runs the systems, in slices that take turns.</summary>
internal static class Comparison
{
    private static readonly TimeSpan Length = TimeSpan.FromSeconds(1);

    // Code is compiled again and again while it is used for the first times.
    private const int WarmUp = 60;

    /// <summary>Prints what each request takes.</summary>
    /// <param name="slices">How many slices each system has.</param>
    /// <param name="hasLog">Whether replicas keep a log.</param>
    public static void Print(int slices, bool hasLog)
    {
        using var generated = new Run("generated", hasLog);
        using var direct = new Run("direct", hasLog);
        string[] names = ["generated", "direct"];
        var rounds = new List<Slice[]>();
        while (rounds.Count < WarmUp + slices)
        {
            rounds.Add([generated.Slice(Length), direct.Slice(Length)]);
        }

        generated.Finish();
        direct.Finish();
        rounds.RemoveRange(0, WarmUp);
        Console.WriteLine(
            $"five processes over loopback, {(hasLog ? "with" : "without")} logs; sums of {slices} slices"
        );
        var sums = names.Select((_, i) => Slice.Sum(rounds.Select(round => round[i]))).ToList();
        foreach (var (name, sum) in names.Zip(sums))
        {
            Console.WriteLine(
                $"  {name.PadRight(names.Max(n => n.Length))}{sum.Time, 8:0} µs a request, {sum.OfClients.TotalMicroseconds / sum.Requests, 5:0} of them at clients, "
                    + $"{sum.Requests / sum.Length.TotalSeconds, 6:0} requests a second, {sums[1].Time / sum.Time:0.00} of direct"
            );
        }

        var error = Statistics.StandardError([.. rounds.Select(round => round[1].Time / round[0].Time)]);
        Console.WriteLine($"  generated: {sums[1].Time / sums[0].Time:0.000} of direct, standard error {error:0.000}");
    }
}
