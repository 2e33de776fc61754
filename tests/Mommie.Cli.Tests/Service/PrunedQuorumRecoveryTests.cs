using Xunit;

namespace Mommie.Cli.Tests.Service;

/// <summary>A node whose guards prune quorums continues from its snapshot.</summary>
[Integration]
public sealed class PrunedQuorumRecoveryTests
{
    // One issuer with 10,001 records makes as many quorums.
    private const string Program = """
        PROGRAM Lottery
        ROLE Player P;
        RECORD Ticket { Int n; }
        NODE Player IN P {
          INPUT draw(); OUTPUT ready(); OUTPUT won();
          INIT @@{ FOREACH (x IN 1 .. 10001) { PUBLISH [ME, P, NOONE] Ticket(x); } EMIT ready(); @@}
          TRANSITION Draw ON draw() ANDWHEN [q P >= 1, ME, NOONE] Ticket {{ n == *ns; }} WHERE SUM(ns) > 10000 @@{ EMIT won(); @@}
        }
        """;

    [Fact]
    public async Task The_search_is_still_pruned_after_a_restart()
    {
        using var scratch = new Scratch();
        var program = scratch.Write("Lottery.mommie", Program);
        var deployment = scratch.Write("lottery.deploy", "[Authentication] * -> * : HMAC-SHA256;\n");
        await using var cluster = new NodeCluster(program, NodeCluster.Prove(program, deployment, "--members", "P=1"));
        Assert.Equal("p1 ready()\n", cluster.Shell("p1", "expect p1 ready\n").Output);
        Assert.Equal("p1 won()\n", cluster.Shell("p1", "p1 draw\nexpect p1 won\n").Output);
    }
}
