using System.Diagnostics;
using Mommie.Api;
using Mommie.Core.CSharp.Running;
using Xunit;

namespace Mommie.Nodes.Tests.Quorums;

/// <summary>A guard prunes the search for a quorum, and changes nothing about which quorum is chosen.</summary>
[Integration]
public sealed class QuorumSearchTests(ITestOutputHelper log)
{
    private const int Replicas = 100;
    private const int Size = 67;

    private static readonly Guard[] Guards = [.. Guard.Usual, .. Guard.Unusual];

    private static readonly Generated Program = Generated.Of(
        Guard.Program(Guards.Select(guard => guard.Text)),
        "N=" + string.Join(' ', Enumerable.Range(1, Replicas).Select(i => $"n{i}")),
        "leader=n2"
    );

    [Fact]
    [Long]
    public void The_chosen_quorum_is_the_first_that_brute_force_accepts()
    {
        var outcomes = new HashSet<(int Guard, string Outcome)>();
        for (var seed = 0; seed < 80; seed++)
        {
            var random = new Random(seed);
            var votes = SmallCluster(random);
            var (node, size, k) = (Holding(votes), random.Next(1, 6), random.Next(1, 3));
            foreach (var exactly in (bool[])[true, false])
            {
                var quorums = Vote.Quorums(votes, size, exactly).ToList();
                foreach (var (i, guard) in Guards.Index())
                {
                    var first = quorums.FindIndex(quorum => guard.Holds(quorum, k));
                    var expected = first < 0 ? [] : quorums[first].Select(vote => vote.Id).Order().ToArray();
                    var chosen = Choose(node, i, exactly, size, k);
                    Assert.True(expected.SequenceEqual(chosen), $"seed {seed}, exactly: {exactly}, {guard.Text}");
                    outcomes.Add(
                        (
                            i,
                            first < 0 ? "none"
                            : first == 0 ? "first"
                            : "later"
                        )
                    );
                }
            }
        }

        Assert.Equal(3 * Guards.Length, outcomes.Count);
    }

    [Fact]
    [Campaign(Campaigns.Nodes)]
    public void Pruning_changes_the_choice_of_no_random_guard()
    {
        var choices = new HashSet<string>();
        foreach (var seeds in Seeds.Draw(25, first: 0).Chunk(25))
        {
            var guards = seeds.Select(seed => new RandomGuards(seed).Next()).ToList();
            var program = Generated.Of(Guard.Program(guards), "N=n1 n2 n3 n4 n5 n6 n7 n8", "leader=n2");
            for (var cluster = 0; cluster < 20; cluster++)
            {
                var random = new Random(cluster);
                var (votes, size, exactly) = (SmallCluster(random), random.Next(1, 5), cluster % 3 > 0);
                var (pruned, plain) = (Holding(votes, program), Holding(votes, program));
                plain.Core.PrunesQuorums = false;
                foreach (var (i, guard) in guards.Index())
                {
                    var expected = Choose(plain, i, exactly, size, k: 1);
                    Assert.True(
                        expected.SequenceEqual(Choose(pruned, i, exactly, size, k: 1)),
                        $"seed {seeds[i]}, cluster {cluster}: {guard}"
                    );
                    choices.Add($"{cluster}: {string.Join(' ', expected)}");
                }
            }

            Seeds.Judged(seeds.Length);
        }

        // Guards that all refuse, or all accept the first quorum, would make two choices a cluster.
        if (Seeds.AreFixed)
            Assert.InRange(choices.Count, 50, int.MaxValue);
    }

