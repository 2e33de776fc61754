using Mommie.Cluster.Loads;
using Mommie.Cluster.Processes;
using Xunit;

namespace Mommie.Cli.Tests.Clusters;

[Integration]
public sealed class CallTests
{
    [Theory]
    [InlineData("done(a, b)", "done", "a", "b")]
    [InlineData("done a b", "done", "a", "b")]
    [InlineData("done {1, 2} (3, 4)", "done", "{1, 2}", "(3, 4)")]
    [InlineData("done \"a, b\" c", "done", "\"a, b\"", "c")]
    [InlineData("begin", "begin")]
    [InlineData("begin()", "begin")]
    public void Calls_are_taken_apart_as_the_language_writes_them(string call, string port, params string[] arguments)
    {
        var split = Step.Split(call);
        Assert.Equal(port, split.Port);
        Assert.Equal(arguments, split.Arguments);
    }

    [Theory]
    [InlineData("done a _", true)]
    [InlineData("done(a, {1,2})", true)]
    [InlineData("done b _", false)]
    [InlineData("done a", false)]
    [InlineData("over a _", false)]
    public void An_underscore_stands_for_any_argument(string expected, bool fits) =>
        Assert.Equal(fits, Player.Fits(expected, new OutputMessage("c1", "done", ["a", "{1, 2}"])));
}
