using Mommie.Api;
using Mommie.Nodes.Tests.BodyTests;
using Mommie.Nodes.Tests.Chunks;
using Mommie.Nodes.Tests.Durability;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Ledgers;

/// <summary>Carriers, views and companions in nodes, and around hand-written bodies.</summary>
public sealed class RelayTests
{
    private const string Text = """
        PROGRAM Relayed
        ROLE T N;
        TYPE Op;
        RECORD Vote { Int r; Op op; }
        RECORD Skip { Int r; }
        NODE T IN N {
          VAR Int done <- 0;
          INPUT vote(Int r, Op op);
          INPUT skip(Int r);
          INPUT pass(Int k);
          INPUT end(Int k);
          OUTPUT saw(Int r);
          OUTPUT reached(Int r);
          TRANSITION Cast ON vote(r, op) @@{ PUBLISH [ME, N, N] Vote(r, op); @@}
          TRANSITION Leave ON skip(r) @@{ PUBLISH [ME, N, N] Skip(r); @@}
          TRANSITION See WHEN [p N == 1, _, N] Vote v WHERE v.r > done @@{ EMIT saw(v.r); @@}
          TRANSITION Reach WHEN [N >= 2, _, N] (Vote | Skip) m WHERE m.r > done @@{ EMIT reached(m.r); @@}
          TRANSITION Pass ON pass(k) @@{ RELAY [_, _, N] Vote {{ r == k; }} TO N; @@}
          TRANSITION End ON end(k) @@{
            done <- MAX({ done, k });
            RETIRE [_, _, _] Vote v {{ WHERE v.r <= done; }};
            RETIRE [_, _, _] Skip s {{ WHERE s.r <= done; }};
          @@}
        }
        MODEL small { N = { a, b }; Op = { x }; INT 1 .. 1; }
        """;

    private const string Bodies = """
        using Mommie.Runtime;
        namespace Relayed;
        public sealed partial class TCast
        {
            partial void Body(IT node, long r, Op op) => node.Publish(node.Constants.N, node.Constants.N, new Vote(r, op));
        }
        public sealed partial class TPass
        {
            // A generated node relays what the body spec says instead.
            partial void Body(IT node, long k) => node.Relay(node.Constants.N, []);
        }
        public sealed partial class TEnd
        {
            partial void Body(IT node, long k) => node.Done = System.Math.Max(node.Done, k);
        }
        """;

