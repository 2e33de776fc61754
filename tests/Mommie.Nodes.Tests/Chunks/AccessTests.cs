using Mommie.Nodes.Tests.Durability;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire.Chunks;
using Xunit;

namespace Mommie.Nodes.Tests.Chunks;

/// <summary>Who can fetch the chunks of a value.</summary>
public sealed class AccessTests
{
    private static readonly string[] All = ["a", "b", "c"];
    private static readonly Plan Plan = Mirror.PlanFor(All.ToDictionary(name => name, _ => 1));
    private static readonly string Secret = Mirror.Blob(1, 200_000);

    [Theory]
    [InlineData("{b}, {b}", false)]
    [InlineData("{b, c}, {}", true)]
    [InlineData("{b}, {c}", true)]
    public void The_issuer_serves_only_verifiers_and_auditors(string slots, bool isServed)
    {
        using var peers = Started(Plan, "ab");
        var (root, page) = Tell(peers, "a", 1, Secret, slots);

        Assert.Equal([isServed, isServed], Ask(peers, "c", "a", root, [root, page]));
    }

    [Fact]
    public void Access_to_one_value_gives_no_chunk_of_another()
    {
        using var peers = Started(Plan, "ab");
        var secret = Tell(peers, "a", 1, Secret, "{b}, {}");
        var open = Tell(peers, "a", 2, Mirror.Blob(2, 200_000), "{b, c}, {}");

        Assert.Equal([true, false, false], Ask(peers, "c", "a", open.Root, [open.Page, secret.Root, secret.Page]));
    }

    [Fact]
    public void A_peer_gets_no_access_by_naming_the_hash_in_its_own_statement()
    {
        using var peers = Started(Flooding(), "ab", "bc");
        var (root, page) = Tell(peers, "a", 1, Secret, "{b}, {}");

        // Without its push, b cannot tell c from a peer that knows only the hash.
        peers.Tamper = frame => frame.Kind == FrameKind.Value ? null : frame;
        peers.Call("c", $"tell(2, {{{Secret}}}, {{b, c}}, {{a, b, c}})");
        peers.Run(100);

        Assert.Equal([2], peers.Notes("b"));
        Assert.Equal([false, false], Ask(peers, "c", "b", root, [root, page]));
    }

    [Fact]
    public void A_relay_serves_a_verifier_that_cannot_reach_the_issuer()
    {
        using var peers = Started(Flooding(), "ab", "bc");
        peers.Call("a", $"send(1, {{{Secret}}})");
        peers.Run(100);

        Assert.Equal([1], peers.Notes("c"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_restarted_node_serves_what_it_has_published_and_cited(bool takesSnapshot)
    {
        using var cluster = new StoredCluster(Plan, Mirror.Program);
        foreach (var name in All)
            cluster.Start(name, Mirror.NewApplication());
        cluster.Peers.Connect("a", "b");
        cluster.Call("a", $"send(1, {{{Secret}}})");
        cluster.Call("b", $"send(2, {{{Mirror.Blob(2, 200_000)}}})");
        cluster.Call("b", "forward(1)");
        if (takesSnapshot)
            cluster.Stop("b");
        cluster.Start("b", Mirror.NewApplication());
        GC.Collect();
        cluster.Peers.Connect("b", "c");
        cluster.Peers.Run(1000);

        Assert.Equal([1, 2], cluster.Peers.Notes("c").Order());
    }

    private static Plan Flooding()
    {
        var flood = new PlanStage(
            PlanStageKind.Flood,
            1_000_000,
            new Dictionary<string, Computation>(),
            new Dictionary<string, long>()
        );
        return Plan with { Dissemination = [new(null, All, All, [flood])] };
    }

    private static VirtualPeers Started(Plan plan, params string[] links)
    {
        var peers = new VirtualPeers(plan, Mirror.Program);
        foreach (var name in All)
            peers.Start(name, Mirror.NewApplication());
        foreach (var link in links)
            peers.Connect(link[..1], link[1..]);
        return peers;
    }

    // Publishes a note, and reads the ids of its blob from the push.
    private static (ChunkId Root, ChunkId Page) Tell(
        VirtualPeers peers,
        string issuer,
        int id,
        string blob,
        string slots
    )
    {
        peers.Call(issuer, $"tell({id}, {{{blob}}}, {slots})");
        peers.Run(100);
        var pushed = peers.Frames.Last(frame => frame.Kind == FrameKind.Value);
        var root = Mommie.Runtime.Hosting.Chunks.ChunkFrames.ReadPages(pushed.Content)!;
        return (root.Id, root.Children[0].Id);
    }

    // Whether each chunk is served.
    private static bool[] Ask(VirtualPeers peers, string asker, string server, ChunkId root, ChunkId[] wanted)
    {
        var answers = new List<bool>();
        peers.Tamper = frame =>
        {
            if (frame.Kind == FrameKind.Chunk)
                answers.Add(frame.Content.Length > 0);
            return null;
        };
        var link = peers.Connect(asker, server);
        Assert.Null(peers[server].Receive(link, FrameKind.ChunkRequest, ChunkId.WriteAll([root, .. wanted])));
        peers.Run(10);
        return [.. answers];
    }
}
