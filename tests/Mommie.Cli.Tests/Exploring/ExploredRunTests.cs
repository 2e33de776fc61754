using System.Text.RegularExpressions;
using Mommie.Api;
using Xunit;

namespace Mommie.Cli.Tests.Exploring;

/// <summary>What the explorer shows of queues, losses and verdicts as a run changes.</summary>
public sealed partial class ExploredRunTests : IDisposable
{
    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    private Task<ServedPage> Serve(string program, params string[] options) =>
        ServedPage.Start(scratch.Write("P.mommie", program), options);

    // The last value of a row of the links.
    private static string Last(ServedPage page, string row)
    {
        var cell = Regex.Match(page.Html("run"), $"data-variable=\"{row}\">.*<div [^>]*>(.*?)</div></td>");
        return Tag().Replace(cell.Groups[1].Value, "");
    }

    [GeneratedRegex("<[^>]*>")]
    private static partial Regex Tag();

    [Fact]
    public async Task A_queue_follows_what_is_sent_taken_lost_and_cut_off()
    {
        await using var page = await Serve(Explored.Pipe);
        await page.Take("a1.Send", "a2.Send");
        Assert.Equal("Item(n: 1) Item(n: 2) Item(n: 3)", Last(page, "queued a1 → b"));
        await page.Take("b.Take p = a1", "LOSS b Item(n: 1) from a2");
        Assert.Equal("Item(n: 2) Item(n: 3)", Last(page, "queued a1 → b"));
        Assert.Equal("Item(n: 2) Item(n: 3)", Last(page, "queued a2 → b"));
        Assert.Equal("Item(n: 1) at step 4", Last(page, "lost a2 → b"));
        await page.Take("RESTART b");
        Assert.Equal("nothing", Last(page, "queued a1 → b"));
        Assert.DoesNotContain("data-variable=\"queue from", page.Html("run"));
    }

    [Theory]
    [InlineData("a1", "a2")]
    [InlineData("a2", "a1")]
    public async Task An_edit_keeps_which_message_was_lost(string losing, string other)
    {
        await using var page = await Serve(Explored.Pipe);
        await page.Take("a1.Send", "a2.Send", $"LOSS b Item(n: 1) from {losing}");
        scratch.Write("P.mommie", Explored.Pipe + "// edited\n");
        await page.Send("poll");
        Assert.Equal("Item(n: 2) Item(n: 3)", Last(page, $"queued {losing} → b"));
        Assert.Equal("Item(n: 1) Item(n: 2) Item(n: 3)", Last(page, $"queued {other} → b"));
        await page.Take($"b.Take p = {losing}");
        Assert.Contains("Added to the end", await page.Send("save", "run"));
    }

    [Theory]
    [InlineData("4", "a1")]
    [InlineData("5", "a2")]
    public void The_page_of_a_trace_shortens_the_queue_that_has_lost(string loss, string issuer)
    {
        var source = new SourceText("P.mommie", Explored.Pipe);
        var (run, _) = Exploration.Open(source, "", "", null, TestContext.Current.CancellationToken);
        Assert.NotNull(run);
        Assert.All(["a1.Send", "a2.Send", loss], step => Assert.Empty(run.Take(step).Diagnostics));

        var view = Traces.View(run.View("P.mommie").Trace, source);
        Assert.Equal(issuer, Assert.Single(view.Losses).Statement.Issuer);
        Assert.Equal(issuer, Assert.Single(view.Queues, queue => queue.Contents[^1].Messages.Count == 2).From);
    }

    [Fact]
    public async Task A_statement_can_be_lost_until_it_is_used_and_again_once_it_is_retransmitted()
    {
        const string Loss = "LOSS s Request(attempt: 0) from c1";
        await using var page = await Serve(Explored.Lookup.Replace("AT MOST 1", "AT MOST 2"));
        List<string> Offered() => page.Offers().ConvertAll(offer => offer.Text);

        await page.Take("c1.Ask", Loss);
        Assert.DoesNotContain(Loss, Offered());
        Assert.Contains(Offered(), offer => offer.Contains("uses a lost statement"));
        await page.Take("c1.Ask");
        Assert.Contains(Loss, Offered());
        Assert.DoesNotContain(Offered(), offer => offer.Contains("uses a lost statement"));
        await page.Take("s.Serve");
        Assert.DoesNotContain(Loss, Offered());
        await page.Take("LOSS c1 Reply() from s", "c1.Hear");
        Assert.Contains("losses: 1 → 2", page.Text("run"));
    }

