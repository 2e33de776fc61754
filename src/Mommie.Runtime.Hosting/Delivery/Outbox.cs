using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery.Citations;
using Mommie.Runtime.Hosting.Delivery.Digests;
using Mommie.Runtime.Hosting.Delivery.Stages;
using Mommie.Runtime.Hosting.Delivery.Windows;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Modules.Tokens;

namespace Mommie.Runtime.Hosting.Delivery;

/// <summary>
/// What one verifier is owed. A statement is parked until its windows reach it, waits for its batch, is sent, and is owed until it
/// is acknowledged; a new connection sends everything again that was not. Giving the verifier up discards nothing: the node only stops waiting for it.
/// </summary>
internal sealed partial class Outbox(
    Principal verifier,
    INotary notary,
    HostLimits limits,
    BatchRules batches,
    FieldDigests digests,
    StageRules stages,
    DemandMeter meter,
    SendWindows windows,
    Action<Publication> settle
)
{
    private const int BurstFactor = 4;
    private const int AttestationRetries = 3;
    private const long MinBytesToCompact = 4096;
    private static readonly TimeSpan SweepInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan SweepDelayPerEntry = TimeSpan.FromMicroseconds(10);

    private readonly Queue<Transmission> sent = new();
    private readonly PriorityQueue<Publication, TimeSpan> postponed = new();
    private readonly Dictionary<Publication, int> attempts = [];
    private readonly List<Publication> batch = [];
    private readonly Queue<Publication> whole = new();
    private readonly SendQueue waiting = new();
    private readonly CitationBacklog citations = new(limits, meter, windows);
    private Predicate<Publication>? discard;
    private long acknowledged;
    private TimeSpan lastProgress;
    private TimeSpan lastResponse;
    private TimeSpan lastSweep;
    private TimeSpan lastMark;
    private bool hasBulkyRetirement;
    private bool isAddressed;
    private bool isTurnOfCitations;

    // What was retired after it was sent, and is not acknowledged.
    private long retiredBytes;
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

    /// <summary>How many bytes of statements it is owed, without their citations. Retired ones count until <see cref="Compact"/>.</summary>
    public long OwedBytes { get; private set; }

    /// <summary>How many statements the node is waiting to deliver; none while the verifier is given up.</summary>
    public int Owed => GivenUp is null ? Queued : 0;

    /// <summary>Whether the application has to wait for it. It does not for one that was given up or left behind.</summary>
    public bool IsCongested => IsFarBehind && !isCatchingUp;

    /// <summary>Whether the program sends it statements, and it is ready for more.</summary>
    public bool KeepsUp => isAddressed && Link is not null && !IsFarBehind;

    /// <summary>How many bytes are pending for it, with the citations that wait apart from their carriers.</summary>
    public long PendingBytes => OwedBytes + citations.Bytes;

    /// <summary>Whether an attestation was only retained for it, not queued, so that it needs all retained statements again.</summary>
    public bool WasSkipped { get; set; }

    /// <summary>When the oldest statement that it is owed was published; null if there is none.</summary>
    public TimeSpan? OldestPending =>
        Queues.Append(citations.Publications).Min(queue => queue.FirstOrDefault(IsPromised)?.Since);

    /// <summary>How many statements were sent and are not acknowledged.</summary>
    public int Unacknowledged => sent.Count;

    /// <summary>Since when it is owed something without having a connection.</summary>
    public TimeSpan? Stranded { get; private set; }

    /// <summary>Why it was given up; null where it was not, or is connected again.</summary>
    public string? GivenUp { get; private set; }

    /// <summary>How many statements to it went out of the room for what is kept; a new incarnation misses them.</summary>
    public long Forgotten { get; set; }

    /// <summary>Whether it is owed something that there is room for.</summary>
    public bool CanSend =>
        (waiting.Count + whole.Count > 0 || citations.CanSend) && Link is { Closed: null, HasRoom: true };

    /// <summary>Whether a receipt may let it send more.</summary>
    public bool IsThrottled => windows.ParkedCount > 0 || citations.Issuers > 0;

    /// <summary>Whether messages may be parked behind a retired statement, so that <see cref="Sweep"/> does not wait.</summary>
    public bool NeedsSweep => hasBulkyRetirement && windows.ParkedCount > 0;

    /// <summary>When the next statement is to be sent: at once, or when its batch is full or old enough.</summary>
    public TimeSpan Due => whole.Count > 0 || citations.CanSend ? TimeSpan.Zero : waiting.Due;

    /// <summary>Until when the node waits for a batch to fill; a note of who waits.</summary>
    public TimeSpan Alarm { get; set; }

    /// <summary>What is in its queues, including publications that were retired since.</summary>
    public IEnumerable<Publication> All =>
        Queues.SelectMany(queue => queue).Where(p => !citations.Has(p)).Concat(citations.Publications);

    private IEnumerable<IEnumerable<Publication>> Queues => Released.Append(windows.Parked.OfType<Publication>());

    private IEnumerable<IEnumerable<Publication>> Released =>
        [
            sent.Select(each => each.Publication).OfType<Publication>(),
            whole,
            postponed.UnorderedItems.Select(p => p.Element),
            .. waiting.Queues,
        ];

    private int Queued =>
        windows.ParkedCount + waiting.Count + whole.Count + sent.Count + postponed.Count + citations.Count;

    // A pass over the queues takes time in proportion to their length. Periodic passes wait this long, so that a large backlog
    // does not take over the event loop.
    private TimeSpan PauseBetweenPasses => Queued * SweepDelayPerEntry;

    private long CongestionBytes => limits.OwedBytes / 4;

    private bool IsFarBehind => OwedBytes > CongestionBytes;

    /// <summary>Whether the duty to deliver a publication to this verifier holds.</summary>
    public bool IsPromised(Publication publication) =>
        publication.IsLive
        && !(
            publication.HasEnded
            && stages.EndsAtUntil(publication.Statement, verifier)
            && !publication.Parties.Contains(verifier)
        );

    /// <summary>Whether a publication's citations have to travel apart: they exceed a window, or earlier ones still wait.</summary>
    public bool HasToSplit(Publication publication) =>
        publication.CitedBytes > limits.IssuerBytes
        || (publication.Citing.Count > 1 && Array.Exists(publication.CitedDemands, d => d.Share > SendWindows.Size))
        || citations.WouldOvertake(publication);

    /// <summary>Gives a publication that travels in stages its place in the windows. False if it would have to wait there.</summary>
    public bool TryReserve(Publication publication) =>
        !HasToSplit(publication) && windows.TryReserve(publication, DemandsOf(publication));

    /// <summary>A publication that has travelled in stages needs its place no more.</summary>
    public void Unreserve(Publication publication)
    {
        windows.Settle(publication);
        Release();
    }

    /// <summary>Owes it one more.</summary>
    /// <param name="publication">The publication.</param>
    /// <param name="now">The time.</param>
    /// <param name="earlier">The publication of the same statement that it supersedes, whose place it takes.</param>
    public void Add(Publication publication, TimeSpan now, Publication? earlier = null)
    {
        lastProgress = Owed == 0 ? now : lastProgress;
        compactedBytes = Math.Min(compactedBytes, OwedBytes);
        isAddressed |=
            publication.Parties.Count == 0
                ? !publication.IsAttestation
                : publication.Statement.Verifiers.Contains(verifier);
        Enter(publication, earlier);
        if (Link is null)
        {
            Stranded ??= GivenUp is null ? now : null;
        }

        if ((Link is null || IsFarBehind) && OwedBytes > (2 * compactedBytes) + MinBytesToCompact)
        {
            Compact();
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
            _ => throw reader.Malformed("an incarnation id of the wrong length"),
        };
        (Forgotten, WasSkipped) = (reader.Number(), reader.Flag());
    }

    /// <summary>Up to where it has acknowledged what was published; null where nothing has changed since the last time.</summary>
    /// <param name="next">The number of the first publication that it is owed and that is not here, or of the next one.</param>
    /// <param name="now">The time. A mark may be late, since that only causes retransmissions after a restart.</param>
    public DeliveryMark? Mark(long next, TimeSpan now)
    {
        if (GivenUp is not null || Incarnation is not { } incarnation || now - lastMark < PauseBetweenPasses)
        {
            return null;
        }

        lastMark = now;

        // No queue is in order: what was refused, or was not accepted in its stages, comes behind what was published later.
        var mark = new DeliveryMark(
            verifier,
            incarnation,
            Owed == 0 ? next : All.Select(p => p.Number).Append(next).Min()
        );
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

        // Retired statements count until a compaction, and must not be the reason.
        isCatchingUp &= IsFarBehind;
        if (OwedBytes > limits.OwedBytes && IsOverwhelmed(now))
        {
            Compact();
            isCatchingUp &= IsFarBehind;
        }

        return IsOverwhelmed(now) ? $"has {(OwedBytes + retiredBytes) >> 20} MiB pending"
            : Stranded is { } since && now - since >= limits.GiveUpTime
                ? $"has {Owed} statements pending and had no connection for {limits.GiveUpTime.TotalSeconds:0.#} s"
            : null;
    }

    /// <summary>Whether it still responds, and is far behind on statements that no other verifier keeps up with.</summary>
    public bool IsBottleneck(TimeSpan now)
    {
        var bytes = 0L;
        return now - lastResponse < limits.GiveUpTime
            && Queues
                .SelectMany(queue => queue)
                .Any(p => !p.IsAttestation && !ReachesAnother(p) && (bytes += p.Size) > CongestionBytes);
    }

    /// <summary>The application no longer waits for it, until it has caught up.</summary>
    public void LeaveBehind() => isCatchingUp = true;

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
        Rewind();
        Restore(staged.OrderBy(p => p.Number));
    }

    /// <summary>A link takes the place of the one before.</summary>
    /// <returns>Whether the verifier has to get again what it has acknowledged.</returns>
    public bool Connect(Link link, TimeSpan now)
    {
        var voided = WasSkipped || (Incarnation is { } before && before != link.Peer.Incarnation);
        Link?.Close("a newer connection has replaced it");
        Link = link;
        Incarnation = link.Peer.Incarnation;
        isCatchingUp |= GivenUp is not null;
        lastProgress = GivenUp is null ? lastProgress : now;
        GivenUp = null;
        WasSkipped = false;
        Stranded = null;
        acknowledged = 0;
        Rewind();
        return voided;
    }

    /// <summary>The connection is gone.</summary>
    public void Disconnect(TimeSpan now)
    {
        Link = null;
        Stranded = Owed > 0 ? now : null;
    }

    /// <summary>Owes these too, in the given order.</summary>
    public void Restore(IEnumerable<Publication> publications)
    {
        foreach (var publication in publications)
        {
            Enter(publication);
        }

        compactedBytes = OwedBytes;
    }

    /// <summary>Everything that it is owed, which it is owed no more.</summary>
    public List<Publication> TakeAll()
    {
        List<Publication> all = [.. All];
        citations.Clear();
        windows.Clear();
        all.RemoveAll(Discard);
        all.Sort((x, y) => x.Number.CompareTo(y.Number));
        ClearQueues();
        OwedBytes = 0;
        return all;
    }

    /// <summary>
    /// A bulky statement was retired. Its window cannot wait for the receipt: a lagging verifier skips old checkpoints, and
    /// refuses them only after <see cref="DelayedReceipts.MaxDelay"/>.
    /// </summary>
    public void NoteBulkyRetirement() => hasBulkyRetirement = true;

    /// <summary>
    /// Compacts about once a second, and less often for a long queue. Sizes cannot say when that is due: a small publication may
    /// pin any amount of evidence and chunks.
    /// </summary>
    /// <param name="now">The time.</param>
    /// <param name="blocksCalls">Whether calls wait for this verifier. The one-second interval is then skipped.</param>
    public void Sweep(TimeSpan now, bool blocksCalls = false)
    {
        var interval = NeedsSweep || blocksCalls ? TimeSpan.Zero : SweepInterval;
        if (Queued > 0 && now - lastSweep >= interval + PauseBetweenPasses)
        {
            (lastSweep, hasBulkyRetirement) = (now, false);
            Compact();
        }
    }

    /// <summary>Settles the publications that are no longer promised, so that they count for nothing and pin nothing.</summary>
    public void Compact()
    {
        // Settling one message may release others, which are in no queue until Release. So the parked ones go first.
        windows.Parked.OfType<Publication>().ToList().ForEach(publication => Discard(publication));
        Release();
        citations.RemoveAll(Discard);
        waiting.RemoveAll(Discard);
        whole.RemoveAll(Discard);
        postponed.RemoveAll(Discard);

        // Receipts count the statements of a connection, so each keeps its place.
        for (var left = sent.Count; left > 0; left--)
        {
            var each = sent.Dequeue();
            if ((each.Publication ?? each.Part?.Carrier) is { } publication && !IsPromised(publication))
            {
                Finish(each);
                each = new(null, null, publication.Size);
                retiredBytes += publication.Size;
            }

            sent.Enqueue(each);
        }

        Release();
        compactedBytes = OwedBytes;
    }

    private bool IsOverwhelmed(TimeSpan now)
    {
        // Giving up closes the connection, so a burst of large statements must not cause it while the verifier keeps acknowledging.
        var unacknowledged = OwedBytes + retiredBytes;
        var isDraining =
            Link is not null
            && now - lastProgress < limits.GiveUpTime
            && (isCatchingUp ? retiredBytes : unacknowledged) / BurstFactor <= limits.OwedBytes;

        // Nor must a verifier that slows the node's calls be given up for the calls that had a slot already: that would end the wait.
        return unacknowledged > limits.OwedBytes
            && !isDraining
            && !(Link is not null && !isCatchingUp && IsBottleneck(now));
    }

    // The verifier keeps what it has acknowledged, so the windows stay where they are. Otherwise each new connection would let
    // another window's worth overtake a deferred statement.
    private void Rewind()
    {
        Compact();
        citations.Rewind(sent.Select(each => each.Part).OfType<CitationPart>());
        List<Publication> released = [.. Released.SelectMany(queue => queue).OrderBy(p => p.Number)];
        ClearQueues();
        released.ForEach(Enqueue);
        Release();
    }

    private void ClearQueues()
    {
        sent.Clear();
        whole.Clear();
        postponed.Clear();
        attempts.Clear();
        waiting.RemoveAll(_ => true);
        retiredBytes = 0;
    }

    private static Demand[] DemandsOf(Publication publication) =>
        publication.Citing.Count == 0 ? publication.Demands : [.. publication.Demands, .. publication.CitedDemands];

    private void Enter(Publication publication, Publication? earlier = null)
    {
        OwedBytes += publication.Size;
        if (windows.Has(publication))
        {
            Enqueue(publication);
        }
        else if (earlier is not null && windows.Has(earlier))
        {
            // Its citations join their windows at the end. The carrier must not wait for those, since later ones wait for it.
            windows.EnterBefore(earlier, publication, publication.Demands);
            Split(publication);
        }
        else if (HasToSplit(publication))
        {
            windows.Enter(publication, publication.Demands);
            Split(publication);
        }
        else
        {
            windows.Enter(publication, DemandsOf(publication));
        }

        Release();
    }

    // Every public method that moves a window ends with this.
    private void Release()
    {
        while (windows.TakeReleased() is { } message)
        {
            if (message is CitationPart part)
            {
                citations.Release(part);
            }
            else
            {
                Enqueue((Publication)message);
            }
        }

        waiting.IsCutOff = windows.ParkedCount > 0;
    }

    // A receiver defers a whole batch if one statement lacks an attestation. A retransmission therefore travels alone: it might
    // otherwise share every batch with such a statement, and never arrive.
    private void Enqueue(Publication publication)
    {
        var isAlone = (attempts.Count > 0 && attempts.ContainsKey(publication)) || citations.Has(publication);
        waiting.Add(publication, isAlone ? null : batches.Of(publication.Statement.RecordType));
    }

    private bool Split(Publication publication)
    {
        if (!CanSplit(publication))
        {
            return false;
        }

        var issuers = citations.Issuers;
        citations.Split(publication);
        if (citations.Issuers > issuers)
        {
            // The new lane may never move, and a carrier must not stay parked behind it.
            windows.Parked.OfType<Publication>().Where(CanSplit).ToList().ForEach(citations.Split);
        }

        return true;
    }

    private bool CanSplit(Publication publication) => publication.Citing.Count > 0 && !citations.Has(publication);

    private bool ReachesAnother(Publication publication) =>
        Array.Exists(publication.Verifiers, other =>
            other is { Link: not null, IsFarBehind: false } && publication.Statement.Verifiers.Contains(other.Verifier)
        );

    private void Finish(Publication publication)
    {
        if (attempts.Count > 0)
        {
            attempts.Remove(publication);
        }

        windows.Settle(publication);
        OwedBytes -= publication.Size;
        Settle(publication);
    }

    private void Settle(Publication publication)
    {
        if (citations.Settle(publication))
        {
            settle(publication);
        }
    }

    // Settles a queued publication that is no longer promised; the caller then drops it.
    private bool Discard(Publication publication)
    {
        if (IsPromised(publication))
        {
            return false;
        }

        Finish(publication);
        return true;
    }

    private bool Discard(CitationPart part)
    {
        if (IsPromised(part.Carrier))
        {
            return false;
        }

        Settle(part.Carrier);
        return true;
    }

    /// <summary>What a receipt is awaited for: a publication, a part of its citations, or so many bytes that were retired since.</summary>
    private readonly record struct Transmission(
        Publication? Publication,
        CitationPart? Part = null,
        long RetiredBytes = 0
    );
}
