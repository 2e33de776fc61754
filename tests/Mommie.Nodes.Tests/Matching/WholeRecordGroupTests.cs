using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Matching;

/// <summary>Votes for a whole record find their group by their bytes, also beyond the 16 issuers that a chain holds.</summary>
public sealed class WholeRecordGroupTests
{
    private const int Voters = 40;
    private const int Quorum = 20;

    private static readonly Generated Program = Generated.Of(
        $$$"""
        PROGRAM WholeRecords
        ROLE Node N;
        RECORD Vote { Int n; }
        NODE Node IN N {
          INPUT drop(Node who, Int divisor);
          INPUT vote(Int n);
          OUTPUT won(Int n);
          TRANSITION Cast ON vote(n) @@{ PUBLISH [ME, N, NOONE] Vote(n); @@}
          TRANSITION Drop ON drop(who, divisor) @@{
            RETIRE [_, ME, NOONE] Vote v {{ WHERE ISSUER == who && 1 / (v.n - divisor) <= 1; }};
          @@}
          TRANSITION Win WHEN [N >= {{{Quorum}}}, ME, NOONE] Vote v @@{ EMIT won(v.n); @@}
        }
        """,
        "N=" + string.Join(' ', Enumerable.Range(0, Voters + 1).Select(i => $"n{i}"))
    );

    [Theory]
    [InlineData(4)]
    [LongData(200)]
    public void A_quorum_fires_exactly_when_enough_unretired_votes_agree(int seeds) =>
        Seeded.Each(seeds, Compare, first: 0);

    [Fact]
    public void A_group_outlives_the_chain_of_its_first_sixteen_votes()
    {
        var node = new SingleNode(Program, "n0");
        Vote(1, Quorum - 1);
        for (var issuer = 1; issuer <= 16; issuer++)
        {
            node.Call($"drop(n{issuer}, 0)");
        }

        Vote(Quorum, Quorum + 15);
        Assert.Empty(node.Outputs);
        Vote(Voters, Voters);
        Assert.Equal(["won(7)"], node.Outputs);

        void Vote(int first, int last)
        {
            for (var issuer = first; issuer <= last; issuer++)
            {
                node.Hear($"n{issuer}", "Vote(7)");
            }
        }
    }

    private static void Compare(int seed)
    {
        var (random, node) = (new Random(seed), new SingleNode(Program, "n0"));
        HashSet<(int Issuer, int N)> held = [];
        List<string> won = [];
        for (var step = 0; step < 3_000; step++)
        {
            var (issuer, n) = (random.Next(1, Voters + 1), (step / 200) + random.Next(4));
            if (random.Next(4) == 0)
            {
                // The condition is undefined for one record, which therefore stays.
                node.Call($"drop(n{issuer}, {n})");
                held.RemoveWhere(vote => vote.Issuer == issuer && vote.N != n);
            }
            else
            {
                Assert.Equal(held.Add((issuer, n)) ? Intake.Held : Intake.Known, node.Hear($"n{issuer}", $"Vote({n})"));
                if (held.Count(vote => vote.N == n) >= Quorum && !won.Contains($"won({n})"))
                {
                    won.Add($"won({n})");
                }
            }

            Assert.Equal(won, node.Outputs);
            Assert.Equal(held.Count, node.Core.FindTable(0)!.Count);
        }

        Assert.NotEmpty(won);
    }
}
