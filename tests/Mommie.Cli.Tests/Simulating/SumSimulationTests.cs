using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>A program whose cases hold every kind of value, in the simulator and as a cluster.</summary>
[Integration]
[Collection("runs")]
public sealed class SumSimulationTests : IDisposable
{
    private static readonly string Program = Repository.PathOf("tests", "cases", "sums", "Store.mommie");
    private static readonly string Deployment = Path.ChangeExtension(Program, "deploy");

    private readonly Scratch scratch = new();

    [Theory]
    [InlineData("")]
    [InlineData("[References] Text : Chunked(SHA-256);")]
    public void The_claims_hold_under_lies_and_restarts(string more)
    {
        var deployment = scratch.Write("lan.deploy", File.ReadAllText(Deployment) + more);
        var run = Tool.Run("simulate", Program, "--deployment", deployment, "--steps", "4000");
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Contains("restarts", run.Output);
    }

    [Fact]
    public void A_Byzantine_node_sends_a_case_that_no_honest_one_does_and_the_trace_replays()
    {
        const string Claim =
            "INVARIANT Unrefused : FORALL c IN C : FORALL r IN c.heard : MATCH r { Refused: FALSE, ELSE: TRUE }";
        var program = scratch.Write("Store.mommie", File.ReadAllText(Program) + Claim);
        var trace = scratch.PathOf("run.jsonl");
        var run = Tool.Run("simulate", program, "--deployment", Deployment, "--steps", "30000", "--trace", trace);
        Assert.True(run.Code == ExitCode.Refuted, run.Output + run.Error);
        Assert.Contains("\"property\":\"Unrefused\"", File.ReadAllText(trace));
        var replay = Tool.Run("replay", program, trace);
        Assert.True(replay.Code == ExitCode.Ok, replay.Output + replay.Error);
    }

    [Theory]
    [InlineData("Op op", "op")]
    [InlineData("Op op, Int n", "op, n")]
    [InlineData("Int n, Op op", "n, op")]
    public void Calls_reach_the_fields_of_the_last_of_many_cases(string parameters, string names)
    {
        var program = scratch.Write(
            "Many.mommie",
            $$"""
            PROGRAM Many
            ROLE Peer P;
            ENUM Op { A, B, C, D, E, F, G, H, I, J, Last(Int key) }
            NODE Peer IN P {
              VAR Op last <- A;
              INPUT submit({{parameters}});
              TRANSITION Take ON submit({{names}}) @@{ last <- op; @@}
            }
            INVARIANT Never : FORALL p IN P : p.last != Last(1)
            """
        );
        var deployment = scratch.Write("lan.deploy", "DEPLOYMENT lan FOR Many\n");
        var run = Tool.Run("simulate", program, "--deployment", deployment, "--steps", "20000", "--allow-unproved");
        Assert.True(run.Code == ExitCode.Refuted, run.Output + run.Error);
    }

    [Fact]
    public void A_cluster_takes_every_case_and_its_traces_replay()
    {
        var calls = scratch.Write(
            "Store.calls",
            """
            c1 submit Put(1, a)
            expect c1 answered Put(1, a)
            c1 submit(Grant({r2, r1}, Stamp(2, r3)))
            expect c1 answered(Grant({r1, r2}, Stamp(2, r3)))
            c1 submit Pin(DIGEST(Block(0, NIL)))
            expect c1 answered _
            c1 submit Delete(1)
            expect c1 answered Delete(1)
            c1 submit Noop
            expect c1 answered Noop
            """
        );
        var traces = scratch.PathOf("traces");
        var run = Tool.Run("run", Program, "--deployment", Deployment, "--calls", calls, "--trace", traces);
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        var replay = Tool.Run("replay", Program, traces);
        Assert.True(replay.Code == ExitCode.Ok, replay.Output + replay.Error);
    }

    public void Dispose() => scratch.Dispose();
}
