using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Hosting.Observing;

namespace Mommie.Runtime.Hosting.Delivery;

/// <summary>Decides when a node's calls wait for a verifier that is far behind on unretired statements.</summary>
/// <remarks>
/// Waiting bounds the node's memory, but lets one verifier stop it. So after <see cref="HostLimits.GiveUpTime"/>, a verifier that
/// is silent, or lacks what the others have, is left behind like one that is down. Any other goes on slowing the node. It may
/// block it only if that can hurt nobody else; otherwise one round of calls gets through in each such period.
/// </remarks>
internal sealed class Backpressure(NodeSetup setup, ILoop loop, List<(Link Link, Outbox Outbox)> links)
{
    private TimeSpan? blockedSince;
    private TimeSpan? lastDeferral;
    private bool isRoundDue;

    // Two nodes that wait for each other's quota would deadlock, if it takes a call to free that.
    private bool MayHurtOthers =>
        loop.Now - lastDeferral < setup.Limits.LongestPause + setup.Limits.GiveUpTime
        || links.Exists(c => c.Outbox.KeepsUp);

    /// <summary>Whether the slots of finished calls have to stay occupied. Asked only while there are some.</summary>
    public bool BlocksCalls()
    {
        var blocks = !isRoundDue && links.Exists(c => c.Outbox.IsCongested);
        (blockedSince, isRoundDue) = (blocks ? blockedSince ?? loop.Now : null, false);
        return blocks;
    }

    /// <summary>This node has deferred a statement because a quota is full.</summary>
    public void NoteDeferral() => lastDeferral = loop.Now;

    /// <summary>Looks after what time alone brings about.</summary>
    /// <returns>Whether calls may go on.</returns>
    public bool Beat()
    {
        if (blockedSince is not { } since)
        {
            return false;
        }

        var congested = links.Select(c => c.Outbox).Where(outbox => outbox.IsCongested).ToList();
        congested.ForEach(outbox => outbox.Sweep(loop.Now, blocksCalls: true));
        congested.RemoveAll(outbox => !outbox.IsCongested);
        if (congested.Count > 0 && loop.Now - since >= setup.Limits.GiveUpTime)
        {
            congested.ForEach(Judge);
            (blockedSince, isRoundDue) = (loop.Now, MayHurtOthers);
        }

        return isRoundDue || !congested.Exists(outbox => outbox.IsCongested);
    }

    private void Judge(Outbox outbox)
    {
        if (outbox.IsBottleneck(loop.Now))
        {
            HostLog.CallsWait(setup.Logger, setup.Self, outbox.Verifier, outbox.Owed);
        }
        else
        {
            outbox.LeaveBehind();
            HostLog.LeftBehind(setup.Logger, setup.Self, outbox.Verifier, setup.Limits.GiveUpTime.TotalSeconds);
        }
    }
}
