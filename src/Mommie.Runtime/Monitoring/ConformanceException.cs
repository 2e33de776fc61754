namespace Mommie.Runtime.Monitoring;

/// <summary>A monitored run does not follow its program, or could not be shown to. The message is the report.</summary>
public sealed class ConformanceException : Exception
{
    internal ConformanceException(string message, string? directory = null, Exception? cause = null)
        : base(message, cause) => Directory = directory;

    /// <summary>The directory with the run's log, its page and the program; null if there is nothing to see in them.</summary>
    public string? Directory { get; }
}
