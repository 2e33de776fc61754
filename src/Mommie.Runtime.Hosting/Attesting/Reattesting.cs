using System.Security.Cryptography;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery;
using Mommie.Runtime.Modules.Tokens.Attesting;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Attesting;

/// <summary>
/// Gets an attestation again that a receiver has forgotten or never had. The receiver tells the sender of the waiting message.
/// That one redeems its tickets at the parties or, as the issuer, sends them the statement once more, and they attest it again.
/// </summary>
/// <remarks>None of these frames is acknowledged. The exchange starts over with each retransmission of the message.</remarks>
internal sealed class Reattesting(NodeSetup setup, Attestations attestations, Courier courier, AttestationLog? log)
{
    private readonly Dictionary<Principal, int> numbers = setup
        .Plan.Principals.Index()
        .ToDictionary(p => new Principal(p.Item.Name), p => p.Index);

    /// <summary>Tells the sender of a message what it still waits for.</summary>
    public void Ask(Link link, UnattestedMessage message)
    {
        // The members of an attesting set may have to echo each other, and they pin nothing for that.
        var window = Math.Max(1, setup.Limits.CacheEntries / 2);
        var lacks = message
            .Shortfall.Lacks.Where(lack => message.Awaited.Contains(lack.Name))
            .DistinctBy(lack => lack.Name);
        foreach (var lack in lacks.Take(window).TakeWhile(_ => CanTake(link)))
        {
            link.Output.Write(FrameKind.Missing, setup.Notary.TextOf(lack.Statement), []);
        }
    }

    /// <summary>Sends a statement of this node to its parties, even if it is retired.</summary>
    public void Remind(WireStatement statement)
    {
        foreach (var (party, link) in LinksToParties(statement))
        {
            var start = link.Output.Begin(FrameKind.Reminder);
            setup.Notary.Seal(statement, [], party, link.Output);
            link.Output.End(start);
        }
    }

    /// <summary>Takes a ticket, a request or a redemption.</summary>
    /// <returns>Null, or why the link has to be closed.</returns>
    public string? Receive(Link link, FrameKind kind, ReadOnlySpan<byte> content)
    {
        var owed = attestations.Owed;
        switch (kind)
        {
            case FrameKind.Ticket when content.Length == TicketKey.TicketSize + SHA256.HashSizeInBytes:
                Keep(
                    numbers[link.Peer.Principal],
                    Convert.ToHexString(content[TicketKey.TicketSize..]),
                    content[..TicketKey.TicketSize]
                );
                break;
            case FrameKind.Missing when attestations.Parse(content) is { } statement:
                Answer(statement, content);
                break;
            case FrameKind.Redemption when content.Length > TicketKey.TicketSize:
                attestations.Repeat(content[TicketKey.TicketSize..], content[..TicketKey.TicketSize]);
                break;
            default:
                return "malformed attestation frame";
        }

        log?.LogAttested(owed);
        return null;
    }

    private static bool CanTake(Link link) => link is { Closed: null, HasRoom: true };

    private void Keep(int party, string name, ReadOnlySpan<byte> ticket)
    {
        if (attestations.Cache.AddTicket(party, name, ticket))
        {
            log?.LogTicket(party, name, ticket);
        }
    }

    // Anybody can name any statement. The node vouches only for one that it has published, or cites.
    private void Answer(WireStatement statement, ReadOnlySpan<byte> text)
    {
        if (!courier.IsDelivering(statement))
        {
            return;
        }

        if (statement.Issuer == setup.Self)
        {
            Remind(statement);
            attestations.SaidAgain(statement);
            return;
        }

        // Without a ticket, a party may still remember the statement.
        var name = Attestations.NameOf(text);
        foreach (var (party, link) in LinksToParties(statement))
        {
            var ticket = attestations.Cache.TicketOf(numbers[party], name) ?? new byte[TicketKey.TicketSize];
            link.Output.Write(FrameKind.Redemption, ticket, text);
        }

        attestations.Repeat(text, []);
    }

    private IEnumerable<(Principal Party, Link Link)> LinksToParties(WireStatement statement) =>
        from party in attestations.PartiesOf(statement)
        let link = courier.OutboxOf(party)?.Link
        where link is not null && CanTake(link)
        select (party, link);
}
