using Mommie.Runtime.Hosting.Connections;

namespace Mommie.Simulation;

/// <summary>
/// What joins two nodes: a link while it is whole, and another one some time after it broke. What is sent arrives in its order
/// and with delays; what is on its way when the link breaks is lost.
/// </summary>
internal sealed class Line
{
    private readonly Scheduler scheduler;
    private readonly Weather weather;
    private readonly Dice dice;
    private readonly (Seat First, Seat Second) ends;
    private readonly TimeSpan latency;
    private readonly Stack<FrameBuffer> empty = new();
    private (SimulatedLink First, SimulatedLink Second)? link;
    private TimeSpan blockedUntil;
    private (TimeSpan First, TimeSpan Second) heldUntil;
    private int told;
    private bool isCalm;
    private bool isIdle;

    internal Line(Scheduler scheduler, Weather weather, Dice dice, Seat first, Seat second)
    {
        this.scheduler = scheduler;
        this.weather = weather;
        this.dice = dice;
        ends = (first, second);
        latency = dice.Between(weather.Latency / 3, weather.Latency * 3);
        scheduler.After(latency, Connect);
        first.Restarted += Resume;
        second.Restarted += Resume;
    }

    /// <summary>Whether it leads from some nodes to others.</summary>
    internal bool Crosses(IReadOnlySet<Seat> some) => some.Contains(ends.First) != some.Contains(ends.Second);

    /// <summary>Nothing arrives before a time has passed, though the link stays.</summary>
    internal void Block(TimeSpan time) => blockedUntil = Later(blockedUntil, scheduler.Now + time);

    /// <summary>
    /// What one end says to the other does not arrive before a time has passed, also what is on its way already; or it does again.
    /// </summary>
    internal void Hold(TimeSpan time, Func<Seat, Seat, bool> isHeld) =>
        heldUntil = (
            isHeld(ends.First, ends.Second) ? scheduler.Now + time : default,
            isHeld(ends.Second, ends.First) ? scheduler.Now + time : default
        );

    /// <summary>Everything arrives soon from now on, and nothing that holds it up lasts.</summary>
    internal void Calm()
    {
        isCalm = true;
        blockedUntil = scheduler.Now;
        heldUntil = default;
        foreach (var end in link is var (first, second) ? [first, second] : Array.Empty<SimulatedLink>())
        {
            foreach (var _ in end.Underway)
            {
                scheduler.After(Weather.Usual, () => Bring(end));
            }
        }
    }

    /// <summary>The link breaks, and there is none for a time.</summary>
    internal void Break(TimeSpan time)
    {
        Block(time);
        link?.First.Close("the connection broke");
    }

    /// <summary>Brings what one end has sent to the other.</summary>
    internal void Send(SimulatedLink from, FrameBuffer piece)
    {
        var delay = isCalm ? Weather.Usual : latency * (0.5 + dice.Share());
        if (!isCalm && dice.Chance(weather.Delays))
        {
            delay += dice.Between(weather.Latency, weather.LongestDelay);
        }

        from.Underway.Enqueue(piece);
        from.LastArrival = Later(Later(scheduler.Now + delay, blockedUntil), from.LastArrival);
        scheduler.At(from.LastArrival, () => Bring(from));
    }

    // What was sent first arrives, unless it is held.
    private void Bring(SimulatedLink from)
    {
        var held = from.Seat == ends.First ? heldUntil.First : heldUntil.Second;
        if (held > scheduler.Now)
        {
            scheduler.At(held, () => Bring(from));
        }
        else if (from.Underway.TryDequeue(out var piece))
        {
            if (from.Closed is null)
            {
                from.Other!.Arrive(piece.Written);
            }

            piece.Clear();
            empty.Push(piece);
        }
    }

    /// <summary>An empty buffer.</summary>
    internal FrameBuffer Empty() => empty.TryPop(out var buffer) ? buffer : new();

    /// <summary>An end was closed: its node is told, and the other end closes when it hears of it.</summary>
    internal void Closed(SimulatedLink end)
    {
        scheduler.At(scheduler.Now, () => Tell(end));
        scheduler.At(Later(scheduler.Now + latency, blockedUntil), () =>
            end.Other!.Close("the other end has closed the connection")
        );
    }

    private void Resume()
    {
        if (isIdle)
        {
            isIdle = false;
            scheduler.After(isCalm ? Weather.Usual : latency, Connect);
        }
    }

    private void Connect()
    {
        if (ends.First.Loop.IsStopped || ends.Second.Loop.IsStopped)
        {
            isIdle = true;
            return;
        }

        if (blockedUntil > scheduler.Now)
        {
            scheduler.At(blockedUntil + latency, Connect);
            return;
        }

        var first = ends.First.LinkWith(ends.Second, this);
        var second = ends.Second.LinkWith(ends.First, this);
        (first.Other, second.Other) = (second, first);
        link = (first, second);
        told = 0;
        ends.First.Node.Connected(first);
        ends.Second.Node.Connected(second);
    }

    // When both nodes know that the link is gone, they connect again.
    private void Tell(SimulatedLink end)
    {
        var seat = end == link!.Value.First ? ends.First : ends.Second;
        if (!end.IsOrphan)
        {
            seat.Node.Disconnected(end);
        }

        if (++told == 2)
        {
            link = null;
            scheduler.After(isCalm ? Weather.Usual : dice.Between(weather.Latency, weather.LongestDelay), Connect);
        }
    }

    private static TimeSpan Later(TimeSpan one, TimeSpan other) => one > other ? one : other;
}
