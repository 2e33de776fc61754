using Mommie.Runtime;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Hosting.Chunks.Fetching;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;
using Mommie.Tests;
using Xunit;

namespace Mommie.Nodes.Tests.Chunks;

/// <summary>What travels between nodes that chunk their values, and what Byzantine peers can do to it.</summary>
public sealed class TransferTests
{
    // More than 4 MiB, so that a state counts as large.
    private const int Pages = 600;

    [Fact]
    public void A_call_is_pushed_once_and_needs_no_request()
    {
        using var peers = Linked("a b");
        var blob = Mirror.Blob(1, 1 << 20);
        peers.Call("a", $"send(1, {{{blob}}})");
        peers.Call("a", $"send(2, {{{blob}, short}})");
        peers.Run(2);

        Assert.Equal([1, 2], peers.Notes("b"));
        Assert.Equal($"{{{blob}}}", Show.Text(peers.Outputs[0].Call.Arguments[1]));
        Assert.InRange(peers.Bytes(FrameKind.Value), 1 << 20, 1.01 * (1 << 20));
        Assert.InRange(peers.Bytes(FrameKind.Statement), 1, 1000);
        Assert.Equal(0, peers.Bytes(FrameKind.ChunkRequest));
    }

    [Fact]
    public void A_page_is_handed_to_a_node_of_the_same_process_and_pushed_to_others()
    {
        using var peers = HandingTo("b", "a b c");
        var blob = Mirror.Blob(1, 9000);
        peers.Call("a", $"send(1, {{{blob}}})");
        peers.Run(2);

        Assert.Equal([1], peers.Notes("b"));
        Assert.Equal([1], peers.Notes("c"));
        Assert.All(peers.Outputs, output => Assert.Equal($"{{{blob}}}", Show.Text(output.Call.Arguments[1])));
        var pushed = Assert.Single(peers.Frames, frame => FrameBuffer.IsAboutChunks(frame.Kind));
        Assert.Equal((FrameKind.Value, "c"), (pushed.Kind, pushed.To));
    }

    [Fact]
    public void What_a_busy_receiver_has_no_room_for_is_pushed()
    {
        using var peers = HandingTo("b", "a b");
        peers.Call("a", $"send(1, {{{string.Join(", ", Enumerable.Range(0, 20).Select(i => Mirror.Blob(i, 9000)))}}})");
        peers.Run(2);

        Assert.Equal([1], peers.Notes("b"));
        Assert.Equal(12, peers.Frames.Count(frame => frame.Kind == FrameKind.Value));
        Assert.Equal(0, peers.Bytes(FrameKind.ChunkRequest));
    }

    [Fact]
    public void A_page_whose_handoff_is_lost_is_fetched()
    {
        using var peers = HandingTo("b", "a b");
        peers.Call("a", $"send(1, {{{Mirror.Blob(1, 9000)}}})");
        peers.Run(0);
        Assert.True(peers.Handoff!.TryTake(out _));
        peers.Run(3);

        Assert.Equal([1], peers.Notes("b"));
    }

    [Fact]
    public void Values_that_were_not_pushed_are_fetched_together_and_without_a_wait()
    {
        using var peers = Linked("a b");
        peers.Tamper = frame => frame.Kind == FrameKind.Value ? null : frame;
        peers.Call("a", $"send(1, {{{string.Join(", ", Enumerable.Range(0, 20).Select(i => Mirror.Blob(i, 9000)))}}})");
        peers.Run(3);
        Assert.Equal([1], peers.Notes("b"));

        // The receipt waited for the content, so nothing is retransmitted.
        peers.Run(5000);
        Assert.Single(peers.Frames, frame => frame.Kind == FrameKind.Statement);
        Assert.Equal(0, peers["a"].Status().Owed);
    }

    [Fact]
    public void A_checkpoint_that_the_node_computes_itself_is_not_fetched()
    {
        using var peers = Linked("a b");
        peers.Call("a", $"change(0, {Pages})");
        peers.Run(200);
        Assert.Equal(0, peers["b"].Status().Core.Held);
        peers.Call("b", $"change(0, {Pages})");
        peers.Run(1000);

        Assert.Equal(2, peers["b"].Status().Core.Held);
        Assert.DoesNotContain(peers.Frames, frame => FrameBuffer.IsAboutChunks(frame.Kind));
    }

