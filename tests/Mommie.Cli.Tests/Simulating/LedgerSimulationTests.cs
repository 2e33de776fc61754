using Mommie.Cli.Tests.Executable;
using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>Simulated faults by weight, lies with digests, GOSSIP and EXTENDS.</summary>
public sealed class LedgerSimulationTests : IDisposable
{
    private const string Program = """
        PROGRAM Ledger
        ROLE Validator V;
        CONST MAP<Validator, Int> stake;
        FAULTS { V BYZANTINE AT MOST 2 BY stake; }
        RECORD Block { Int r; OPTION<DIGEST<Block>> parent; }
        FUNCTION Block genesis() = Block(0, NIL);
        NODE Validator IN V {
          VAR DIGEST<Block> tip <- DIGEST(genesis());
          VAR Int height <- 0;
          INPUT propose();
          TRANSITION Propose ON propose() @@{ PUBLISH [ME, V, V] Block(height + 1, SOME(tip)); @@}
          TRANSITION Adopt WHEN [p V == 1, _, V] Block b WHERE b.r == height + 1 && b.parent == SOME(tip)
          @@{ tip <- DIGEST(b); height <- b.r; RETIRE [_, _, _] Block old {{ WHERE old.r < b.r - 5; }}; @@}
          GOSSIP Block TO V;
        }
        INVARIANT Rooted : FORALL p IN HONEST(V) : p.tip EXTENDS genesis()
        INVARIANT Light : FORALL p IN HONEST(V) : p.height >= 0 => WEIGHT(HONEST(V), stake) >= 5
        """;

    private const string Deployment = """
        DEPLOYMENT staked FOR Ledger
        [Constants] stake = MAP{ a: 4, b: 1, c: 1, d: 1 };
        [Principals] a : Validator; b : Validator; c : Validator; d : Validator;
        [Authentication] V <-> V : ED25519;
        """;

    private readonly Scratch scratch = new();

    [Fact]
    [Integration]
    public void Chains_extend_their_root_and_faults_stay_within_their_weight()
    {
        var run = Simulate(scratch.Write("Ledger.mommie", Program));
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.DoesNotContain("MOM6020", run.Output + run.Error);
    }

    [Theory]
    [Integration]
    [InlineData(">= 5", ">= 6", "Light")]
    [InlineData("b.parent == SOME(tip)", "b.parent != NIL", "Rooted")]
    public void A_violation_is_found_and_replayed(string original, string changed, string invariant)
    {
        var program = scratch.Write("Ledger.mommie", Program.Replace(original, changed, StringComparison.Ordinal));
        var trace = scratch.PathOf("run.jsonl");
        var run = Simulate(program, "--trace", trace);
        Assert.True(run.Code == ExitCode.Refuted, run.Output + run.Error);
        Assert.Contains($"\"property\":\"{invariant}\"", File.ReadAllText(trace));
        var replay = Tool.Run("replay", program, trace);
        Assert.True(replay.Code == ExitCode.Ok, replay.Output + replay.Error);
    }

    public void Dispose() => scratch.Dispose();

    private Outcome Simulate(string program, params string[] options) =>
        Tool.Run([
            "simulate",
            program,
            "--deployment",
            scratch.Write("staked.deploy", Deployment),
            "--steps",
            "6000",
            "--seed",
            "1",
            .. options,
        ]);
}
