using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery.Citations;
using Mommie.Runtime.Hosting.Delivery.Digests;
using Mommie.Runtime.Hosting.Delivery.Stages;
using Mommie.Runtime.Hosting.Delivery.Windows;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Promises;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Delivery;

/// <summary>
/// What the node has published and not retired. What some verifier is owed stays, however long it is away; of the rest
/// the newest stay, for verifiers that come back without their memory. For a verifier that may RESTART, all stay
/// except <see cref="Publication.IsAttestation">attestations</see>.
/// </summary>
internal sealed class Journal
{
    private const int RememberedSets = 1024;

    private readonly Principal me;
    private readonly int recordTypes;
    private readonly long keptLimit;
    private readonly Dictionary<Principal, Outbox> outboxes;
    private readonly Dictionary<WireStatement, Publication> live = [];
    private readonly Dictionary<ValueSet<Principal>, Outbox[]> receivers = [];
    private readonly LinkedList<Publication> kept = [];
    private readonly Evidence evidence;
    private readonly StageRules stages;
    private readonly DemandMeter meter;
    private long keptBytes;
    private long number;

    public Journal(
        Principal me,
        IEnumerable<Principal> others,
        int recordTypes,
        INotary notary,
        HostLimits limits,
        Func<Principal, BatchRules> batches,
        FieldDigests digests,
        Evidence evidence,
        StageRules stages,
        DemandMeter meter
    )
    {
        this.me = me;
        this.recordTypes = recordTypes;
        keptLimit = limits.KeptBytes;
        outboxes = others.ToDictionary(
            p => p,
            p => new Outbox(p, notary, limits, batches(p), digests, stages, meter, new(), Settle)
        );
        this.meter = meter;
        this.stages = stages;
        this.evidence = evidence;
    }

    /// <summary>The queues, by verifier.</summary>
    public IReadOnlyDictionary<Principal, Outbox> Outboxes => outboxes;

    /// <summary>What travels in stages; null where nothing does.</summary>
    public Staging? Staging { get; set; }

    /// <summary>The node's chunks; null if the deployment chunks no TYPE.</summary>
    public ChunkStore? Chunks { private get; init; }

    /// <summary>The publications that are pending or retained.</summary>
    public IEnumerable<Publication> Publications => live.Values;

    /// <summary>The statements of the publications that are remembered.</summary>
    public IEnumerable<WireStatement> Statements => live.Keys;

    /// <summary>Whether a statement is among <see cref="Statements"/>.</summary>
    public bool Has(WireStatement statement) => live.ContainsKey(statement);

    /// <summary>Whether someone has yet to acknowledge a statement.</summary>
    public bool IsPending(WireStatement statement) => live.GetValueOrDefault(statement)?.Owed > 0;

    /// <summary>Owes a statement to each of its verifiers but the node itself, and to those who are to attest it.</summary>
    /// <returns>Whether anybody has to get it.</returns>
    public bool Publish(
        WireStatement statement,
        IReadOnlyList<WireStatement> citing,
        IReadOnlyList<Principal> parties,
        TimeSpan now,
        bool isCounted
    )
    {
        // Every statement of the program counts, so that a node that publishes all of them again gives the same numbers.
        number += isCounted ? 1 : 0;
        citing = Copies.Reduce(citing, statement.Verifiers);
        if (live.TryGetValue(statement, out var earlier))
        {
            if (!isCounted)
            {
                return SendAgain(earlier, now);
            }

            if (!earlier.HasEnded && !citing.Except(earlier.Citing).Any())
            {
                earlier.Unwatched++;
                return false;
            }

            // It has to arrive with this evidence, too, wherever it has arrived already; or it is promised anew.
            Remove(earlier);
        }

        var verifiers = Receivers(statement.Verifiers, parties);
        if (verifiers.Length == 0)
        {
            return false;
        }

        var publication = new Publication(statement, citing, verifiers, number, now)
        {
            Parties = parties,
            IsAttestation = IsAttestation(statement),
        };
        publication.Unwatched += earlier?.Unwatched ?? 0;
        Register(publication);
        foreach (var outbox in verifiers)
        {
            if (outbox.GivenUp is not null && !isCounted)
            {
                // No program can retire an attestation, so those for an absent verifier are only retained.
                outbox.WasSkipped = true;
                Settle(publication);
            }
            // A repeated publication keeps the earlier one's place in the windows. An attestation needs its ticket.
            else if (
                earlier is not null
                || !isCounted
                || outbox.GivenUp is not null
                || Staging?.Takes(publication, outbox) != true
            )
            {
                outbox.Add(publication, now, earlier);
            }
        }

        Staging?.Begin(publication);
        return true;
    }