    private static readonly string[] Names = ["a", "b", "c", "liar"];
    private static readonly Generated Program = Generated.Of(Text, "N=a b c liar");
    private static readonly Lazy<Suite> Tests = new(() => Suite.Of(Text.Replace("N = { a, b }", "N = { a, b, c }")));

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(true, true)]
    public void A_relayed_statement_counts_for_a_pattern_over_several_types(bool isByHand, bool hasCompanions)
    {
        var program = isByHand
            ? Generated.Of(Text, "N=a b c liar", "", "d", Bodies, "T.Cast", "T.Pass", "T.End")
            : Program;
        using var peers = Linked(program.Program, "a-b b-c", hasCompanions);
        Call(peers, "a", "vote(1, x)");
        Call(peers, "c", "skip(1)");
        Assert.Empty(Outputs(peers, "c"));
        Call(peers, "b", "pass(1)");
        Assert.Equal(["reached(1)", "saw(1)"], Outputs(peers, "c").Order());
    }

    [Fact]
    public void A_receiver_drops_the_carrier()
    {
        var node = new SingleNode(Program, "a");
        Assert.Equal(Intake.NotNeeded, node.Hear("b", "Relay_Vote(1)"));
    }

    [Theory]
    [InlineData(false, 1, false)]
    [InlineData(true, 1, false)]
    [InlineData(false, 0, false)]
    [InlineData(false, 1, true)]
    [InlineData(true, 1, true)]
    public void Delivery_stops_at_the_RETIRE(bool isByHand, int retired, bool hasCompanions)
    {
        var program = isByHand
            ? Generated.Of(Text, "N=a b c liar", "", "d", Bodies, "T.Cast", "T.Pass", "T.End")
            : Program;
        using var peers = Linked(program.Program, "a-b", hasCompanions);
        Call(peers, "a", "vote(1, x)");
        Call(peers, "b", "pass(1)");
        Call(peers, "b", $"end({retired})");
        Assert.Equal(retired == 1, peers["b"].Status().Core.Held == 0);
        peers.Connect("b", "c");
        peers.Run(10_000);
        Assert.Equal(1 - retired, peers.Frames.Count(frame => frame is { To: "c", Kind: FrameKind.Statement }));
    }

    [Theory]
    [InlineData("statements")]
    [InlineData("chunks")]
    public void Relayed_lies_shut_out_neither_the_relayer_nor_what_it_relays_of_others(string quota)
    {
        using var peers = new VirtualPeers(PlanOf(Program.Program, quota == "chunks"), Program.Program);
        var tight = new HostLimits
        {
            IssuerBytes = quota == "statements" ? 1 << 16 : 64 << 20,
            ChunkBytes = quota == "chunks" ? 1 << 16 : 64 << 20,
        };
        foreach (var name in Names)
            peers.Start(name, limits: name == "c" ? tight : null);
        Link(peers, "liar-b a-b b-c");
        for (var r = 1; r <= 20; r++)
        {
            Call(peers, "liar", $"vote({r}, {Mirror.Blob(r, 6_000)})");
            Call(peers, "b", $"pass({r})");
        }

        Assert.InRange(Outputs(peers, "c").Count(), 1, 15);
        Call(peers, "b", $"vote(100, {Mirror.Blob(100, 7_000)})");
        Call(peers, "a", $"vote(101, {Mirror.Blob(101, 7_000)})");
        Call(peers, "b", "pass(101)");
        peers.Run(30_000);
        Assert.Equal(["saw(100)", "saw(101)"], Outputs(peers, "c").TakeLast(2));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Relayed_chunks_have_the_same_payer_after_recovery(bool isFromSnapshot)
    {
        using var cluster = new StoredCluster(PlanOf(Program.Program, isChunked: true), Program.Program);
        cluster.Peers.Start("a");
        cluster.Peers.Start("b");
        cluster.Start("c");
        Link(cluster.Peers, "a-b b-c");
        cluster.Call("a", $"vote(1, {Mirror.Blob(1, 6_000)})");
        cluster.Call("b", "pass(1)");
        var before = cluster.Peers["c"].Setup.Content!.Quota.Usage.Single();
        Assert.Equal("a via b", before.Payer.Name);
        if (isFromSnapshot)
            cluster.Stop("c");
        Assert.Equal([before], cluster.Start("c").Setup.Content!.Quota.Usage);
    }

    [Fact]
    public void A_new_statement_brings_its_retired_companion_back()
    {
        using var peers = Linked(Program.Program, "b-c", hasCompanions: true);
        Call(peers, "a", "vote(1, x)");
        Call(peers, "a", "end(1)");
        Call(peers, "a", "vote(1, y)");
        Call(peers, "b", "skip(1)");
        peers.Connect("a", "c");
        peers.Run(10_000);
        Assert.Equal(["reached(1)", "saw(1)"], Outputs(peers, "c").Order());
    }

    [Fact]
    public void A_program_that_retires_by_round_is_bounded()
    {
        var findings = NodeGenerator.ExplainGrowth(new("test.mommie", Text), []);
        Assert.Empty(findings.Where(f => !f.IsBounded).Select(f => $"{f.Name}: {f.Reason}"));

        var partly = Text.Replace("s.r <= done", "s.r == done");
        Assert.False(
            NodeGenerator.ExplainGrowth(new("test.mommie", partly), []).Single(f => f.Name == "Skip").IsBounded
        );
    }

    [Theory]
    [InlineData("GOSSIP A TO N;", "A", "Relay_A")]
    [InlineData("", "(A | B)", "A")]
    public void A_RETIRE_by_term_does_not_bound_the_items_of_one_term(string gossip, string types, string growing)
    {
        var text = $$$"""
            PROGRAM Terms
            ROLE Node N;
            RECORD A { Int term; Int n; }
            RECORD B { Int term; Int n; }
            NODE Node IN N {
              VAR Int term <- 0;
              VAR Int last <- 0;
              INPUT send(Int n);
              {{{gossip}}}
              TRANSITION Send ON send(k) @@{ PUBLISH [ME, N, N] A(0, k); PUBLISH [ME, N, N] B(0, k); @@}
              TRANSITION Take WHEN [p N == 1, _, N] {{{types}}} i WHERE i.term == term && i.n == last + 1
              @@{ last <- last + 1; @@}
              TRANSITION NewTerm WHEN [p N == 1, _, N] {{{types}}} i WHERE i.term > term
              @@{
                term <- i.term;
                last <- 0;
                RETIRE [_, _, _] A old {{ WHERE old.term < i.term; }};
                RETIRE [_, _, _] B old {{ WHERE old.term < i.term; }};
              @@}
            }
            """;
        Assert.Contains(NodeGenerator.ExplainGrowth(new("test.mommie", text), []), f =>
            f.Name == growing && !f.IsBounded
        );
    }

    [Fact]
    public void No_fix_asks_for_a_RETIRE_of_a_derived_record()
    {
        var leaking = Text.Replace("WHERE m.r > done", "").Replace("RETIRE", "// RETIRE");
        var fixes = NodeGenerator.ExplainGrowth(new("test.mommie", leaking), []).Select(f => f.Fix ?? "").ToList();
        Assert.Contains(fixes, fix => fix.Contains("RETIRE"));
        Assert.DoesNotContain(fixes, fix => fix.Contains("_or_") || fix.Contains("Relay_"));
    }

    [Theory]
    [Long]
    [InlineData("", false)]
    [InlineData("node.Relay([node.Me], votes);", false)]
    [InlineData("node.Relay(node.Constants.N, []);", false)]
    [InlineData("node.Relay(node.Constants.N, votes);", true)]
    [InlineData("foreach (var n in node.Constants.N) node.Relay([n], votes);", true)]
    public void A_hand_written_node_must_relay_every_match_to_every_target(string relay, bool isRight)
    {
        var body = $$"""
            using System.Linq;
            using Mommie.Runtime;
            namespace Relayed;
            public sealed partial class TPass
            {
                partial void Body(IT node, long k)
                {
                    var votes = node.Knowledge!.Statements(typeof(Vote)).Where(s => ((Vote)s.Record).R == k).ToValueSet();
                    {{relay}}
                }
            }
            """;
        var failure = Tests.Value.Run(Suite.Parse(body)).Single(o => o.Name == "T_Pass").Failure;
        Assert.True(isRight ? failure is null : failure?.Contains("missing RELAY of Vote"), failure);
    }

    [Fact]
    [Long]
    public void Generated_tests_ask_for_no_derived_record()
    {
        var outcomes = Tests.Value.Run(Suite.Parse(Bodies));
        Assert.All(outcomes.Where(o => o.Name is "T_Cast" or "T_End"), outcome =>
            Assert.Equal((null, null), (outcome.Skip, outcome.Failure))
        );
        Assert.DoesNotContain("_or_", outcomes.Single(o => o.Name == "T_Leave").Failure!);
    }

    [Fact]
    public void A_trace_may_leave_out_derived_records()
    {
        var model = Modelled.Of(Text).Single();
        var trace = $$"""
            {"format":"mommie-trace","version":1,"program":"Relayed","file":"test.mommie","sha256":"{{Core.Semantics.TraceFile.hash(
                Text
            )}}","model":"small","open":true,"nodes":["a"],"reductions":[],"principals":[{"role":"T","members":["a","b"]}],"start":{},"initial":[]}
            {"step":1,"kind":"transition","node":"a","transition":"Leave","bindings":[{"name":"r","value":1}],"published":[{{Skip(
                "a"
            )}}]}
            {"step":2,"kind":"deliver","node":"a","transition":"","used":[{{Skip("b")}}]}
            {"step":3,"kind":"transition","node":"a","transition":"Reach","outputs":[{"name":"reached","arguments":[1]}]}
            """;
        Assert.Empty(Traces.Replay(new("test.mommie", model.Text), new("test.trace", trace)).Diagnostics);
    }

    private static string Skip(string issuer) =>
        $$$"""{"issuer":"{{{issuer}}}","verifiers":["a","b"],"auditors":["a","b"],"record":"Skip","value":{"text":"Skip(1)"}}""";

    private static IEnumerable<string> Outputs(VirtualPeers peers, string name) =>
        peers.Outputs.Where(output => output.Node == name).Select(output => output.Call.ToString());

    private static void Call(VirtualPeers peers, string name, string call)
    {
        peers.Call(name, call);
        peers.Run(200);
    }

    private static VirtualPeers Linked(NodeProgram program, string links, bool hasCompanions)
    {
        var peers = new VirtualPeers(PlanOf(program, isChunked: false) with { Views = !hasCompanions }, program);
        foreach (var name in Names)
            peers.Start(name);
        Link(peers, links);
        return peers;
    }

    private static void Link(VirtualPeers peers, string links)
    {
        foreach (var ends in links.Split(' ').Select(link => link.Split('-')))
            peers.Connect(ends[0], ends[1]);
    }

    private static Plan PlanOf(NodeProgram program, bool isChunked) =>
        Mirror.PlanFor(Names.ToDictionary(name => name, _ => 1)) with
        {
            Program = program.Name,
            ProgramHash = program.Hash,
            Views = true,
            Principals = [.. Names.Select(name => new PlanPrincipal(name, "T", "127.0.0.1:1"))],
            Roles = [new("T", "N", Names)],
            Chunking = isChunked ? [new("Op", "SHA-256", Computed: false)] : null,
        };
}
