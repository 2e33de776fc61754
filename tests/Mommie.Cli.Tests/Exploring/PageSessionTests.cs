using Xunit;

namespace Mommie.Cli.Tests.Exploring;

/// <summary>What the requests of the page do to the run, and what edits of the program do.</summary>
public sealed class PageSessionTests : IDisposable
{
    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    private string Write(string program) => scratch.Write("Election.mommie", program);

    [Fact]
    public async Task Steps_are_taken_explained_and_undone()
    {
        await using var page = await ServedPage.Start(Write(Explored.Election));
        Assert.Contains("c1.Win", page.Text("disabled"));
        Assert.StartsWith("c1.Win: ", await page.Send("why", "c1.Win"));
        await page.Equivocate(1);
        Assert.Contains(page.Offers(), offer =>
            offer.Text.Contains("LIEVote(choice: c1) from v1", StringComparison.Ordinal)
        );
        await page.Take(Explored.Equivocation[1..]);
        Assert.Contains("OneLeader is violated in MODEL small after 4 steps", page.Text("run"));
        Assert.Equal("c2.leader = TRUE", await page.Send("eval", "c2.leader"));

        Assert.Equal("", await page.Send("return", "1"));
        Assert.Equal(1, page.Steps);
        Assert.DoesNotContain("violated", page.Text("run") + page.Text("remarks"));
        await page.Send("start", "3");
        Assert.Equal(0, page.Steps);
        Assert.Contains("v2 is Byzantine", page.Text("run"));
    }

    [Theory]
    [InlineData("V >= 3", "has 2 of 3 issuers: v1 (Byzantine), v2; it lacks v3, v4")]
    [InlineData("q V == COUNT(V)", "has 2 of 4 issuers: v1 (Byzantine), v2; it lacks v3, v4")]
    [InlineData("V >= 6 BY stake", "has issuers of too little weight: v1 (Byzantine), v2; it lacks v3, v4")]
    public async Task A_short_quorum_names_its_issuers(string quorum, string reason)
    {
        var program = Explored
            .Election.Replace("V >= 2", quorum)
            .Replace("RECORD", "CONST MAP<Voter, Int> stake;\nRECORD")
            .Replace("v4 };", "v4 }; stake = MAP{ v1: 2, v2: 2, v3: 2, v4: 2 };");
        await using var page = await ServedPage.Start(Write(program));
        Assert.EndsWith("matches nothing; there is no Vote", await page.Send("why", "c1.Win"));
        await page.Equivocate(1);
        Assert.EndsWith(reason, await page.Send("why", "c1.Win"));
    }

    [Theory]
    [InlineData("alice", "bob")]
    [InlineData("bob", "alice")]
    public async Task A_false_guard_is_shown_for_a_binding_that_has_not_fired(string served, string waiting)
    {
        await using var page = await ServedPage.Start(scratch.Write("Seats.mommie", Explored.Seats));
        await page.Take("alice.Ask", "bob.Ask", $"k2.Give g = {served}");
        Assert.Contains($"w = Wish({waiting}, seat1)", await page.Send("why", "k2.Give"));
    }

    [Fact]
    public async Task A_run_without_lies_says_how_to_get_some_if_the_MODEL_has_any()
    {
        const string Hint = "No node lies in this run";
        await using var page = await ServedPage.Start(Write(Explored.Election));
        Assert.Contains(Hint, page.Text("starts"));
        await page.Equivocate(0);
        Assert.DoesNotContain(Hint, page.Text("starts"));
        await using var crashing = await ServedPage.Start(
            scratch.Write("Crashing.mommie", Explored.Election.Replace("BYZANTINE", "CRASH"))
        );
        Assert.DoesNotContain(Hint, crashing.Text("starts"));
    }

    [Theory]
    [InlineData("OneLeader", "OneLeader = FALSE")]
    [InlineData("Elected", "Elected = TRUE")]
    [InlineData("Ends", "Ends is not a claim about a single state")]
    [InlineData("Stays", "Stays is not a claim about a single state")]
    [InlineData("c1.leader &&", "found the end of the expression\nfix: The expression is incomplete")]
    public async Task Evaluating_accepts_the_name_of_a_claim_and_speaks_of_no_file(string typed, string answer)
    {
        const string Claims = """
            REACHABLE Elected : EXISTS c IN C : c.leader
            PROPERTY Ends : EVENTUALLY EXISTS c IN C : c.leader
            INVARIANT Stays : FORALL c IN C : OLD(c.leader) => c.leader

            """;
        await using var page = await ServedPage.Start(Write(Explored.Election + Claims));
        await page.Equivocate();
        Assert.Contains(answer, await page.Send("eval", typed));
    }

