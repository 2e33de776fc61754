using Mommie.Runtime.Hosting.Chunks.Fetching;
using Mommie.Runtime.Hosting.Chunks.Storage;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Chunks;

/// <summary>
/// A node's part in a deployment that chunks TYPEs: it admits a statement only when its content is present and durable, and
/// exchanges chunks with peers. Runs on the event loop.
/// </summary>
internal sealed class ChunkHost : IDisposable
{
    private static readonly TimeSpan TickTime = Source.Wait / 2;

    private readonly NodeSetup setup;
    private readonly ILoop loop;
    private readonly Node node;
    private readonly NodeContent content;
    private readonly Dictionary<Principal, Outbox> outboxes;
    private readonly ChunkLog log;
    private readonly Leases leases;
    private readonly Pusher pusher;
    private readonly ChunkServer server;
    private readonly Fetcher fetcher;
    private readonly WaitingRoom waiting;
    private readonly MessageCharges charges;
    private readonly DurableContent? disk;
    private readonly Ledger ledger;
    private readonly Backpressure backpressure;
    private readonly PageHandoff? handoff;
    private readonly bool mayRelay;
    private bool isTicking;

    /// <summary>Makes the host of a node whose core has been created.</summary>
    /// <exception cref="SettingException">A node with a log has no place for chunks.</exception>
    public ChunkHost(NodeSetup setup, ILoop loop, Node node, INodeCore core, DurableCore? durable, Courier courier)
    {
        (this.setup, this.loop, this.node, content) = (setup, loop, node, setup.Content!);
        outboxes = courier.Outboxes.ToDictionary(outbox => outbox.Verifier);
        log = new(setup.Logger, setup.Self, loop);
        (ledger, backpressure) = (setup.LedgerOf(core), courier.Backpressure);
        leases = new(loop);
        mayRelay = setup.HasStages;
        handoff = content.Handoff?.Receiver == setup.Self ? content.Handoff : null;
        pusher = new(setup, content.Store, LinkTo);
        server = new(content, leases);
        fetcher = new(content, loop, log, LinkTo, Fetched);
        waiting = new(content.Quota, setup.Limits.IssuerBytes / 4);
        charges = new(content.Store, content.Quota);
        content.Store.Written += Computed;
        if (durable is not null)
        {
            disk = new(durable, content.Store, PacksOf(setup), setup.Limits.HashesShortFields)
            {
                Stored = Release,
                Failed = node.Stop,
                Replayed = () => Recovered(durable.Inner, courier),
            };
            durable.Add(disk);
        }
    }

    /// <summary>Decides which statements of a message can be taken in, and fetches what the others lack.</summary>
    /// <returns>Null if the message has no Merkle root.</returns>
    public Admission? Admit(
        Peer peer,
        Principal? channel,
        ReadOnlySpan<byte> message,
        List<OpenedStatement> opened,
        Principal? forwarder
    )
    {
        Admission? admission = null;
        WaitingMessage? waiter = null;
        using var tentative = charges;
        for (var i = 0; i < opened.Count; i++)
        {
            var statement = opened[i].Statement;
            if (content.Store.RootsOf(statement) is not { Count: > 0 } roots)
            {
                continue;
            }

            var citer = opened[^1].Statement.Issuer;
            var payer = PayerOf(statement, forwarder ?? citer);
            var present = content.Pin(statement, roots).ToList();
            if (mayRelay)
            {
                present.ForEach(value => ChunkAccess.GrantRelayed(value, statement));
            }

            admission ??= new();
            if (Oversized(roots) is var (root, limit))
            {
                log.TooLarge(payer, root.Type, root.Id.Length, limit);
                admission.Deferred.Add(i);
            }
            else if (!content.IsCharged(statement) && !TryReserve(payer, roots, isLast: i == opened.Count - 1))
            {
                backpressure.NoteDeferral();
                log.QuotaFull(payer, content.Quota.LimitOf(payer));
                admission.Deferred.Add(i);
            }
            else if (
                Awaited(statement, roots, present, payer, [statement.Issuer, citer, peer.Principal]) is
                { Count: > 0 } awaited
            )
            {
                waiter ??= new(peer, channel, message.ToArray(), loop.Now) { IsForwarded = forwarder is not null };
                waiter.Awaited.UnionWith(awaited);
                foreach (var (id, type) in roots)
                {
                    waiter.Accounts.TryAdd(id, (payer, type));
                }

                present.ForEach(value => waiter.Pinned.TryAdd(value.Id, value));
                admission.Deferred.Add(i);
            }
            else
            {
                admission.Contents.UnionWith(present);
            }

            present.ForEach(value => leases.Release(peer.Principal, value.Id));
        }

        if (waiter is not null)
        {
            waiting.Add(admission!.Waiting = waiter);
            Tick();
        }

        return admission;
    }

