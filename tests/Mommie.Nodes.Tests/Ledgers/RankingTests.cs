using Mommie.Api;
using Xunit;

namespace Mommie.Nodes.Tests.Ledgers;

/// <summary>TAIL, MINUS on maps and the order on principals, in nodes.</summary>
public sealed class RankingTests
{
    private const string Text = """
        PROGRAM Auction
        ROLE T N;
        RECORD Bid { Int n; }
        NODE T IN N {
          VAR SEQ<T> queue <- SEQ{};
          VAR MAP<T, Int> bids <- MAP{};
          INPUT bid(Int n);
          INPUT serve();
          OUTPUT heard(Bool isEarlier);
          OUTPUT left(SEQ<T> queue, MAP<T, Int> bids);
          TRANSITION Offer ON bid(n) @@{ PUBLISH [ME, N, NOONE] Bid(n); @@}
          TRANSITION Take WHEN [p N == 1, ME, NOONE] Bid b @@{
            queue <- APPEND(queue, p);
            bids[p] <- b.n;
            EMIT heard(p < ME);
          @@}
          TRANSITION Serve ON serve() @@{
            IF (LEN(queue) > 0) { T first <- queue[0]; bids <- bids MINUS { first }; }
            queue <- TAIL(queue);
            EMIT left(queue, (bids MINUS { ME }) MINUS { p | p IN N, p >= ME });
          @@}
        }
        MODEL small { N = { n3, n2, n1 }; INT 0 .. 1; }
        """;

    private static readonly Modelled Model = Modelled.Of(Text).Single();
    private static readonly Generated Program = Generated.All([Model])[0];

    private readonly SingleNode node = new(Program, "n2");

    [Fact]
    public void Principals_are_compared_as_listed_and_not_by_name()
    {
        node.Hear("n1", "Bid(1)");
        node.Hear("n3", "Bid(1)");
        Assert.Equal(["heard(FALSE)", "heard(TRUE)"], node.Outputs);
    }

    [Fact]
    public void A_queue_and_its_map_are_emptied_from_the_front()
    {
        node.Hear("n1", "Bid(1)");
        node.Hear("n3", "Bid(3)");
        node.Call("serve()").Call("serve()").Call("serve()");
        Assert.Equal(["left(SEQ{n3}, MAP{n3: 3})", "left(SEQ{}, MAP{})", "left(SEQ{}, MAP{})"], node.Outputs.Skip(2));
    }

    [Fact]
    public void Traces_replay()
    {
        for (var seed = 0; seed < 5; seed++)
        {
            var run = new Schedule(Program, Model, seed).Run(60);
            Assert.Empty(run.Replay().Diagnostics.Where(d => d.Severity == Severity.Error).Select(d => d.Message));
        }
    }
}
