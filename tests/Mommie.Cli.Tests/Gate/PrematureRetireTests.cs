using Xunit;

namespace Mommie.Cli.Tests.Gate;

/// <summary>In each MODEL <c>answered</c>, a statement that is retired too early leaves the request unanswered.</summary>
[Long]
public sealed class PrematureRetireTests
{
    private const string PbftPrepared = "prepared <- prepared UNION { Cert(view, pp.n, pp.m) };";
    private const string ServicePrepared = "prepared[p.n] <- p;";

    [Theory]
    [InlineData(
        "Pbft/Pbft",
        PbftPrepared,
        PbftPrepared + " RETIRE [ME, _, _] Prepare a {{ WHERE a.n <= pp.n; }};",
        "RETIRE in Prepared"
    )]
    [InlineData(
        "Services/PbftService",
        ServicePrepared,
        ServicePrepared + " RETIRE [ME, _, _] Prepare old {{ WHERE old.n <= p.n; }};",
        "RETIRE in Prepared"
    )]
    [InlineData("Services/RaftService", "m.follower == f && m.prev < a.index", "m.prev < a.index", "RETIRE in Advance")]
    public void It_is_refuted_with_a_run_that_names_it(string program, string correct, string faulty, string blame)
    {
        var parts = File.ReadAllText(Repository.PathOf("specs", program + ".mommie")).Split(correct);
        Assert.Equal(2, parts.Length);
        var verify = Tool.RunWith(string.Join(faulty, parts), "verify", "-", "--model", "answered");
        Assert.Contains("Answered is violated", verify.Output, StringComparison.Ordinal);
        Assert.Contains("c1: Submit(", verify.Output, StringComparison.Ordinal);
        Assert.Contains(blame, verify.Output, StringComparison.Ordinal);
    }
}
