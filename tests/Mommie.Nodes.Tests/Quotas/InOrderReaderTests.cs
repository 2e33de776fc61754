using Mommie.Nodes.Tests.Durability;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Nodes;
using Mommie.Testing.Random;
using Xunit;

namespace Mommie.Nodes.Tests.Quotas;

/// <summary>A node that reads a stream in order gets all of it, however far the stream is ahead of its quota.</summary>
public sealed class InOrderReaderTests
{
    private const int Pages = 150;
    private const int QuotaBytes = 16_000;
    private const int ChunkQuotaBytes = 400_000;

    private const string Text = """
        PROGRAM Book
        ROLE Author A; ROLE Clerk K; ROLE Reader R;
        TYPE Blob;
        RECORD Page { Int n; String text; Blob blob; }
        RECORD Cover { Int n; }
        RECORD Ping { Int n; }
        RECORD Plate { Int n; Blob blob; }
        RECORD Note { Int n; }
        NODE Author IN A {
          INPUT send(Int n, String text, Blob blob);
          INPUT submit(Int n, String text, Blob blob);
          INPUT ping(Int n);
          INPUT plate(Int n, Blob blob);
          INPUT notes(Int count);
          TRANSITION Print ON plate(n, blob) @@{ PUBLISH [ME, R, NOONE] Plate(n, blob); @@}
          TRANSITION Annotate ON notes(count) @@{ FOREACH (i IN 1 .. count) { PUBLISH [ME, R, NOONE] Note(1000 + i); } @@}
          TRANSITION Send ON send(n, text, blob) @@{ PUBLISH [ME, R, NOONE] Page(n, text, blob); @@}
          TRANSITION Submit ON submit(n, text, blob) @@{ PUBLISH [ME, K, R] Page(n, text, blob); @@}
          TRANSITION Call ON ping(n) @@{ PUBLISH [ME, R, NOONE] Ping(n); @@}
        }
        NODE Clerk IN K {
          INPUT bind(Int n);
          TRANSITION Bind ON bind(n) @@{
            PUBLISH [ME, R, NOONE] Cover(n) CITING [_, _, R] Page;
            RETIRE [_, _, _] Page;
          @@}
          TRANSITION Take WHEN [_, ME, R] Page p @@{ @@}
        }
        NODE Reader IN R {
          VAR Int next <- 1;
          VAR Int last <- 0;
          VAR Int pings <- 0;
          VAR Int plates <- 0;
          INPUT allow(Int n);
          TRANSITION View WHEN [_, ME, NOONE] Plate p WHERE p.n == plates + 1 @@{ plates <- plates + 1; @@}
          TRANSITION Recall WHEN [_, ME, NOONE] Note x WHERE x.n == plates @@{ @@}
          TRANSITION Allow ON allow(n) @@{ last <- last + n; @@}
          TRANSITION Read WHEN [_, _, NOONE] Page p WHERE p.n == next && next <= last @@{
            RETIRE [_, _, _] Page(p.n, p.text, p.blob);
            next <- next + 1;
          @@}
          TRANSITION Open WHEN [_, ME, NOONE] Cover c WHERE c.n < next @@{ RETIRE [_, _, _] Cover(c.n); @@}
          TRANSITION Hear WHEN [_, ME, NOONE] Ping p @@{ pings <- pings + 1; RETIRE [_, _, _] Ping(p.n); @@}
        }
        """;

    private const string Deployment = """
        [Principals] a : Author; k : Clerk; r : Reader;
        [Authentication] * <-> * : HMAC-SHA256;
        [Non-repudiation] A -> * : ED25519;
        """;

    private static readonly Lazy<NodeProgram> Code = new(() => Registry.Build("Book", Text));

    private static readonly (string Path, string Bulk)[] Streams =
    [
        ("direct", "records"),
        ("direct", "chunks"),
        ("cited", "records"),
        ("cited", "chunks"),
        ("batched", "records"),
        ("staged", "records"),
    ];

    [Fact]
    [Integration]
    [Campaign(Campaigns.Deployments)]
    public void Later_statements_never_take_the_space_of_the_next() => Seeded.Each(2 * Streams.Length, Read, first: 0);

    [Fact]
    public void Citations_are_acknowledged_while_their_carriers_lack_space()
    {
        using var cluster = Start("");
        for (var n = 1; n <= QuotaBytes / 514; n++)
            cluster.Call("k", $"bind {1000 + n}");
        cluster.Call("r", "allow 40");
        for (var n = 1; n <= 6; n++)
            cluster.Call("a", $"submit {n} \"{new string('x', QuotaBytes / 8)}\" b");
        cluster.Call("k", "bind 2000");
        cluster.Peers.Run(3000);
        Assert.Equal(7, Next(cluster));
    }