    [Fact]
    public void Only_changed_pages_and_their_branches_are_fetched()
    {
        using var peers = Linked("a b");
        peers.Call("a", $"change(0, {Pages})");
        peers.Run(1000);
        Assert.InRange(peers.Bytes(FrameKind.Chunk), Pages * Mirror.PageBytes, 1.01 * Pages * Mirror.PageBytes);

        peers.Frames.Clear();
        peers.Call("a", "change(300, 2)");
        peers.Run(1000);
        Assert.Equal(peers.StateOf("a"), peers.StateOf("b"));
        Assert.InRange(peers.Bytes(FrameKind.Chunk), 2 * Mirror.PageBytes, 3 * Mirror.PageBytes);
    }

    [Theory]
    [InlineData(20)]
    [InlineData(Pages)]
    public void A_node_catches_up_while_checkpoints_are_retired_faster_than_it_waits(int pages)
    {
        using var peers = Linked("a b");
        peers.Call("a", $"change(0, {pages})");
        for (var n = 1; n < 100; n++)
        {
            peers.Call("a", $"change({n % (pages - 3)}, 3)");
            peers.Run(4);
            if (n % 10 == 0)
                GC.Collect();
        }

        Assert.InRange((long)peers["b"].Core.Value("applied")!, 60, 100);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Retired_checkpoints_do_not_keep_newer_ones_out_of_the_send_window(int checkpointsPerWindow)
    {
        var window = (checkpointsPerWindow + 0.5) * Pages * Mirror.PageBytes;
        using var peers = Linked("a b", new() { ChunkBytes = (long)(4 * window) });
        peers.Call("a", $"change(0, {Pages})");
        for (var n = 1; n < 20; n++)
        {
            peers.Run(10);
            peers.Call("a", $"change({n}, 3)");
        }

        // One wait for its own execution has ended, but no delayed receipt has expired.
        peers.Run(250);
        Assert.Equal(20L, peers["b"].Core.Value("applied"));
    }

    [Fact]
    public void A_statement_whose_content_is_withheld_blocks_no_other()
    {
        using var peers = Linked("a b");
        peers.Tamper = frame => frame.Kind is FrameKind.Value or FrameKind.Chunk ? null : frame;
        peers.Call("a", $"send(1, {{{Mirror.Blob(1, 9000)}}})");
        peers.Call("a", "send(2, {short})");
        peers.Run(1);
        Assert.Equal([2], peers.Notes("b"));

        peers.Run(30_000);
        Assert.Equal([2], peers.Notes("b"));
        Assert.Equal(1, peers["a"].Status().Owed);

        peers.Tamper = frame => frame;
        peers.Connect("a", "b");
        peers.Run(100);
        Assert.Equal([2, 1], peers.Notes("b"));
    }

    [Theory]
    [InlineData("withholds")]
    [InlineData("denies")]
    [InlineData("corrupts")]
    public void Another_voucher_supplies_what_a_Byzantine_one_does_not(string fault)
    {
        using var peers = Linked("a b c");
        var served = 0;
        peers.Tamper = frame =>
            frame is not { From: "a", Kind: FrameKind.Chunk } || ++served < 30 ? frame
            : fault == "withholds" ? null
            : frame with { Content = fault == "denies" ? [] : [.. frame.Content[..^1], (byte)~frame.Content[^1]] };
        peers.Call("a", $"change(0, {Pages})");
        peers.Call("b", $"change(0, {Pages})");
        peers.Run(1000);

        Assert.True(served >= 30);
        Assert.Equal(peers.StateOf("b"), peers.StateOf("c"));
        Assert.Equal(fault == "corrupts", peers.Closures.Contains("a chunk does not match its hash"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Byzantine_vouchers_that_are_asked_first_cannot_keep_a_chunk_from_an_honest_one(bool denies)
    {
        var id = ((IChunk)new Page(new byte[5000])).Id;
        var transfer = new Transfer(new(id, "Op"), new([]), default);
        Source[] byzantine = [new(new("a")), new(new("b"))];
        var honest = new Source(new("c"));
        var now = TimeSpan.Zero;
        do
        {
            now += Source.Wait;
            Assert.InRange(now, TimeSpan.Zero, TimeSpan.FromSeconds(1));
            foreach (var source in byzantine)
            {
                if (denies)
                    transfer.Return(id, source);
                transfer.Next(source, now);
            }
        } while (transfer.Next(honest, now) is null);

        Assert.Null(transfer.Next(honest, now + TimeSpan.FromMinutes(1)));
    }

    [Fact]
    public void The_content_of_a_cited_statement_comes_from_the_citer()
    {
        using var peers = new VirtualPeers("a b c");
        peers.Connect("a", "b");
        peers.Connect("b", "c");
        peers.Call("a", $"send(1, {{{Mirror.Blob(1, 200_000)}}})");
        peers.Run(10);
        peers.Call("b", "forward(1)");
        peers.Run(10);

        Assert.Equal([1], peers.Notes("c"));
    }

    [Fact]
    public void An_issuer_at_its_quota_is_refused_until_content_is_retired()
    {
        using var peers = Linked("a b c", new() { ChunkBytes = 250_000 });
        peers.Tamper = frame => frame.Kind == FrameKind.Value ? null : frame;

        // Shared chunks count once, and other issuers have quotas of their own.
        foreach (var (id, blob) in new[] { (1, 1), (2, 2), (4, 1), (3, 3) })
        {
            peers.Call("a", $"send({id}, {{{Mirror.Blob(blob, 100_000)}}})");
            peers.Run(500);
        }

        peers.Call("c", $"send(5, {{{Mirror.Blob(5, 100_000)}}})");
        peers.Run(5000);
        Assert.Equal([1, 2, 4, 5], peers.Notes("b"));

        peers.Call("b", "forget(2)");
        peers.Run(5000);
        Assert.Equal([1, 2, 4, 5, 3], peers.Notes("b"));
    }

    [Fact]
    public void Content_leaves_memory_when_nothing_names_it()
    {
        using var peers = Linked("a b");
        peers.Call("a", $"send(1, {{{Mirror.Blob(1, 9000)}}})");
        peers.Run(1000);
        var root = ((IChunk)new Page(peers.Frames.Single(f => f.Kind == FrameKind.Value).Content.AsMemory(4))).Id;
        peers.Outputs.Clear();
        Assert.True(Has("a") && Has("b"));

        // Dead matches and fired instances name it until they are swept, which further work brings about.
        for (var id = 2; id < 100; id++)
        {
            peers.Call("a", $"send({id}, {{short}})");
            peers.Run(10);
            peers.Call("a", $"forget({id})");
            peers.Call("b", $"forget({id})");
        }

        peers.Run(1000);
        Assert.False(Has("a"));
        Assert.False(Has("b"));

        bool Has(string name)
        {
            GC.Collect();
            return peers[name].Setup.Content!.Store.FindChunk(root) is not null;
        }
    }

    // Many short runs: every reconnection retransmits the backlog, so one long run takes quadratic time.
    [Fact]
    [Campaign(Campaigns.Fuzz)]
    public void Mutated_chunk_frames_change_no_value_and_stop_no_node() => Seeded.Each(1, MutateFrames, first: 0);

    [Fact]
    public void A_second_tree_over_the_same_pages_is_discarded()
    {
        var pages = Enumerable.Range(0, 3).Select(IChunk (i) => new Page(new byte[5000 + i])).ToArray();
        var lopsided = new Branch(2, [new Branch(1, pages[..1]), new Branch(1, pages[1..])]);

        Assert.NotNull(Download(MerkleTree.Build(pages)));
        Assert.Null(Download(lopsided));

        static IChunk? Download(IChunk root)
        {
            using var peers = new VirtualPeers("a b");
            var (served, source) = (new ChunkStore([], isSimulated: true), new Source(new("a")));
            served.Add(root);
            var transfer = new Transfer(new(root.Id, "State"), new([]), default);
            transfer.Allowances[source] = new(source.Peer, new(peers.Plan, new()), _ => { });
            while (transfer.Next(source, default) is { } id && served.FindChunk(id) is { } chunk)
                Assert.True(transfer.Accept(id, chunk.Level, chunk.Bytes.Span, source, default));
            return transfer.Assemble();
        }
    }

    [Fact]
    public void Messages_that_fitted_an_empty_quota_do_not_pin_more_than_it_holds()
    {
        const int Length = 5000;
        using var peers = new VirtualPeers("a b");
        var (payer, store) = (new Principal("a"), new ChunkStore([], isSimulated: true));
        var quota = new ChunkQuota(peers.Plan, new() { IssuerBytes = 3 * Length, ChunkBytes = 3 * Length });
        var (room, type) = (new WaitingRoom(quota, long.MaxValue), peers.Plan.Chunking![0].Type);
        var values = Enumerable.Range(0, 20).Select(i => store.Add(new Page(new byte[Length + i]))).ToList();
        foreach (var (index, value) in values.Index())
        {
            var message = new WaitingMessage(new(payer, default, false), null, [(byte)index], default);
            message.Awaited.UnionWith([value.Id, default]);
            message.Accounts[value.Id] = (payer, type);
            room.Add(message);
        }

        values.ForEach(room.Release);
        Assert.InRange(Assert.Single(quota.Usage).Used, 2 * Length, 4 * Length);
    }

    [Fact]
    public void A_peer_that_floods_requests_is_disconnected()
    {
        using var peers = new VirtualPeers("a b");
        var link = peers.Connect("a", "b");
        var request = new byte[300 * ChunkId.Size];

        Assert.Null(peers["b"].Receive(link, FrameKind.ChunkRequest, request));
        Assert.Contains("outstanding chunk requests", peers["b"].Receive(link, FrameKind.ChunkRequest, request));
        Assert.Contains("not requested", peers["b"].Receive(link, FrameKind.Chunk, [0, 1]));
    }

    private static void MutateFrames(int seed)
    {
        using var peers = Linked("a b");
        var random = new Random(seed);
        var blobs = new Dictionary<long, string>();
        peers.Tamper = frame =>
            FrameBuffer.IsAboutChunks(frame.Kind) && random.Next(3) == 0 ? Mutated(frame, random) : frame;
        for (var id = 0; id < 60; id++)
        {
            blobs[id] = Mirror.Blob(id, random.Next(4000, 140_000));
            peers.Call("a", $"send({id}, {{{blobs[id]}}})");
            peers.Call("a", $"change({random.Next(id > 0 ? 5 : 0)}, 5)");
            peers.Run(100);
            peers.Connect("a", "b");
            peers.Frames.Clear();
        }

        peers.Tamper = frame => frame;
        peers.Connect("a", "b");
        peers.Run(10_000);
        Assert.Equal(blobs.Keys, peers.Notes("b").Order());
        Assert.All(peers.Outputs, o =>
            Assert.Equal($"{{{blobs[(long)o.Call.Arguments[0]]}}}", Show.Text(o.Call.Arguments[1]))
        );
        Assert.Equal(peers.StateOf("a"), peers.StateOf("b"));
    }

    private static Frame? Mutated(Frame frame, Random random)
    {
        var bytes = frame.Content.ToArray();
        if (bytes.Length > 0)
            bytes[random.Next(Math.Min(bytes.Length, random.Next(2) == 0 ? 100 : int.MaxValue))] ^= (byte)
                random.Next(1, 256);
        return random.Next(6) switch
        {
            0 => null,
            1 => frame with { Kind = FrameKind.Value + (byte)random.Next(3) },
            2 => frame with { Content = frame.Content[..random.Next(bytes.Length + 1)] },
            3 => frame with { Content = [.. frame.Content, .. bytes] },
            _ => frame with { Content = bytes },
        };
    }

    private static VirtualPeers Linked(string names, Mommie.Runtime.Hosting.HostLimits? limits = null) =>
        Link(new(names, limits), names.Split(' '));

    private static VirtualPeers HandingTo(string receiver, string names)
    {
        var all = names.Split(' ');
        var peers = new VirtualPeers(Mirror.PlanFor(all.ToDictionary(name => name, _ => 1)), Mirror.Program)
        {
            Handoff = new(new(receiver)),
        };
        foreach (var name in all)
            peers.Start(name, Mirror.NewApplication());
        return Link(peers, all);
    }

    private static VirtualPeers Link(VirtualPeers peers, string[] all)
    {
        foreach (var (i, one) in all.Index())
        foreach (var other in all[(i + 1)..])
            peers.Connect(one, other);
        return peers;
    }
}