    /// <inheritdoc cref="DurableContent.Log"/>
    public void Log(Admission admission) => disk?.Log(admission);

    /// <summary>During replay: loads the content of the statements that were taken in.</summary>
    public Admission Recall(List<OpenedStatement> opened)
    {
        disk!.Settle();
        var admission = new Admission { Deferred = disk.TakeDeferred() };
        foreach (var (_, (statement, _)) in opened.Index().Where(item => !admission.Deferred.Contains(item.Index)))
        {
            var roots = content.Store.RootsOf(statement);
            admission.Contents.UnionWith(roots.Select(root => disk.Recover(root.Id)));
            content.Pin(statement, roots);
        }

        return admission;
    }

    /// <inheritdoc cref="NodeContent.Charge"/>
    public void Charge(WireStatement statement, Principal sender) =>
        content.Charge(statement, PayerOf(statement, sender));

    /// <inheritdoc cref="WaitingRoom.TakeReady"/>
    public WaitingMessage? TakeReady() => waiting.TakeReady();

    /// <summary>The node publishes a statement.</summary>
    public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
    {
        ChunkAccess.Grant(content.Store, statement, citing);
        pusher.Push(statement);
    }

    /// <summary>Takes the values that were handed off. Called before each frame, so they precede their statements as pushes do.</summary>
    public void TakeHandedOff()
    {
        while (handoff is not null && handoff.TryTake(out var next))
        {
            Pushed(next.Sender, next.Page);
        }
    }

    /// <summary>Takes a frame about chunks.</summary>
    /// <returns>Null, or why the link has to be closed.</returns>
    public string? Receive(Link link, FrameKind kind, ReadOnlySpan<byte> frame)
    {
        loop.Ready(node);
        return kind switch
        {
            FrameKind.ChunkRequest => server.Requested(link, frame),
            FrameKind.Chunk => fetcher.Receive(link, frame),
            _ => Pushed(link.Peer.Principal, frame),
        };
    }

    /// <summary>Sends requests and chunks; called at the end of each turn, after statements have had the links.</summary>
    public void Send()
    {
        disk?.Settle();
        fetcher.Request();
        server.Send();
    }

    /// <summary>Closes the pack files.</summary>
    public void Dispose() => disk?.Dispose();

    private static IPackDirectory PacksOf(NodeSetup setup) =>
        setup.Packs
        ?? new PackDirectory(
            setup.Directory?.ChunksPath
                ?? throw new SettingException(
                    $"{setup.Self} has a write-ahead log and chunked TYPEs, so it needs NodeSetup.Directory for their content"
                )
        );

    private Principal PayerOf(WireStatement statement, Principal sender)
    {
        var account = ledger.AccountOf(sender, statement);
        return content.Quota.Open(ledger.NameOf(account), account.Issuer);
    }

    private Link? LinkTo(Principal peer) =>
        outboxes.GetValueOrDefault(peer)?.Link is { Closed: null } link ? link : null;

    private bool TryReserve(Principal payer, IReadOnlyList<RootReference> roots, bool isLast)
    {
        var fits = charges.Fit(payer, roots);
        if (fits && !isLast)
        {
            charges.Add(payer, roots);
        }

        return fits;
    }

