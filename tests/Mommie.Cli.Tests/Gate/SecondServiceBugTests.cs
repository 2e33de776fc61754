using Xunit;

namespace Mommie.Cli.Tests.Gate;

/// <summary>The MODELs of RaftService2 and PbftService2 are large enough to expose planted bugs.</summary>
[Integration]
public sealed class SecondServiceBugTests
{
    [Theory]
    [InlineData("Raft", "STABLE VAR Bool voted", "VAR Bool voted", "votes", "ElectionSafety is violated")]
    [LongData(
        "Raft",
        "[R >= majority(), ME, NOONE] Witness",
        "[R >= 1, ME, NOONE] Witness",
        "deposed",
        "FirstRead is violated"
    )]
    [LongData("Raft", " && termAt(applied) == term }", " }", "successor", "FirstRead is violated")]
    [LongData("Raft", " || a.matched > GET(acked, f, 0))", ")", "revival", "Answered is violated")]
    [LongData("Pbft", "STABLE VAR Int reserved", "VAR Int reserved", "restart", "FreshStamps is violated")]
    [LongData("Pbft", "&& p.v >= GET(report(), p.n, -1)", "", "views", "evaluation error in Reprepare")]
    public void A_planted_bug_is_found(string protocol, string correct, string faulty, string model, string finding)
    {
        var parts = File.ReadAllText(Repository.PathOf("specs", "Services", $"{protocol}Service2.mommie"))
            .Split(correct);
        Assert.Equal(2, parts.Length);
        var verify = Tool.RunWith(string.Join(faulty, parts), "verify", "-", "--model", model);
        Assert.Contains(finding, verify.Output, StringComparison.Ordinal);
    }
}
