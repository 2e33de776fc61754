using System.Text.Json;
using Xunit;

namespace Mommie.Cli.Tests.Clusters;

/// <summary>A link between processes that are killed, and recover from their write-ahead logs.</summary>
[Collection("runs")]
public sealed class LinkRunTests
{
    [Fact]
    [Long]
    public void A_million_messages_arrive_once_and_in_order_and_none_is_kept()
    {
        var flood = Repository.PathOf("tests", "cases", "links", "running", "Flood");
        var run = Tool.Run(
            [
                "run",
                flood + ".mommie",
                "--deployment",
                flood + ".deploy",
                .. "--requests 1000 --clients 2 --restart s1@300ms --restart k1@900ms --format json".Split(' '),
            ]
        );
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Contains("s1 was restarted", run.Output);
        Assert.Contains("k1 was restarted", run.Output);

        using var report = JsonDocument.Parse(run.Output);
        var nodes = report.RootElement.GetProperty("principals").EnumerateArray().ToDictionary(p => p.GetProperty("name").GetString()!);
        long Variable(string node, string name) => long.Parse(nodes[node].GetProperty("variables").GetProperty(name).GetString()!);

        Assert.InRange(Variable("s1", "sent"), 1_000_000, long.MaxValue);
        Assert.Equal(Variable("s1", "sent"), Variable("k1", "count"));
        Assert.All(nodes.Values, node => Assert.Equal(0, node.GetProperty("held").GetInt64()));
    }
}