    // The last 67 votes have low values. They are the last quorum in the order of the search, out of 3 × 10^26.
    [Theory]
    [Long]
    [InlineData(1, 1, 3)]
    [InlineData(2, 2, 3)]
    [InlineData(3, 3, 3)]
    [InlineData(4, 2, 1000)]
    [InlineData(5, 1000, 1000)]
    public void The_usual_guards_are_decided_at_100_replicas(int seed, int lowValues, int values)
    {
        var random = new Random(seed);
        var votes = Enumerable
            .Range(0, Replicas)
            .Select(id =>
                id < Replicas - Size
                    ? new Vote(id, Replicas - id, random.Next(2, values), random.Next(2, values))
                    : new Vote(id, Replicas - id, random.Next(lowValues), random.Next(lowValues))
            )
            .ToArray();
        var node = Holding(votes);
        var slowest = (Time: TimeSpan.Zero, Text: "");
        var clock = Stopwatch.StartNew();
        foreach (var (i, guard) in Guard.Usual.Index())
        {
            foreach (var exactly in (bool[])[true, false])
            {
                var start = clock.Elapsed;
                var chosen = Choose(node, i, exactly, Size, k: 30).Select(id => votes[id]).ToArray();
                slowest = clock.Elapsed - start > slowest.Time ? (clock.Elapsed - start, guard.Text) : slowest;
                Assert.True(node.Core.Counters.Cuts == 0, $"cut, exactly: {exactly}, {guard.Text}");
                Assert.True(
                    chosen.Length == 0 ? !guard.Holds(votes[^Size..], 30) : guard.Holds(chosen, 30),
                    guard.Text
                );
                Assert.True(chosen.Length is 0 or Size || (!exactly && chosen.Length > Size), guard.Text);
            }
        }

        log.WriteLine($"mean {clock.Elapsed / (2 * Guard.Usual.Length)}, slowest {slowest}");
    }

    [Theory]
    [InlineData("WHERE MAX({ a[i] | i IN q }) <= 1")]
    [InlineData("WHERE COUNT({ i | i IN q, a[i] == 0 }) >= k")]
    [InlineData("WHERE SUM(a) <= k")]
    [InlineData("WHERE COUNT({ a[i] | i IN q }) == 1")]
    [InlineData("WHERE FORALL i IN q, j IN q : a[i] == a[j]")]
    public void An_issuer_that_comes_first_with_many_records_hides_no_quorum(string guard)
    {
        var flood = Enumerable.Range(0, 1000).Select(id => new Vote(id, 100, 100 + id, 0));
        var honest = Enumerable.Range(1, Size).Select(issuer => new Vote(1000 + issuer, issuer, 0, 0)).ToList();
        var index = Array.FindIndex(Guards, each => each.Text == guard);
        var chosen = Choose(Holding([.. flood, .. honest]), index, exactly: true, Size, k: Size);
        Assert.Equal(honest.Select(vote => vote.Id), chosen);
    }

    [Fact]
    public void A_search_that_gives_up_names_its_transition()
    {
        var node = Holding([.. Enumerable.Range(0, 22).Select(id => new Vote(id, id + 1, 0, 0))]);
        Assert.Empty(Choose(node, Guard.Usual.Length, exactly: true, size: 15, k: 0));
        Assert.NotEqual(0, node.Core.Counters.Cuts);
        Assert.StartsWith(
            $"candidate quorums of Onexact{Guard.Usual.Length} ",
            Assert.Single(node.Core.CutTransitions).ToString()
        );
    }

    [Fact]
    public void Only_the_unusual_guards_are_reported_as_unpruned()
    {
        var program = Load.program(
            new SourceText("test.mommie", Guard.Program(Guards.Select(guard => guard.Text)))
        ).Program!.Value;
        Assert.Equal(
            Enumerable
                .Range(Guard.Usual.Length, Guard.Unusual.Length)
                .SelectMany(i => (string[])[$"Onexact{i}", $"Onleast{i}"]),
            Generate.unprunedQuorums(program).Select(found => found.Item1.Name)
        );
    }

    // Some issuers equivocate.
    private static Vote[] SmallCluster(Random random) =>
        [
            .. Enumerable
                .Range(0, random.Next(4, 11))
                .Select(id => new Vote(id, random.Next(1, 9), random.Next(3), random.Next(3))),
        ];

    private static SingleNode Holding(Vote[] votes, Generated? program = null)
    {
        var node = new SingleNode(program ?? Program, "n1");
        node.Hear("n2", "Claim(1)");
        Array.ForEach(votes, vote => vote.Send(node));
        return node;
    }

    // The ids of the votes that a guard's transition fires with; none if it does not fire.
    private static int[] Choose(SingleNode node, int guard, bool exactly, int size, int k)
    {
        var input = (exactly ? "exact" : "least") + guard;
        node.Outputs.Clear();
        node.Call($"use({size}, {k})").Call($"{input}()").Core.Drop(input);
        return Guard.NumbersIn(node.Outputs.SingleOrDefault() ?? "");
    }
}
