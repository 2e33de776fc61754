using Xunit;

namespace Mommie.Runtime.Tests.Ballot;

/// <summary>Reports are short, and lead to the place that differs.</summary>
public sealed class SummaryTests
{
    [Fact]
    public void The_summary_groups_differences_and_lists_what_was_not_checked()
    {
        var peer = new Peer("Stand.height", "Win.leads");
        peer.Stand(height: 1);
        peer.Win(1);
        peer.Stand(height: 1);
        peer.Win(2);
        Assert.Equal(
            """
            4 firings checked, 2 with differences
              Peer.Win, 2 times, first at p1: the transition is not enabled (Ballot.mommie:46)
                expected  WHEN [P >= 2, ME, NOONE] Aye a
                actual    1 of the 2 issuers needed: {p1}
            Known deviations
              Stand.height occurred 2 times. Not checked: the field height of Ask and OUTPUT stood in Stand
              Win.leads never occurred. Not checked: the value of leads after Win
            Not checked
              transitions without a checked firing: Peer.Agree, Peer.Concede, Peer.Follow, Peer.Append, Peer.Send, Peer.Take, Peer.Trim
            """.ReplaceLineEndings("\n"),
            peer.Assertions.Summary()
        );
    }

    [Fact]
    public void A_wrong_field_is_named_in_a_statement_and_in_an_output()
    {
        var peer = new Peer();
        peer.Stand(height: 2);
        Assert.Equal(
            [
                ("output stood", "height: expected 0, actual 2"),
                ("wrong height in PUBLISH of Ask", "Ask.height: expected 0, actual 2"),
            ],
            Assert.Single(peer.Reports).Differences.Select(d => (d.Title, d.Detail!))
        );
    }

    [Fact]
    public void A_long_value_is_abbreviated_and_its_first_difference_is_shown()
    {
        var peer = new Peer();
        for (var i = 0; i < 500; i++)
            peer.Append(new Counted(i));
        peer.Append(new Counted(1), stored: new Counted(2));
        Assert.InRange(Assert.Single(peer.Reports).Message.Length, 100, 700);
        Assert.Equal("log[500].value: expected v1, actual v2", peer.TakeDifference().Detail);

        peer.State = peer.State with { Table = peer.State.Table.Set(250, new Counted(0)) };
        peer.Append(new Counted(1));
        Assert.Equal("table[250]: expected v250, actual v0", peer.TakeDifference().Detail);
    }
}
