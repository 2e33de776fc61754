using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>
/// A node of a run with its loop. A liar has several that know nothing of each other: each talks with some of the others, and so
/// tells them different things.
/// </summary>
internal sealed class Seat
{
    private readonly Plan plan;
    private readonly Identity identity;
    private readonly Func<NodeLoop> newLoop;
    private readonly Func<NodeLoop, NodeSetup> newSetup;
    private readonly bool hasBackpressure;
    private HostLimits limits;
    private Guid incarnation;

    /// <summary>Makes a node. Each start of it has a loop and a setup of its own.</summary>
    internal Seat(
        Plan plan,
        Func<NodeLoop, NodeSetup> newSetup,
        Func<NodeLoop> newLoop,
        int face,
        Guid incarnation,
        bool hasBackpressure
    )
    {
        this.hasBackpressure = hasBackpressure;
        (this.plan, this.newSetup, this.newLoop, this.incarnation) = (plan, newSetup, newLoop, incarnation);
        Face = face;
        Make();
        identity = new(plan, Me);
    }

    /// <summary>The node notifies its application.</summary>
    internal event Action<NodeCall>? Output;

    /// <summary>The node had to stop.</summary>
    internal event Action<Exception>? Failed;

    /// <summary>The node has started again.</summary>
    internal event Action? Restarted;

    /// <summary>The node, as it was started last.</summary>
    internal Node Node { get; private set; }

    /// <summary>What gives it its turns.</summary>
    internal NodeLoop Loop { get; private set; }

    /// <summary>Whether it has stopped for good.</summary>
    internal bool IsGone { get; private set; }

    /// <summary>The number among the nodes of a liar; 0 for honest ones.</summary>
    internal int Face { get; }

    /// <summary>Who it is.</summary>
    internal Principal Me => Node.Me;

    /// <summary>Whether the deployment lets it talk with another.</summary>
    internal bool Knows(Principal other) => identity.Knows(other);

    /// <summary>Whether it talks with another over an authenticated channel alone.</summary>
    internal bool NeedsChannel(Principal other) => identity.NeedsChannel(other);

    /// <summary>
    /// Whether it takes what comes from another for the other's: over a channel, or because a line says Plain and nothing says who
    /// speaks.
    /// </summary>
    internal bool Believes(Principal other) =>
        identity.Authenticates(other)
        || (
            !identity.NeedsChannel(other)
            && plan.Authentication.Any(l =>
                l.From.Contains(other.Name)
                && l.To.Contains(Me.Name)
                && l.Mechanisms.Any(m => m.Keys == PlanKeys.Channel)
            )
        );

    /// <summary>Another, as it appears at the end of a connection.</summary>
    internal Peer PeerOf(Principal other) => new(other, default, identity.NeedsChannel(other) || Believes(other));

    /// <summary>Its end of a new link.</summary>
    internal SimulatedLink LinkWith(Seat other, Line line) =>
        new(this, PeerOf(other.Me) with { Incarnation = other.incarnation }, limits, line);

    /// <summary>What a Byzantine node does to the chunks that it sends; null for an honest one.</summary>
    internal ChunkFaults? ChunkFaults { get; set; }

    /// <summary>What a Byzantine node does to its other frames; null if it leaves them alone.</summary>
    internal FrameFaults? FrameFaults { get; set; }

    /// <summary>What a faulty node does to its acknowledgements; null if it leaves them alone.</summary>
    internal ReceiptFaults? ReceiptFaults { get; set; }

    /// <summary>Whether it has neither stopped nor hung.</summary>
    internal bool IsAlive => !Loop.IsStopped && ReceiptFaults is not { Hangs: true };

    /// <summary>The calls that wait for a slot; null if the run has no backpressure.</summary>
    internal CallGate? Gate { get; private set; }

    /// <summary>What it tells everybody in its hello.</summary>
    internal Guid Incarnation => incarnation;

    /// <summary>Takes who is speaking to it.</summary>
    internal Action<Principal>? Hears { get; init; }

    /// <summary>The node stops for good, without a word.</summary>
    internal void Stop()
    {
        IsGone = true;
        Kill();
    }

    /// <summary>The node's process ends.</summary>
    internal void Kill()
    {
        if (!Loop.IsStopped)
        {
            Loop.IsStopped = true;
            Node.Stop();
            Node.Release();
        }
    }

    /// <summary>The node starts again, with nothing but its log.</summary>
    internal void Restart()
    {
        Make();
        if (Node.Setup.MayRestart(Me))
        {
            incarnation = new(SHA256.HashData(incarnation.ToByteArray()).AsSpan(0, 16));
        }

        Node.Start();
        Restarted?.Invoke();
    }

    [MemberNotNull(nameof(Node), nameof(Loop), nameof(limits))]
    private void Make()
    {
        var loop = newLoop();
        var setup = newSetup(loop);
        (Loop, limits) = (loop, setup.Limits);
        Gate = hasBackpressure ? new(loop, limits.WaitingCalls) : null;
        Node = new(setup, loop, (_, _) => new SimulatedNetwork(this))
        {
            Slots = Gate?.Slots,
            Output = output => Output?.Invoke(output),
            Stopped = cause =>
            {
                if (cause is not null)
                {
                    Failed?.Invoke(cause);
                }
            },
        };
    }
}
