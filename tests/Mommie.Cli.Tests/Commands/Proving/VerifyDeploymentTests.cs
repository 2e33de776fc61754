using Xunit;

namespace Mommie.Cli.Tests.Commands.Proving;

public sealed class VerifyDeploymentTests : IDisposable
{
    private const string Poll = """
        PROGRAM Poll
        ROLE Member M;
        CONST Bool probing;
        RECORD Probe { }
        RECORD Answer { }
        NODE Member IN M {
          INPUT ask();
          TRANSITION Ask ON ask() @@{
            IF (probing) { PUBLISH [ME, M, NOONE] Probe(); }
            PUBLISH [ME, M, NOONE] Answer();
          @@}
          TRANSITION Probed WHEN [M >= 2, ME, NOONE] Probe
          TRANSITION Answered WHEN [M >= 2, ME, NOONE] Answer
        }
        """;

    private const string OwnMechanisms = """
        MECHANISM Tag { KEY k(issuer, verifier) HELD BY issuer, verifier; TOKEN MADE WITH k CHECKED WITH k COVERS (ALL); }
        MECHANISM NOT-HMAC = SIGNATURE(SHA-256);
        """;

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    private (ExitCode Code, string Output) Verify(string program, string probing, string mechanism)
    {
        var deployment = $"""
            {OwnMechanisms}
            DEPLOYMENT poll FOR Poll
            [Constants] probing = {probing};
            [Authentication] M <-> M : {mechanism};
            """;
        scratch.Write("poll.deploy", deployment);
        var outcome = Tool.Run("verify", scratch.Write("Poll.mommie", program), "--no-models");
        return (outcome.Code, outcome.Output);
    }

    [Fact]
    public void A_PUBLISH_that_a_constant_turns_off_leaves_nothing_undecided()
    {
        var (code, output) = Verify(Poll, "FALSE", "HMAC-SHA256");
        Assert.Equal(ExitCode.Ok, code);
        Assert.Contains("MOM3027: in this deployment Probe", output);
    }

    [Fact]
    public void The_other_statements_are_still_checked() =>
        Assert.Equal(ExitCode.Refuted, Verify(Poll, "FALSE", "Plain").Code);

    [Theory]
    [InlineData("ASSUME probing;")]
    [InlineData("ASSUME COUNT(M) > 3 && COUNT(M) < 2;")]
    public void Contradictory_assumptions_still_prove_nothing(string assumption)
    {
        var (code, output) = Verify(
            Poll.Replace("RECORD Probe", assumption + "\nRECORD Probe"),
            "FALSE",
            "HMAC-SHA256"
        );
        Assert.NotEqual(ExitCode.Ok, code);
        Assert.Contains("MOM3020", output);
    }

    [Theory]
    [InlineData("KEYED-BLAKE2b", false)]
    [InlineData("Tag", false)]
    [InlineData("NOT-HMAC", true)]
    public void The_cost_of_a_mechanism_follows_from_its_description(string mechanism, bool isReplaced)
    {
        var (code, output) = Verify(Poll, "TRUE", mechanism);
        Assert.Equal(ExitCode.Ok, code);
        Assert.Equal(isReplaced, output.Contains("MOM3124", StringComparison.Ordinal));
    }
}
