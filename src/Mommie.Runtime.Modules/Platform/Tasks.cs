using System.Runtime.CompilerServices;

namespace Mommie.Runtime.Modules.Platform;

/// <summary>
/// Replaces the parts of the task library that escape a <see cref="SynchronizationContext"/> to the thread pool. In a simulation
/// they stay on its one thread; otherwise they do what they replace.
/// </summary>
internal static class Tasks
{
    /// <summary>
    /// For a <see cref="TaskCompletionSource"/> whose waiters must not run inside its completer. In a simulation their contexts
    /// see to that, while the option would send <see cref="Task.WhenAny(Task[])"/> and its like to the thread pool.
    /// </summary>
    public static TaskCreationOptions Asynchronous =>
        Simulated.IsRunning ? TaskCreationOptions.None : TaskCreationOptions.RunContinuationsAsynchronously;

    /// <summary><c>ConfigureAwait(false)</c>.</summary>
    public static ConfiguredTaskAwaitable NoContext(this Task task) => task.ConfigureAwait(Simulated.IsRunning);

    /// <inheritdoc cref="NoContext(Task)"/>
    public static ConfiguredTaskAwaitable<T> NoContext<T>(this Task<T> task) =>
        task.ConfigureAwait(Simulated.IsRunning);

    /// <inheritdoc cref="NoContext(Task)"/>
    public static ConfiguredValueTaskAwaitable NoContext(this ValueTask task) =>
        task.ConfigureAwait(Simulated.IsRunning);

    /// <inheritdoc cref="NoContext(Task)"/>
    public static ConfiguredValueTaskAwaitable<T> NoContext<T>(this ValueTask<T> task) =>
        task.ConfigureAwait(Simulated.IsRunning);

    /// <inheritdoc cref="NoContext(Task)"/>
    public static ConfiguredCancelableAsyncEnumerable<T> NoContext<T>(this IAsyncEnumerable<T> items) =>
        items.ConfigureAwait(Simulated.IsRunning);

    /// <summary>The same, ignoring how the task ends.</summary>
    public static ConfiguredTaskAwaitable NoThrow(this Task task) =>
        task.ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing
                | (Simulated.IsRunning ? ConfigureAwaitOptions.ContinueOnCapturedContext : 0)
        );

    public static Task Run(Func<Task> work)
    {
        if (Simulated.Process is not { } process)
        {
            return Task.Run(work);
        }

        var started = new TaskCompletionSource<Task>();
        process.Queue(() => started.SetResult(StartAsync()));
        return started.Task.Unwrap();

        async Task StartAsync() => await work();
    }

    public static void Queue(IThreadPoolWorkItem work)
    {
        if (Simulated.Process is { } process)
        {
            process.Queue(work.Execute);
        }
        else
        {
            ThreadPool.UnsafeQueueUserWorkItem(work, preferLocal: true);
        }
    }

    public static void Queue(Action work)
    {
        if (Simulated.Process is { } process)
        {
            process.Queue(work);
        }
        else
        {
            ThreadPool.QueueUserWorkItem(static work => work(), work, preferLocal: false);
        }
    }

    /// <summary><see cref="CancellationTokenSource.CancelAsync"/>.</summary>
    public static Task CancelAsync(CancellationTokenSource source)
    {
        if (!Simulated.IsRunning)
        {
            return source.CancelAsync();
        }

        source.Cancel();
        return Task.CompletedTask;
    }

    /// <summary><see cref="Stream.ReadExactlyAsync(Memory{byte}, CancellationToken)"/>.</summary>
    public static ValueTask FillAsync(this Stream stream, Memory<byte> buffer, CancellationToken cancellation) =>
        Simulated.IsRunning
            ? FillOnContextAsync(stream, buffer, cancellation)
            : stream.ReadExactlyAsync(buffer, cancellation);

    /// <summary><see cref="SemaphoreSlim.WaitAsync(CancellationToken)"/>. A simulation notices cancellation only in its turn.</summary>
    public static Task EnterAsync(this SemaphoreSlim semaphore, CancellationToken cancellation) =>
        Simulated.IsRunning ? EnterOnContextAsync(semaphore, cancellation) : semaphore.WaitAsync(cancellation);

    private static async ValueTask FillOnContextAsync(
        Stream stream,
        Memory<byte> buffer,
        CancellationToken cancellation
    )
    {
        while (!buffer.IsEmpty)
        {
            var count = await stream.ReadAsync(buffer, cancellation);
            buffer = count > 0 ? buffer[count..] : throw new EndOfStreamException();
        }
    }

    private static async Task EnterOnContextAsync(SemaphoreSlim semaphore, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        await semaphore.WaitAsync(CancellationToken.None);
        if (cancellation.IsCancellationRequested)
        {
            semaphore.Release();
            throw new OperationCanceledException(cancellation);
        }
    }
}
