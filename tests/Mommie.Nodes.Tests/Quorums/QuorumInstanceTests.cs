using Mommie.Nodes.Tests.Durability;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Quorums;

/// <summary>Pruned searches with fired instances, delays and write-ahead logs, at 22 replicas.</summary>
public sealed class QuorumInstanceTests
{
    private const int Replicas = 22;

    private static readonly Generated Program = Generated.Of(
        """
        PROGRAM Rounds
        ROLE T N;
        DURATION d;
        RECORD Seen { Int n; } RECORD Low { Int n; } RECORD Slow { Int n; } RECORD Any { Int n; }
        NODE T IN N {
          INPUT say();
          OUTPUT top(Int n); OUTPUT low(); OUTPUT late(); OUTPUT round(Int r);
          TRANSITION Say ON say() @@{
            PUBLISH [ME, N, NOONE] Seen(0); PUBLISH [ME, N, NOONE] Low(0); PUBLISH [ME, N, NOONE] Slow(0); PUBLISH [ME, N, NOONE] Any(0);
          @@}
          TRANSITION Top WHEN [q N == 15, ME, NOONE] Seen {{ n == *ns; }} FOR Int m IN { MAX({ ns[i] | i IN q }) } @@{ EMIT top(m); @@}
          TRANSITION Agree WHEN [q N == 15, ME, NOONE] Low {{ n == *ns; }} WHERE FORALL i IN q : ns[i] <= 15 @@{ EMIT low(); @@}
          TRANSITION Wait WHEN [q N == 15, ME, NOONE] Slow {{ n == *ns; }} WHERE FORALL i IN q : ns[i] <= 21 AFTER d @@{ EMIT late(); @@}
          TRANSITION Count WHEN [q N == 15, ME, NOONE] Any {{ n == *ns; }} FOR Int r IN 0 .. 1 @@{ EMIT round(r); @@}
        }
        """,
        "N=" + string.Join(' ', Enumerable.Range(1, Replicas).Select(i => $"n{i}"))
    );

    [Fact]
    public void Every_instance_that_some_quorum_enables_fires()
    {
        var node = Hearing("Seen");
        Assert.Equal(Enumerable.Range(15, 8), Guard.NumbersIn(string.Concat(node.Outputs)));
        Assert.Equal(0, node.Core.Counters.Cuts);
    }

    [Fact]
    public void An_instance_that_waits_for_its_delay_ends_the_search()
    {
        var node = Hearing("Slow");
        Assert.Empty(node.At(0.5).Outputs);
        Assert.Equal(["late()"], node.At(1).Outputs);
        Assert.Equal(0, node.Core.Counters.Cuts);
    }

    [Fact]
    public void A_quorum_that_no_guard_reads_is_chosen_once()
    {
        var node = Hearing("Any");
        Assert.Equal(["round(0)", "round(1)"], node.Outputs);
        Assert.Equal(0, node.Core.Counters.Cuts);
    }

    [Fact]
    [Integration]
    public void A_log_in_which_the_search_gave_up_replays_and_the_transition_then_fires()
    {
        var old = Started(before: null, isPruned: false);
        HearLow(old);
        Assert.Empty(old.Left);

        var upgraded = Started(old, isPruned: true);
        Assert.Equal(["tells low()"], upgraded.Left);
        Assert.Equal(upgraded.Counters.Firings, Started(upgraded, isPruned: true).Counters.Firings);
    }

    [Fact]
    public void A_log_in_which_the_pruned_search_fired_replays()
    {
        var node = Started(before: null, isPruned: true);
        HearLow(node);
        Assert.Equal(["tells low()"], node.Left);
        Assert.Equal(node.Counters, Started(node, isPruned: true).Counters);
    }

    // The issuer n22 comes first and says 22; n1 comes last and says 1.
    private static IEnumerable<int> Arrivals => Enumerable.Range(1, Replicas).Reverse();

    private static SingleNode Hearing(string record)
    {
        var node = new SingleNode(Program, "n1");
        foreach (var i in Arrivals)
            node.Hear($"n{i}", $"{record}({i})");
        return node;
    }

    private static void HearLow(LoggedNode node)
    {
        foreach (var i in Arrivals)
            node.Deliver(Program.Say($"n{i}", "n1", $"Low({i})"), cited: false);
        Settle(node);
    }

    private static LoggedNode Started(LoggedNode? before, bool isPruned)
    {
        var me = new Principal("n1");
        var node = new LoggedNode(me, Create, null, before is null ? null : (before.Flushes[^1].Disk, before.Known));
        node.Start(TimeSpan.Zero);
        Settle(node);
        return node;

        INodeCore Create(INodeHost host)
        {
            var core = (NodeCore)Program.Program.Create(Program.Setting, me, null, host);
            core.HasQuorumRules &= isPruned;
            core.PrunesQuorums &= isPruned;
            return core;
        }
    }

    // The call makes the node flush all that it has logged.
    private static void Settle(LoggedNode node)
    {
        node.Run();
        node.Finish();
        node.Call(node.Parse("say()", out _)!);
        node.Drop("say");
        node.Run();
        node.Finish();
    }
}
