using System.Buffers;
using System.Diagnostics.Metrics;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Nodes;

/// <summary>What a node does for its <see cref="INodeExtension"/>.</summary>
internal sealed class ExtensionHost(INodeExtension extension, Node node, ILoop loop, DurableCore? durable)
    : IDurablePart
{
    public INodeCore Core => node.Core;

    public NodeSetup Setup => node.Setup;

    public Meter Meter => node.Counters.Meter;

    /// <inheritdoc/>
    public SectionKind? Section => null;

    /// <summary>During a firing: notes something that replay must reproduce, or else the node does not start.</summary>
    public void Witness(long digest) => durable?.Witness(digest);

    /// <summary>Runs an effect once everything that the node has taken in so far is durable. It must not throw.</summary>
    public void AfterFlush(Action effect)
    {
        if (durable is null)
        {
            effect();
        }
        else
        {
            durable.AfterFlush(effect);
        }
    }

    /// <summary>Appends an entry to the write-ahead log, without waiting for a flush.</summary>
    public void Log(ReadOnlySpan<byte> entry)
    {
        durable?.Log(EntryKind.Extension, entry);
        loop.Ready(node);
    }

    /// <summary>Sends a report to those of some peers that are connected and keep up. It is not retransmitted.</summary>
    public void Send(Func<Principal, bool> isRecipient, ReadOnlySpan<byte> report)
    {
        foreach (var outbox in node.Outboxes)
        {
            if (outbox.Link is { Closed: null, HasRoom: true } link && isRecipient(outbox.Verifier))
            {
                Send(link, report);
            }
        }
    }

    /// <summary>Precedes everything else on a new link.</summary>
    public void Greet(Link link)
    {
        if (extension.GreetingFor(link.Peer.Principal) is { } report)
        {
            Send(link, report);
        }
    }

    /// <inheritdoc cref="Node.Withdraw"/>
    public void Withdraw(Exception cause) => node.Withdraw(cause);

    /// <inheritdoc/>
    public bool Replay(EntryKind kind, ReadOnlySpan<byte> payload)
    {
        if (kind == EntryKind.Extension)
        {
            extension.Replay(payload);
        }

        return kind == EntryKind.Extension;
    }

    private static void Send(Link link, ReadOnlySpan<byte> report)
    {
        var start = link.Output.Begin(FrameKind.Report);
        link.Output.Write(report);
        link.Output.End(start);
        link.Flush();
    }
}
