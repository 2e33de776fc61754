using Xunit;
using static Mommie.Runtime.Tests.Ballot.Peer;

namespace Mommie.Runtime.Tests.Ballot;

/// <summary>The statements that a node holds must satisfy its WHENs, and its state must not change between firings.</summary>
public sealed class TriggerTests
{
    private readonly Peer peer = new();

    [Fact]
    public void A_quorum_counts_the_nodes_own_statement_and_each_issuer_once()
    {
        peer.Stand();
        peer.History.Receive(P1, new Aye(1));
        peer.History.Receive(P2, new Aye(0));
        peer.Win(1);
        Assert.Equal("1 of the 2 issuers needed: {p1}", peer.TakeDifference().Actual);

        var other = new Peer();
        other.Stand();
        other.History.Receive(P2, new Aye(1));
        other.Win(1);
        Assert.Empty(other.Reports);
    }

    [Fact]
    public void A_retired_statement_counts_only_if_it_arrives_again()
    {
        peer.History.Receive(P2, new Aye(1));
        peer.Stand();
        peer.Win(1);
        Assert.EndsWith("the node has retired the matches from {p2}", peer.TakeDifference().Actual);
        peer.History.Receive(P2, new Aye(1));
        peer.Win(1);
        Assert.Empty(peer.Reports);
    }

    [Fact]
    public void A_relayed_statement_satisfies_only_a_pattern_that_accepts_an_auditor()
    {
        foreach (var issuer in new[] { P2, P3 })
        {
            peer.History.Receive(new(issuer, [P2], All, new Aye(1)));
            peer.History.Receive(new(issuer, [P2], All, new Nay(1, 7)));
        }

        Concede([P2, P3], (P2, 7), (P3, 7));
        Assert.Empty(peer.Reports);
        peer.Win(1);
        Assert.StartsWith("0 of the 2 issuers", peer.TakeDifference().Actual);
    }

    [Fact]
    public void Each_named_member_of_a_quorum_must_have_said_what_the_map_says()
    {
        peer.History.Receive(new(P2, All, All, new Nay(1, 7)));
        peer.History.Receive(new(P3, All, All, new Nay(1, 8)));
        Concede([P2, P3], (P2, 7), (P3, 9));
        Assert.Equal("no statement of {p3} matches", peer.TakeDifference().Actual);
        Concede(All, (P1, 0), (P2, 7), (P3, 8));
        Assert.Equal("no statement of {p1} matches", peer.TakeDifference().Actual);
        Concede([P2, P3], (P1, 0), (P2, 7), (P3, 8));
        Assert.Equal(DifferenceKind.NotEnabled, peer.TakeDifference().Kind);
    }

    [Fact]
    public void A_guard_sees_earlier_publications_but_not_those_of_its_own_firing()
    {
        peer.Agree(new(1, 0), loopsBack: true);
        Assert.Empty(peer.Reports);
        peer.Agree(new(2, 0));
        peer.Agree(new(2, 1));
        Assert.StartsWith("WHERE !(KNOWN [ME", peer.TakeDifference().Expected);
    }

    [Fact]
    public void A_pattern_over_several_types_is_reported_with_the_programs_own()
    {
        peer.History.Receive(P2, new Nay(2, 7));
        PeerFollow.Check(peer.Assertions, peer.Step(peer.State with { Round = 2 }), new(2, Aye_or_Nay_kind.is_Nay));
        Assert.Empty(peer.Reports);
        PeerFollow.Check(peer.Assertions, peer.Step(peer.State with { Round = 3 }), new(3, Aye_or_Nay_kind.is_Aye));
        var message = Assert.Single(peer.Reports).Message;
        Assert.Contains("with m = Aye { round = 3 }", message);
        Assert.Contains("the latest that the node holds: [p2, {p1}, NOONE] Nay(2, 7)", message);
        Assert.DoesNotContain("_or_", message + peer.Assertions.Summary());
    }

    [Fact]
    public void Messages_are_taken_once_each_and_in_order()
    {
        foreach (var number in new[] { 1, 1, 2, 3 })
            peer.History.Receive(P2, new Item(number));
        peer.Take(1);
        peer.Take(1);
        Assert.Empty(peer.Reports);
        peer.Take(1);
        Assert.Equal("no waiting message matches", peer.TakeDifference().Actual);
        peer.Take(3);
        Assert.Equal("the message waits behind [p2, {p1}, NOONE] Item(2)", peer.TakeDifference().Actual);
        peer.Take(2);
        Assert.Empty(peer.Reports);
    }

    [Fact]
    public void A_message_to_itself_counts_once_even_if_it_is_also_received()
    {
        var seen = peer.Step(peer.State);
        seen.Publish(All, Auditors.NoOne, new Item(4));
        PeerSend.Check(peer.Assertions, seen, 4);
        peer.History.Receive(P1, new Item(4));
        peer.Take(4);
        Assert.Empty(peer.Reports);
        peer.Take(4);
        Assert.Single(peer.Reports);
    }