    [Fact]
    public async Task A_click_on_an_outdated_page_takes_no_step()
    {
        await using var page = await ServedPage.Start(Write(Explored.Election));
        var before = page.Revision;
        await page.Equivocate(1);
        page.Revision = before;
        Assert.Contains("the run changed", await page.Send("take", "0.0"));
        Assert.Equal(1, page.Steps);
    }

    [Fact]
    public async Task A_run_begins_at_a_counterexample_if_there_is_one()
    {
        await using var page = await ServedPage.Start(Write(Explored.Election));
        Assert.Contains("OneLeader is violated", await page.Send("counterexample"));
        Assert.Equal(4, page.Steps);
        Write(Explored.Election.Replace("V >= 2", "V >= 3"));
        await page.Send("poll");
        var kept = page.Steps;
        Assert.Equal("MODEL small has no counterexample.", await page.Send("counterexample"));
        Assert.Equal(kept, page.Steps);
    }

    [Fact]
    public async Task An_edit_keeps_the_steps_that_fit_and_undoing_it_restores_the_rest()
    {
        await using var page = await ServedPage.Start(Write(Explored.Election));
        await page.Equivocate();
        Write(Explored.Election.Replace("V >= 2", "V >= 3"));
        await page.Send("poll");
        Assert.Equal(1, page.Steps);
        Assert.Contains("stops before step 2 of 4, c1.Win", page.Text("remarks"));

        // A step whose body has changed still fits.
        Write(Explored.Election.Replace("leader <- TRUE", "leader <- FALSE"));
        await page.Send("poll");
        Assert.Equal(4, page.Steps);
        Assert.Equal("c2.leader = FALSE", await page.Send("eval", "c2.leader"));
    }

    [Theory]
    [InlineData("leader <- TRUE", "leader <- 3", "leader <- 3")]
    [InlineData("MODEL small", "MODEL large", "no MODEL small")]
    [InlineData("", "", "no such file")]
    public async Task Errors_are_shown_and_the_run_is_kept(string before, string after, string shown)
    {
        var program = Write(Explored.Election);
        await using var page = await ServedPage.Start(program);
        await page.Equivocate(2);
        if (before.Length == 0)
            File.Delete(program);
        else
            Write(Explored.Election.Replace(before, after));
        await page.Send("poll");
        Assert.Contains(shown, page.Text("problems"));
        Assert.Contains("has errors", await page.Send("save", "run"));
        await page.Take(Explored.Equivocation[2]);

        Write(Explored.Election);
        await page.Send("poll");
        Assert.Equal("", page.Text("problems"));
        Assert.Equal(3, page.Steps);
    }

    [Fact]
    public async Task An_edit_of_an_imported_file_is_noticed()
    {
        Write(Explored.Election);
        await using var page = await ServedPage.Start(
            scratch.Write("Outer.mommie", "PROGRAM Outer\nIMPORT \"Election.mommie\";\n")
        );
        await page.Equivocate();
        Write(Explored.Election.Replace("V >= 2", "V >= 3"));
        await page.Send("poll");
        Assert.Equal(1, page.Steps);
    }

    [Fact]
    public async Task A_filter_finds_steps_beyond_those_first_listed()
    {
        await using var page = await ServedPage.Start(Write(Explored.Wide));
        Assert.Contains("p2.Put at least 200 ways", page.Text("offers"));
        await page.Send("filter", filter: "p2");
        Assert.StartsWith("p2.Put 4096 ways", page.Text("offers"));
        await page.Send("filter", filter: "P2 x=15, y = 1 z=14");
        Assert.Equal("p2.Put x = 15, y = 1, z = 14", Assert.Single(page.Offers()).Text);
        await page.Take("p2.Put");
        Assert.Equal("p2.sum = 30", await page.Send("eval", "p2.sum"));
    }

    [Fact]
    public async Task Markup_in_a_value_or_a_request_is_escaped_in_every_part()
    {
        await using var page = await ServedPage.Start(Write(Explored.Marked));
        await page.Take("a.Say", "a.Hear");
        await page.Send("eval", "a.last");
        AssertEscaped("run", "offers", "reply");
        Write(Explored.Marked.Replace("Note(\"", "Nota(\""));
        await page.Send("why", Explored.Markup);
        AssertEscaped("problems", "reply");

        void AssertEscaped(params string[] parts) => Assert.All(parts, part =>
            {
                Assert.DoesNotContain("<img", page.Html(part));
                Assert.Contains("&lt;img", page.Html(part));
            });
    }
}
