using System.Buffers.Binary;
using Microsoft.Extensions.Logging;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Connections.Sharing;
using Mommie.Runtime.Hosting.Delivery;
using Mommie.Runtime.Hosting.Delivery.Stages;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Nodes;

// The network's side: links come and go, and each frame is routed to the part that reads it.
internal sealed partial class Node
{
    private readonly TaskCompletionSource connected = new(Tasks.Asynchronous);

    /// <summary>Ends when everybody who has an address has been connected.</summary>
    public Task FirstConnected => connected.Task;

    /// <inheritdoc/>
    public void Connected(Link link)
    {
        HostLog.Connected(setup.Logger, Me, link.Peer.Principal);
        link.Traffic = Counters.Traffic;
        extension?.Greet(link);
        courier.Connected(link);
        if (!connected.Task.IsCompleted)
        {
            NoteConnected();
        }
    }

    /// <inheritdoc/>
    public void Disconnected(Link link)
    {
        HostLog.Disconnected(setup.Logger, Me, link.Peer.Principal, link.Closed ?? "");
        courier.Disconnected(link);
    }

    /// <inheritdoc/>
    public string? Receive(Link link, FrameKind kind, ReadOnlySpan<byte> content)
    {
        chunks?.TakeHandedOff();
        switch (kind)
        {
            case FrameKind.Statement:
                inbox.Take(link, ChannelOf(link), content, 1);
                return null;
            case FrameKind.Batch when content.Length > sizeof(ushort):
                var count = BinaryPrimitives.ReadUInt16LittleEndian(content);
                inbox.Take(link, ChannelOf(link), content[sizeof(ushort)..], count);
                return null;
            case FrameKind.Digests:
                return inbox.Restore(link, content, out var frame) is { } reason ? reason
                    : frame is null ? null
                    : Receive(link, (FrameKind)frame[0], frame.AsSpan(1));
            case FrameKind.Acknowledgement:
                if (MayHaveWaitingCallers)
                {
                    loop.Ready(this);
                }

                return courier.Acknowledged(link, content);
            case FrameKind.Watermark when content.Length == RollbackGuard.WatermarkSize:
                Guard.Store(link.Peer.Principal, content);
                return null;
            case FrameKind.Alive:
                return null;
            case FrameKind.Report:
                if (link.Peer.Session?.Keys is not null || ChannelOf(link) is not null)
                {
                    setup.Extension?.Receive(link.Peer.Principal, content);
                }

                return null;
            case FrameKind.Envelopes or FrameKind.Accepted or FrameKind.Announcement or FrameKind.Question:
                return Staged(link, kind, content);
            case var _ when attesting is not null && FrameBuffer.IsAboutAttestations(kind):
                return attesting.Receive(link, ChannelOf(link), kind, content);
            case var _ when chunks is not null && FrameBuffer.IsAboutChunks(kind):
                return chunks.Receive(link, kind, content);
            default:
                return $"received a frame of unknown kind {(byte)kind}";
        }
    }

    private string? Staged(Link link, FrameKind kind, ReadOnlySpan<byte> content) =>
        courier.Staged(link, kind, content, message => inbox.Take(link, ChannelOf(link), message), Then);

    private Principal? ChannelOf(Link link) =>
        link.Peer.Channel && network.Authenticates(link.Peer.Principal) ? link.Peer.Principal : null;

    // Nothing leaves a node before what it depends on is on disk.
    private void Then(Action effect)
    {
        if (durable is null)
        {
            effect();
        }
        else
        {
            durable.Then(effect);
        }
    }

    private void NoteConnected()
    {
        var reached = courier.Outboxes.Where(o => o.Link is not null).Select(o => o.Verifier).ToHashSet();
        if (reached.IsSupersetOf(network.Servers))
        {
            durable?.GoOn();
            connected.TrySetResult();
        }
        else if (durable is { IsWaiting: true } && IsMajority([.. reached, Me]))
        {
            durable.GoOn();
        }
    }

    // Of each role among the servers that this node talks to. The others may be down for good.
    private bool IsMajority(HashSet<Principal> reached)
    {
        var servers = network.Servers.Append(Me).Select(server => server.Name).ToHashSet();
        return setup
            .Plan.Principals.Where(p => servers.Contains(p.Name))
            .GroupBy(p => p.Role)
            .All(role => 2 * role.Count(p => reached.Contains(new(p.Name))) > role.Count());
    }
}
