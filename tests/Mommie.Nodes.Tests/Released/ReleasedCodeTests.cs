using Mommie.Api;
using Xunit;

namespace Mommie.Nodes.Tests.Released;

/// <summary>C# from the released generator compiles against today's runtime, and runs without snapshots.</summary>
public sealed class ReleasedCodeTests
{
    [Fact]
    public void It_runs_and_says_why_it_takes_no_snapshots()
    {
        var files = Directory
            .GetFiles(Repository.PathOf("tests", "Mommie.Nodes.Tests", "Released", "Generated"))
            .Select(path => new EmittedFile(Path.GetFileName(path), File.ReadAllText(path)));
        var node = new SingleNode(Generated.OfFiles([.. files], "P=p1", "", "d"), "p1");

        node.Call("take(2)").Call("put(1)").Call("put(2)").At(1);

        Assert.Equal(["got(2)"], node.Outputs);
        Assert.Equal([node.Published[1]], node.Retired);
        Assert.False(node.Core.CanSnapshot);
        Assert.Contains("mommie generate", node.Core.SnapshotObstacle);
    }
}
