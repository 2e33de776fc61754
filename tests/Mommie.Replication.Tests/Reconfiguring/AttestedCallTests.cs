using Mommie.Replication.Messages;
using Mommie.Replication.Sessions;
using Xunit;

namespace Mommie.Replication.Tests.Reconfiguring;

/// <summary>Envelopes that a host attests in place of their caller's signature.</summary>
public sealed class AttestedCallTests
{
    [Theory]
    [InlineData(0, "lane0", "caller", false, "1")]
    [InlineData(1, "lane0", "caller", false, "Denied")]
    [InlineData(0, "stranger", "caller", false, "Denied")]
    [InlineData(0, "lane0", "caller", true, "Denied")]
    [InlineData(0, "lane0", "operator", true, "Denied")]
    [InlineData(0, "lane0", "nobody", false, "Denied")]
    public void Only_a_trusted_host_may_attest_and_only_an_ordinary_caller(
        int maxByzantine,
        string lane,
        string caller,
        bool namesOperatorKey,
        string expected
    )
    {
        var bytes = new Envelope(caller, Guid.NewGuid(), 1, 0, [DirectEpoch.Command("count")]).Encode();
        Envelope.NameKey(bytes, (namesOperatorKey ? DirectEpoch.OperatorKey : DirectEpoch.CallerKey).Public);
        Assert.Equal(
            expected,
            DirectEpoch.Text(new DirectEpoch(maxByzantine).Order(new(CallKind.Attested, bytes), lane))
        );
    }
}
