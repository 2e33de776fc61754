using Xunit;

namespace Mommie.Cli.Tests.Gate;

/// <summary>The MODELs of RaftService are large enough to expose planted bugs.</summary>
[Integration]
public sealed class RaftServiceBugTests
{
    [Theory]
    [LongData("IF (isUpToDate(r.lastIndex, r.lastTerm)) {", "IF (TRUE) {", "conflict", "LeaderCompleteness")]
    [LongData("IF (q.stamp > last[q.client])", "IF (TRUE)", "retry", "ExactlyOnce")]
    [InlineData("answers <- s.answers;", "", "transfer", "SameState")]
    [LongData("matched <- applied;", "matched <- lastIndex();", "overwrite", "Agreement")]
    [LongData("MIN({ h.commit, matched })", "MIN({ h.commit, lastIndex() })", "overwrite", "Agreement")]
    public void A_planted_bug_is_found(string correct, string faulty, string model, string invariant)
    {
        var parts = File.ReadAllText(Repository.PathOf("specs", "Services", "RaftService.mommie")).Split(correct);
        Assert.Equal(2, parts.Length);
        var verify = Tool.RunWith(string.Join(faulty, parts), "verify", "-", "--model", model);
        Assert.Contains($"{invariant} is violated", verify.Output, StringComparison.Ordinal);
    }
}
