using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Nodes.Tests.BodyTests;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Ledgers;

/// <summary>DIGEST, CLOSURE and SORT in nodes, their traces and generated tests.</summary>
public sealed class DigestTests
{
    private const string Text = """
        PROGRAM Chain
        ROLE T N;
        FAULTS { N BYZANTINE AT MOST 1; }
        CONST DIGEST<Block> genesis;
        RECORD Block { Int r; OPTION<DIGEST<Block>> parent; SET<Int> ops; }
        RECORD Tip { DIGEST<Block> block; }
        NODE T IN N {
          VAR SET<Block> blocks <- {};
          VAR DIGEST<Block> tip <- genesis;
          INPUT grow(Int r);
          INPUT name(Block b);
          INPUT list();
          OUTPUT named(DIGEST<Block> d, Bool isGenesis);
          OUTPUT chain(SEQ<Block> blocks);
          FUNCTION SET<Block> parents(Block b) = { p | p IN blocks, SOME(DIGEST(p)) == b.parent };
          TRANSITION Grow ON grow(r) @@{
            Block b <- Block(r, SOME(tip), {});
            blocks <- blocks UNION { b };
            tip <- DIGEST(b);
            PUBLISH [ME, N, NOONE] Tip(tip);
          @@}
          TRANSITION Follow WHEN [p N == 1, ME, NOONE] Tip t WHERE p != ME @@{ tip <- t.block; @@}
          TRANSITION Name ON name(b) @@{ EMIT named(DIGEST(b), DIGEST(b) == genesis); @@}
          TRANSITION List ON list() @@{
            EMIT chain(SORT y IN (CLOSURE x IN blocks FROM { b | b IN blocks, DIGEST(b) == tip } : parents(x)) BY y.r);
          @@}
        }
        MODEL small { N = { n1, n2, n3 }; genesis = DIGEST(Block(0, NIL, {})); INT 0 .. 1; }
        """;

    private static readonly Modelled Model = Modelled.Of(Text).Single();
    private static readonly Generated Program = Generated.All([Model])[0];

    private readonly SingleNode node = new(Program, "n1");

    [Fact]
    public void A_digest_is_the_hash_of_the_type_and_the_canonical_encoding()
    {
        byte[] hashed = [15, .. "MOMMIE digest 1"u8, 5, .. "Block"u8, 14, 0, 2, 2, 4];
        var expected = $"named(DIGEST(#{System.Convert.ToHexStringLower(SHA256.HashData(hashed))}), FALSE)";
        node.Call("name(Block(7, NIL, {1, 2}))").Call("name(Block(7, NIL, {2, 1}))");
        Assert.Equal([expected, expected], node.Outputs);
    }

    [Fact]
    public void A_chain_is_longer_than_the_nesting_limit_and_survives_a_snapshot()
    {
        for (var r = 1; r <= 1_000; r++)
            node.Call($"grow({r})");
        Assert.Equal(Enumerable.Range(1, 1_000), Rounds(node.Restarted().Call("list()").Outputs.Single()));
    }

    [Fact]
    public void Following_a_chain_is_not_quadratic()
    {
        long Allocated(int from, int to)
        {
            for (var r = from; r < to; r++)
                node.Call($"grow({r})");
            var before = GC.GetAllocatedBytesForCurrentThread();
            node.Call("list()");
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }

        var first = Allocated(0, 500);
        Assert.InRange(Allocated(500, 2_000), first, 6 * first);
    }

    [Fact]
    public void A_digest_of_nothing_ends_a_chain()
    {
        node.Call("grow(1)").Hear("n2", $"Tip(DIGEST(#{new string('f', 64)}))");
        Assert.Equal([2], Rounds(node.Call("grow(2)").Call("list()").Outputs.Single()));
    }

    [Fact]
    public void Equal_keys_undo_the_firing()
    {
        Assert.Empty(node.Call("grow(1)").Call("grow(1)").Call("list()").Outputs);
        Assert.Equal(1, node.Core.Counters.Undone);
    }

    [Fact]
    public void Traces_with_hashes_replay()
    {
        for (var seed = 0; seed < 5; seed++)
        {
            var run = new Schedule(Program, Model, seed).Run(60);
            Assert.Contains("DIGEST(#", run.Trace());
            Assert.Empty(run.Replay().Diagnostics.Where(d => d.Severity == Severity.Error).Select(d => d.Message));
        }
    }

