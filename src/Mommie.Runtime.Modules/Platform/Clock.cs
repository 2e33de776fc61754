namespace Mommie.Runtime.Modules.Platform;

/// <summary>The machine's clocks, or those of a simulated process.</summary>
internal static class Clock
{
    public static TimeProvider Provider => Simulated.Process?.Time ?? TimeProvider.System;

    /// <summary>A cheap monotonic time, with the resolution of the system's tick.</summary>
    public static long Milliseconds =>
        Simulated.Process?.Time is { } time
            ? time.GetTimestamp() / (time.TimestampFrequency / 1000)
            : Environment.TickCount64;

    /// <summary>A precise monotonic time, for <see cref="Since"/>. It is never 0.</summary>
    public static long Timestamp => Provider.GetTimestamp();

    public static TimeSpan Since(long timestamp) => Provider.GetElapsedTime(timestamp);

    public static Task DelayAsync(TimeSpan time, CancellationToken cancellation = default) =>
        Task.Delay(time, Provider, cancellation);

    /// <exception cref="TimeoutException">The task has taken longer.</exception>
    public static Task Within(this Task task, TimeSpan timeout, CancellationToken cancellation = default) =>
        task.WaitAsync(timeout, Provider, cancellation);

    /// <inheritdoc cref="Within"/>
    public static Task<T> Within<T>(this Task<T> task, TimeSpan timeout, CancellationToken cancellation = default) =>
        task.WaitAsync(timeout, Provider, cancellation);
}

/// <summary>Is cancelled after a time, or with another token.</summary>
internal sealed class Deadline : CancellationTokenSource
{
    private readonly CancellationTokenRegistration link;

    public Deadline(TimeSpan time, CancellationToken cancellation)
        : base(time, Clock.Provider) => link = cancellation.UnsafeRegister(_ => Cancel(), null);

    protected override void Dispose(bool disposing)
    {
        link.Dispose();
        base.Dispose(disposing);
    }
}
