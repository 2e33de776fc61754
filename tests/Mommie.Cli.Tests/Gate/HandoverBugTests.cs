using Xunit;

namespace Mommie.Cli.Tests.Gate;

/// <summary>The MODELs of Handover are large enough to expose seeded bugs.</summary>
public sealed class HandoverBugTests
{
    [Theory]
    [InlineData("loaded <- x.step;", "loaded <- x.step; phase <- Serving;", "calls", "OneWriter")]
    [InlineData("phase == Paused && x.step == step", "phase == Paused", "calls", "Continuity")]
    [InlineData(
        "state <- x.state;",
        "state <- State(x.state.history, MAP{}, x.state.horizon);",
        "calls",
        "ExactlyOnce"
    )]
    [InlineData("q.since >= state.horizon", "TRUE", "calls", "ExactlyOnce")]
    [InlineData("WHERE phase == Paused\n  AFTER", "WHERE phase IN { Paused, Closed }\n  AFTER", "calls", "OnChain")]
    [InlineData("witnesses(epoch), ME, NOONE] Sealed", "1, ME, NOONE] Sealed", "rivals", "OnChain")]
    [InlineData(
        "WHERE phase == Paused\n  AFTER",
        "WHERE phase == Paused && step < 0\n  AFTER",
        "stillborn",
        "Answered"
    )]
    [InlineData(
        "q.since >= state.horizon",
        "(FORALL i IN DOMAIN(state.history) : state.history[i] != q)",
        "fence",
        "Settled"
    )]
    [InlineData("THEN COUNT(members[e]) ELSE", "THEN 1 ELSE", "fence", "Joined")]
    public void A_seeded_bug_is_found(string correct, string faulty, string model, string property)
    {
        var parts = File.ReadAllText(Repository.PathOf("specs", "Services", "Handover.mommie")).Split(correct);
        Assert.Equal(2, parts.Length);
        var verify = Tool.RunWith(string.Join(faulty, parts), "verify", "-", "--model", model);
        Assert.Contains($"{property} is violated", verify.Output, StringComparison.Ordinal);
    }
}
