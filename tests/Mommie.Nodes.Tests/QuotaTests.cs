using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>Who pays for joins and citations.</summary>
public sealed class QuotaTests
{
    private const long Quota = 1 << 20;

    private static readonly Generated Program = Generated.Of(
        """
        PROGRAM Joined
        ROLE T N;
        RECORD A { Int n; }
        RECORD B { Int n; }
        RECORD Vote { Int n; }
        RECORD Bid { Int n; }
        NODE T IN N {
          VAR Int want <- -1;
          INPUT pick(Int n);
          INPUT forget();
          INPUT say();
          OUTPUT paired(Int a, Int b);
          OUTPUT won(Int vote, Int bid);
          TRANSITION Say ON say() @@{
            PUBLISH [ME, N, NOONE] A(0); PUBLISH [ME, N, NOONE] B(0); PUBLISH [ME, N, NOONE] Vote(0); PUBLISH [ME, N, NOONE] Bid(0);
          @@}
          TRANSITION Pick ON pick(n) @@{ want <- n; @@}
          TRANSITION Pair WHEN [_, ME, NOONE] A a ANDWHEN [_, ME, NOONE] B b WHERE b.n >= 0 && a.n == want && b.n == want
            @@{ EMIT paired(a.n, b.n); @@}
          TRANSITION Win WHEN [N >= 2, ME, NOONE] Vote v ANDWHEN [_, ME, NOONE] Bid b @@{ EMIT won(v.n, b.n); @@}
          TRANSITION Forget ON forget() @@{ RETIRE [_, ME, NOONE] A; @@}
        }
        """,
        "N=me liar honest other"
    );

    private readonly SingleNode node = new(Program, "me");

    private Runtime.Nodes.Matching.Ledger CurrentLedger =>
        Runtime.Nodes.Matching.Ledger.Of(node.Core, [], Program.Setting.Members);

    public QuotaTests() => node.Core.Revise(Program.Setting.Durations, Quota);

    [Fact]
    public void Waiting_joins_take_nothing_of_the_statement_quota()
    {
        const int Pairs = 100;
        node.Core.Use(CurrentLedger);
        for (var i = 0; i < Pairs; i++)
        {
            Assert.Equal(Intake.Held, node.Hear("honest", $"A({i})"));
            Assert.Equal(Intake.Held, node.Hear("honest", $"B({i})"));
        }

        Assert.InRange(Usage("honest"), 2 * 512 * Pairs, 2 * 520 * Pairs);
        Assert.InRange((Pairs * Pairs) - node.Core.Counters.Cuts, Quota / 256, (Quota / 256) + (2 * Pairs));
    }

    [Fact]
    public void In_a_log_without_a_ledger_they_fill_it_until_the_ledger_begins()
    {
        var pairs = 0;
        while (node.Hear("liar", $"A({pairs})") == Intake.Held && node.Hear("liar", $"B({pairs})") == Intake.Held)
            pairs++;
        Assert.InRange(pairs, 32, 64);
        node.Core.Use(CurrentLedger);
        Assert.InRange(Usage("liar"), 2 * 512 * pairs, 2 * 520 * (pairs + 1));
    }

    [Fact]
    public void Joins_that_can_never_fire_cost_nothing()
    {
        for (var i = 1; i <= 200; i++)
        {
            Assert.Equal(Intake.Held, node.Hear("honest", $"A({i})"));
            Assert.Equal(Intake.Held, node.Hear("honest", $"B(-{i})"));
        }

        // 40,000 pairs, which a rebuild meets all at once.
        node.Hear("honest", "B(200)");
        node.Core.Rebuild();
        Assert.Equal(["paired(200, 200)"], node.Call("pick(200)").Outputs);
        Assert.Equal(0, node.Core.Counters.Cuts);
    }

    [Fact]
    [Integration]
    public void Joins_with_a_Byzantine_node_cost_an_honest_one_nothing()
    {
        for (var i = 0; i < 100; i++)
        {
            node.Hear("liar", $"A({1000 + i})");
            Assert.Equal(Intake.Held, node.Hear("honest", $"B({i})"));
        }

        Assert.InRange(100 * 100 - node.Core.Counters.Cuts, 1024, 1024 + 200);
        Assert.InRange(Usage("honest"), 512 * 100, 520 * 100);
        node.Hear("other", "A(99)");
        Assert.Equal(["paired(99, 99)"], node.Call("pick(99)").Outputs);
    }

    [Fact]
    public void A_backlog_of_one_join_per_statement_is_never_dropped()
    {
        node.Hear("honest", "Bid(1)");
        for (var i = 0; i < 1500; i++)
            Assert.Equal(Intake.Held, node.Hear("other", $"Vote({i})"));
        Assert.Equal(0, node.Core.Counters.Cuts);
    }

    [Fact]
    public void A_Byzantine_node_that_opens_a_quorum_cannot_starve_it()
    {
        node.Hear("honest", "Bid(1)");
        node.Hear("honest", "Bid(2)");
        for (var i = 0; i < 1100; i++)
            node.Hear("liar", $"Vote({i})");
        Assert.NotEqual(0, node.Core.Counters.Cuts);
        Assert.StartsWith("waiting joins of Win ", Assert.Single(node.Core.CutTransitions).ToString());
        node.Hear("other", "Vote(1099)");
        Assert.Equal(["won(1099, 1)", "won(1099, 2)"], node.Outputs.Order());
    }

    [Fact]
    public void A_citation_is_charged_to_the_citer()
    {
        var cited = 0;
        while (node.Hear("honest", $"A({cited})", citer: "liar") == Intake.Held)
            cited++;
        Assert.Equal(0, Usage("honest"));
        Assert.Equal(Intake.Held, node.Hear("honest", $"A({cited})"));
        Assert.Equal(Intake.OverBudget, node.Hear("liar", "A(0)"));
        Assert.Equal(Intake.Held, node.Hear("liar", "A(0)", citer: "honest"));
        Assert.Empty(node.Call("forget()").Core.QuotaUsage());
    }

    [Fact]
    public void The_replay_of_an_old_log_charges_only_statements_and_only_their_issuers()
    {
        node.Core.Rules = new(2);
        for (var i = 0; i < 100; i++)
        {
            Assert.Equal(Intake.Held, node.Hear("liar", $"A({i})"));
            Assert.Equal(Intake.Held, node.Hear("liar", $"B({i})", citer: "honest"));
        }

        Assert.Equal(0, Usage("honest"));
    }

    private long Usage(string principal) => node.Core.QuotaUsage().GetValueOrDefault(new Principal(principal));
}
