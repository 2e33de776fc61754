using Mommie.Nodes.Tests.Durability;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Quotas;

/// <summary>A backlog that a node defers holds up nothing else that its issuer sends, however large it is.</summary>
public sealed class DeferredLinkTests
{
    private const int QuotaBytes = 16_000;
    private const int ChunkQuotaBytes = 400_000;

    // About three quotas.
    private const int Backlog = 100;

    private const string Text = """
        PROGRAM Gated
        ROLE Author A; ROLE Reader R;
        TYPE Blob;
        RECORD Item { Int n; Blob blob; }
        RECORD Loose { Int n; Blob blob; }
        RECORD Fact { Int n; Blob blob; }
        RECORD Go { Blob blob; }
        RECORD Permit { Blob blob; }
        LINK Item;
        LINK Loose UNORDERED;
        LINK Go;
        NODE Author IN A {
          INPUT item(Int n, Blob blob);
          INPUT loose(Int n, Blob blob);
          INPUT fact(Int n, Blob blob);
          INPUT flood(Int count, Blob blob);
          INPUT go(Blob blob);
          INPUT permit(Blob blob);
          TRANSITION SendItem ON item(n, blob) @@{ PUBLISH [ME, R, NOONE] Item(n, blob); @@}
          TRANSITION SendLoose ON loose(n, blob) @@{ PUBLISH [ME, R, NOONE] Loose(n, blob); @@}
          TRANSITION SendFact ON fact(n, blob) @@{ PUBLISH [ME, R, NOONE] Fact(n, blob); @@}
          TRANSITION Flood ON flood(count, blob) @@{ FOREACH (i IN SORT k IN 1 .. count BY k) { PUBLISH [ME, R, NOONE] Item(i, blob); } @@}
          TRANSITION SendGo ON go(blob) @@{ PUBLISH [ME, R, NOONE] Go(blob); @@}
          TRANSITION SendPermit ON permit(blob) @@{ PUBLISH [ME, R, NOONE] Permit(blob); @@}
        }
        NODE Reader IN R {
          VAR Int heard <- 0;
          VAR Int taken <- 0;
          TRANSITION HearGo WHEN [_, ME, NOONE] Go g @@{ heard <- heard + 1; @@}
          TRANSITION HearPermit WHEN [_, ME, NOONE] Permit p @@{ heard <- heard + 1; RETIRE [_, _, _] Permit; @@}
          TRANSITION TakeItem WHEN [_, ME, NOONE] Item m WHERE heard >= 3 @@{ ASSERT m.n == taken; taken <- taken + 1; @@}
          TRANSITION TakeLoose WHEN [_, ME, NOONE] Loose m WHERE heard >= 3 @@{ taken <- taken + 1; @@}
          TRANSITION TakeFact WHEN [_, ME, NOONE] Fact f WHERE heard >= 3
          @@{ taken <- taken + 1; RETIRE [_, _, _] Fact(f.n, f.blob); @@}
        }
        """;

    private const string Deployment = "[Principals] a : Author; r : Reader; [Authentication] * <-> * : HMAC-SHA256;";

    private static readonly Lazy<NodeProgram> Code = new(() => Registry.Build("Gated", Text));

    private readonly Random random = new(1);

    [Theory]
    [InlineData("item", "go", false)]
    [InlineData("item", "go", true)]
    [InlineData("item", "permit", false)]
    [InlineData("item", "permit", true)]
    [InlineData("loose", "go", false)]
    [InlineData("fact", "go", false)]
    [InlineData("fact", "go", true)]
    public void What_releases_a_backlog_overtakes_it(string deferred, string release, bool isChunked)
    {
        using var cluster = StartWithBacklog(deferred, isChunked);
        for (var i = 0; i < 3; i++)
            cluster.Call("a", $"{release} {Blob(isChunked)}");
        cluster.Peers.Run(60_000);
        Assert.Equal(("3", $"{Backlog}"), (cluster.Value("r", "heard"), cluster.Value("r", "taken")));
    }

    [Theory]
    [InlineData("a", false)]
    [InlineData("a", true)]
    [InlineData("r", false)]
    [InlineData("r", true)]
    public void A_restart_keeps_the_quotas_apart(string node, bool fromSnapshot)
    {
        using var cluster = StartWithBacklog("item", isChunked: false);
        if (fromSnapshot)
            cluster.Stop(node);
        cluster.Start(node);
        cluster.Peers.Connect("a", "r");
        cluster.Peers.Run(5000);

        var (account, used) = Assert.Single(((NodeCore)cluster.Peers["r"].Core).QuotaUsage());
        Assert.Equal("a on LINK Item", account.Name);
        Assert.InRange(used, QuotaBytes * 9 / 10, QuotaBytes);

        Array.ForEach(["go x", "permit y", "go z"], call => cluster.Call("a", call));
        cluster.Peers.Run(60_000);
        Assert.Equal($"{Backlog}", cluster.Value("r", "taken"));
    }

    [Fact]
    [Integration]
    public void A_sender_does_not_copy_its_backlog_at_every_beat()
    {
        const int Count = 50_000;
        const int Beats = 48;
        using var cluster = StartWithBacklog("item", isChunked: false);
        cluster.Call("a", $"flood {Count} b");
        cluster.Peers.Run(5000);

        // Each compaction copies the list of parked messages at least once.
        var before = GC.GetAllocatedBytesForCurrentThread();
        cluster.Peers.Run(Beats * 250);
        var copies = (GC.GetAllocatedBytesForCurrentThread() - before) / (Count * IntPtr.Size);
        Assert.InRange(copies, 0, Beats);
    }

    // A chunked value fills its quota before the statements fill theirs.
    private string Blob(bool isChunked) => random.GetString("abcdefgh", isChunked ? ChunkQuotaBytes / 20 : 8);

    private StoredCluster StartWithBacklog(string input, bool isChunked)
    {
        var references = isChunked ? "[References] Blob : Chunked(SHA-256);" : "";
        var plan = Registry.PlanOf(Text, Code.Value, Deployment + references, authors: 1);
        plan = plan with { Principals = [.. plan.Principals.Select(p => p with { Address = "127.0.0.1:1" })] };
        var cluster = new StoredCluster(
            plan,
            Code.Value,
            new()
            {
                IssuerBytes = QuotaBytes,
                ChunkBytes = ChunkQuotaBytes,
                OwedBytes = 1 << 20,
            }
        );
        Array.ForEach(["a", "r"], name => cluster.Start(name));
        cluster.Peers.Connect("a", "r");
        for (var n = 0; n < Backlog; n++)
        {
            cluster.Peers.Call("a", $"{input} {n} {Blob(isChunked)}");
            cluster.Peers.Run(20);
        }

        return cluster;
    }
}
