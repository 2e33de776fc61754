using System.Diagnostics;
using Xunit;

namespace Mommie.Nodes.Tests.BodyTests;

/// <summary>The generated tests pass on hand-written bodies, and fail on their mutants.</summary>
[Integration]
public sealed class MutationTests(ITestOutputHelper output)
{
    /// <summary>The mutants that do what the original does in every reachable state.</summary>
    private static readonly string[] Equivalent =
    [
        // A promise has a value exactly if its ballot is at least 0, and a ballot has one value.
        "long highest = -[1 to (2)]",
        "if (vb[acceptor] [> to >=]",
        // The trigger ensures ac.Bal >= node.MaxBal.
        "if ([ac.Bal > node.MaxBal to true]",
        "if (ac.Bal [> to >=]",
        "if (ac.Bal [> to !=]",
        "if ([!node.Learned.Contains(ac.Val) to true]",
    ];

    [Theory]
    [Long]
    [InlineData("PrimaryBackup", "samples/PrimaryBackup/Bodies", "*.cs", 6)]
    [LongData("PrimaryBackup", "samples/PrimaryBackup/Bodies", "*.cs", 1)]
    [LongData("Paxos", "tests/cases/bodies", "Paxos.cs", 1)]
    public void At_least_95_percent_of_the_mutants_that_change_behaviour_are_caught(
        string program,
        string directory,
        string pattern,
        int stride
    )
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
        var results = mutants
            .Where((_, index) => index % stride == 0)
            .Select(m => (m.Name, Outcomes: suite.TryRun(m.Trees)))
            .Where(m => m.Outcomes is not null)
            .ToList();
        var survivors = results.Where(m => m.Outcomes!.All(o => o.Failure is null)).Select(m => m.Name).ToList();
        output.WriteLine(
            $"{results.Count} mutants compile, {survivors.Count} survive:\n{string.Join('\n', survivors)}"
        );

        Assert.InRange(results.Count, 30 / stride, int.MaxValue);
        var missed = survivors.Except(Equivalent).ToList();
        Assert.True(missed.Count <= Math.Max(1, (results.Count - Equivalent.Length) / 20), string.Join('\n', missed));
    }
}
