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
        Assert.Contains(page.Offers(), offer => offer.Text.Contains("LIEVote(c1) from v1", StringComparison.Ordinal));
        await page.Take(Explored.Equivocation[1..]);
        Assert.Contains("OneLeader is violated in MODEL small after 4 steps", page.Text("run"));
        Assert.Equal("c2.leader = TRUE", await page.Send("eval", "c2.leader"));

        Assert.Equal("", await page.Send("undo", "3"));
        Assert.Equal(1, page.Steps);
        Assert.DoesNotContain("violated", page.Text("run") + page.Text("remarks"));
        await page.Send("start", "3");
        Assert.Equal(0, page.Steps);
        Assert.Contains("v2 is Byzantine", page.Text("run"));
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

        void AssertEscaped(params string[] parts) =>
            Assert.All(
                parts,
                part =>
                {
                    Assert.DoesNotContain("<img", page.Html(part));
                    Assert.Contains("&lt;img", page.Html(part));
                }
            );
    }
}
