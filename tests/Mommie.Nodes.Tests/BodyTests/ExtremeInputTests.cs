using Xunit;

namespace Mommie.Nodes.Tests.BodyTests;

/// <summary>The generated tests omit weights, make them large, and advance counters, but keep what a body may rely on.</summary>
[Integration]
public sealed class ExtremeInputTests
{
    private const string Program = """
        PROGRAM Meeting
        ROLE Owner O;
        ROLE Clerk K;
        CONST Int third;
        CONST Int majority;
        CONST MAP<Owner, Int> shares;
        ASSUME SUM(shares) == 3 * third + 1 && majority == 2 * third + 1 && COUNT(K) == 1;
        FAULTS { O CRASH AT MOST third BY shares; }
        RECORD Present { }
        RECORD Item { Int number; }
        RECORD Heads { Int count; }
        RECORD Call { Int attempt; }
        NODE Clerk IN K {
          VAR Int items <- 0;
          VAR SEQ<Int> agenda <- SEQ{};
          VAR SET<Owner> present <- {};
          VAR Int heads <- 0;
          VAR Int rings <- 0;
          VAR Bool isQuorate <- FALSE;
          INPUT table();
          INPUT ring();
          TRANSITION Table ON table()
          @@{ agenda <- APPEND(agenda, items); items <- items + 1; PUBLISH [ME, O, NOONE] Item(items); @@}
          TRANSITION Ring ON ring() @@{ PUBLISH [ME, O, NOONE] Call(rings); IF (rings < 2) { rings <- rings + 1; } @@}
          TRANSITION Admit WHEN [o O == 1, ME, NOONE] Present
          @@{
            present <- present UNION { o };
            isQuorate <- WEIGHT(present, shares) >= majority;
            heads <- heads + 1;
            PUBLISH [ME, O, NOONE] Heads(heads);
          @@}
        }
        NODE Owner IN O {
          VAR Int latest <- 0;
          VAR Int taken <- 0;
          VAR Int current <- 0;
          VAR Int crowd <- 0;
          VAR Int rung <- 0;
          INIT @@{ PUBLISH [ME, K, NOONE] Present(); @@}
          TRANSITION Note WHEN [_, ME, NOONE] Item i @@{ latest <- MAX({ latest, i.number }); @@}
          TRANSITION Take WHEN [_, ME, NOONE] Item i {{ number == taken + 1; }}
          @@{ taken <- taken + 1; current <- i.number; @@}
          TRANSITION Look WHEN [_, ME, NOONE] Heads h @@{ crowd <- h.count; @@}
          TRANSITION Hear WHEN [_, ME, NOONE] Call c @@{ rung <- c.attempt; @@}
        }
        MODEL small { O = { a, b, c }; K = { k }; third = 1; majority = 3; shares = MAP{ a: 2, b: 1, c: 1 }; }
        """;

    // They rely on three facts: the agenda has one entry for each item, and `heads` and `rings` stay small.
    private const string Bodies = """
        using System;
        using System.Linq;
        using Mommie.Runtime;
        namespace Meeting;
        public sealed partial class ClerkTable
        {
            partial void Body(IClerk node)
            {
                node.Agenda = ValueSeq.Of(node.Agenda.Concat([node.Items]).ToArray());
                node.Items = node.Agenda.Count;
                node.Publish(node.Constants.O, Auditors.NoOne, new Item(node.Items));
            }
        }
        public sealed partial class ClerkRing
        {
            partial void Body(IClerk node)
            {
                node.Publish(node.Constants.O, Auditors.NoOne, new Call(node.Rings));
                node.Rings = Math.Min(2, node.Rings + 1);
            }
        }
        public sealed partial class ClerkAdmit
        {
            partial void Body(IClerk node, Principal o)
            {
                var shares = node.Constants.Shares;
                node.Present = node.Present.Add(o);
                node.IsQuorate = node.Present.Sum(p => shares.GetValueOrDefault(p, 0)) >= node.Constants.Majority;
                node.Publish(node.Constants.O, Auditors.NoOne, new Heads(++node.Heads));
            }
        }
        public sealed partial class OwnerInit
        {
            partial void Body(IOwner node) => node.Publish(node.Constants.K, Auditors.NoOne, new Present());
        }
        public sealed partial class OwnerNote
        {
            partial void Body(IOwner node, Item i) => node.Latest = Math.Max(node.Latest, i.Number);
        }
        public sealed partial class OwnerTake
        {
            partial void Body(IOwner node, Item i) => (node.Taken, node.Current) = (node.Taken + 1, i.Number);
        }
        public sealed partial class OwnerLook { partial void Body(IOwner node, Heads h) => node.Crowd = (byte)h.Count; }
        public sealed partial class OwnerHear { partial void Body(IOwner node, Call c) => node.Rung = (byte)c.Attempt; }
        """;

    private const string Share = "shares.GetValueOrDefault(p, 0)";

    private static readonly Lazy<Suite> Meeting = new(() => Suite.Of(Program));

    [Fact]
    [Long]
    public void Bodies_that_rely_on_reachable_states_pass() =>
        Assert.All(Meeting.Value.Run(Suite.Parse(Bodies)), outcome =>
            Assert.Equal(new(outcome.Name, null, null), outcome)
        );

    [Theory]
    [InlineData(Share, "shares[p]", "Clerk_Admit")]
    [InlineData(Share, $"(int){Share}", "Clerk_Admit")]
    [InlineData(">= node.Constants.Majority", ">= (int)node.Constants.Majority", "Clerk_Admit")]
    [InlineData("node.Latest, i.Number", "node.Latest, (int)i.Number", "Owner_Note")]
    [InlineData("node.Latest, i.Number", "node.Latest, (long)(double)i.Number", "Owner_Note")]
    [InlineData("+ 1, i.Number)", "+ 1, (int)i.Number)", "Owner_Take")]
    public void A_mistake_is_caught(string right, string wrong, string test)
    {
        Assert.Contains(right, Bodies);
        var outcomes = Meeting.Value.Run(Suite.Parse(Bodies.Replace(right, wrong)));
        Assert.Equal(test, Assert.Single(outcomes, outcome => outcome.Failure is not null).Name);
    }

    [Fact]
    [Long]
    public void An_INVARIANT_can_promise_that_a_counter_stays_small()
    {
        var suite = Suite.Of(Program + "\nINVARIANT Short : FORALL k IN K : k.items < 1000");
        var outcomes = suite.Run(Suite.Parse(Bodies.Replace("i.Number", "(int)i.Number")));
        Assert.All(outcomes, outcome => Assert.Null(outcome.Failure));
    }
}
