using Mommie.Runtime.Hosting.Connections;

namespace Mommie.Simulation.Costing;

/// <summary>One end of a link that never delays or breaks.</summary>
internal sealed class MeteredLink(MeteredNode owner, Peer peer) : Link(owner.Process, peer, owner.Node.Setup.Limits)
{
    private FrameBuffer spare = new();

    /// <summary>Whose end it is.</summary>
    internal MeteredNode Owner => owner;

    /// <summary>The other end.</summary>
    internal MeteredLink? Other { get; set; }

    /// <inheritdoc/>
    public override void Flush()
    {
        if (Output.Count == 0 || Closed is not null)
        {
            return;
        }

        var wasFull = !HasRoom;
        spare = Swap(spare);
        owner.Process.Send(Other!, spare.Written.ToArray());
        spare.Clear();
        if (wasFull)
        {
            Drained?.Invoke();
        }
    }

    /// <summary>Frames have come from the other end.</summary>
    internal void Arrive(byte[] frames) => Take(frames, owner.Node);

    /// <inheritdoc/>
    protected override void End() =>
        owner.Failure ??= $"the link from {owner.Node.Me} to {Peer.Principal} closed: {Closed}";
}