    [Fact]
    public void A_trace_explains_the_digests_in_the_arguments_of_EXTERNs()
    {
        var notes = new CallNotes();
        var (inner, outer) = (new Digest<string>([1]), new Digest<string>([2]));
        notes.Preimages.Add(new("DIGEST<String>", ["parent"], inner));
        notes.Preimages.Add(new("DIGEST<String>", ["result"], outer));
        var found = notes.Preimages.Behind([$"{outer}"], text => text.Replace("result", $"f({inner})"));
        Assert.Equal([outer, inner], found.Select(call => call.Result));
    }

    [Fact]
    public void A_String_argument_of_an_EXTERN_leaves_a_trace_valid_JSON()
    {
        var notes = new CallNotes();
        notes.Returned("hash(\"a\")", 0, 1);
        var json = notes.TellInJson("\"x0000000000000001\"");
        Assert.Equal("hash(\"a\")", System.Text.Json.JsonSerializer.Deserialize<string>(json));
    }

    [Fact]
    public void Replay_refuses_a_hash_that_two_values_share()
    {
        var trace = new Schedule(Program, Model, 1).Run(60).Trace();
        var forged = Regex.Replace(trace, "#[0-9a-f]{64}", "#00");
        var report = Traces.Replay(new("test.mommie", Text), new("test.trace", forged));
        Assert.Contains("have the same digest", report.Diagnostics[^1].Message);
    }

    [Fact]
    public void A_hand_written_implementation_has_its_own_hash()
    {
        const string Run = """
            using System.IO;
            using Mommie.Runtime;
            using Mommie.Runtime.Nodes;
            namespace Chain;
            public sealed class Own : IT
            {
                private static readonly Digester<Block> Digests = new(b => [(byte)b.R]);
                public Principal Me { get; } = new("n1");
                public ChainConstants Constants { get; } = new()
                {
                    N = [new("n1"), new("n2"), new("n3")],
                    Genesis = Digests.Of(new(0, Option<Digest<Block>>.Nil, [])),
                    BlockDigests = Digests,
                };
                public ValueSet<Block> Blocks { get; set; } = [];
                public Digest<Block> Tip { get; set; } = Digests.Of(new(0, Option<Digest<Block>>.Nil, []));
                public void Publish(Publication publication) { }
                public void EmitNamed(Digest<Block> d, bool isGenesis) { }
                public void EmitChain(ValueSeq<Block> blocks) { }
                public static string Trace(string text, bool recordsDigests)
                {
                    var (file, node) = (new StringWriter(), new Own());
                    using (var trace = new RunTrace(file, new NodeRun("Chain", "test.mommie", text, "small", []), [node.Me]))
                    {
                        if (recordsDigests) trace.Record(Digests);
                        new TGrow().Run(Assertions.On(trace), node, 1);
                        new TGrow().Run(Assertions.On(trace), node, 2);
                    }
                    return file.ToString();
                }
            }
            """;
        EmittedFile[] files =
        [
            .. AssertionEmitter.Emit(new("test.mommie", Text), null).Files,
            new("Own.cs", Run),
            new("Grow.cs", Grow("node.Constants.BlockDigests.Of(b)")),
        ];
        var trace = System.Reflection.Assembly.LoadFrom(Generated.Compiled(files)).GetType("Chain.Own")!;
        ReplayReport Replay(bool recordsDigests) =>
            Traces.Replay(
                new("test.mommie", Text),
                new("test.trace", (string)trace.GetMethod("Trace")!.Invoke(null, [Text, recordsDigests])!)
            );

        Assert.Empty(Replay(recordsDigests: true).Diagnostics.Select(d => d.Message));
        Assert.Contains("RunTrace.Record", Replay(recordsDigests: false).Diagnostics[^1].Message);
    }

    [Fact]
    [Long]
    public void Generated_tests_catch_the_digest_of_another_value()
    {
        var suite = Suite.Of(Text);
        string? Failure(string digest) => suite.Run(Suite.Parse(Grow(digest))).Single(o => o.Name == "T_Grow").Failure;

        Assert.Null(Failure("node.Constants.BlockDigests.Of(b)"));
        Assert.Contains("variable tip", Failure("node.Constants.BlockDigests.Of(b with { R = r + 1 })"));
    }

    private static string Grow(string digest) =>
        $$"""
            using Mommie.Runtime;
            namespace Chain;
            public sealed partial class TGrow
            {
                partial void Body(IT node, long r)
                {
                    var b = new Block(r, Option.Some(node.Tip), []);
                    node.Blocks = node.Blocks.Add(b);
                    node.Tip = {{digest}};
                    node.Publish(node.Constants.N, Auditors.NoOne, new Tip(node.Tip));
                }
            }
            """;

    private static IEnumerable<int> Rounds(string output) =>
        Regex.Matches(output, @"Block\((\d+)").Select(match => int.Parse(match.Groups[1].Value));
}
