using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Snapshots;

/// <summary>What a snapshot keeps of a core. <see cref="ReplayTests"/> compares loaded and live cores on whole runs.</summary>
public sealed class SnapshotTests
{
    private static readonly Generated Program = Generated.Of(
        """
        PROGRAM Kept
        ROLE T N;
        DURATION d;
        RECORD Job { Int n; }
        RECORD Stop { Int n; }
        RECORD Link { OPTION<Link> next; }
        NODE T IN N {
          VAR Bool open <- FALSE;
          VAR SET<Int> bag <- {};
          VAR (Int, Int, Int, Int, Int, Int, Int, Int) wide <- (1, 2, 3, 4, 5, 6, 7, 8);
          VAR Link chain <- Link(NIL);
          INPUT start();
          INPUT add(Int n);
          INPUT list();
          INPUT slow(Int n);
          INPUT forget();
          INPUT grow();
          OUTPUT did(Int n);
          OUTPUT late(Int n);
          TRANSITION Start ON start() @@{ open <- TRUE; PUBLISH [ME, N, NOONE] Job(0); PUBLISH [ME, N, NOONE] Stop(0); @@}
          TRANSITION Add ON add(n) @@{ bag <- bag UNION { n }; @@}
          TRANSITION List ON list() @@{ FOREACH (n IN bag) { EMIT did(n); } @@}
          TRANSITION Slow ON slow(n) AFTER d @@{ EMIT late(n); @@}
          TRANSITION Work WHEN [_, ME, NOONE] Job j WHERE open && j.n > 0 && !KNOWN [_, ME, NOONE] Stop(j.n) @@{ EMIT did(j.n); @@}
          TRANSITION Warn WHEN [_, ME, NOONE] Job j WHERE j.n > 9 AFTER d @@{ EMIT late(j.n); @@}
          TRANSITION Halt WHEN [_, ME, NOONE] Stop s WHERE open && s.n > 0 @@{ EMIT late(s.n); @@}
          TRANSITION Forget ON forget() @@{ RETIRE [_, ME, NOONE] Job; RETIRE [_, ME, NOONE] Stop; @@}
          TRANSITION Grow ON grow() @@{ chain <- Link(SOME(chain)); @@}
        }
        """,
        "N=n1 n2 n3"
    );

    private readonly SingleNode node = new(Program, "n1");

    [Fact]
    public void Waiting_matches_fire_in_arrival_order()
    {
        node.Hear("n2", "Job(5)");
        node.Call("forget()");
        foreach (var n in new[] { 3, 1, 2 })
            node.Hear("n2", $"Job({n})");
        Assert.Equal(["did(3)", "did(1)", "did(2)"], node.Restarted().Call("start()").Outputs);
    }

    [Fact]
    public void A_fired_instance_does_not_fire_again()
    {
        node.Call("start()").Hear("n2", "Job(1)");
        var loaded = node.Call("forget()").Restarted();
        Assert.Equal(Intake.Held, loaded.Hear("n2", "Job(1)"));
        loaded.Hear("n2", "Job(2)");
        Assert.Equal(["did(2)"], loaded.Outputs);
    }

    [Fact]
    public void A_retired_statement_still_counts_as_KNOWN_and_triggers_nothing()
    {
        node.Hear("n2", "Stop(1)");
        var loaded = node.Call("forget()").Restarted().Call("start()");
        loaded.Hear("n2", "Job(1)");
        Assert.Empty(loaded.Outputs);
    }

    [Fact]
    public void Timers_keep_their_deadlines_and_calls_their_order()
    {
        node.At(0.25).Hear("n2", "Job(10)");
        node.At(0.5).Call("slow(1)").Call("slow(2)").At(1);
        foreach (var each in new[] { node.Restarted(), node })
        {
            Assert.Equal(TimeSpan.FromSeconds(1.25), each.Core.NextDeadline);
            Assert.Equal(["late(10)"], each.At(1.25).Outputs);
            Assert.Equal(["late(10)", "late(1)"], each.At(1.5).At(2.4).Outputs);
            Assert.Equal("late(2)", each.At(2.5).Outputs[^1]);
        }
    }