    [Theory]
    [InlineData("LOSSES AT MOST 1;", 1)]
    [InlineData("", 0)]
    public async Task Losses_are_offered_within_the_budget(string budget, int most)
    {
        await using var page = await Serve(Explored.Lookup.Replace("LOSSES AT MOST 1;", budget));
        await page.Take(["c1.Ask", .. Enumerable.Repeat("LOSS s", most), "s.Serve"]);
        Assert.DoesNotContain("LOSS", page.Text("offers"));
    }

    [Fact]
    public async Task A_recorded_verdict_lasts_as_long_as_its_run_and_its_program()
    {
        const string Verdict = "Answered is violated";
        await using var page = await Serve(Explored.Lookup);
        await page.Send("counterexample");
        await page.Send("eval", "c1.answered");
        Assert.Contains(Verdict, page.Text("run"));

        scratch.Write("P.mommie", Explored.Lookup.Replace("EVENTUALLY c.answered", "EVENTUALLY TRUE"));
        await page.Send("poll");
        Assert.DoesNotContain(Verdict, page.Text("run"));
        Assert.Contains("another version of the program", page.Text("remarks"));
        scratch.Write("P.mommie", Explored.Lookup);
        await page.Send("poll");
        Assert.Contains(Verdict, page.Text("run"));

        await page.Take("c1.Hear");
        Assert.DoesNotContain(Verdict, page.Text("run"));
    }

    [Theory]
    [InlineData("!p.on", "is violated")]
    [InlineData("OLD(p.on) || !p.on", "is violated")]
    [InlineData("1 / (IF p.on THEN 0 ELSE 1) == 1", "evaluation error")]
    public async Task A_violation_stays_marked_after_a_step_that_restores_the_invariant(string claim, string verdict)
    {
        await using var page = await Serve(
            $$"""
            PROGRAM Switch
            ROLE Peer P;
            NODE Peer IN P {
              VAR Bool on <- FALSE;
              INPUT flip();
              TRANSITION Flip ON flip() @@{ on <- !on; @@}
            }
            INVARIANT Off : FORALL p IN P : {{claim}}
            MODEL m { P = { a }; INPUT flip AT MOST 3; }
            """
        );
        await page.Take("a.Flip", "a.Flip");
        Assert.Equal(2, page.Steps);
        Assert.Matches($"{verdict}.* after 1 step", page.Text("run"));
        Assert.Contains("data-step=\"1\" data-violates", page.Html("run"));
        Assert.Equal("", page.Text("remarks"));
    }

    [Fact]
    public async Task Every_replaced_run_can_be_restored()
    {
        await using var page = await Serve(Explored.Election);
        await page.Equivocate(2);
        Assert.Equal("", page.Text("replaced"));
        await page.Send("counterexample");
        await page.Send("start", "1");
        await page.Take("v4.Cast");
        foreach (var steps in new[] { 4, 2, 1, 4 })
        {
            Assert.Equal("", await page.Send("restore"));
            Assert.Equal(steps, page.Steps);
        }

        await page.Send("return", "1");
        await page.Send("restore");
        Assert.Contains("OneLeader is violated", page.Text("run"));
    }

    [Fact]
    public async Task A_value_is_that_after_the_chosen_step_and_has_the_names_of_its_fields()
    {
        await using var page = await Serve(Explored.Election);
        await page.Equivocate();
        Assert.Equal("c1.leader = FALSE after step 1", await page.Send("eval", "c1.leader", step: 1));
        Assert.Equal("c1.leader = TRUE", await page.Send("eval", "c1.leader", step: 4));
        Assert.Equal("{ Vote(c1) } = {Vote(choice: c1)}", await page.Send("eval", "{ Vote(c1) }"));
        Assert.Contains("Vote(choice: c1)", page.Text("run"));
        Assert.Equal(2, Regex.Count(page.Html("run"), "<div data-from=\"[24]\"><mark>TRUE</mark>"));
    }
}
