using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Modules.Tokens.Attesting;

namespace Mommie.Runtime.Hosting.Attesting;

/// <summary>A node's part in a deployment that relies on attesting parties. Runs on the event loop.</summary>
internal sealed class AttestationHost
{
    private readonly INotary notary;
    private readonly Attestations attestations;
    private readonly ILoop loop;
    private readonly ILoopMember node;
    private readonly DurableCore? durable;
    private readonly Courier courier;
    private readonly AttestationLog? log;
    private readonly Unattested unattested;
    private readonly TimeSpan retransmissionTime;

    public AttestationHost(NodeSetup setup, ILoop loop, ILoopMember node, DurableCore? durable, Courier courier)
    {
        (notary, attestations) = (setup.Notary, setup.Notary.Attestations!);
        (this.loop, this.node, this.durable, this.courier) = (loop, node, durable, courier);
        attestations.IsConnectedWith = party => courier.OutboxOf(party) is not null;
        if (durable is not null)
        {
            durable.Add(log = new(setup, attestations, durable));
        }

        unattested = new(attestations, setup.Limits);
        retransmissionTime = setup.Limits.SilenceTime;
        Reattesting = new(setup, attestations, courier, log);
    }

    public Reattesting Reattesting { get; }

    /// <summary>The last message that was opened, if it lacks attestations, whether or not it has found room to wait.</summary>
    public UnattestedMessage? Waiting { get; private set; }

    /// <summary>Opens a message, and lets it wait if it lacks attestations.</summary>
    /// <returns>As <see cref="NotaryRefusal.Open"/>, and whether the message has made this node attest something.</returns>
    public (NotaryRefusal? Refusal, bool Attests) Open(
        Peer peer,
        Principal? channel,
        ReadOnlySpan<byte> content,
        List<OpenedStatement> opened
    )
    {
        var owed = attestations.Owed;
        (attestations.Sender, Waiting) = (peer.Principal, null);
        var refusal = NotaryRefusal.Open(notary, content, channel, opened);
        if (refusal is not null)
        {
            // The issuer counts on being attested, even if this node refuses the message for now.
            log?.LogAttested(owed);
        }

        if (attestations.Shortfall is { } shortfall)
        {
            var message = new UnattestedMessage(peer, channel, content.ToArray(), shortfall);
            Waiting = unattested.Add(message, loop.Now) ?? message;
        }

        return (refusal, attestations.Owed > owed);
    }

    /// <summary>Takes a frame about attestations.</summary>
    /// <returns>Null, or why the link has to be closed.</returns>
    public string? Receive(Link link, Principal? channel, FrameKind kind, ReadOnlySpan<byte> content)
    {
        loop.Ready(node);
        if (kind != FrameKind.Reminder)
        {
            return Reattesting.Receive(link, kind, content);
        }

        TakeReminder(link.Peer, channel, content);
        return null;
    }

    /// <summary>
    /// Attestations usually come by themselves. If those of a message are late, its sender is told, and again for as long as that
    /// helps: a batch may never be retransmitted in the same composition.
    /// </summary>
    public void AskLater(Link link, UnattestedMessage message, int lackedBefore = int.MaxValue) =>
        loop.After(DelayedReceipts.MaxDelay, () =>
        {
            if (message.Awaited.Count > 0 && message.Awaited.Count < lackedBefore)
            {
                Reattesting.Ask(link, message);
                AskLater(link, message, message.Awaited.Count);
                loop.Ready(node);
            }
        });

    /// <summary>Opens again the messages that are attested by now, and publishes what the node has to attest.</summary>
    /// <param name="open">Opens a message, and tells whether that is in time to acknowledge it.</param>
    public void Turn(Func<UnattestedMessage, bool> open)
    {
        while (attestations.TakeComplete() is { Count: > 0 } names)
        {
            foreach (var message in names.SelectMany(unattested.TakeAttested))
            {
                var pinned = message.Shortfall.Names;
                if (message.IsReminder)
                {
                    TakeReminder(message.Peer, message.Channel, message.Content);
                    unattested.Unpin(pinned);
                }
                else if (open(message))
                {
                    unattested.Unpin(pinned);
                }
                else
                {
                    // Its retransmission needs the same attestations, and would otherwise start to wait all over again.
                    loop.After(retransmissionTime, () => unattested.Unpin(pinned));
                }
            }
        }

        foreach (var attestation in attestations.TakeOwed())
        {
            if (durable is null)
            {
                courier.Attest(attestation);
            }
            else
            {
                durable.Attest(attestation);
            }
        }
    }

    // The line from the issuer may rely on a further party, which has been reminded too.
    private void TakeReminder(Peer peer, Principal? channel, ReadOnlySpan<byte> content)
    {
        var owed = attestations.Owed;
        attestations.Sender = peer.Principal;
        attestations.Remind(content, channel);
        log?.LogAttested(owed);
        if (attestations.Shortfall is { } shortfall)
        {
            unattested.Add(new(peer, channel, content.ToArray(), shortfall) { IsReminder = true }, loop.Now);
        }
    }
}
