using System.Net;
using System.Net.Sockets;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Runtime.Hosting.Loops;

/// <summary>
/// One thread that everything of its nodes runs on: what is awaited on it goes on on it, so nothing there needs a lock.
/// It works in turns: what has arrived, timers that are due, then each node that has something to do. Where the system lets it,
/// it waits for its sockets itself.
/// </summary>
internal sealed class EventLoop : SynchronizationContext, ILoop, IDisposable
{
    private static readonly TimeSpan LongestDelay = TimeSpan.FromMilliseconds(500);

    private static readonly TimeSpan LongestSleep = TimeSpan.FromHours(1);

    private static readonly TimeSpan LongestAlarm = TimeSpan.FromDays(30);

    // Whoever waits for a time waits in whole milliseconds, counted downwards.
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(1);

    private readonly object posting = new();
    private readonly TimeProvider time;
    private readonly long started;
    private readonly ITimer? alarm;
    private readonly ISimulatedProcess? simulated = Simulated.Process;
    private readonly Poller? poller = Simulated.IsRunning ? null : Poller.Create();
    private readonly PriorityQueue<Action, TimeSpan> timers = new();
    private readonly Thread? thread;
    private readonly TaskCompletionSource ended = new(Tasks.Asynchronous);
    private Queue<(SendOrPostCallback Callback, object? State)> arriving = [];
    private Queue<(SendOrPostCallback Callback, object? State)> arrived = [];
    private List<ILoopMember> ready = [];
    private List<ILoopMember> turning = [];
    private TimeSpan alarmAt = TimeSpan.MaxValue;
    private TimeSpan asleepUntil;
    private TimeSpan heldUp;
    private bool waiting;
    private bool stopping;
    private bool stopped;

    public EventLoop(TimeProvider time, string name)
    {
        this.time = time;
        started = time.GetTimestamp();
        alarm =
            poller is not null && time == TimeProvider.System
                ? null
                : time.CreateTimer(static loop => ((EventLoop)loop!).Wake(), this, Timeout.InfiniteTimeSpan, default);
        thread = simulated is null ? new Thread(Work) { IsBackground = true, Name = name } : null;
        thread?.Start();
        simulated?.Queue(Step);
    }

    /// <inheritdoc/>
    public TimeSpan Now { get; private set; }

    /// <summary>Ends when the thread has ended; fails with what something on the loop threw.</summary>
    public Task Ended => ended.Task;

    /// <summary>Takes what something on the loop threw, which ends the loop.</summary>
    public Action<Exception>? Faulted { get; set; }

    /// <inheritdoc/>
    public override void Post(SendOrPostCallback d, object? state)
    {
        lock (posting)
        {
            if (!stopped)
            {
                arriving.Enqueue((d, state));
                Signal();
                return;
            }
        }

        // What still waits for something when the loop is gone must come to its end all the same.
        Queue(d, state);
    }

    /// <inheritdoc/>
    public override void Send(SendOrPostCallback d, object? state) =>
        throw new NotSupportedException("An event loop does not support blocking calls.");

    /// <inheritdoc/>
    public override SynchronizationContext CreateCopy() => this;

    /// <summary>Runs something on the loop.</summary>
    public Task<T> InvokeAsync<T>(Func<T> work) => RunAsync(() => Task.FromResult(work()));

    /// <summary>Runs something on the loop, with everything that it awaits.</summary>
    public Task<T> RunAsync<T>(Func<Task<T>> work)
    {
        var result = new TaskCompletionSource<T>(Tasks.Asynchronous);
        Post(
            async _ =>
            {
                try
                {
                    result.SetResult(await work());
                }
                catch (OperationCanceledException e)
                {
                    result.SetCanceled(e.CancellationToken);
                }
                catch (Exception e)
                {
                    result.SetException(e);
                }
            },
            null
        );
        return result.Task;
    }

    /// <inheritdoc/>
    public void Ready(ILoopMember member)
    {
        if (!member.IsReady)
        {
            member.IsReady = true;
            ready.Add(member);
        }
    }

    /// <inheritdoc/>
    public void At(TimeSpan due, Action action) => timers.Enqueue(action, due);

    /// <summary>Waits on the loop; called on it.</summary>
    public Task DelayAsync(TimeSpan delay)
    {
        var over = new TaskCompletionSource();
        At(Now + delay, over.SetResult);
        return over.Task;
    }

    /// <summary>What goes over a socket with which nothing asynchronous was done; called on the loop.</summary>
    public Stream StreamOf(Socket socket) =>
        poller is null ? new NetworkStream(socket, ownsSocket: true) : new PolledStream(this, poller, socket);

    /// <summary>Connects a socket; called on the loop.</summary>
    /// <exception cref="SocketException">Nobody listens there.</exception>
    public async Task<Stream> ConnectAsync(Socket socket, EndPoint address, CancellationToken cancellation)
    {
        if (poller is not null)
        {
            return await PolledStream.ConnectAsync(this, poller, socket, address, cancellation);
        }

        await socket.ConnectAsync(address, cancellation);
        return new NetworkStream(socket, ownsSocket: true);
    }