    [Fact]
    public void Parts_do_not_take_their_carriers_past_the_window()
    {
        using var cluster = Start("");
        cluster.Call("r", "allow 100");
        cluster.Peers.Tamper = frame => frame is { From: "k", To: "r", Kind: FrameKind.Statement } ? null : frame;
        for (var n = 1; n <= 100; n++)
        {
            cluster.Call("a", $"submit {n} \"t\" b");
            cluster.Call("k", $"bind {1000 + n}");
        }

        cluster.Peers.Tamper = frame => frame;
        cluster.Peers.Connect("k", "r");
        cluster.Peers.Run(20_000);

        // A quota holds 31 Covers, and a window 7 more.
        Assert.InRange(Next(cluster) - 1, 31, 31 + 7);
    }

    [Fact]
    public void A_statement_that_no_quota_can_hold_stops_no_other()
    {
        using var cluster = Start("");
        cluster.Call("a", $"send 1 \"{new string('x', QuotaBytes)}\" b");
        cluster.Call("a", $"send 2 \"t\" {new string('x', ChunkQuotaBytes)}");
        for (var n = 1; n <= 100; n++)
            cluster.Call("a", $"ping {n}");
        Assert.Equal("100", cluster.Value("r", "pings"));
    }

    [Fact]
    public void Dead_statements_leave_the_chunk_quota_however_many_others_are_alive()
    {
        using var cluster = Start("", new() { ChunkBytes = ChunkQuotaBytes, LogBytes = long.MaxValue });
        cluster.Call("a", "notes 3000");
        var random = new Random(1);
        for (var n = 1; n <= 20; n++)
            cluster.Call("a", $"plate {n} {random.GetString("abcdefgh", ChunkQuotaBytes / 8)}");
        cluster.Peers.Run(10_000);
        Assert.Equal("20", cluster.Value("r", "plates"));
        cluster.Start("r");
        Assert.Equal("20", cluster.Value("r", "plates"));
    }

    [Fact]
    public void A_few_dead_statements_do_not_keep_out_a_large_one()
    {
        using var cluster = Start("", isChunked: false);
        for (var n = 1; n <= 5; n++)
            cluster.Call("a", $"plate {n} b");
        cluster.Call("a", $"plate 6 {new string('x', QuotaBytes * 9 / 10)}");
        cluster.Peers.Run(5000);
        Assert.Equal("6", cluster.Value("r", "plates"));
    }

    private static void Read(int seed)
    {
        var (path, bulk) = Seeded.Pick(Streams, seed);
        var random = new Random(seed);
        using var cluster = Start(
            path == "batched" ? "[Batching] A -> R : 8;"
            : path == "staged" ? "[Dissemination] A -> R : FLOOD 2s;"
            : ""
        );
        Write(cluster, random, isCited: path == "cited", isChunked: bulk == "chunks");
        for (var round = 0; round < 20 * Pages && Next(cluster) <= Pages; round++)
        {
            cluster.Peers.Call("r", $"allow {random.Next(3)}");
            cluster.Peers.Run(random.Next(1500));
            if (random.Next(10) == 0)
                cluster.Peers.Connect(path == "cited" ? "k" : "a", "r");
        }

        Assert.True(Next(cluster) > Pages, $"{path} {bulk}: the reader waits for page {Next(cluster)}");
    }

    private static int Next(StoredCluster cluster) =>
        int.Parse(cluster.Value("r", "next"), System.Globalization.CultureInfo.InvariantCulture);

    private static StoredCluster Start(string sections, HostLimits? limits = null, bool isChunked = true)
    {
        limits ??= new() { IssuerBytes = QuotaBytes, ChunkBytes = ChunkQuotaBytes };
        var plan = Registry.PlanOf(
            Text,
            Code.Value,
            Deployment + (isChunked ? "[References] Blob : Chunked(SHA-256);" : "") + sections,
            authors: 1
        );
        plan = plan with { Principals = [.. plan.Principals.Select(p => p with { Address = "127.0.0.1:1" })] };
        var cluster = new StoredCluster(plan, Code.Value, limits);
        Array.ForEach(["a", "k", "r"], name => cluster.Start(name));
        cluster.Peers.Connect("a", "k");
        cluster.Peers.Connect("a", "r");
        cluster.Peers.Connect("k", "r");
        return cluster;
    }

    // Most pages are small, so that they fit whatever a large one has to leave. The surplus ones fill the last batch.
    private static void Write(StoredCluster cluster, Random random, bool isCited, bool isChunked)
    {
        for (var n = 1; n <= Pages + 8; n++)
        {
            var share = random.Next(8) == 0 ? 0.2 + (0.5 * random.NextDouble()) : 0.05 * random.NextDouble();
            var bulk = random.GetString("abcdefgh", 1 + (int)(share * (isChunked ? ChunkQuotaBytes : QuotaBytes)));
            var fields = isChunked ? $"{n} \"t\" {bulk}" : $"{n} \"{bulk}\" b";
            cluster.Peers.Call("a", (isCited ? "submit " : "send ") + fields);
            cluster.Peers.Run(isCited ? 300 : random.Next(20));
            if (random.Next(3) == 0)
                cluster.Peers.Call("r", "allow 1");
            if (isCited && (share > 0.2 || random.Next(2) == 0 || n >= Pages))
            {
                cluster.Peers.Call("k", $"bind {n}");
                cluster.Peers.Run(1);
            }
        }
    }
}
