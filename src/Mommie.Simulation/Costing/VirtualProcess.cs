using Mommie.Runtime.Hosting.Loops;

namespace Mommie.Simulation.Costing;

/// <summary>
/// The event loop of one process in virtual time. As in the real one, an iteration takes everything that has arrived,
/// so a busy process forms larger batches, and nodes that share a process share their writes.
/// </summary>
internal sealed class VirtualProcess(VirtualMachine machine) : ILoop
{
    private readonly PriorityQueue<Action, (TimeSpan Due, long Order)> timers = new();
    private readonly List<(MeteredLink To, byte[] Frames)> outgoing = [];
    private readonly List<(MeteredLink To, byte[] Frames)> incoming = [];
    private readonly HashSet<VirtualProcess> peers = [];
    private readonly HashSet<MeteredNode> touched = [];
    private List<ILoopMember> ready = [];
    private List<ILoopMember> turning = [];
    private TimeSpan alarm = TimeSpan.MaxValue;
    private long timersSet;
    private bool isAwake;

    /// <inheritdoc/>
    public TimeSpan Now { get; private set; }

    /// <summary>The nodes that it runs.</summary>
    internal Dictionary<ILoopMember, MeteredNode> Nodes { get; } = [];

    /// <inheritdoc/>
    public void Ready(ILoopMember member)
    {
        if (!member.IsReady)
        {
            member.IsReady = true;
            ready.Add(member);
            Wake();
        }
    }

    /// <inheritdoc/>
    public void At(TimeSpan due, Action action) => timers.Enqueue(action, (due, timersSet++));

    /// <summary>Sends frames when the iteration ends.</summary>
    internal void Send(MeteredLink to, byte[] frames) => outgoing.Add((to, frames));

    /// <summary>Runs one iteration.</summary>
    /// <returns>The microseconds that it costs.</returns>
    internal double Iterate()
    {
        Now = machine.Scheduler.Now;
        var reads = Receive();
        while (timers.TryPeek(out var action, out var at) && at.Due <= Now)
        {
            timers.Dequeue();
            action();
        }

        TakeTurns();
        peers.Clear();
        outgoing.ForEach(sent => peers.Add(sent.To.Owner.Process));
        var cost = machine.Prices.Message / 2 * (reads + peers.Count);
        foreach (var node in touched)
        {
            cost += node.Charge(machine.Prices, machine.Usage);
        }

        touched.Clear();
        return cost;
    }

    /// <summary>Ends an iteration: its frames arrive, and the process goes on or sleeps.</summary>
    internal void Finish()
    {
        foreach (var sent in outgoing)
        {
            sent.To.Owner.Process.incoming.Add(sent);
            sent.To.Owner.Process.Wake();
        }

        outgoing.Clear();
        isAwake = false;
        var now = machine.Scheduler.Now;
        var due = timers.TryPeek(out _, out var at) ? at.Due : TimeSpan.MaxValue;
        if (incoming.Count > 0 || ready.Count > 0 || due <= now)
        {
            Wake();
        }
        else if (due < TimeSpan.MaxValue)
        {
            // A sleeping loop waits in whole milliseconds.
            SetAlarm(now + TimeSpan.FromMilliseconds((long)(due - now).TotalMilliseconds + 1));
        }
    }

    private int Receive()
    {
        peers.Clear();
        foreach (var (link, frames) in incoming)
        {
            peers.Add(link.Other!.Owner.Process);
            touched.Add(link.Owner);
            link.Arrive(frames);
        }

        incoming.Clear();
        return peers.Count;
    }

    private void TakeTurns()
    {
        (ready, turning) = (turning, ready);
        foreach (var member in turning)
        {
            member.IsReady = false;
            member.Turn();
            if (Nodes.TryGetValue(member, out var node))
            {
                touched.Add(node);
            }
        }

        turning.Clear();
    }

    private void SetAlarm(TimeSpan at)
    {
        if (at < alarm)
        {
            alarm = at;
            machine.Scheduler.At(at, () => Ring(at));
        }
    }

    private void Ring(TimeSpan at)
    {
        if (alarm == at)
        {
            alarm = TimeSpan.MaxValue;
            Wake();
        }
    }

    private void Wake()
    {
        if (!isAwake)
        {
            isAwake = true;
            machine.Enqueue(this);
        }
    }
}
