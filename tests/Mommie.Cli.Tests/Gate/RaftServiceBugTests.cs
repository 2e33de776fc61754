using Xunit;

namespace Mommie.Cli.Tests.Gate;

/// <summary>The MODELs of RaftService are large enough to expose planted bugs.</summary>
public sealed class RaftServiceBugTests
{
    [Theory]
    [InlineData("IF (isUpToDate(r.lastIndex, r.lastTerm)) {", "IF (TRUE) {", "conflict", "LeaderCompleteness")]
    [InlineData("IF (q.stamp > last[q.client])", "IF (TRUE)", "retry", "ExactlyOnce")]
    [InlineData("answers <- s.answers;", "", "transfer", "SameState")]
    [InlineData("matched <- applied;", "matched <- lastIndex();", "overwrite", "Agreement")]
    [InlineData("MIN({ h.commit, matched })", "MIN({ h.commit, lastIndex() })", "overwrite", "Agreement")]
    public void A_planted_bug_is_found(string correct, string faulty, string model, string invariant)
    {
        TestTier.Sample(model, "transfer");
        var parts = File.ReadAllText(Repository.PathOf("specs", "Services", "RaftService.mommie")).Split(correct);
        Assert.Equal(2, parts.Length);
        var verify = Tool.RunWith(string.Join(faulty, parts), "verify", "-", "--model", model);
        Assert.Contains($"{invariant} is violated", verify.Output, StringComparison.Ordinal);
    }
}
