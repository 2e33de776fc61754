using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>LINK and REPEATS in generated nodes.</summary>
public sealed class LinkTests
{
    private const string Text = """
        PROGRAM Linked
        ROLE T N;
        RECORD Item { Int n; }
        RECORD Mark { }
        RECORD Loose { Int n; }
        LINK Item, Mark;
        LINK Loose UNORDERED;
        NODE T IN N {
          VAR Int left <- 0;
          INPUT send(Int n);
          INPUT scatter(Int n);
          INPUT spin(Int n);
          OUTPUT got(Int n);
          TRANSITION Send ON send(n) @@{ PUBLISH [ME, N MINUS { ME }, NOONE] Item(n); PUBLISH [ME, N MINUS { ME }, NOONE] Mark(); @@}
          TRANSITION Scatter ON scatter(n) @@{ PUBLISH [ME, N MINUS { ME }, NOONE] Loose(n); @@}
          TRANSITION Take WHEN [_, ME, NOONE] Item m WHERE m.n >= 0 @@{ EMIT got(m.n); @@}
          TRANSITION Marked WHEN [_, ME, NOONE] Mark @@{ EMIT got(-1); @@}
          TRANSITION Gather WHEN [_, ME, NOONE] Loose m @@{ EMIT got(m.n); @@}
          TRANSITION Spin ON spin(n) @@{ left <- n; @@}
          TRANSITION Turn WHERE left > 0 REPEATS @@{ left <- left - 1; EMIT got(left); @@}
        }
        """;

    private static readonly Generated Program = Generated.Of(Text, "N=n1 n2");

    private readonly SingleNode sender = new(Program, "n1");

    [Fact]
    public void Messages_are_taken_once_each_in_the_order_of_their_sends()
    {
        sender.Call("send(7)").Call("send(7)");
        var receiver = Deliver(new(Program, "n2"), 3, 2, 2, 1);
        Assert.Empty(receiver.Outputs);
        Assert.Equal(["got(7)", "got(-1)", "got(7)", "got(-1)"], Deliver(receiver, 0, 0, 3).Outputs);
        Assert.Empty(receiver.Core.HeldStatements);
    }

    [Fact]
    public void A_head_that_no_guard_takes_blocks_only_its_own_link()
    {
        sender.Call("send(-5)").Call("scatter(1)");
        Assert.Equal(["got(1)"], Deliver(new(Program, "n2"), 0, 1, 2).Outputs);
    }

    [Fact]
    public void Unordered_messages_are_taken_once_each_as_they_arrive()
    {
        sender.Call("scatter(0)").Call("scatter(1)").Call("scatter(2)").Call("scatter(2)");
        var receiver = Deliver(new(Program, "n2"), 3, 1, 3, 2, 1, 0, 2, 0);
        Assert.Equal(["got(2)", "got(1)", "got(2)", "got(0)"], receiver.Outputs);
    }

    [Fact]
    public void A_quota_that_early_messages_have_filled_admits_the_oldest()
    {
        for (var i = 0; i < 100; i++)
            sender.Call("send(7)");
        var receiver = new SingleNode(Program, "n2");
        receiver.Core.Revise(Program.Setting.Durations, 1024);
        Assert.Contains(
            Intake.OverBudget,
            sender.Published.Skip(1).Select(m => receiver.Core.Deliver(m, cited: false)).ToList()
        );
        Assert.Equal(200, Deliver(receiver, [.. Enumerable.Range(0, 200)]).Outputs.Count);
    }

    [Fact]
    public void A_backlog_that_joins_many_statements_does_not_fill_the_quota_of_joins()
    {
        const int Count = 300;
        var program = Generated.Of(
            """
            PROGRAM Sequencer
            ROLE T N;
            RECORD Request { Int id; }
            RECORD Order { Int k; }
            LINK Order;
            NODE T IN N {
              INPUT order(Int k);
              OUTPUT executed(Int id);
              TRANSITION Sequence ON order(k) @@{ PUBLISH [ME, N MINUS { ME }, NOONE] Order(k); PUBLISH [ME, N, NOONE] Request(k); @@}
              TRANSITION Execute WHEN [_, ME, NOONE] Order o ANDWHEN [_, ME, NOONE] Request r WHERE r.id * r.id == o.k * o.k
              @@{ EMIT executed(r.id); @@}
            }
            """,
            "N=n1 n2"
        );
        var leader = Enumerable
            .Range(0, Count)
            .Aggregate(new SingleNode(program, "n1"), (node, k) => node.Call($"order({k})"));
        var follower = new SingleNode(program, "n2");
        follower.Core.Revise(program.Setting.Durations, 1 << 20);
        Enumerable.Reverse(leader.Published).ToList().ForEach(statement => Deliver(follower, statement));
        Assert.Equal(Enumerable.Range(0, Count).Select(k => $"executed({k})"), follower.Outputs);
        Assert.Equal(0, follower.Core.Counters.Cuts);
    }

