using Mommie.Runtime.Modules.Platform;

namespace Mommie.Runtime.Hosting.Connections;

/// <summary>How long to wait before something is tried again.</summary>
internal static class Backoff
{
    /// <summary>The pause doubles with each attempt up to a limit.</summary>
    /// <param name="limits">The shortest and the longest pause.</param>
    /// <param name="attempt">How many attempts have failed, from 1.</param>
    public static TimeSpan Pause(HostLimits limits, int attempt)
    {
        var pause = limits.ShortestPause * Math.Pow(2, Math.Min(attempt - 1, 30));
        return pause < limits.LongestPause ? pause : limits.LongestPause;
    }

    /// <summary>The same, made up to a half longer by chance: many that were cut off together do not return together.</summary>
    public static TimeSpan Scattered(HostLimits limits, int attempt) =>
        Pause(limits, attempt) * (1 + (Entropy.Fraction() / 2));
}
