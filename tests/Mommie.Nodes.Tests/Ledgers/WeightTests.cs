using Xunit;

namespace Mommie.Nodes.Tests.Ledgers;

/// <summary>Quorums by weight among 60 nodes, whose subsets no node could try.</summary>
public sealed class WeightTests
{
    private static readonly string[] Small = [.. Enumerable.Range(0, 57).Select(i => $"s{i}")];

    private static readonly Generated Program = Generated.Of(
        """
        PROGRAM Staked
        ROLE T N;
        CONST MAP<T, Int> stake;
        DURATION d;
        RECORD Vote { Int n; }
        RECORD Bid { Int n; Int high; }
        NODE T IN N {
          INPUT say();
          INPUT ask(Int k);
          INPUT wait(Int k);
          OUTPUT won(Int n);
          OUTPUT known(Bool b);
          OUTPUT late(Int k);
          OUTPUT chosen(Int weight, Int high);
          VAR Int awaited <- -1;
          TRANSITION Say ON say() @@{ PUBLISH [ME, N, NOONE] Vote(0); PUBLISH [ME, N, NOONE] Bid(0, 0); @@}
          TRANSITION Win WHEN [N >= 100 BY stake, ME, NOONE] Vote v @@{ EMIT won(v.n); @@}
          TRANSITION Ask ON ask(k) @@{ EMIT known(KNOWN [N >= 100 BY stake, ME, NOONE] Vote(k)); @@}
          TRANSITION Wait ON wait(k) @@{ awaited <- k; @@}
          TRANSITION Late FOR Int k IN { awaited } WHERE k >= 0
            UNLESS [N >= 100 BY stake, ME, NOONE] Vote(k) WITHIN d @@{ EMIT late(k); @@}
          TRANSITION Choose WHEN [q N >= 100 BY stake, ME, NOONE] Bid b {{ high == *highs; }}
            WHERE MAX({ highs[i] | i IN q }) <= 5 && awaited != b.n
            @@{ awaited <- b.n; EMIT chosen(WEIGHT(q, stake), MAX({ highs[i] | i IN q })); @@}
        }
        """,
        "N=me big none " + string.Join(' ', Small),
        $"stake=MAP{{big: 60, {string.Join(", ", Small.Select(name => name + ": 1"))}}}"
    );

    private readonly SingleNode node = new(Program, "me");

    [Fact]
    [Integration]
    public void Heads_do_not_make_a_quorum()
    {
        Vote([.. Small, "none"]);
        Assert.Equal(["known(FALSE)", "late(1)"], node.Call("ask(1)").Call("wait(1)").At(2).Outputs);
    }

    [Fact]
    public void The_last_unit_of_weight_does_also_after_a_snapshot()
    {
        Vote([.. Small.Take(39), "none", "big", "big"]);
        Assert.Empty(node.Outputs);
        var restarted = node.Restarted();
        restarted.Hear("s39", "Vote(1)");
        Assert.Equal(["won(1)", "known(TRUE)"], restarted.Call("ask(1)").Call("wait(1)").At(2).Outputs);
    }

    [Fact]
    public void A_guard_prunes_weighted_quorums()
    {
        node.Hear("big", "Bid(1, 2)");
        foreach (var (index, name) in Small.Index())
            node.Hear(name, $"Bid(1, {(index < 17 ? 9 : 5)})");
        Assert.Equal(["chosen(100, 5)"], node.Outputs);
        Assert.Equal(0, node.Core.Counters.Cuts);
    }

    private void Vote(string[] issuers)
    {
        foreach (var issuer in issuers)
            node.Hear(issuer, "Vote(1)");
    }
}
