using Xunit;

namespace Mommie.Nodes.Tests.Delivery;

/// <summary>A PUBLISH cites what its node held, and had not retired, when the body began.</summary>
public sealed class RetiredCitationTests : IDisposable
{
    private readonly Court court = new("[Authentication] * <-> * : ED25519;");

    [Theory]
    [InlineData("dispose 2", new long[] { 2 })]
    [InlineData("amend 1 2", new long[] { 1, 2 })]
    public void A_RETIRE_earlier_in_the_body_keeps_the_evidence(string call, long[] expected)
    {
        court.Call("a", "write 2");
        court.Call("k", call);
        Assert.Equal(expected, court.Drafts("j2"));
    }

    [Fact]
    public void Citing_a_retired_statement_does_not_suppress_a_later_citation()
    {
        court.Call("a", "offer 1");
        court.Call("k", "discard");
        court.Call("k", "add 1");
        Assert.Empty(court.Drafts("j2"));
        court.Call("a", "remind 1");
        court.Call("k", "add 1");
        Assert.Equal([1], court.Drafts("j2"));
    }

    public void Dispose() => court.Dispose();
}
