using System.Buffers.Binary;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery.Digests;
using Mommie.Runtime.Hosting.Delivery.Stages;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Modules.Tokens;

namespace Mommie.Runtime.Hosting.Delivery;

/// <summary>
/// What one verifier is owed. A statement waits, is sent, and is owed until it is acknowledged; a new connection sends
/// everything again that was not. Giving the verifier up discards nothing: the node only stops waiting for it.
/// </summary>
internal sealed class Outbox(
    Principal verifier,
    INotary notary,
    HostLimits limits,
    BatchRules batches,
    FieldDigests digests,
    StageRules stages,
    Action<Publication> settle
)
{
    private const int BurstFactor = 4;
    private const int AttestationRetries = 3;
    private const long MinBytesToCompact = 4096;

    private readonly Queue<Publication> sent = new();
    private readonly PriorityQueue<Publication, TimeSpan> postponed = new();
    private readonly Dictionary<Publication, int> attempts = [];
    private readonly List<Publication> batch = [];
    private readonly Queue<Publication> whole = new();
    private Queue<Publication> waiting = new();
    private long acknowledged;
    private TimeSpan lastProgress;
    private DeliveryMark? marked;
    private long compactedBytes;
    private bool isCatchingUp;

    /// <summary>The verifier.</summary>
    public Principal Verifier => verifier;

    /// <summary>The link with it; null where there is none.</summary>
    public Link? Link { get; private set; }

    /// <summary>The incarnation that the acknowledgements are from.</summary>
    public Guid? Incarnation { get; private set; }

    /// <summary>Whether the verifier may RESTART, and then needs every unretired statement again.</summary>
    public bool MayRestart { get; set; }

    /// <summary>How many bytes of statements it is owed.</summary>
    public long OwedBytes { get; private set; }

    /// <summary>How many statements the node is waiting to deliver; none while the verifier is given up.</summary>
    public int Owed => GivenUp is null ? waiting.Count + whole.Count + sent.Count + postponed.Count : 0;

    /// <summary>Whether the application has to wait for it. It does not for the backlog of one that was given up.</summary>
    public bool IsCongested => IsFarBehind && !isCatchingUp;

    /// <summary>Whether an attestation was only retained for it, not queued, so that it needs all retained statements again.</summary>
    public bool WasSkipped { get; set; }

    /// <summary>When the oldest statement that it is owed was published; null if there is none.</summary>
    public TimeSpan? OldestPending =>
        new[] { sent, whole, postponed.UnorderedItems.Select(p => p.Element), waiting }.Min(queue =>
            queue.FirstOrDefault(IsPromised)?.Since
        );

    /// <summary>How many statements were sent and are not acknowledged.</summary>
    public int Unacknowledged => sent.Count;

    /// <summary>Since when it is owed something without having a connection.</summary>
    public TimeSpan? Stranded { get; private set; }

    /// <summary>Why it was given up; null where it was not, or is connected again.</summary>
    public string? GivenUp { get; private set; }

    /// <summary>How many statements to it went out of the room for what is kept; a new incarnation misses them.</summary>
    public long Forgotten { get; set; }

    /// <summary>Whether it is owed something that there is room for.</summary>
    public bool CanSend => waiting.Count + whole.Count > 0 && Link is { Closed: null, HasRoom: true };

    /// <summary>When the next statement is to be sent: at once, or when its batch is full or old enough.</summary>
    public TimeSpan Due =>
        whole.Count > 0 ? TimeSpan.Zero
        : BatchRuleOf(waiting.Peek()) is not { } rule || waiting.Count >= rule.Count ? TimeSpan.Zero
        : rule.Delay is { } delay ? waiting.Peek().Since + delay
        : TimeSpan.MaxValue;

    /// <summary>Until when the node waits for a batch to fill; a note of who waits.</summary>
    public TimeSpan Alarm { get; set; }

    /// <summary>What is in its queues, including publications that were retired since.</summary>
    public IEnumerable<Publication> All =>
        sent.Concat(whole).Concat(postponed.UnorderedItems.Select(p => p.Element)).Concat(waiting);

    private bool IsFarBehind => OwedBytes > limits.OwedBytes / 4;

    /// <summary>Whether the duty to deliver a publication to this verifier holds.</summary>
    public bool IsPromised(Publication publication) =>
        publication.IsLive
        && !(
            publication.HasEnded
            && stages.EndsAtUntil(publication.Statement, verifier)
            && !publication.Parties.Contains(verifier)
        );

    /// <summary>Owes it one more.</summary>
    public void Add(Publication publication, TimeSpan now)
    {
        lastProgress = Owed == 0 ? now : lastProgress;
        waiting.Enqueue(publication);
        OwedBytes += publication.Size;
        if (Link is null)
        {
            Stranded ??= GivenUp is null ? now : null;
            if (OwedBytes > (2 * compactedBytes) + MinBytesToCompact)
            {
                Compact();
            }
        }
    }

    /// <summary>Saves what it knows of the verifier; the journal saves the queues.</summary>
    public void Save(SnapshotWriter writer)
    {
        writer.Block(Incarnation?.ToByteArray());
        writer.Number(Forgotten);
        writer.Flag(WasSkipped);
    }

    /// <summary>Loads what <see cref="Save"/> wrote.</summary>
    public void Load(SnapshotReader reader)
    {
        Incarnation = reader.Block() switch
        {
            [] => null,
            { Length: 16 } bytes => new Guid(bytes),
            _ => throw reader.Malformed("an incarnation of another length"),
        };
        (Forgotten, WasSkipped) = (reader.Number(), reader.Flag());
    }

    /// <summary>Up to where it has acknowledged what was published; null where nothing has changed since the last time.</summary>
    /// <param name="next">The number of the first publication that it is owed and that is not here, or of the next one.</param>
    public DeliveryMark? Mark(long next)
    {
        if (GivenUp is not null || Incarnation is not { } incarnation)
        {
            return null;
        }

        // No queue is in order: what was refused, or was not accepted in its stages, comes behind what was published later.
        var mark = new DeliveryMark(verifier, incarnation, Owed == 0 ? next : Math.Min(next, All.Min(p => p.Number)));
        if (mark == marked)
        {
            return null;
        }

        marked = mark;
        return mark;
    }

    /// <summary>The verifier had acknowledged something before the node started again.</summary>
    /// <param name="mark">Up to where.</param>
    /// <param name="others">What it is owed besides what is here.</param>
    /// <returns>What it is owed no more.</returns>
    public List<Publication> Recall(DeliveryMark mark, IEnumerable<Publication> others)
    {
        Incarnation = mark.Incarnation;
        marked = mark;
        var all = TakeAll().Concat(others).OrderBy(p => p.Number).ToList();
        Restore(all.Where(p => p.Number >= mark.Below));
        return all.FindAll(p => p.Number < mark.Below);
    }

    /// <summary>Whether the verifier has to be given up, and why.</summary>
    public string? Despair(TimeSpan now)
    {
        if (GivenUp is not null)
        {
            return null;
        }

        if (OwedBytes > limits.OwedBytes)
        {
            Compact();
        }

        // Giving up closes the connection, so a burst of large statements must not cause it while the verifier keeps acknowledging.
        isCatchingUp &= IsFarBehind;
        var isDraining =
            Link is not null
            && now - lastProgress < limits.GiveUpTime
            && (isCatchingUp || OwedBytes / BurstFactor <= limits.OwedBytes);
        return OwedBytes > limits.OwedBytes && !isDraining ? $"has {OwedBytes >> 20} MiB pending"
            : Stranded is { } since && now - since >= limits.GiveUpTime
                ? $"has {Owed} statements pending and had no connection for {limits.GiveUpTime.TotalSeconds:0.#} s"
            : null;
    }

    /// <summary>The node itself was held up: for so long nobody could connect.</summary>
    public void WaitAnew(TimeSpan now)
    {
        if (Stranded is not null)
        {
            Stranded = now;
        }
    }

    /// <summary>Gives the verifier up until it connects anew.</summary>
    /// <param name="reason">Why.</param>
    /// <param name="staged">What it was to get by stages.</param>
    public void GiveUp(string reason, IEnumerable<Publication> staged)
    {
        GivenUp = reason;
        Stranded = null;
        Restore(TakeAll().Concat(staged).OrderBy(p => p.Number));
    }

    /// <summary>A link takes the place of the one before.</summary>
    /// <returns>Whether the verifier has to get again what it has acknowledged.</returns>
    public bool Connect(Link link, TimeSpan now)
    {
        var voided = WasSkipped || (Incarnation is { } before && before != link.Peer.Incarnation);
        Link?.Close("a newer connection has taken its place");
        Link = link;
        Incarnation = link.Peer.Incarnation;
        isCatchingUp |= GivenUp is not null;
        lastProgress = GivenUp is null ? lastProgress : now;
        GivenUp = null;
        WasSkipped = false;
        Stranded = null;
        acknowledged = 0;
        Restore(TakeAll());
        return voided;
    }

    /// <summary>The connection is gone.</summary>
    public void Disconnect(TimeSpan now)
    {
        Link = null;
        Stranded = Owed > 0 ? now : null;
    }

    /// <summary>Owes these, in the order of their publication, and nothing else.</summary>
    public void Restore(IEnumerable<Publication> publications)
    {
        waiting = new(publications);
        OwedBytes = compactedBytes = waiting.Sum(p => p.Size);
    }

    /// <summary>Everything that it is owed, which it is owed no more.</summary>
    public List<Publication> TakeAll()
    {
        List<Publication> all = [.. All];
        all.RemoveAll(Discard);
        all.Sort((x, y) => x.Number.CompareTo(y.Number));
        sent.Clear();
        whole.Clear();
        postponed.Clear();
        attempts.Clear();
        waiting.Clear();
        OwedBytes = 0;
        return all;
    }

    /// <summary>Writes the next statement, or the next batch, into the link.</summary>
    /// <param name="tooLong">Reports the length of a message that this connection cannot carry.</param>
    /// <returns>How many statements were written.</returns>
    public int Send(Action<Outbox, int> tooLong)
    {
        var before = sent.Count;
        if (whole.TryDequeue(out var missed))
        {
            SendAlone(missed, isWhole: true, tooLong);
            return sent.Count - before;
        }

        batch.Clear();
        var rule = BatchRuleOf(waiting.Peek());
        do
        {
            var next = waiting.Dequeue();
            if (!Discard(next))
            {
                batch.Add(next);
            }
            else
            {
                OwedBytes -= next.Size;
            }
        } while (
            batch.Count < (rule?.Count ?? 1) && waiting.TryPeek(out var following) && BatchRuleOf(following) == rule
        );

        if (batch.Count > 1 && SendBatch())
        {
            return batch.Count;
        }

        foreach (var publication in batch)
        {
            SendAlone(publication, isWhole: false, tooLong);
        }

        return sent.Count - before;
    }

    /// <summary>The verifier has received so many statements of this connection.</summary>
    /// <param name="received">How many.</param>
    /// <param name="refused">Which of them it has refused.</param>
    /// <param name="now">The time.</param>
    /// <param name="settled">Takes what it is owed no more, with the reason for which it refused that.</param>
    /// <returns>Whether so many were sent.</returns>
    public bool Acknowledge(
        long received,
        Dictionary<long, Refusal>? refused,
        TimeSpan now,
        Action<Outbox, Publication, Refusal?> settled
    )
    {
        if (received < acknowledged || received - acknowledged > sent.Count)
        {
            return false;
        }

        while (acknowledged < received)
        {
            acknowledged++;
            var publication = sent.Dequeue();
            Refusal? refusal = refused is not null && refused.TryGetValue(acknowledged, out var r) ? r : null;
            if (refusal is Refusal.NoRoom or Refusal.NotWhole && IsPromised(publication) && !IsAbandoned(publication))
            {
                if (refusal == Refusal.NotWhole)
                {
                    whole.Enqueue(publication);
                }
                else
                {
                    Postpone(publication, now);
                }

                continue;
            }

            if (attempts.Count > 0)
            {
                attempts.Remove(publication);
            }

            OwedBytes -= publication.Size;
            lastProgress = now;
            settled(this, publication, refusal);
        }

        return true;
    }

    /// <summary>Lets those wait to be sent again whose pause is over.</summary>
    /// <returns>How many.</returns>
    public int Resume(TimeSpan now)
    {
        var count = 0;
        while (postponed.TryPeek(out var publication, out var due) && due <= now)
        {
            postponed.Dequeue();
            waiting.Enqueue(publication);
            count++;
        }

        return count;
    }

    // A receiver defers a whole batch if one statement lacks an attestation or exceeds the evidence quota. A retransmission
    // therefore travels alone: it might otherwise share every batch with such a statement, and never arrive.
    private BatchRule? BatchRuleOf(Publication publication) =>
        batches.Of(publication.Statement.RecordType) is { } rule && !attempts.ContainsKey(publication) ? rule : null;

    // Settles a queued publication that is no longer promised; the caller then drops it.
    private bool Discard(Publication publication)
    {
        if (IsPromised(publication))
        {
            return false;
        }

        attempts.Remove(publication);
        settle(publication);
        return true;
    }

    private bool SendBatch()
    {
        var output = Link!.Output;
        var start = output.Begin(FrameKind.Batch);
        BinaryPrimitives.WriteUInt16LittleEndian(output.GetSpan(sizeof(ushort)), (ushort)batch.Count);
        output.Advance(sizeof(ushort));
        notary.Seal([.. batch.Select(p => new Sealing(p.Statement, p.Citing))], verifier, output);
        if (output.End(start) > Math.Min(limits.FrameBytes, Link.SendLimit))
        {
            output.Undo(start);
            return false;
        }

        if (!digests.IsEmpty)
        {
            digests.Shorten(output, start, batch.Select(p => p.Statement));
        }

        batch.ForEach(sent.Enqueue);
        return true;
    }

    private void SendAlone(Publication publication, bool isWhole, Action<Outbox, int> tooLong)
    {
        var output = Link!.Output;
        if (notary.Attestations?.TicketFor(publication.Statement) is var (name, ticket) && Link.Peer.SpeaksProtocol3)
        {
            output.Write(FrameKind.Ticket, ticket, Convert.FromHexString(name));
        }

        var start = output.Begin(FrameKind.Statement);
        notary.Seal(publication.Statement, publication.Citing, verifier, output);
        var length = output.End(start);
        if (length > Link.SendLimit)
        {
            // It stays pending for the next connection: the peer may return upgraded, or with a larger quota.
            output.Undo(start);
            postponed.Enqueue(publication, TimeSpan.MaxValue);
            tooLong(this, length);
        }
        else
        {
            if (!isWhole && !digests.IsEmpty && length <= limits.FrameBytes)
            {
                digests.Shorten(output, start, [publication.Statement]);
            }

            sent.Enqueue(publication);
        }
    }

    // An attestation also goes to receivers that do not rely on it. No obligation covers those lines, so such a receiver may defer
    // it for ever, and the backlog would block this node's calls. One that does need it has a message waiting for it, and asks
    // for it again with each retransmission of that message. A release before protocol 3 does not ask.
    private bool IsAbandoned(Publication publication) =>
        publication.IsAttestation
        && attempts.GetValueOrDefault(publication) >= AttestationRetries
        && Link is { Peer.SpeaksProtocol3: true };

    private void Postpone(Publication publication, TimeSpan now)
    {
        var attempt = attempts.GetValueOrDefault(publication) + 1;
        attempts[publication] = attempt;
        postponed.Enqueue(publication, now + Backoff.Pause(limits, attempt));
    }

    // Statements that were retired while they waited count until they are looked at.
    private void Compact()
    {
        var live = waiting.Where(p => !Discard(p)).ToList();
        var others = OwedBytes - waiting.Sum(p => p.Size);
        waiting = new(live);
        OwedBytes = compactedBytes = others + live.Sum(p => p.Size);
    }
}
