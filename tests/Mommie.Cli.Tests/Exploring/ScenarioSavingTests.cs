using System.Text;
using Mommie.Api;
using Mommie.Cli.Exploring;
using Xunit;

namespace Mommie.Cli.Tests.Exploring;

/// <summary>Saving a run only adds to the program, and adds only what verifies.</summary>
public sealed class ScenarioSavingTests
{
    [Theory]
    [InlineData("utf-8", "\n")]
    [InlineData("utf-16", "\r\n")]
    public async Task A_saved_run_verifies_and_leaves_every_earlier_byte(string encoding, string lineEnd)
    {
        using var scratch = new Scratch();
        var program = scratch.PathOf("Election.mommie");
        var text = Explored.Election.ReplaceLineEndings(lineEnd) + "// another line end\n// no line end";
        File.WriteAllText(program, text, Encoding.GetEncoding(encoding));
        var before = File.ReadAllBytes(program);
        await using var page = await ServedPage.Start(program);
        await page.Equivocate();

        Assert.Contains("v3.Cast WHERE c == c2;", await page.Send("save", "split"));

        Assert.Equal(before, File.ReadAllBytes(program)[..before.Length]);
        Assert.EndsWith($"  c2.Win;{lineEnd}}}{lineEnd}", File.ReadAllText(program));
        Assert.Equal(4, page.Steps);
        Assert.Matches(@"split +matched +small +4", Tool.Run("verify", program).Output);
    }

    [Fact]
    public async Task A_saved_violation_is_to_be_deleted_with_its_bug()
    {
        using var scratch = new Scratch();
        var program = scratch.Write("Election.mommie", Explored.Election);
        await using var page = await ServedPage.Start(program);
        await page.Equivocate(1);
        Assert.DoesNotContain("bug", await page.Send("save", "harmless"));
        await page.Take(Explored.Equivocation[1..]);
        Assert.Contains("delete it once the bug is fixed", await page.Send("save", "split"));

        scratch.Write("Election.mommie", File.ReadAllText(program).Replace("V >= 2", "V >= 3"));
        Assert.Contains("delete it once the bug is fixed", Tool.Run("verify", program).Output);
    }

    [Theory]
    [InlineData("taken", "Nothing was saved")]
    [InlineData("MODEL", "Nothing was saved")]
    [InlineData("a IN small { } //", "expected a name")]
    [InlineData("outside", "MOM4029")]
    public async Task What_would_not_verify_is_not_saved(string name, string reason)
    {
        using var scratch = new Scratch();
        var text =
            Explored.Election.Replace("v4 };", "v4 }; BOUND !leader;") + "SCENARIO taken IN small { v2.Cast; }\n";
        var program = scratch.Write("Election.mommie", text);
        await using var page = await ServedPage.Start(program);
        await page.Equivocate(name == "outside" ? 2 : 1);
        Assert.Contains(reason, await page.Send("save", name));
        Assert.Equal(text, File.ReadAllText(program));
    }

    [Fact]
    public void An_edit_during_the_check_is_not_appended_to()
    {
        using var scratch = new Scratch();
        var program = scratch.Write("P.mommie", "edited");
        Assert.NotNull(ScenarioSaving.Append(new SourceText(program, "checked"), "added"));
        Assert.Equal("edited", File.ReadAllText(program));
    }
}