    /// <summary>Lets the thread end after this turn.</summary>
    public void Stop()
    {
        lock (posting)
        {
            stopping = true;
            Signal();
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Stop();
        if (Thread.CurrentThread != thread)
        {
            thread?.Join();
        }
    }

    private void Queue(SendOrPostCallback callback, object? state) =>
        (simulated is null ? (Action<Action>)Tasks.Queue : simulated.Queue)(() => callback(state));

    private void Wake()
    {
        lock (posting)
        {
            alarmAt = TimeSpan.MaxValue;
            Signal();
        }
    }

    private void Signal()
    {
        if (waiting)
        {
            waiting = false;
            if (simulated is not null)
            {
                simulated.Queue(Step);
            }
            else if (poller is null)
            {
                Monitor.Pulse(posting);
            }
            else
            {
                poller.Wake();
            }
        }
    }

    private void Work()
    {
        SetSynchronizationContext(this);
        while (RunOnce()) { }
    }

    // A simulated loop has no thread. Its process gives it one turn at a time, and Signal ends its sleep.
    private void Step()
    {
        var outer = Current;
        SetSynchronizationContext(this);
        if (RunOnce())
        {
            simulated!.Queue(Step);
        }

        SetSynchronizationContext(outer);
    }

    // False once the loop has ended, or a simulated one has fallen asleep.
    private bool RunOnce()
    {
        Exception? fault = null;
        try
        {
            if (Next())
            {
                Turn();
                return true;
            }
        }
        catch (Exception e)
        {
            fault = e;
            Faulted?.Invoke(e);
        }

        if (fault is not null || stopping)
        {
            End(fault);
        }

        return false;
    }

    private void End(Exception? fault)
    {
        List<(SendOrPostCallback Callback, object? State)> left;
        lock (posting)
        {
            stopped = true;

            // A fault leaves part of its turn undone. That may include the stop for which the node's owner waits.
            left = [.. arrived, .. arriving];
        }

        alarm?.Dispose();
        poller?.Dispose();
        left.ForEach(item => Post(item.Callback, item.State));
        if (fault is null)
        {
            ended.SetResult();
        }
        else
        {
            ended.SetException(fault);
        }
    }

    // Waits until there is something to do, and takes it.
    private bool Next()
    {
        for (var hasPolled = false; ; hasPolled = true)
        {
            Look();
            poller?.Tell();
            var next =
                ready.Count > 0 ? TimeSpan.Zero
                : timers.TryPeek(out _, out var due) ? due
                : TimeSpan.MaxValue;
            lock (posting)
            {
                if (stopping)
                {
                    return false;
                }

                waiting = arriving.Count == 0 && next > Now;
                asleepUntil = waiting ? next : default;
            }

            if (!waiting)
            {
                // Sockets have their turn also while there is always something else to do.
                if (!hasPolled)
                {
                    poller?.Wait(0);
                    poller?.Tell();
                }

                lock (posting)
                {
                    (arriving, arrived) = (arrived, arriving);
                    return true;
                }
            }

            Sleep(next);
            if (simulated is not null)
            {
                return false;
            }
        }
    }

    private void Sleep(TimeSpan until)
    {
        if (alarm is not null && until < alarmAt)
        {
            alarmAt = until;

            // A system timer refuses more than 49 days. If it rings early, the loop only sets it again.
            alarm.Change(until - Now < LongestAlarm ? until - Now + Tick : LongestAlarm, Timeout.InfiniteTimeSpan);
        }

        if (poller is not null)
        {
            var delay = until < Now + LongestSleep ? until - Now + Tick : LongestSleep;
            poller.Wait(alarm is null ? (int)delay.TotalMilliseconds : -1);
            return;
        }

        lock (posting)
        {
            while (waiting && simulated is null)
            {
                Monitor.Wait(posting);
            }
        }
    }

    // Whoever was held up, because its process was stopped or its machine had no time for it, has heard nobody meanwhile: its
    // delays do not run on. A clock that a test moves is believed.
    private void Look()
    {
        var now = time.GetElapsedTime(started) - heldUp;
        var expected = asleepUntil > now ? now : Max(Now, asleepUntil);
        asleepUntil = default;
        if (time == Clock.Provider && now - expected > LongestDelay)
        {
            heldUp += now - expected - LongestDelay;
            now = expected + LongestDelay;
        }

        Now = now;

        static TimeSpan Max(TimeSpan x, TimeSpan y) => x > y ? x : y;
    }

    private void Turn()
    {
        while (arrived.TryDequeue(out var posted))
        {
            posted.Callback(posted.State);
        }

        while (timers.TryPeek(out var action, out var due) && due <= Now)
        {
            timers.Dequeue();
            action();
        }

        (ready, turning) = (turning, ready);
        foreach (var member in turning)
        {
            member.IsReady = false;
            member.Turn();
        }

        turning.Clear();
    }
}
