using Microsoft.Extensions.Logging;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery.Digests;
using Mommie.Runtime.Hosting.Delivery.Stages;
using Mommie.Runtime.Hosting.Delivery.Windows;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Tokens.Attesting;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Promises;

namespace Mommie.Runtime.Hosting.Delivery;

/// <summary>
/// Brings the statements of a node to their verifiers, each to each, until they are acknowledged, and acknowledges what
/// comes from them.
/// </summary>
internal sealed class Courier
{
    private const int ManyReceipts = 64;
    private const string NoAddress = ", since neither of them has an address in the plan";

    private readonly Principal me;
    private readonly ILoop loop;
    private readonly ILoopMember node;
    private readonly HostLimits limits;
    private readonly HostCounters counters;
    private readonly ILogger logger;
    private readonly LogLimiter refusals = new();
    private readonly Journal journal;
    private readonly Evidence evidence;
    private readonly FieldDigests digests;
    private readonly Roster roster;
    private readonly Relaying relaying;
    private readonly Attestations? attestations;
    private readonly bool hasStages;
    private readonly Action<Outbox> refusedForGood;
    private readonly List<(Link Link, Outbox Outbox)> links = [];
    private readonly List<Link> unacknowledged = [];
    private readonly Action<Outbox, int> tooLong;
    private readonly Func<Principal, bool> canConnect;
    private readonly Func<Principal, bool> mayBeAbsent;
    private TimeSpan lastBeat;

    public Courier(NodeSetup setup, ILoop loop, ILoopMember node, INodeCore core, HostCounters counters)
    {
        me = setup.Self;
        this.loop = loop;
        this.node = node;
        this.counters = counters;
        limits = setup.Limits;
        logger = setup.Logger;
        var others = setup
            .Plan.Principals.Select(p => new Principal(string.Intern(p.Name)))
            .Where(p => p != me && Identity.Speaks(setup.Plan, me, p));
        digests = new(setup.Plan, setup.Program.RecordTypes, core, limits);
        evidence = new(setup.Notary);
        var rules = new StageRules(setup.Plan, setup.Program.RecordTypes, me);
        journal = new(
            me,
            others,
            setup.Program.RecordTypes.Count,
            setup.Notary,
            limits,
            other => new BatchRules(setup.Plan, setup.Program.RecordTypes, me, other),
            digests,
            evidence,
            rules,
            new(
                limits,
                setup.Content?.Store,
                ChunkQuota.LimitsOf(setup.Plan, limits),
                core.LinkOf,
                setup.Notary.Attestations is not null
            )
        )
        {
            Chunks = setup.Content?.Store,
        };
        foreach (var outbox in Outboxes)
        {
            outbox.MayRestart = setup.MayRestart(outbox.Verifier);
        }

        refusedForGood = RefusedForGood;
        tooLong = TooLong;
        Backpressure = new(setup, loop, links);
        canConnect = other =>
            setup.Plan.Principals.Any(p => p.Address is not null && (p.Name == me.Name || p.Name == other.Name));
        mayBeAbsent = peer => setup.Extension?.MayBeAbsent(peer) == true;
        attestations = setup.Notary.Attestations;
        hasStages = setup.HasStages;
        roster = new(setup.Plan, setup.Program.RecordTypes, journal.Outboxes);
        relaying = new(roster, me, limits);
        if (!rules.IsEmpty)
        {
            journal.Staging = new(rules, core, loop, node, setup.Notary, roster, journal.Settle);
        }
    }

    /// <summary>The queues of the verifiers.</summary>
    public IEnumerable<Outbox> Outboxes => journal.Outboxes.Values;

    /// <inheritdoc cref="Journal.Publications"/>
    public IEnumerable<Publication> Publications => journal.Publications;

    /// <summary>Which evidence publications still need.</summary>
    public Evidence Evidence => evidence;

    /// <summary>How many statements are owed, counted for each verifier.</summary>
    public long Owed => Outboxes.Sum(o => (long)o.Owed) + (journal.Staging?.Owed ?? 0);

    /// <summary>Says when the application has to wait for a verifier.</summary>
    public Backpressure Backpressure { get; }

    /// <summary>The queue of a principal; null for the node itself, and for one that it has no line with.</summary>
    public Outbox? OutboxOf(Principal principal) => roster.OutboxOf(principal);

    /// <summary>Whether the node has yet to deliver a statement, as its own or as a citation.</summary>
    public bool IsDelivering(WireStatement statement) => journal.Has(statement) || evidence.IsCited(statement);

    /// <summary>Whether a statement of this node is cited, and has yet to reach someone.</summary>
    public bool IsCitedAndPending(WireStatement statement) =>
        evidence.IsCited(statement) && journal.IsPending(statement);

