namespace Mommie.Simulation;

/// <summary>The names of the budgets that end a check within a run. Users and tests can set each.</summary>
internal static class Budgets
{
    /// <summary>The steps of the longest runs of a small cluster.</summary>
    internal const string Length = "length";

    /// <summary>The steps in which one run of a small cluster has to settle.</summary>
    internal const string Settling = "settling";

    /// <summary>The possibilities that one answer of a LINEARIZABLE may try. They are exponential in the pending calls.</summary>
    internal const string Histories = "histories";

    internal static IReadOnlyDictionary<string, long> Usual { get; } =
        new Dictionary<string, long>
        {
            [Length] = 3_200,
            [Settling] = 20_000,
            [Histories] = 20_000,
        };
}