    /// <summary>A verifier is owed a publication no more.</summary>
    public void Settle(Publication publication)
    {
        if (
            --publication.Owed > 0
            || !publication.IsLive
            || publication.IsRepetition
            || (!publication.IsAttestation && Array.Exists(publication.Verifiers, static v => v.MayRestart))
        )
        {
            return;
        }

        publication.Kept = kept.AddLast(publication);
        keptBytes += publication.KeptBytes = publication.Size + publication.CitedBytes + CitedContentOf(publication);
        while (keptBytes > keptLimit)
        {
            var oldest = kept.First!.Value;
            foreach (var outbox in oldest.Verifiers)
            {
                outbox.Forgotten++;
            }

            Evict(oldest);
        }
    }

    /// <summary>The node needs a statement no more: the duty to deliver it ends, if it is the node's own.</summary>
    public void Retire(WireStatement statement)
    {
        if (statement.Issuer == me && live.TryGetValue(statement, out var publication))
        {
            Remove(publication);
            if (publication.IsBulky)
            {
                Array.ForEach(publication.Verifiers, outbox => outbox.NoteBulkyRetirement());
            }
        }

        evidence.Retire(statement);
    }

    /// <summary>Takes the core's report on the UNTIL of a publication.</summary>
    public void ChangePromise(WireStatement statement, PromiseChange change)
    {
        if (!live.TryGetValue(statement, out var publication))
        {
            return;
        }

        if (change != PromiseChange.Ended)
        {
            publication.Unwatched += change == PromiseChange.Watched ? -1 : 1;
        }
        else if (publication.Unwatched == 0)
        {
            End(publication);
        }
    }

    /// <summary>Up to where each verifier has acknowledged what was published.</summary>
    public IEnumerable<DeliveryMark> Marks(TimeSpan now) =>
        outboxes.Values.Select(o => o.Mark(Staging?.FirstFor(o) ?? number + 1, now)).OfType<DeliveryMark>();

    /// <summary>Owes a verifier no more what it had acknowledged before the node started again.</summary>
    public void Recall(DeliveryMark mark)
    {
        // Formats 1 and 2 logged a verifier that was given up as an empty incarnation. It has acknowledged nothing by that.
        if (mark.Incarnation != Guid.Empty && outboxes.TryGetValue(mark.Verifier, out var outbox))
        {
            if (outbox.Incarnation is { } before && before != mark.Incarnation)
            {
                Repeat(outbox);
            }

            var staged = Staging?.Release(outbox) ?? [];
            foreach (var publication in outbox.Recall(mark, staged))
            {
                Settle(publication);
            }
        }
    }

    /// <summary>Owes a verifier everything that it ever was and that is still here.</summary>
    public void Repeat(Outbox outbox)
    {
        var owed = outbox.TakeAll().Concat(Staging?.Release(outbox) ?? []).ToHashSet();
        var all = live
            .Values.Where(p => p.Verifiers.Contains(outbox) && outbox.IsPromised(p))
            .OrderBy(p => p.Number)
            .ToList();
        foreach (var publication in all.Where(p => !owed.Contains(p)))
        {
            publication.Owed++;
            Unkeep(publication);
        }

        outbox.Restore(all.Concat(owed.Where(p => p.IsRepetition)));
    }

    /// <summary>Saves the publications, and what each verifier is owed. One that travels in stages is sent directly after a load.</summary>
    public void Save(SnapshotWriter writer)
    {
        var pending = live.Values.Where(p => p.Kept is null).OrderBy(p => p.Number).ToList();
        var places = pending.Index().ToDictionary(p => p.Item, p => p.Index);
        writer.Number(number);
        writer.List(kept, Write);
        writer.List(pending, Write);
        foreach (var outbox in outboxes.Values)
        {
            outbox.Save(writer);
            var owed = outbox
                .All.Concat(Staging?.PendingFor(outbox) ?? [])
                .Where(p => outbox.IsPromised(p) && !p.IsRepetition);
            writer.List([.. owed.Select(p => places[p]).Distinct().Order()], (int place) => writer.Number(place));
        }

        void Write(Publication publication)
        {
            writer.Statement(publication.Statement);
            writer.StatementList(publication.Citing);
            writer.Number(publication.Number);
        }
    }

