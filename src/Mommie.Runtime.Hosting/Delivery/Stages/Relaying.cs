using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery.Digests;
using Mommie.Runtime.Modules.Tokens.Opening;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Delivery.Stages;

/// <summary>What became of a message that came in an envelope.</summary>
/// <param name="Accepted">The statement that it is about; null where the node did not take it in.</param>
/// <param name="IsNew">Whether the node did not hold it before.</param>
internal readonly record struct Taken(WireStatement? Accepted, bool IsNew);

/// <summary>
/// A node's part in the stages of others: it passes on what is for their verifiers, keeps what they may ask for, and tells issuers
/// what it has accepted. Nothing is believed for the way on which it came, and what is lost is sent by its issuer in the end.
/// </summary>
internal sealed class Relaying(Roster roster, Principal me, HostLimits limits)
{
    private readonly Contents kept = new(limits.ContentBytes);

    /// <summary>Takes envelopes.</summary>
    /// <param name="link">From whom.</param>
    /// <param name="content">The content of the frame.</param>
    /// <param name="take">Opens the message that is for this node.</param>
    /// <param name="then">Does something when all that the node has taken in is on disk.</param>
    /// <returns>Null, or why the link has to be closed.</returns>
    public string? Receive(Link link, ReadOnlySpan<byte> content, Func<byte[], Taken> take, Action<Action> then)
    {
        if (Envelopes.Read(content) is not var (passing, envelopes))
        {
            return "malformed relay frame";
        }

        var (own, id) = (roster.NumberOf(me), StageId.In(envelopes));

        // What this node forwards arrives on its own channel, which authenticates any message that names it as the issuer.
        // No honest issuer sends such an envelope. The link stays open, since the peer may only have flooded it.
        // This reads the built-in format. Under a custom one, CanForward keeps the node from forwarding on a channel at all.
        if (envelopes.Exists(e => e.Receivers.Length > 0 && MessageParser.ClaimedIssuer(e.Message) == own))
        {
            return null;
        }

        var taken = default(Taken);
        if (envelopes.Find(e => e.Receivers.Contains(own)) is { Message: { } message })
        {
            taken = take(message);

            // A message without its id is not acknowledged, so its issuer sends it directly in the end.
            if (taken.Accepted is { } statement && id is { } known)
            {
                var keep = passing == Passing.Keep ? content.ToArray() : null;
                then(() => Tell(statement, known, message, keep));
            }
        }

        if (passing == Passing.Relay)
        {
            foreach (var (receivers, each) in envelopes)
            {
                foreach (var receiver in receivers.Where(r => r != own))
                {
                    Pass(receiver, Passing.Last, LastLeg(receiver, each, id));
                }
            }
        }
        else if (passing == Passing.Flood && taken.IsNew)
        {
            foreach (var receiver in envelopes.SelectMany(e => e.Receivers).Distinct().Where(r => r != own))
            {
                if (roster.OutboxOf(receiver)?.Link != link)
                {
                    Pass(receiver, Passing.Flood, envelopes);
                }
            }
        }

        return null;
    }

    /// <summary>An issuer announces a statement: the node asks its holder for it.</summary>
    /// <returns>Null, or why the link has to be closed.</returns>
    public string? Announced(ReadOnlySpan<byte> content)
    {
        if (Notice.Read(content) is not var (name, holder))
        {
            return "malformed announcement frame";
        }

        if (roster.OutboxOf(holder)?.Link is { Closed: null, HasRoom: true } asked)
        {
            Notice.Write(asked.Output, FrameKind.Question, name);
        }

        return null;
    }

    /// <summary>Gives somebody what this node keeps for it.</summary>
    /// <returns>Whether it did.</returns>
    public bool Answer(Link link, string name)
    {
        if (!kept.TryFind(name, out var content) || Envelopes.Read(content.Span) is not var (_, envelopes))
        {
            return false;
        }

        var receiver = roster.NumberOf(link.Peer.Principal);
        if (envelopes.Find(e => e.Receivers.Contains(receiver)) is { Message: { } message } && CanForward(link))
        {
            Envelopes.Write(link.Output, Passing.Last, LastLeg(receiver, message, StageId.In(envelopes)));
        }

        return true;
    }

    // Not forwarding only delays a statement, since its issuer's last stage is unicast.
    private static bool CanForward(Link link) => link is { HasRoom: true, Peer.AllowsForwarding: true };

    private static List<Envelope> LastLeg(int receiver, byte[] message, StageId? id) =>
        id is { Envelope: var label } ? [new([receiver], message), label] : [new([receiver], message)];

    private void Tell(WireStatement statement, StageId id, byte[] message, byte[]? keep)
    {
        if (keep is not null)
        {
            kept.Add(id.Announcement, keep);
        }

        if (roster.OutboxOf(statement.Issuer)?.Link is { Closed: null } link)
        {
            Notice.Write(link.Output, FrameKind.Accepted, id.Acknowledgement(message));
        }
    }

    private void Pass(int receiver, Passing passing, IReadOnlyList<Envelope> envelopes)
    {
        if (roster.OutboxOf(receiver)?.Link is { Closed: null } link && CanForward(link))
        {
            Envelopes.Write(link.Output, passing, envelopes);
        }
    }
}
