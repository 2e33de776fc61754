using System.Diagnostics;
using Xunit;

namespace Mommie.Nodes.Tests.BodyTests;

/// <summary>The generated tests pass on hand-written bodies, and fail on their mutants.</summary>
public sealed class MutationTests(ITestOutputHelper output)
{
    /// <summary>The mutants that do what the original does in every reachable state.</summary>
    private static readonly string[] Equivalent = [];

    [Theory]
    [InlineData("PrimaryBackup", "samples/PrimaryBackup/Bodies", "*.cs")]
    [InlineData("Paxos", "tests/cases/bodies", "Paxos.cs")]
    public void Every_mutant_that_changes_behaviour_is_caught(string program, string directory, string pattern)
    {
        var watch = Stopwatch.StartNew();
        var suite = Suite.Of(File.ReadAllText(Repository.PathOf("specs", program, $"{program}.mommie")));
        var files = Directory.GetFiles(Repository.PathOf(directory), pattern).Order();
        var bodies = files.Select(File.ReadAllText).Select(Suite.Parse).ToList();
        Assert.Empty(suite.Tests.Diagnostics);
        Assert.All(suite.Run(bodies), outcome => Assert.Equal(new(outcome.Name, null, null), outcome));
        output.WriteLine($"generated, compiled and ran in {watch.Elapsed.TotalSeconds:F1} s");

        var mutants = bodies.SelectMany(body =>
            Mutator.Mutants(body).Select(m => (m.Name, Trees: bodies.Select(b => b == body ? m.Tree : b)))
        );
        var stride = TestTier.Size(6, 1);
        var results = mutants
            .Where((_, index) => index % stride == 0)
            .Select(m => (m.Name, Outcomes: suite.TryRun(m.Trees)))
            .Where(m => m.Outcomes is not null)
            .ToList();
        var survivors = results.Where(m => m.Outcomes!.All(o => o.Failure is null)).Select(m => m.Name).ToList();
        output.WriteLine($"{results.Count} mutants compile, {survivors.Count} survive");

        Assert.InRange(results.Count, 30 / stride, int.MaxValue);
        var missed = survivors.Except(Equivalent).ToList();
        Assert.True(missed.Count == 0, string.Join('\n', missed));
    }
}
