using Xunit;

namespace Mommie.Cli.Tests.Input;

public sealed class ContextualWordTests
{
    [Theory]
    [InlineData(
        "P.mommie",
        "PROGRAM P\nROLE Node N;\nDURATION d;\nMODEL m { N = { a }; TIMELY d except { a }; }\n",
        "EXCEPT"
    )]
    [InlineData("P.proof", "PROOF OF P\nlemma Small : TRUE\n", "LEMMA")]
    public void One_in_lower_case_gets_an_error_that_names_the_cause(string file, string text, string word)
    {
        using var scratch = new Scratch();
        var run = Tool.Run("fmt", "--check", scratch.Write(file, text));
        Assert.Contains($"MOM1021: expected `{word}`", run.Output + run.Error, StringComparison.Ordinal);
    }
}
