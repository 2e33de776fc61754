using System.Net.Sockets;
using Mommie.Runtime.Hosting.Loops;

namespace Mommie.Runtime.Hosting.Connections;

/// <summary>
/// Accepts connections and lets each prove who it is within a time. Of those that have not, only so many are open at
/// once: a further one ends the oldest, so that strangers can neither fill the memory nor keep others out.
/// </summary>
internal sealed class Listener(EventLoop loop, IAcceptor socket, HostLimits limits, TimeProvider time)
{
    private static readonly TimeSpan PauseAfterError = TimeSpan.FromMilliseconds(100);

    private readonly LinkedList<CancellationTokenSource> pending = [];
    private readonly CancellationTokenSource closing = new();

    /// <summary>How many connections were ended because too many were open.</summary>
    public long Displaced { get; private set; }

    /// <summary>How many connections have not proved yet who they are.</summary>
    public int Pending => pending.Count;

    /// <summary>Accepts until it is closed.</summary>
    /// <param name="greet">Does everything with a connection, until it is over.</param>
    /// <param name="failed">Told of what went wrong with the socket.</param>
    public async Task AcceptAsync(Func<IDisposable, Greeting, Task> greet, Action<Exception> failed)
    {
        while (!closing.IsCancellationRequested)
        {
            try
            {
                var accepting = socket.AcceptAsync(closing.Token);
                if (accepting.IsCompleted)
                {
                    await Task.Yield();
                }

                var accepted = await accepting;
                _ = GreetAsync(accepted, greeting => greet(accepted, greeting));
            }
            catch (Exception e) when (Connection.IsLoss(e))
            {
                if (!closing.IsCancellationRequested)
                {
                    // No more file descriptors, or a connection that was gone at once: the others go on.
                    failed(e);
                    await loop.DelayAsync(PauseAfterError);
                }
            }
        }
    }

    /// <summary>Accepts nobody any more.</summary>
    public void Close()
    {
        closing.Cancel();
        socket.Dispose();
        foreach (var greeting in pending.ToList())
        {
            greeting.Cancel();
        }
    }

    /// <summary>Lets a connection that was accepted prove who it is.</summary>
    /// <param name="accepted">What is to be closed in the end.</param>
    /// <param name="greet">Does everything with it, until it is over.</param>
    public async Task GreetAsync(IDisposable accepted, Func<Greeting, Task> greet)
    {
        var lacksDescriptors = pending.Count > 0 && accepted is Socket own && Descriptors.IsInReserve(own);
        if (lacksDescriptors || pending.Count >= limits.UnauthenticatedConnections)
        {
            Displaced++;
            var oldest = pending.First!.Value;
            pending.RemoveFirst();
            oldest.Cancel();
        }

        using var deadline = new CancellationTokenSource(limits.HandshakeTime, time);
        var place = pending.AddLast(deadline);
        var greeting = new Greeting(deadline.Token, () => Leave(place));
        try
        {
            await greet(greeting);
        }
        finally
        {
            greeting.Over();
            accepted.Dispose();
        }
    }

    private void Leave(LinkedListNode<CancellationTokenSource> place)
    {
        if (place.List is not null)
        {
            pending.Remove(place);
        }
    }
}

/// <summary>A connection that has to prove who it is.</summary>
/// <param name="Deadline">Ends when it has taken too long, or too many others wait.</param>
/// <param name="Over">It has proved it, or is gone.</param>
internal readonly record struct Greeting(CancellationToken Deadline, Action Over);
