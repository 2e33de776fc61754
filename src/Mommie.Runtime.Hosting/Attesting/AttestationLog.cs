using System.Buffers.Binary;
using System.Security.Cryptography;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Tokens.Attesting;

namespace Mommie.Runtime.Hosting.Attesting;

/// <summary>
/// What a node logs about attestations, beside the messages that it accepts: the tickets that it gets, and what it attests
/// without accepting a message. A refused message is never logged, since replay checks no token and would accept all of it.
/// </summary>
internal sealed class AttestationLog(NodeSetup setup, Attestations attestations, DurableCore durable) : IDurablePart
{
    private const int NameSize = SHA256.HashSizeInBytes;

    private enum Record : byte
    {
        /// <summary>Every later message in the log was accepted.</summary>
        OnlyAccepted = 0,

        /// <summary>The text of a statement that the node attests.</summary>
        Attested = 1,

        /// <summary>The number of a party, the name of a statement and its ticket.</summary>
        Ticket = 2,
    }

    /// <inheritdoc/>
    public SectionKind? Section => SectionKind.Tickets;

    /// <summary>Logs the attestations that have become due since there were so many.</summary>
    public void LogAttested(int owedBefore)
    {
        foreach (var attestation in attestations.Unpublished.Skip(owedBefore))
        {
            durable.Log(EntryKind.Attesting, [(byte)Record.Attested, .. attestation.Record.Span]);
        }
    }

    /// <summary>Logs a ticket. The acknowledgement of its attestation waits for that.</summary>
    public void LogTicket(int attester, string name, ReadOnlySpan<byte> ticket)
    {
        byte[] entry = [(byte)Record.Ticket, 0, 0, .. Convert.FromHexString(name), .. ticket];
        BinaryPrimitives.WriteUInt16LittleEndian(entry.AsSpan(1), (ushort)attester);
        durable.Log(EntryKind.Attesting, entry);
    }

    /// <inheritdoc/>
    public void Recovered()
    {
        attestations.Cache.ResumeEviction();
        if (!attestations.RecallsOnlyAccepted)
        {
            attestations.RecallsOnlyAccepted = true;
            durable.Log(EntryKind.Attesting, [(byte)Record.OnlyAccepted]);
        }
    }

    /// <inheritdoc/>
    public bool Replay(EntryKind kind, ReadOnlySpan<byte> payload)
    {
        if (kind == EntryKind.Attesting && !TryReplay(payload))
        {
            throw new LogException($"the log of {setup.Self} is malformed: it has an unknown entry about attestations");
        }

        return kind == EntryKind.Attesting;
    }

    /// <inheritdoc/>
    public void Save(SnapshotWriter writer) => writer.List(attestations.Tickets.ToList(), each =>
        {
            writer.Number(each.Attester);
            writer.Bytes(Convert.FromHexString(each.Name));
            writer.Bytes(each.Ticket);
        });

    /// <inheritdoc/>
    public void Load(SnapshotReader reader)
    {
        BeginAcceptedMessages();
        reader.Each(() =>
            attestations.Cache.RestoreTicket(
                reader.Below(setup.Plan.Principals.Count),
                Convert.ToHexString(reader.Bytes(NameSize)),
                reader.Bytes(TicketKey.TicketSize).ToArray()
            )
        );
    }

    // A waiting message pins its tickets, but is logged only when it is accepted. Replay would evict them before it gets there,
    // and the node would hold a statement that it can never cite. The length of the log bounds what is kept meanwhile.
    private void BeginAcceptedMessages()
    {
        attestations.RecallsOnlyAccepted = true;
        attestations.Cache.SuspendEviction();
    }

    private bool TryReplay(ReadOnlySpan<byte> payload)
    {
        switch (payload)
        {
            case [(byte)Record.OnlyAccepted]:
                BeginAcceptedMessages();
                return true;
            case [(byte)Record.Attested, .. var text]:
                return attestations.Recall(text);
            case [(byte)Record.Ticket, _, _, .. { Length: NameSize + TicketKey.TicketSize } rest]
                when BinaryPrimitives.ReadUInt16LittleEndian(payload[1..]) is var party
                    && party < setup.Plan.Principals.Count:
                attestations.Cache.AddTicket(party, Convert.ToHexString(rest[..NameSize]), rest[NameSize..]);
                return true;
            default:
                return false;
        }
    }
}
