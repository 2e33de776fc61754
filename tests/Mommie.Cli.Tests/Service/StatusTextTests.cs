using Mommie.Cli.Rendering;
using Mommie.Cluster.Status;
using Mommie.Runtime.Hosting.Monitoring;
using Xunit;

namespace Mommie.Cli.Tests.Service;

/// <summary>The tables of <c>mommie status</c>.</summary>
public sealed class StatusTextTests
{
    [Fact]
    public void The_row_of_a_peer_shows_the_fullest_quota_of_its_links()
    {
        var peer = new PeerReport("s2", "Server", IsClient: false, IsConnected: true, 0, 0, 0, null);
        var used = new Dictionary<string, long> { ["s2"] = 10, ["s2 on LINK Item"] = 95 };
        var node = new NodeReport("s1", "Server", IsClient: false, default, "P", "d", "e", 0, 1, 1)
        {
            Figures = new([peer], 100, used, [], new Dictionary<string, long>(), 0, 0, null),
        };
        var report = new StatusReport([new("s1", "keys", NodeCondition.Ready, null, node)], IsSelection: true);
        Assert.Matches(@"^s2 +up .* 95%$", StatusText.Lines(report, listsPeers: true, new(coloured: false)).Last());
    }
}
