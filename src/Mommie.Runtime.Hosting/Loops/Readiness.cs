namespace Mommie.Runtime.Hosting.Loops;

/// <summary>
/// Whether a socket can be read, or written, as far as is known. One waits at a time, on whatever thread: the flag is cleared
/// before the socket is tried, and looked at again before anybody waits, so that no change is missed.
/// </summary>
internal sealed class Readiness(EventLoop loop)
{
    private TaskCompletionSource? waiting;
    private int isReady = 1;

    /// <summary>Whether the socket is worth trying.</summary>
    public bool IsReady => Volatile.Read(ref isReady) == 1;

    /// <summary>Whether somebody waits for it.</summary>
    public bool IsAwaited => Volatile.Read(ref waiting) is not null;

    /// <summary>The socket is going to be tried.</summary>
    public void Clear() => Interlocked.Exchange(ref isReady, 0);

    /// <summary>It is worth trying again; who waits for that goes on.</summary>
    public void Set()
    {
        Interlocked.Exchange(ref isReady, 1);
        Interlocked.Exchange(ref waiting, null)?.TrySetResult();
    }

    /// <summary>Waits until it is worth trying.</summary>
    public Task WaitAsync(CancellationToken cancellation)
    {
        var change = new TaskCompletionSource();
        Interlocked.Exchange(ref waiting, change);
        if (IsReady && Interlocked.CompareExchange(ref waiting, null, change) == change)
        {
            return Task.CompletedTask;
        }

        return cancellation.CanBeCanceled ? CancellableAsync(change, cancellation) : change.Task;
    }

    private async Task CancellableAsync(TaskCompletionSource change, CancellationToken cancellation)
    {
        await using var registration = cancellation.UnsafeRegister(
            _ => loop.Post(_ => change.TrySetCanceled(cancellation), null),
            null
        );
        await change.Task;
    }
}
