using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>A short counterexample does not wait for the millions of tables that a PURE EXTERN over sequences has.</summary>
[Integration]
public sealed class PureTableTests : IDisposable
{
    private const string Limit = "20000";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData(
        "Bool",
        2,
        "INVARIANT Claim : FORALL p IN P : LEN(p.log) == 2 => p.last == p.first",
        "Claim is violated"
    )]
    [InlineData(
        "Hash",
        3,
        "INVARIANT Claim : FORALL p IN P : LEN(p.log) == 2 => p.last != p.first",
        "Claim is violated"
    )]
    [InlineData(
        "Op",
        2,
        "PROPERTY Claim : FORALL p IN P : ALWAYS (LEN(p.log) == 2 => p.last == p.first)",
        "Claim is violated"
    )]
    public void A_violation_is_found_under_a_sample_and_replays(string result, int longest, string claim, string says)
    {
        var (program, trace) = (Write(result, longest, claim), scratch.PathOf("run.jsonl"));
        var run = Tool.Run("verify", program, "--max-states", Limit, "--trace", trace, "--workers", "1");
        Assert.Contains(says, run.Output);
        Assert.Contains("another table may have a shorter run", run.Output);
        Assert.Equal(ExitCode.Ok, Tool.Run("replay", program, trace).Code);
    }

    [Fact]
    public void A_witness_is_found_under_a_sample()
    {
        var program = Write("Bool", 2, "REACHABLE Differs : EXISTS p IN P : p.last != p.first");
        Assert.Matches("Differs +reached", Tool.Run("verify", program, "--max-states", "1000").Output);
    }

    [Fact]
    public void No_sample_makes_a_claim_hold()
    {
        var program = Write("Bool", 2, "INVARIANT Claim : FORALL p IN P : LEN(p.log) <= 2");
        var run = Tool.Run("verify", program, "--max-states", "1000", "--workers", "1");
        Assert.Contains("the limit of 1000 states was reached", run.Output);
        Assert.Equal(ExitCode.Undecided, run.Code);
    }

    private string Write(string result, int longest, string claim) =>
        scratch.Write(
            "Journal.mommie",
            $$"""
            PROGRAM Journal
            ROLE Peer P;
            TYPE Op;
            {{(result == "Hash" ? "TYPE Hash;" : "")}}
            EXTERN PURE {{result}} fold(SEQ<Op> log);
            NODE Peer IN P {
              VAR SEQ<Op> log <- SEQ{};
              VAR OPTION<{{result}}> first <- NIL;
              VAR OPTION<{{result}}> last <- NIL;
              INPUT add(Op op);
              TRANSITION Add ON add(op)
              @@{ log <- APPEND(log, op); last <- SOME(fold(log)); IF (first == NIL) { first <- last; } @@}
            }
            {{claim}}
            MODEL m { P = { p1 }; Op = { w, x, y, z }; SEQ AT MOST {{longest}}; INPUT add AT MOST 2; }
            """
        );
}