    [Fact]
    public void The_timer_of_a_retired_statement_does_not_pass_to_a_later_copy()
    {
        node.Call("slow(1)").Hear("n2", "Job(10)");
        node.Call("forget()").At(0.5).Hear("n2", "Job(10)");
        var loaded = node.Restarted();
        Assert.Equal(["late(1)"], loaded.At(1.4).Outputs);
        Assert.Equal(["late(1)", "late(10)"], loaded.At(1.5).Outputs);
    }

    [Fact]
    public void Live_and_loaded_nodes_enumerate_a_set_alike()
    {
        var loaded = node.Call("add(3)").Call("add(1)").Call("add(2)").Restarted();
        Assert.Equal(node.Call("list()").Outputs, loaded.Call("list()").Outputs);
        Assert.Equal(node.Core.Variables(), loaded.Core.Variables());
    }

    [Fact]
    public void Quotas_are_kept_and_a_lower_one_refuses_no_snapshot()
    {
        node.Hear("n2", "Job(1)");
        node.Hear("n2", "Job(2)", citer: "n3");
        var usage = node.Core.QuotaUsage();
        node.Core.Revise(Program.Setting.Durations, budgetPerIssuer: 1);
        Assert.Equal(2, usage.Count);
        Assert.Equal(usage, node.Restarted().Core.QuotaUsage());
        Assert.Equal(usage, node.Core.QuotaUsage());
        Assert.Equal(Intake.OverBudget, node.Hear("n2", "Job(3)"));
    }

    [Fact]
    public void A_node_with_unprocessed_input_saves_nothing()
    {
        node.Core.Call(node.Core.Parse("start()", out _)!);
        Assert.Throws<InvalidOperationException>(node.Core.SaveSnapshot);
    }

    [Fact]
    [Integration]
    public void A_value_without_a_wire_format_fails_the_snapshot_and_not_the_node()
    {
        for (var i = 0; i < 300; i++)
            node.Call("grow()");
        node.Call("slow(1)");
        Assert.Contains("256 deep", Assert.Throws<SnapshotException>(node.Core.SaveSnapshot).Message);
        Assert.Equal(["late(1)"], node.At(1).Outputs);
    }

    [Fact]
    public void Foreign_newer_and_truncated_snapshots_are_refused()
    {
        node.Call("start()").Call("slow(1)").Hear("n2", "Job(10)");
        var snapshot = node.Core.SaveSnapshot();
        Assert.Contains("belongs to T n1", Refusal("n2", snapshot));
        Assert.Contains("has format 3", Refusal("n1", [3, .. snapshot[1..]]));
        Assert.Contains("damaged", Refusal("n1", [.. snapshot, 0]));
        for (var length = 0; length < snapshot.Length; length++)
            Assert.Contains("damaged", Refusal("n1", snapshot[..length]));
    }

    // Stored snapshots depend on these bytes.
    [Fact]
    public void Format_1_is_stable()
    {
        const string Stored =
            "AQFUAm4xgK3iBAgAAAAEBG9wZW4BA2JhZwEOBHdpZGUCBAYICgwOEAVjaGFpbgABBHNsb3cCAwAAAAADAAECAAEAAAEAAAMAAQIAAQAEAAEBAQAAARQJBVN0YXJ0AAADQWRkAAAETGlzdAAABFNsb3cAAQKAh6cOBFdvcmsBFAAEV2FybgABFICHpw4ESGFsdAAABkZvcmdldAAABEdyb3cAAAA=";
        node.Call("start()").Call("add(7)").At(0.5).Call("slow(1)").Hear("n2", "Job(10)");
        var saved = Convert.ToBase64String(node.Core.SaveSnapshot());
        Assert.True(Stored == saved, saved);
        var loaded = new SingleNode(Program, "n1", snapshot: Convert.FromBase64String(Stored));
        Assert.Equal(["late(1)", "late(10)", "did(7)"], loaded.At(1.5).Call("list()").Outputs);
    }

    private static string Refusal(string me, byte[] snapshot) =>
        Assert.Throws<SnapshotException>(() => new SingleNode(Program, me, snapshot: snapshot)).Message;
}