    /// <summary>Loads what <see cref="Save"/> wrote into an empty journal.</summary>
    public void Load(SnapshotReader reader, Func<WireStatement, IReadOnlyList<Principal>> partiesOf, TimeSpan now)
    {
        number = reader.Number();
        var retained = reader.List(Read);
        var pending = reader.List(Read);
        foreach (var outbox in outboxes.Values)
        {
            outbox.Load(reader);
            foreach (var place in reader.List(() => reader.Below(pending.Count)).Distinct())
            {
                pending[place].Owed++;
                outbox.Add(pending[place], now);
            }
        }

        retained.Concat(pending).ToList().ForEach(Settle);

        // It is owed once more until all queues are filled.
        Publication Read()
        {
            var statement = reader.Statement();
            if (statement.Issuer != me || live.ContainsKey(statement))
            {
                throw reader.Malformed("a duplicate publication, or one by another issuer");
            }

            var parties = partiesOf(statement);
            var verifiers = Receivers(statement.Verifiers, parties);
            var publication = new Publication(statement, reader.StatementList(), verifiers, reader.Number(), now)
            {
                Owed = 1,
                Parties = parties,
                IsAttestation = IsAttestation(statement),
            };
            Register(publication);
            return publication;
        }
    }

    /// <summary>Saves which publications an UNTIL may end or has ended; nothing if there are none.</summary>
    public void SavePromises(SnapshotWriter writer)
    {
        var watched = live.Values.Where(p => p.Unwatched == 0).OrderBy(p => p.Number).ToList();
        if (watched.Count > 0)
        {
            writer.List(watched, publication =>
            {
                writer.Statement(publication.Statement);
                writer.Flag(publication.HasEnded);
            });
        }
    }

    /// <summary>Loads what <see cref="SavePromises"/> wrote.</summary>
    public void LoadPromises(SnapshotReader reader)
    {
        // If a revision has turned UNTIL off, the core has discarded its promises.
        var isEvaluated = stages.UntilTypes() is not null;
        foreach (
            var (statement, hasEnded) in reader.IsAtEnd ? [] : reader.List(() => (reader.Statement(), reader.Flag()))
        )
        {
            if (isEvaluated && live.TryGetValue(statement, out var publication))
            {
                (publication.Unwatched, publication.HasEnded) = (0, hasEnded);
            }
        }
    }

    // The original keeps its place in the queues, or each request would put it further back. Requests cannot pile up either.
    private static bool SendAgain(Publication attestation, TimeSpan now)
    {
        attestation.Repetitions ??= [];
        foreach (var outbox in attestation.Verifiers.Where(outbox => outbox.Link is not null))
        {
            if (attestation.Repetitions.GetValueOrDefault(outbox) is not { Owed: > 0 })
            {
                var repetition = new Publication(attestation.Statement, [], [outbox], attestation.Number, now)
                {
                    IsAttestation = true,
                    IsRepetition = true,
                };
                outbox.Add(attestation.Repetitions[outbox] = repetition, now);
            }
        }

        return true;
    }

    private void Register(Publication publication)
    {
        live.Add(publication.Statement, publication);
        evidence.Cite(publication.Citing);
        publication.Demands = publication.IsAttestation ? [] : meter.Of(publication.Statement);
        publication.CitedDemands = meter.OfCitations(publication, publication.Citing);
    }

    private bool IsAttestation(WireStatement statement) => statement.RecordType >= recordTypes;

    // Queues drop it when they next come to it.
    private void End(Publication publication)
    {
        publication.HasEnded = true;
        if (!Array.Exists(publication.Verifiers, outbox => outbox.IsPromised(publication)))
        {
            Evict(publication);
        }

        Staging?.Stop(publication);
    }

    private void Evict(Publication publication)
    {
        Remove(publication);
        if (publication.Statement.Auditors != Auditors.NoOne)
        {
            // The notary has cached its tokens, and can make them again.
            evidence.Retire(publication.Statement);
        }
    }

    private void Remove(Publication publication)
    {
        publication.IsLive = false;
        live.Remove(publication.Statement);
        evidence.Release(publication.Citing);
        Unkeep(publication);
    }

    private void Unkeep(Publication publication)
    {
        if (publication.Kept is { } place)
        {
            kept.Remove(place);
            keptBytes -= publication.KeptBytes;
            publication.Kept = null;
        }
    }

    private long CitedContentOf(Publication publication) =>
        Chunks is null || publication.Citing.Count == 0
            ? 0
            : publication.Citing.SelectMany(Chunks.RootsOf).Sum(root => root.Id.Length);

    private Outbox[] Receivers(ValueSet<Principal> verifiers, IReadOnlyList<Principal> parties) =>
        parties.Count == 0
            ? Receivers(verifiers)
            : [.. Receivers(verifiers).Union(parties.Where(outboxes.ContainsKey).Select(p => outboxes[p]))];

    private Outbox[] Receivers(ValueSet<Principal> verifiers)
    {
        if (!receivers.TryGetValue(verifiers, out var found))
        {
            if (receivers.Count == RememberedSets)
            {
                receivers.Clear();
            }

            found = [.. verifiers.Where(outboxes.ContainsKey).Select(v => outboxes[v])];
            receivers.Add(verifiers, found);
        }

        return found;
    }
}