    /// <summary>Publishes a statement of the program.</summary>
    public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing) =>
        Publish(statement, citing, isCounted: true);

    /// <summary>Publishes what the notary attests. A node that starts again does so again.</summary>
    public void Attest(WireStatement attestation) => Publish(attestation, [], isCounted: false);

    /// <summary>The node holds a statement that came: others may name its parts by their hashes, and the node may cite it.</summary>
    /// <param name="statement">The statement.</param>
    /// <param name="unpinLater">As <see cref="Evidence.Hold"/>.</param>
    public void Hold(WireStatement statement, Action<WireStatement>? unpinLater)
    {
        digests.Learn(statement);
        if (statement.Auditors != Auditors.NoOne)
        {
            evidence.Hold(statement, unpinLater);
        }
    }

    /// <summary>Puts the fields back into a frame that came with hashes in their place.</summary>
    /// <returns>As <see cref="FieldDigests.TryRestore"/>.</returns>
    public bool TryRestore(ReadOnlySpan<byte> content, out byte[]? frame, out int statements) =>
        digests.TryRestore(content, out frame, out statements);

    /// <summary>The node needs a statement no more.</summary>
    public void Retire(WireStatement statement) => journal.Retire(statement);

    /// <summary>Retires every publication.</summary>
    public void EndPromises() => journal.Statements.ToList().ForEach(Retire);

    /// <inheritdoc cref="Journal.ChangePromise"/>
    public void ChangePromise(WireStatement statement, PromiseChange change) =>
        journal.ChangePromise(statement, change);

    /// <inheritdoc cref="Journal.SavePromises"/>
    public void SavePromises(SnapshotWriter writer) => journal.SavePromises(writer);

    /// <inheritdoc cref="Journal.LoadPromises"/>
    public void LoadPromises(SnapshotReader reader) => journal.LoadPromises(reader);

    /// <summary>Up to where verifiers have acknowledged what was published, where that has changed since the last time.</summary>
    public IEnumerable<DeliveryMark> Marks() => journal.Marks(loop.Now);

    /// <summary>What a verifier had acknowledged before the node started again.</summary>
    public void Recall(DeliveryMark mark) => journal.Recall(mark);

    /// <inheritdoc cref="Journal.Save"/>
    public void Save(SnapshotWriter writer) => journal.Save(writer);

    /// <summary>Loads the journal, and learns the digests of its statements and of those that the core holds.</summary>
    public void Load(SnapshotReader reader, IEnumerable<WireStatement> held)
    {
        journal.Load(reader, statement => attestations?.PartiesOf(statement) ?? [], loop.Now);
        foreach (var statement in digests.IsEmpty ? [] : held.Concat(journal.Statements))
        {
            digests.Learn(statement);
        }
    }

    /// <summary>A verifier is connected.</summary>
    public void Connected(Link link)
    {
        var outbox = OutboxOf(link);
        var before = outbox.Owed;
        counters.Resent += outbox.Unacknowledged;
        links.Add((link, outbox));
        link.Drained = () => loop.Ready(node);
        if (outbox.Connect(link, loop.Now))
        {
            if (outbox.Forgotten > 0)
            {
                HostLog.Forgotten(logger, me, outbox.Verifier, outbox.Forgotten);
                outbox.Forgotten = 0;
            }

            journal.Repeat(outbox);
            counters.Resent += outbox.Owed - before;
        }

        loop.Ready(node);
    }

    /// <summary>A verifier is connected no more, or by another connection.</summary>
    public void Disconnected(Link link)
    {
        links.Remove((link, OutboxOf(link)));
        loop.Ready(node);
        if (OutboxOf(link).Link == link)
        {
            OutboxOf(link).Disconnect(loop.Now);
        }
    }

    /// <summary>An acknowledgement came.</summary>
    /// <returns>Null, or why the connection has to be closed.</returns>
    public string? Acknowledged(Link link, ReadOnlySpan<byte> content)
    {
        var outbox = OutboxOf(link);
        if (outbox.Link != link)
        {
            return null;
        }

        var wasThrottled = outbox.IsThrottled;
        if (
            !Receipts.TryRead(content, out var received, out var refused)
            || !outbox.Acknowledge(received, refused, loop.Now, refusedForGood)
        )
        {
            return "the peer's acknowledgement is malformed, or covers statements that were never sent";
        }

        if (refused is not null || wasThrottled)
        {
            // What has to be sent whole, or waited for its window, is sent in the next turn.
            loop.Ready(node);
        }

        return null;
    }

    /// <summary>Something came that belongs to the stages in which statements travel.</summary>
    /// <param name="link">From whom.</param>
    /// <param name="kind">The kind of the frame.</param>
    /// <param name="content">Its content.</param>
    /// <param name="take">Opens a message that is for this node.</param>
    /// <param name="then">Does something when all that the node has taken in is on disk.</param>
    /// <returns>Null, or why the link has to be closed.</returns>
    public string? Staged(
        Link link,
        FrameKind kind,
        ReadOnlySpan<byte> content,
        Func<byte[], Taken> take,
        Action<Action> then
    )
    {
        if (!hasStages)
        {
            return "received a frame for staged dissemination, which the deployment does not use";
        }

        loop.Ready(node);
        if (kind == FrameKind.Envelopes)
        {
            return relaying.Receive(link, content, take, then);
        }

        if (kind == FrameKind.Announcement)
        {
            return relaying.Announced(content);
        }

        if (Notice.Read(content) is not var (name, _))
        {
            return "malformed dissemination notice";
        }

        if (kind == FrameKind.Accepted)
        {
            journal.Staging?.Accepted(OutboxOf(link), name);
        }
        else if (!relaying.Answer(link, name))
        {
            journal.Staging?.Asked(OutboxOf(link), name);
        }

        return null;
    }

    /// <summary>Acknowledges a statement with the next thing that is sent, or after a short time.</summary>
    public void Receipt(Link link, Refusal? refusal)
    {
        var receipts = link.Receipts;
        receipts.Add(refusal);
        if (refusal == Refusal.NotWhole)
        {
            // The issuer sends it again at once.
            receipts.Write(link.Output);
            link.Flush();
        }
        else if (!receipts.IsTimed)
        {
            receipts.IsTimed = true;
            unacknowledged.Add(link);
            if (unacknowledged.Count == 1)
            {
                loop.After(limits.AcknowledgementTime, Acknowledge);
            }
        }
    }

    /// <summary>Sends what there is room for; called once in a turn, so that all of it leaves together.</summary>
    public void Send()
    {
        foreach (var (link, outbox) in links)
        {
            if (outbox.Link == link)
            {
                if (outbox.NeedsSweep)
                {
                    outbox.Sweep(loop.Now);
                }

                while (outbox.CanSend && outbox.Due <= loop.Now)
                {
                    counters.Sent += outbox.Send(loop.Now, tooLong);
                }

                if (outbox.CanSend && outbox.Due is var due && due != outbox.Alarm && due < TimeSpan.MaxValue)
                {
                    outbox.Alarm = due;
                    loop.At(due, () => loop.Ready(node));
                }
            }

            // The sender's window must not run out while a receipt waits for company.
            var isUrgent =
                link.Output.Count > 0 || link.Receipts.Bytes > limits.IssuerBytes / (2 * DemandMeter.WindowsPerQuota);
            if (link.Receipts.Due > (isUrgent ? 0 : ManyReceipts))
            {
                link.Receipts.Write(link.Output);
            }

            link.Flush();
        }
    }

    /// <summary>Looks after what time alone brings about; called a few times in a second.</summary>
    public void Beat()
    {
        if (loop.Now - lastBeat > limits.SilenceTime / 4)
        {
            // The node itself was held up, by its application or its machine: whoever was silent may have spoken.
            links.ForEach(c => c.Link.LastReceived = loop.Now);
            foreach (var outbox in Outboxes)
            {
                outbox.WaitAnew(loop.Now);
            }
        }

        lastBeat = loop.Now;
        foreach (var (link, _) in links.ToList())
        {
            if (loop.Now - link.LastReceived > limits.SilenceTime)
            {
                link.Close($"nothing came from the peer for {limits.SilenceTime.TotalSeconds:0.#} s");
            }
            else if (loop.Now - link.LastSent > limits.SilenceTime / 5 && link.Output.Count == 0)
            {
                link.Output.End(link.Output.Begin(FrameKind.Alive));
                link.Flush();
            }
        }

        if (Backpressure.Beat())
        {
            loop.Ready(node);
        }

        foreach (var outbox in Outboxes)
        {
            outbox.Sweep(loop.Now);
            if (outbox.Despair(loop.Now) is { } reason)
            {
                counters.GivenUp++;
                var level = mayBeAbsent(outbox.Verifier) ? LogLevel.Information : LogLevel.Error;
                HostLog.GivenUp(
                    logger,
                    level,
                    me,
                    outbox.Verifier,
                    canConnect(outbox.Verifier) ? reason : reason + NoAddress
                );
                outbox.Link?.Close("this node has stopped queueing statements for the peer");
                outbox.GiveUp(reason, journal.Staging?.Release(outbox) ?? []);

                // The application may have been waiting for it.
                loop.Ready(node);
            }

            var again = outbox.Resume(loop.Now);
            if (again > 0 || outbox.CanSend)
            {
                counters.Resent += again;
                loop.Ready(node);
            }
        }
    }

    /// <summary>Closes all links.</summary>
    public void Close() => links.ToList().ForEach(c => c.Link.Close("the node is stopping"));

    private void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing, bool isCounted)
    {
        digests.Learn(statement);
        attestations?.Said(statement);
        journal.Publish(statement, citing, attestations?.PartiesOf(statement) ?? [], loop.Now, isCounted);
    }

    // All at once: those who share a connection get them in one piece.
    private void Acknowledge()
    {
        foreach (var link in unacknowledged)
        {
            link.Receipts.IsTimed = false;
            if (link.Receipts.Due > 0 && link.Closed is null)
            {
                link.Receipts.Write(link.Output);
                link.Flush();
            }
        }

        unacknowledged.Clear();
    }

    private Outbox OutboxOf(Link link) => journal.Outboxes[link.Peer.Principal];

    private void TooLong(Outbox outbox, int length) => HostLog.TooLong(logger, me, outbox.Verifier, length);

    private void RefusedForGood(Outbox outbox)
    {
        if (refusals.Allows(loop.Now))
        {
            HostLog.RefusedThere(logger, me, outbox.Verifier);
        }
    }
}
