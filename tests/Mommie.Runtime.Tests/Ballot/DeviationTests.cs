using Xunit;
using static Mommie.Runtime.Tests.Ballot.Peer;

namespace Mommie.Runtime.Tests.Ballot;

/// <summary>A known deviation excuses what it names, and nothing else.</summary>
public sealed class DeviationTests
{
    [Fact]
    public void An_allowed_field_may_differ_in_statements_and_outputs()
    {
        var peer = new Peer("Stand.height");
        peer.Stand();
        peer.Stand(height: 4);
        Assert.Empty(peer.Reports);
        Assert.Contains("Stand.height occurred once", peer.Assertions.Summary());

        peer.Stand(stride: 2, height: 4);
        Assert.Contains(Assert.Single(peer.Reports).Differences, d => d.Title == "variable round");
    }

    [Fact]
    public void An_allowed_field_excuses_no_variable_of_its_name_that_the_transition_leaves_alone()
    {
        var peer = new Peer("Agree.round");
        peer.History.Receive(P2, new Ask(1, 0));
        var seen = peer.Step(peer.State with { Round = 7 });
        seen.Publish(P2, All, new Promise(9));
        PeerAgree.Check(peer.Assertions, seen, P2, new Ask(1, 0));

        Assert.Equal("variable round", peer.TakeDifference().Title);
    }

    [Fact]
    public void An_allowed_field_of_a_message_may_differ()
    {
        var peer = new Peer("Send.number");
        var seen = peer.Step(peer.State);
        seen.Publish(All, Auditors.NoOne, new Item(5));
        PeerSend.Check(peer.Assertions, seen, 4);
        peer.Take(5);
        Assert.Empty(peer.Reports);

        PeerSend.Check(peer.Assertions, peer.Step(peer.State), 4);
        Assert.Equal(DifferenceKind.WrongMessages, peer.TakeDifference().Kind);
    }

    [Fact]
    public void The_check_goes_on_from_the_observed_value_of_a_variable()
    {
        var peer = new Peer("Append.log");
        peer.Append(new Counted(1), stored: new Counted(2));
        peer.Append(new Counted(3));
        Assert.Empty(peer.Reports);
        Assert.Contains(
            "Append.log occurred once. Not checked: the value of log after Append",
            peer.Assertions.Summary()
        );
    }

    [Fact]
    public void So_does_the_rest_of_the_body_spec()
    {
        var peer = new Peer("Trim.log");
        peer.Append(new Counted(1));
        peer.Append(new Counted(2));
        var kept = ValueSeq.Slice(peer.State.Log, 0, 2);
        PeerTrim.Check(peer.Assertions, peer.Step(peer.State with { Log = kept, Commit = 2 }), 1);
        Assert.Empty(peer.Reports);

        PeerTrim.Check(peer.Assertions, peer.Step(peer.State with { Commit = 7 }), 1);
        Assert.Equal("commit", peer.TakeDifference().Subject);
    }

    [Theory]
    [InlineData("Agree.isFresh", "WHERE a.height >= LEN(log)", "FALSE with a.height = -1, LEN(log) = 0, log = SEQ{}")]
    [InlineData("Agree.a.height>=LEN(log)", "WHERE isFresh(a)", "FALSE with round = 0")]
    public void An_allowed_conjunct_may_be_false_and_the_others_may_not(string allowed, string other, string values)
    {
        var peer = new Peer(allowed);
        peer.Agree(new(-1, -1));
        var found = peer.TakeDifference();
        Assert.Equal((other, values), (found.Expected, found.Actual));

        var both = new Peer(allowed, "Agree.isFresh", "Agree.a.height >= LEN(log)");
        both.Agree(new(-1, -1));
        Assert.Empty(both.Reports);
    }

    [Fact]
    public void A_deviation_concerns_one_transition_and_survives_other_settings()
    {
        var peer = new Peer { Assertions = Assertions.On().Allow("Follow.round", "Win.leads").WithAllCitations() };
        Assert.Throws<BodyAssertionException>(() => peer.Stand(stride: 2));
        peer.History.Receive(P2, new Aye(2));
        PeerWin.Check(peer.Assertions, peer.Step(peer.State), new(2));
    }

    [Theory]
    [InlineData("Stand", "as Transition.name")]
    [InlineData("Sit.round", "The transitions are Stand, Agree")]
    [InlineData("Stand.reason", "It has 'round', 'height', 'leads'")]
    public void An_unknown_name_is_an_error_at_once(string name, string advice) =>
        Assert.Contains(advice, Assert.Throws<ArgumentException>(() => Assertions.On().Allow(name)).Message);
}
