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

    /// <summary>Runs an effect once the state that the node is in now is durable: at a node that may RESTART, its STABLE variables. It must not throw.</summary>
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

    /// <summary>Calls an INPUT, expecting no answer. It must not be called during a firing.</summary>
    public void Call(NodeCall call)
    {
        if (!node.Ended.IsCompleted)
        {
            node.Pass(node.Admit(call), expectsAnswer: false);
        }
    }

    /// <summary>Appends an entry to the write-ahead log, without waiting for a flush.</summary>
    public void Log(ReadOnlySpan<byte> entry)
    {
        durable?.Log(EntryKind.Extension, entry);
        durable?.Want();
        loop.Ready(node);
    }

    /// <summary>Sends a report to those of some peers that are connected and keep up. It is not retransmitted.</summary>
    public void Send(Func<Principal, bool> isRecipient, ReadOnlySpan<byte> report)
    {
        foreach (var link in LinksTo(isRecipient))
        {
            Send(link, report);
        }
    }

    /// <summary>
    /// Sends a report from another thread. The caller must keep the event loop inside the application meanwhile, where it does not
    /// touch links. The report waits for no flush, so it must say nothing of the node's state.
    /// </summary>
    public void SendWhileBlocked(Func<Principal, bool> isRecipient, ReadOnlySpan<byte> report)
    {
        var own = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(loop as SynchronizationContext);
        try
        {
            foreach (var link in LinksTo(isRecipient))
            {
                Write(link, report);
            }
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(own);
        }
    }

    /// <summary>The peers with an open link on which something has arrived lately.</summary>
    public IEnumerable<Principal> HeardWithin(TimeSpan time) =>
        from outbox in node.Outboxes
        where outbox.Link is { Closed: null } link && loop.Now - link.LastReceived < time
        select outbox.Verifier;

    /// <summary>Delays every timer of a node with a write-ahead log, by stopping its clock for a while.</summary>
    public void HoldTimers(TimeSpan time) => durable?.HoldTimers(loop.Now + time);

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

    /// <summary>Stops the node as a crash would, and reports no failure. During a firing, the caller must then throw.</summary>
    public void Stop() => node.Stop();

    /// <inheritdoc/>
    public bool Replay(EntryKind kind, ReadOnlySpan<byte> payload)
    {
        if (kind == EntryKind.Extension)
        {
            extension.Replay(payload);
        }

        return kind == EntryKind.Extension;
    }

    /// <inheritdoc/>
    public void Replayed() => extension.Replayed();

    private IEnumerable<Link> LinksTo(Func<Principal, bool> isRecipient) =>
        from outbox in node.Outboxes
        where outbox.Link is { Closed: null, HasRoom: true } && isRecipient(outbox.Verifier)
        select outbox.Link;

    private void Send(Link link, ReadOnlySpan<byte> report)
    {
        if (durable is { IsRelaxed: true })
        {
            var copy = report.ToArray();
            durable.AfterFlush(() => Write(link, copy));
        }
        else
        {
            Write(link, report);
        }
    }

    private static void Write(Link link, ReadOnlySpan<byte> report)
    {
        if (link.Closed is not null)
        {
            return;
        }

        var start = link.Output.Begin(FrameKind.Report);
        link.Output.Write(report);
        link.Output.End(start);
        link.Flush();
    }
}
