using Mommie.Runtime.Nodes;
using Mommie.Testing;
using Xunit;

namespace Mommie.Nodes.Tests.Until;

/// <summary>When a generated core ends a promise.</summary>
public sealed class PromiseTests
{
    [Fact]
    [Integration]
    [Campaign(Campaigns.Nodes)]
    public void A_promise_ends_when_the_reference_semantics_allows_it_and_never_earlier()
    {
        var program = UntilPrograms.Of(UntilPrograms.Shapes);
        var started = ReferenceWalk.Prepare(UntilPrograms.Shapes);
        var (ended, open) = (new HashSet<string>(), new HashSet<string>());
        Seeded.Each(24, Check, first: 0);

        // Both outcomes were seen for every shape of UNTIL.
        if (Seeds.AreFixed)
            Assert.Equal((9, 9), (ended.Count, open.Count));

        void Check(int seed)
        {
            var asker = Compare(program, new(started, seed), restarts: seed % 2 == 1);
            foreach (var statement in asker.Published.Where(s => s.Verifiers.Count == 3))
                (asker.Open.Contains(statement) ? open : ended).Add(program.Program.RecordTypes[statement.RecordType]);
        }
    }

    [Fact]
    [Integration]
    public void An_answer_that_only_the_UNTIL_reads_is_logged_once_and_not_held()
    {
        var program = UntilPrograms.Of(UntilPrograms.Notes);
        var writer = new PromiseRecorder(program, "w1");
        writer.Call("write(1)");
        Assert.Equal(Intake.Counted, writer.Deliver(program.Say("s1", "w1", "Kept(1)")));
        Assert.Equal(Intake.NotNeeded, writer.Deliver(program.Say("s1", "w1", "Kept(1)")));
        Assert.Equal(Intake.NotNeeded, writer.Deliver(program.Say("s2", "w1", "Kept(2)")));
        Assert.Equal(Intake.NotNeeded, writer.Deliver(program.Say("s2", "s3", "Kept(1)")));
        writer.Restart();
        Assert.Single(writer.Open);
        Assert.Equal(Intake.Counted, writer.Deliver(program.Say("s2", "w1", "Kept(1)")));
        Assert.Empty(writer.Open);
        Assert.Equal(0, writer.Core.Promises!.Count);
    }

    [Fact]
    public void Promises_that_never_end_are_freed_by_RETIRE_and_by_their_quota()
    {
        var writer = new PromiseRecorder(UntilPrograms.Of(UntilPrograms.Notes), "w1", quota: 5_000);
        for (var n = 0; n < 50; n++)
            writer.Call($"write({n})");
        Assert.Equal(writer.Published.Take(40), writer.Abandoned);
        writer.Call("cancel(49)");
        Assert.Equal(9, writer.Core.Promises!.Count);
    }

    [Fact]
    public void Votes_count_against_the_quota_of_promises()
    {
        var program = UntilPrograms.Of(UntilPrograms.Notes);
        var probe = new PromiseRecorder(program, "w1");
        probe.Call("write(1)");
        var writer = new PromiseRecorder(program, "w1", quota: Runtime.Nodes.Matching.Budgets.Cost(probe.Published[0]));
        writer.Call("write(1)");
        writer.Deliver(program.Say("s1", "w1", "Kept(2)"));
        Assert.Empty(writer.Abandoned);
        writer.Deliver(program.Say("s1", "w1", "Kept(1)"));
        Assert.Single(writer.Abandoned);
    }

    [Theory]
    [InlineData("inlined", "Ack(1, 1)")]
    [InlineData("reached", "Mark(3)")]
    public void A_statement_visits_only_the_promises_that_it_can_match(string input, string record)
    {
        var program = UntilPrograms.Of(UntilPrograms.Shapes);
        Assert.Equal(Visits(open: 10), Visits(open: 500));

        long Visits(int open)
        {
            var asker = new PromiseRecorder(program, "p");
            for (var k = 0; k < open; k++)
                asker.Call($"{input}({k})");
            asker.Deliver(program.Say("s1", "p", record));
            Assert.NotEqual(0, asker.Core.Promises!.Visits);
            return asker.Core.Promises.Visits;
        }
    }

    private static PromiseRecorder Compare(Generated program, ReferenceWalk walk, bool restarts)
    {
        var nodes = program.Setting.Principals.ToDictionary(p => p.Name, p => new PromiseRecorder(program, p.Name));
        var (asker, calls) = (nodes["p"], new List<string>());
        while (calls.Count < 30 && walk.Step() is var (name, call))
        {
            calls.Add($"{name} {call}");
            nodes[name].Call(call);
            if (name != "p")
                asker.Deliver(nodes[name].Published[^1]);
            if (restarts && calls.Count % 3 == 0)
                asker.Restart();

            var promised = walk.Promised.Select(record => program.Say("p", "s1 s2 s3", record)).ToHashSet();
            Assert.True(promised.IsSubsetOf(asker.Open), $"ended too early after {string.Join(", ", calls)}");

            // A KNOWN is tested only as a statement arrives. A snapshot forgets unheld statements that no promise has counted.
            var late = asker.Open.Except(promised).Select(s => program.Program.RecordTypes[s.RecordType]);
            Assert.True(
                late.All(type => type == "Backed" || (restarts && type == "Reached")),
                $"{string.Join(", ", late)} not ended after {string.Join(", ", calls)}"
            );
        }

        return asker;
    }
}