    [Fact]
    public void Joins_of_messages_and_statements_of_one_issuer_have_the_quota_of_a_single_issuer()
    {
        // 4,000 joins. This quota holds 4,096 of a single issuer, and 1,024 of several.
        var program = Generated.Of(
            """
            PROGRAM Slots
            ROLE T N;
            RECORD Slot { Int k; }
            RECORD Item { Int n; }
            LINK Item UNORDERED;
            NODE T IN N {
              VAR Int current <- 0;
              INPUT slot(Int k);
              INPUT item(Int n);
              INPUT open(Int k);
              OUTPUT got(Int n);
              TRANSITION Offer ON slot(k) @@{ PUBLISH [ME, N MINUS { ME }, NOONE] Slot(k); @@}
              TRANSITION Send ON item(n) @@{ PUBLISH [ME, N MINUS { ME }, NOONE] Item(n); @@}
              TRANSITION Open ON open(k) @@{ current <- k; @@}
              TRANSITION Take WHEN [_, ME, NOONE] Item m ANDWHEN [_, ME, NOONE] Slot s
              WHERE (current + 100 * m.n + s.k) % 100 == 99 @@{ EMIT got(m.n); @@}
            }
            """,
            "N=n1 n2"
        );
        var source = new SingleNode(program, "n1");
        Enumerable.Range(0, 20).Select(k => $"slot({k})").ToList().ForEach(call => source.Call(call));
        Enumerable.Range(0, 200).Select(n => $"item({n})").ToList().ForEach(call => source.Call(call));
        var sink = new SingleNode(program, "n2");
        sink.Core.Revise(program.Setting.Durations, 1 << 20);
        Assert.Empty(source.Published.Aggregate(sink, Deliver).Outputs);
        Assert.Equal(200, sink.Call("open(80)").Outputs.Count);
        Assert.Equal(0, sink.Core.Counters.Cuts);
    }

    [Fact]
    public void A_snapshot_keeps_early_messages_and_used_numbers()
    {
        sender.Call("send(7)").Call("send(8)").Call("scatter(1)").Call("scatter(2)");
        var restarted = Deliver(new(Program, "n2"), 0, 2, 5).Restarted();
        Assert.Equal(["got(-1)", "got(8)", "got(1)"], Deliver(restarted, 0, 5, 1, 4).Outputs);
    }

    [Fact]
    public void A_snapshot_keeps_the_numbers_that_have_been_sent()
    {
        var receiver = new SingleNode(Program, "n2");
        foreach (var message in sender.Call("send(7)").Published.Concat(sender.Restarted().Call("send(7)").Published))
            Deliver(receiver, message);
        Assert.Equal(4, receiver.Outputs.Count);
    }

    [Fact]
    public void The_timer_of_a_message_begins_when_it_becomes_the_head()
    {
        var program = Generated.Of(
            Text.Replace("WHERE m.n >= 0", "AFTER d").Replace("ROLE T N;", "ROLE T N; DURATION d;"),
            "N=n1 n2"
        );
        var sent = new SingleNode(program, "n1").Call("send(7)").Call("send(7)").Published;
        var receiver = sent.Aggregate(new SingleNode(program, "n2"), Deliver);
        Assert.Equal([0, 2, 2, 4], [.. new[] { 0.9, 1, 1.9, 2 }.Select(time => receiver.At(time).Outputs.Count)]);
    }

    [Fact]
    public void A_repeating_transition_yields_after_a_hundred_firings()
    {
        Assert.Equal(100, sender.Call("spin(150)").Outputs.Count);
        Assert.Equal(150, sender.At(0.001).Outputs.Count);
        Assert.Null(sender.Core.NextDeadline);
    }

    [Theory]
    [InlineData("Send(new Item(n)); Send(new Mark());", true)]
    [InlineData("Send(new Mark()); Send(new Item(n));", false)]
    [InlineData("Send(new Item(n)); Send(new Mark()); Send(new Mark());", false)]
    public void A_hand_written_body_must_send_the_same_sequence(string statements, bool isRight)
    {
        var body = $$"""
            using Mommie.Runtime;
            namespace Linked;
            public sealed partial class TSend
            {
                partial void Body(IT node, long n)
                {
                    void Send(IRecord record) => node.Publish(node.Constants.N.Remove(node.Me), Auditors.NoOne, record);
                    {{statements}}
                }
            }
            """;
        var node = new SingleNode(Generated.Of(Text, "N=n1 n2", bodies: body, byHand: "T.Send"), "n1");
        if (isRight)
            Assert.Equal(
                ["got(7)", "got(-1)"],
                node.Call("send(7)").Published.Aggregate(new SingleNode(Program, "n2"), Deliver).Outputs
            );
        else
            Assert.Contains("body spec", Assert.ThrowsAny<Exception>(() => node.Call("send(7)")).Message);
    }

    private static SingleNode Deliver(SingleNode receiver, WireStatement message)
    {
        receiver.Core.Deliver(message, cited: false);
        while (receiver.Core.Run()) { }
        return receiver;
    }

    // Delivers the sender's messages with these indices.
    private SingleNode Deliver(SingleNode receiver, params int[] indices) =>
        indices.Select(index => sender.Published[index]).Aggregate(receiver, Deliver);
}
