using Mommie.Runtime.Modules.Platform;

namespace Mommie.Runtime.Modules.Logs;

/// <summary>
/// A thread that waits for the disk, one piece of work at a time. It sleeps between them: a thread of the pool spins after each,
/// which takes as much processor time as the flush.
/// </summary>
internal sealed class FlushThread : IDisposable
{
    private readonly Queue<(Action Work, TaskCompletionSource Done)> waiting = new();
    private bool isRunning;
    private bool isOver;

    /// <summary>Does something on the thread.</summary>
    public Task Run(Action work)
    {
        if (Simulated.Process is { } process)
        {
            return process.RunOnDisk(work);
        }

        var done = new TaskCompletionSource(Tasks.Asynchronous);
        lock (waiting)
        {
            waiting.Enqueue((work, done));
            Monitor.Pulse(waiting);
            if (!isRunning)
            {
                isRunning = true;
                new Thread(Serve) { IsBackground = true, Name = "mommie log" }.Start();
            }
        }

        return done.Task;
    }

    /// <summary>Lets the thread end when it has nothing left to do.</summary>
    public void Dispose()
    {
        lock (waiting)
        {
            isOver = true;
            Monitor.Pulse(waiting);
        }
    }

    private void Serve()
    {
        while (Next() is var (work, done))
        {
            try
            {
                work();
                done.SetResult();
            }
            catch (Exception e)
            {
                done.SetException(e);
            }
        }
    }

    private (Action, TaskCompletionSource)? Next()
    {
        lock (waiting)
        {
            while (waiting.Count == 0 && !isOver)
            {
                Monitor.Wait(waiting);
            }

            isRunning = waiting.Count > 0;
            return isRunning ? waiting.Dequeue() : null;
        }
    }
}
