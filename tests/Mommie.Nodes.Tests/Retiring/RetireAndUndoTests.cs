using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>A node keeps serving after a RETIRE and after an undone firing.</summary>
public sealed class RetireAndUndoTests
{
    private static readonly Lazy<Generated> Server = new(() =>
        Generated.Of(
            """
            PROGRAM Server
            ROLE T N;
            RECORD Job { Int n; }
            RECORD Get { Int key; }
            RECORD Split { }
            RECORD Link { OPTION<Link> rest; }
            NODE T IN N {
              VAR Int total <- 0;
              VAR MAP<Int, Int> stock <- MAP{};
              VAR OPTION<Link> head <- NIL;
              INPUT say(Int n); INPUT put(Int n); INPUT grow(); INPUT hash(); OUTPUT hashed(DIGEST<Link> link);
              TRANSITION Lookup WHEN [_, ME, NOONE] Get g @@{ total <- total + 1;
                total <- total + stock[g.key]; @@}
              TRANSITION Work WHEN [p N == 1, ME, NOONE] Job j @@{ total <- total + j.n; RETIRE [p, ME, NOONE] Job; @@}
              TRANSITION Divide WHEN [_, ME, NOONE] Split FOR Int i IN 0 .. 2 @@{ total <- total + 10 / i; @@}
              TRANSITION Put ON put(n) @@{ stock[n] <- 100; @@}
              TRANSITION Grow ON grow() @@{ head <- SOME(Link(head)); PUBLISH [ME, N, NOONE] VALUE(head); @@}
              TRANSITION Hash ON hash() @@{ head <- SOME(Link(head)); EMIT hashed(DIGEST(VALUE(head))); @@}
              TRANSITION Say ON say(n)
                @@{ PUBLISH [ME, N, NOONE] Job(n); PUBLISH [ME, N, NOONE] Get(n); PUBLISH [ME, N, NOONE] Split(); @@}
            }
            """,
            "N=n1 n2"
        )
    );

    private readonly Cluster cluster = new(Server.Value, liars: "n2");

    private NodeCore Node => (NodeCore)cluster.Nodes["n1"];

    [Fact]
    public void Retire_does_not_drop_later_statements()
    {
        Assert.Equal("3", TotalAfter("Job(1)", "Job(2)"));
        Assert.Equal(0, Node.Counters.Held);
    }

    [Fact]
    public void A_retransmitted_copy_fires_nothing_twice_and_leaves_with_the_next_retire()
    {
        Assert.Equal("3", TotalAfter("Job(1)", "Job(1)", "Job(2)"));
        Assert.Equal(0, Node.Counters.Held);
    }

    [Fact]
    public void Format_1_filters_last_until_the_replay_ends()
    {
        Node.Rules = new(1);
        Assert.Equal("1", TotalAfter("Job(1)", "Job(2)"));
        Node.Rules = ReplayRules.Current;
        Assert.Equal("5", TotalAfter("Job(4)"));
    }

    [Fact]
    public void Two_undone_firings_do_not_wake_each_other()
    {
        Node.Deliver(Server.Value.Say("n2", "n1", "Get(7)"), cited: false);
        Node.Deliver(Server.Value.Say("n2", "n1", "Get(8)"), cited: false);
        Assert.False(Node.Run());
        Assert.Equal(2, Node.Counters.Undone);
        Assert.Equal(new("Lookup", 13, "8 is not a key of the map MAP{}"), Node.Counters.LastUndone);
        Assert.Equal("202", cluster.Call("n1", "put 8").Call("n1", "put 7")["n1", "total"]);
    }

    [Theory]
    [InlineData(false, "15")]
    [InlineData(true, "0")]
    public void An_undone_instance_blocks_its_siblings_only_in_format_1(bool isFormat1, string total)
    {
        Node.Rules = isFormat1 ? new(1) : ReplayRules.Current;
        Assert.Equal(total, TotalAfter("Split()"));
    }

    [Theory]
    [InlineData("grow")]
    [InlineData("hash")]
    public void A_value_nested_too_deep_is_reported_with_the_limit_and_a_fix(string input)
    {
        for (var i = 0; i < 260; i++)
            cluster.Call("n1", input);
        Assert.Matches("256 deep.*DIGEST", Node.Counters.LastUndone?.Cause);
    }

    private string TotalAfter(params string[] records)
    {
        foreach (var record in records)
            cluster.Deliver("n1", Server.Value.Say("n2", "n1", record));
        return cluster["n1", "total"];
    }
}
