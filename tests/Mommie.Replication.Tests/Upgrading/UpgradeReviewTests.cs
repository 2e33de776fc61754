using System.Text;
using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Replication.Operating;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The step to format 5 under PBFT, when one of four members lies or members are silent.</summary>
public sealed class UpgradeReviewTests
{
    private static readonly Inspection Honest = Holding("4%");

    [Theory]
    [InlineData("9%")]
    [InlineData(null)]
    public void One_member_cannot_drop_a_static_without_the_operators_consent(string? lie)
    {
        var refusal = Assert.Throws<ChangeRefusedException>(() =>
            Approve(isForced: false, Honest, Honest, Honest, Holding(lie))
        );
        Assert.Contains("Defaults.Terms (r1, r2, r3 against r4)", Assert.Single(refusal.Causes));
        Assert.Equal(refusal.Causes, Approve(isForced: true, Honest, Honest, Honest, Holding(lie)));
    }

    [Fact]
    public void A_version_is_refused_if_a_static_that_gains_a_member_differs()
    {
        var review = new UpgradeReview(UpgradeStep.ToVersion(2), [new("r1", Honest), new("r2", Holding("9%"))], 2, 0);
        var refusal = Assert.Throws<ChangeRefusedException>(() => review.Approve(isForced: false, _ => { }));
        Assert.Contains("Defaults.Terms gains a member", Assert.Single(refusal.Causes));
    }

    [Fact]
    public void A_per_process_static_is_only_a_note_which_hides_its_contents() =>
        Assert.DoesNotContain(
            "%",
            Assert.Single(Approve(isForced: false, Holding("1%"), Holding("2%"), Holding("3%"), Honest))
        );

    [Fact]
    public void An_obstacle_that_one_member_reports_names_that_member()
    {
        var refusal = Assert.Throws<ChangeRefusedException>(() =>
            Approve(isForced: false, Honest, Honest with { Obstacles = ["invented"] }, Honest, Honest)
        );
        Assert.Equal(["according to r2 only: invented"], refusal.Causes);
    }

    [Fact]
    public void A_forced_table_still_needs_an_honest_member()
    {
        Assert.Throws<ReconfigurationException>(() => Approve(isForced: false, Honest, Honest, Honest, null));
        Assert.Equal(2, Approve(isForced: true, Honest, Honest, null, null).Count);
        Assert.Throws<ReconfigurationException>(() => Approve(isForced: true, Holding("9%"), null, null, null));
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

    private static List<string> Approve(bool isForced, params Inspection?[] results)
    {
        var notes = new List<string>();
        var members = results.Select((result, i) => new MemberInspection($"r{i + 1}", result)).ToList();
        new UpgradeReview(UpgradeStep.ToFormat(ServiceFormat.Portable), members, quorum: 3, maxByzantine: 1).Approve(
            isForced,
            notes.Add
        );
        return notes;
    }
}