    [Theory]
    [InlineData(2, 3)]
    [InlineData(3, 2)]
    public void Equal_messages_of_two_issuers_may_be_taken_in_either_order(long first, long second)
    {
        foreach (var (issuer, number) in new[] { (P2, 1), (P3, 1), (P2, 2), (P3, 3) })
            peer.History.Receive(issuer, new Item(number));
        peer.Take(1);
        peer.Take(first);
        peer.Take(1);
        peer.Take(second);
        Assert.Empty(peer.Reports);
    }

    [Fact]
    public void Equal_messages_of_many_issuers_are_still_counted()
    {
        foreach (var issuer in Enumerable.Range(1, 11))
        {
            peer.History.Receive(new($"w{issuer}"), new Item(1));
            peer.History.Receive(new($"w{issuer}"), new Item(issuer + 1));
        }

        foreach (var number in Enumerable.Repeat(1, 11).Concat(Enumerable.Range(2, 11)))
            peer.Take(number);
        Assert.Empty(peer.Reports);
        peer.Take(1);
        Assert.Equal("no waiting message matches", peer.TakeDifference().Actual);
        Assert.Contains("the order of the messages that Peer.Take took", peer.Assertions.Summary());
    }

    [Fact]
    public void A_change_between_firings_is_reported_once()
    {
        peer.Stand();
        peer.State = peer.State with { Commit = 5 };
        peer.Stand();
        peer.Stand();
        var found = peer.TakeDifference();
        Assert.Equal(
            ("variable commit changed between firings", "0 (after Stand)", "5"),
            (found.Title, found.Expected, found.Actual)
        );
    }

    [Fact]
    public void A_restart_empties_the_history_and_must_keep_the_stable_variables()
    {
        peer.Stand();
        peer.History.Receive(P2, new Aye(1));
        peer.Win(1);
        peer.History.Restart();
        peer.State = peer.State with { Leads = false };
        peer.Win(1);
        Assert.StartsWith("0 of the 2", peer.TakeDifference().Actual);

        peer.History.Restart();
        peer.State = peer.State with { Round = 0, Leads = false };
        peer.Stand();
        Assert.Equal("round", peer.TakeDifference().Subject);
    }

    [Fact]
    public void Without_a_history_the_summary_says_what_was_not_checked()
    {
        Peer[] others = [new() { Knowledge = null }, new() { Assertions = Assertions.Sampled(0.5, 1) }];
        foreach (var other in others)
        {
            other.Win(1);
            other.State = other.State with { Round = 9 };
            other.Win(1);
            Assert.Equal(0, other.Assertions.Differing);
            Assert.Contains("statements satisfied the trigger of Peer.Win\n", other.Assertions.Summary());
            Assert.Contains("variables of Peer changed between firings", other.Assertions.Summary());
        }
    }

    [Fact]
    public void A_pool_is_enough_for_statements_but_not_for_messages()
    {
        var pooled = new Peer { Knowledge = new StatementPool() };
        pooled.Take(1);
        Assert.Empty(pooled.Reports);
        pooled.Win(1);
        Assert.Single(pooled.Reports);
        Assert.Contains("the trigger of Peer.Take\n", pooled.Assertions.Summary());
    }

    // Comparisons and allocated bytes stand for the cost, so that the test does not depend on the machine.
    [Fact]
    public void A_firing_with_10000_entries_costs_at_most_three_times_one_with_100()
    {
        var (few, many) = (Cost(100), Cost(10_000));
        Assert.InRange(many.Uses, 1, 3 * few.Uses);
        Assert.InRange(many.Bytes, 1, 3 * few.Bytes);

        static (long Uses, long Bytes) Cost(int entries)
        {
            var peer = new Peer();
            for (var i = 0; i < entries; i++)
                peer.Append(new Counted(i));
            var (uses, bytes) = (Counted.Uses, GC.GetAllocatedBytesForCurrentThread());
            for (var i = 0; i < 20; i++)
                peer.Append(new Counted(i));
            Assert.Empty(peer.Reports);
            return (Counted.Uses - uses, GC.GetAllocatedBytesForCurrentThread() - bytes);
        }
    }

    // The test above cannot count this: equal references to an Entry are never asked for their values.
    [Fact]
    public void Sequences_that_share_their_items_are_compared_without_visiting_them()
    {
        var log = Enumerable
            .Range(0, 1000)
            .Aggregate(ValueSeq<Value>.Empty, (items, i) => items.Append(new Counted(i)));
        var (body, spec) = (log.Append(new Counted(7)), log.Append(new Counted(7)));
        var uses = Counted.Uses;
        Assert.True(body.Equals(spec));
        Assert.Equal(uses, Counted.Uses);
    }

    private void Concede(ValueSet<Principal> quorum, params (Principal, long)[] reasons) =>
        PeerConcede.Check(peer.Assertions, peer.Step(peer.State), quorum, new(1), ValueMap.Of(reasons));
}
