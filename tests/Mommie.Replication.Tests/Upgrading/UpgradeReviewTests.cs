using System.Text;
using Mommie.Replication.Codecs;
using Mommie.Replication.Operating;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The switch to a version under PBFT, when one of four members lies or members are silent.</summary>
public sealed class UpgradeReviewTests
{
    private static readonly Inspection Honest = Holding("4%");

    [Theory]
    [InlineData("9%")]
    [InlineData(null)]
    public void A_version_is_refused_if_a_static_that_gains_a_member_differs(string? other)
    {
        var refusal = Assert.Throws<ChangeRefusedException>(() => Approve(Honest, Honest, Honest, Holding(other)));
        Assert.Contains("Defaults.Terms gains a member", Assert.Single(refusal.Causes));
    }

    [Fact]
    public void An_obstacle_that_one_member_reports_names_that_member()
    {
        var refusal = Assert.Throws<ChangeRefusedException>(() =>
            Approve(Honest, Honest with { Obstacles = ["invented"] }, Honest, Honest)
        );
        Assert.Equal(["according to r2 only: invented"], refusal.Causes);
    }

    [Fact]
    public void A_switch_needs_the_answer_of_an_honest_member()
    {
        Assert.Equal(2, Approve(Honest, Honest, null, null).Count);
        Assert.Throws<ReconfigurationException>(() => Approve(Honest, null, null, null));
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"obstacles":null,"notes":[],"statics":{}}""")]
    [InlineData("""{"obstacles":[],"notes":[null],"statics":{}}""")]
    [InlineData("""{"obstacles":[],"notes":[],"statics":{"a":null}}""")]
    public void A_malformed_answer_is_not_an_inspection(string json) =>
        Assert.Throws<InvalidDataException>(() =>
            MemberInspection.Read("r1", Mommie.Replication.Messages.Answer.Ok(Encoding.UTF8.GetBytes(json)))
        );

    private static Inspection Holding(string? terms) =>
        new([], [], terms is null ? [] : new Dictionary<string, string> { ["Defaults.Terms"] = terms });

    private static List<string> Approve(params Inspection?[] results)
    {
        var notes = new List<string>();
        var members = results.Select((result, i) => new MemberInspection($"r{i + 1}", result)).ToList();
        new UpgradeReview(2, members, witnesses: 2).Approve(notes.Add);
        return notes;
    }
}
