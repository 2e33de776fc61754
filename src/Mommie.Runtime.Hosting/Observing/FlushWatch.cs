using Microsoft.Extensions.Logging;

namespace Mommie.Runtime.Hosting.Observing;

/// <summary>Times the flushes of a write-ahead log, and logs those that take too long: event ids 84 and 85.</summary>
internal sealed partial class FlushWatch(ILogger logger, Principal node)
{
    /// <summary>A node is not ready while a flush has taken this long.</summary>
    public static readonly TimeSpan StallTime = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan SlowTime = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan WarningPeriod = TimeSpan.FromSeconds(10);

    private Task? flush;
    private TimeSpan began;
    private TimeSpan? warned;
    private bool isSlow;

    /// <summary>The time that all finished flushes took.</summary>
    public TimeSpan Total { get; private set; }

    /// <summary>How long the flush under way has taken; zero if there is none.</summary>
    public TimeSpan AgeAt(TimeSpan now) => flush is { IsCompleted: false } ? now - began : TimeSpan.Zero;

    /// <summary>Notes the flush that is under way; null if there is none.</summary>
    public void Observe(Task? current, TimeSpan now)
    {
        if (current == flush)
        {
            return;
        }

        if (flush is not null)
        {
            Total += now - began;
        }

        if (isSlow)
        {
            Flushed(logger, node, (long)(now - began).TotalMilliseconds);
        }

        (flush, began, isSlow) = (current, now, false);
    }

    public void Beat(TimeSpan now)
    {
        if (AgeAt(now) is var age && age >= SlowTime && !(now - warned < WarningPeriod))
        {
            (warned, isSlow) = (now, true);
            Slow(logger, node, (long)age.TotalSeconds);
        }
    }

    [LoggerMessage(
        84,
        LogLevel.Warning,
        "{Node} has waited {Seconds} s for its disk to flush the write-ahead log, and sends nothing meanwhile"
    )]
    private static partial void Slow(ILogger logger, Principal node, long seconds);

    [LoggerMessage(85, LogLevel.Information, "{Node} has flushed its write-ahead log after {Milliseconds} ms")]
    private static partial void Flushed(ILogger logger, Principal node, long milliseconds);
}
