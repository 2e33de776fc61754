namespace Mommie.Runtime.Hosting;

/// <summary>How a service holds hand-written bodies against their body specs.</summary>
public sealed class AssertionOptions
{
    /// <summary>The share of runs that are checked, from 0 to 1.</summary>
    public double Rate { get; set; } = 1;

    /// <summary>Decides which runs are checked.</summary>
    public ulong Seed { get; set; }

    /// <summary>
    /// Whether a difference is thrown, so that nothing the body did happens. Otherwise it is logged, and the service goes on.
    /// </summary>
    public bool Throw { get; set; } = true;

    /// <summary>Whether a body must cite all that its body spec cites; see <see cref="Assertions.WithAllCitations"/>.</summary>
    public bool AllCitations { get; set; } = true;
}
