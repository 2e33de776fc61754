using System.Buffers.Binary;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery.Citations;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Delivery;

// Transmission: what is written into the link, and what a receipt does to it.
internal sealed partial class Outbox
{
    /// <summary>Writes the next statement, or the next batch, into the link. Citations that travel apart take turns with them.</summary>
    /// <param name="now">The time, at least <see cref="Due"/>.</param>
    /// <param name="tooLong">Reports the length of a message that this connection cannot carry.</param>
    /// <returns>How many statements were written.</returns>
    public int Send(TimeSpan now, Action<Outbox, int> tooLong)
    {
        var before = sent.Count;
        if (whole.TryDequeue(out var missed))
        {
            SendAlone(missed, isWhole: true, tooLong);
        }
        else if (waiting.Due > now || (citations.CanSend && (isTurnOfCitations = !isTurnOfCitations)))
        {
            SendPart(citations.Take(), tooLong);
        }
        else
        {
            waiting.Take(now, batch, discard ??= Discard);
            if (batch.Count < 2 || !SendBatch())
            {
                foreach (var publication in batch)
                {
                    SendAlone(publication, isWhole: false, tooLong);
                }
            }

            batch.Clear();
        }

        Release();
        return sent.Count - before;
    }

    /// <summary>The verifier has received so many statements of this connection.</summary>
    /// <param name="received">How many.</param>
    /// <param name="refused">Which of them it has refused.</param>
    /// <param name="now">The time.</param>
    /// <param name="refusedForGood">Is told of each statement that it finds invalid.</param>
    /// <returns>Whether so many were sent.</returns>
    public bool Acknowledge(
        long received,
        Dictionary<long, Refusal>? refused,
        TimeSpan now,
        Action<Outbox> refusedForGood
    )
    {
        if (received < acknowledged || received - acknowledged > sent.Count)
        {
            return false;
        }

        while (acknowledged < received)
        {
            (acknowledged, lastResponse) = (acknowledged + 1, now);
            Refusal? refusal = refused is not null && refused.TryGetValue(acknowledged, out var r) ? r : null;
            if (refusal == Refusal.Invalid)
            {
                refusedForGood(this);
            }

            var transmission = sent.Dequeue();
            if (refusal is null or Refusal.Invalid || !Retransmit(transmission, refusal.Value, now))
            {
                lastProgress = now;
                Finish(transmission);
            }
        }

        Release();
        return true;
    }

    /// <summary>Queues the deferred statements whose pause is over.</summary>
    /// <returns>How many.</returns>
    public int Resume(TimeSpan now)
    {
        var count = citations.Count == 0 ? 0 : citations.Resume(now);
        while (postponed.TryPeek(out var publication, out var due) && due <= now)
        {
            postponed.Dequeue();
            Enqueue(publication);
            count++;
        }

        return count;
    }

    // False if the statement is not to be sent again.
    private bool Retransmit(Transmission transmission, Refusal refusal, TimeSpan now)
    {
        // The bare carrier is delivered by itself. This copy may lack space only because the verifier has retired that one.
        if (transmission.Part is { } part && IsPromised(part.Carrier) && refusal != Refusal.NoRoomForCarrier)
        {
            citations.Deferred(part, now);
            return true;
        }

        if (transmission.Publication is not { } publication || !IsPromised(publication) || IsAbandoned(publication))
        {
            return false;
        }

        if (refusal == Refusal.NotWhole)
        {
            whole.Enqueue(publication);
        }
        else
        {
            Split(publication);
            Postpone(publication, now);
        }

        return true;
    }

    private void Finish(Transmission transmission)
    {
        retiredBytes -= transmission.RetiredBytes;
        if (transmission.Publication is { } publication)
        {
            Finish(publication);
        }
        else if (transmission.Part is { } part)
        {
            citations.Done(part);
            Settle(part.Carrier);
        }
    }

    private bool SendBatch()
    {
        var output = Link!.Output;
        var start = output.Begin(FrameKind.Batch);
        BinaryPrimitives.WriteUInt16LittleEndian(output.GetSpan(sizeof(ushort)), (ushort)batch.Count);
        output.Advance(sizeof(ushort));
        notary.Seal([.. batch.Select(p => new Sealing(p.Statement, CitingOf(p)))], verifier, output);
        if (output.End(start) > Math.Min(limits.FrameBytes, Link.SendLimit))
        {
            output.Undo(start);
            return false;
        }

        if (!digests.IsEmpty)
        {
            digests.Shorten(output, start, batch.Select(p => p.Statement));
        }

        foreach (var publication in batch)
        {
            sent.Enqueue(new(publication));
        }

        return true;
    }

    private void SendAlone(Publication publication, bool isWhole, Action<Outbox, int> tooLong)
    {
        if (HasToSplit(publication))
        {
            Split(publication);
        }

        var output = Link!.Output;
        if (notary.Attestations?.TicketFor(publication.Statement) is var (name, ticket))
        {
            output.Write(FrameKind.Ticket, ticket, Convert.FromHexString(name));
        }

        if (TryWrite(publication.Statement, CitingOf(publication), isWhole, out var length))
        {
            sent.Enqueue(new(publication));
        }
        else if (Split(publication))
        {
            Enqueue(publication);
        }
        else
        {
            // It stays pending for the next connection: the peer may return upgraded, or with a larger quota.
            postponed.Enqueue(publication, TimeSpan.MaxValue);
            windows.Settle(publication);
            tooLong(this, length);
        }
    }

    private void SendPart(CitationPart part, Action<Outbox, int> tooLong)
    {
        if (!IsPromised(part.Carrier))
        {
            Finish(new Transmission(null, part));
        }
        else if (TryWrite(part.Carrier.Statement, part.Citing, isWhole: true, out var length))
        {
            sent.Enqueue(new(null, part));
        }
        else
        {
            citations.Shelve(part);
            tooLong(this, length);
        }
    }

    private IReadOnlyList<WireStatement> CitingOf(Publication publication) =>
        citations.Has(publication) ? [] : publication.Citing;

    // False if the connection cannot carry the message.
    private bool TryWrite(WireStatement statement, IReadOnlyList<WireStatement> citing, bool isWhole, out int length)
    {
        var output = Link!.Output;
        var start = output.Begin(FrameKind.Statement);
        notary.Seal(statement, citing, verifier, output);
        length = output.End(start);
        if (length > Link.SendLimit)
        {
            output.Undo(start);
            return false;
        }

        if (!isWhole && !digests.IsEmpty && length <= limits.FrameBytes)
        {
            digests.Shorten(output, start, [statement]);
        }

        return true;
    }

    // An attestation also goes to receivers that do not rely on it. No obligation covers those lines, so such a receiver may defer
    // it for ever, and the backlog would block this node's calls. One that does need it has a message waiting for it, and asks
    // for it again with each retransmission of that message.
    private bool IsAbandoned(Publication publication) =>
        publication.IsAttestation && attempts.GetValueOrDefault(publication) >= AttestationRetries;

    private void Postpone(Publication publication, TimeSpan now)
    {
        var attempt = attempts.GetValueOrDefault(publication) + 1;
        attempts[publication] = attempt;
        postponed.Enqueue(publication, now + Backoff.Pause(limits, attempt));
    }
}