    // One page is free, so that the limit is that of the sender's own check.
    private (RootReference Root, long Limit)? Oversized(IReadOnlyList<RootReference> roots)
    {
        foreach (var root in roots)
        {
            if (
                setup.Extension?.SizeLimitOf(root.Type) is { } limit
                && (root.Id.Length > limit || root.Id.Cost() - ChunkSizes.Overhead > limit)
            )
            {
                return (root, limit);
            }
        }

        return null;
    }

    // The roots that a statement has to wait for. Starts fetching or storing each.
    private List<ChunkId> Awaited(
        WireStatement statement,
        IReadOnlyList<RootReference> roots,
        List<Content> present,
        Principal payer,
        Principal[] vouchers
    )
    {
        var awaited = present.Where(value => disk?.Prepare(value) == false).Select(value => value.Id).ToList();
        foreach (var value in present)
        {
            value.Holders.Add(statement.Issuer);
            value.Holders.UnionWith(statement.Verifiers);
        }

        if (present.Count == roots.Count)
        {
            return awaited;
        }

        foreach (var root in roots.ExceptBy(present.Select(value => value.Id), root => root.Id))
        {
            awaited.Add(root.Id);
            foreach (var voucher in vouchers.Where(outboxes.ContainsKey))
            {
                fetcher.Vouch(root, voucher, payer, pusher.BothCompute(root, voucher));
            }
        }

        return awaited;
    }

    private string? Pushed(Principal sender, ReadOnlySpan<byte> frame)
    {
        if (ChunkFrames.ReadPages(frame) is not { } root)
        {
            return "a pushed value is malformed or too large";
        }

        Pushed(sender, root);
        return null;
    }

    private void Pushed(Principal sender, IChunk root)
    {
        var value = content.Store.Add(root);
        value.Readers.Add(sender);
        leases.Grant(sender, value);
        Arrived(value);
    }

    private void Computed(Content value)
    {
        disk?.Written(value);
        Arrived(value);
    }

    // The statement may be dead by now, and the next attempt still needs the chunks.
    private void Fetched(Content value)
    {
        if (value.Id.IsLarge())
        {
            leases.Grant(setup.Self, value);
        }

        Arrived(value);
    }

    private void Arrived(Content value)
    {
        fetcher.End(value.Id);
        if (waiting.Awaits(value.Id))
        {
            waiting.Pin(value);
            if (disk?.Prepare(value) != false)
            {
                Release(value);
            }
        }
    }

    private void Release(Content value)
    {
        waiting.Release(value);
        loop.Ready(node);
    }

    private void Recovered(INodeCore core, Courier courier)
    {
        foreach (var publication in courier.Publications)
        {
            ChunkAccess.Grant(content.Store, publication.Statement, publication.Citing);
        }

        // Replay has charged what it took in. What came from a snapshot goes to the payer that the core has stored with it.
        foreach (var (statement, payer) in core.Received)
        {
            content.Pin(statement, content.Store.RootsOf(statement));
            Charge(statement, payer);
        }
    }

    // Waits and patience end with time alone, so they are checked while anything is missing.
    private void Tick()
    {
        if (isTicking || node.Ended.IsCompleted || (waiting.IsEmpty && fetcher.IsIdle))
        {
            return;
        }

        isTicking = true;
        loop.After(TickTime, () =>
        {
            waiting.Evict(IsStale);
            fetcher.Sweep(waiting.Awaits);
            fetcher.Request();
            isTicking = false;
            Tick();
        });
    }

    // A sender retransmits every few seconds until it retires the statement.
    private bool IsStale(WaitingMessage message)
    {
        var since = loop.Now - setup.Limits.SilenceTime;
        return message.Seen < since
            && !message.Awaited.Any(root => message.Pinned.ContainsKey(root) || fetcher.HasProgressed(root, since));
    }
}
