using Xunit;

namespace Mommie.Nodes.Tests.Matching;

/// <summary>Dead instances leave a node even if something else of it never dies, and still never fire again.</summary>
public sealed class FiredInstanceTests
{
    private const int Steps = 2_000;

    private static readonly Generated Program = Generated.Of(
        """
        PROGRAM FiredInstances
        ROLE Node N;
        RECORD Step { Int n; }
        NODE Node IN N {
          VAR Int last <- 0;
          VAR Int view <- 0;
          INPUT turn();
          INPUT ask(Int n);
          OUTPUT ran(Int n);
          TRANSITION Ask ON ask(n) @@{ PUBLISH [ME, N, NOONE] Step(n); @@}
          TRANSITION Turn ON turn() @@{ view <- view + 1; @@}
          TRANSITION Note WHEN [_, ME, NOONE] Step s FOR Int v IN { view } @@{ @@}
          TRANSITION Early WHEN [_, ME, NOONE] Step s WHERE s.n > last @@{ EMIT ran(0 - s.n); @@}
          TRANSITION Next WHEN [_, ME, NOONE] Step s WHERE s.n == last + 1 @@{ last <- last + 1; EMIT ran(s.n); @@}
        }
        """,
        "N=n0 n1 n2"
    );

    [Fact]
    public void Instances_that_never_die_do_not_keep_those_of_other_transitions()
    {
        var node = new ObservedNode(Program, "n0");
        for (var n = 1; n <= Steps; n++)
        {
            foreach (var issuer in new[] { "n1", "n2" })
            {
                node.Core.Deliver(Program.Say(issuer, "n0", $"Step({n})"), cited: false);
                Assert.True(node.Run());
            }

            // Note keeps one instance per step.
            Assert.InRange(node.Instances - n, 0, 300);
        }

        Assert.Equal(
            Enumerable.Range(1, Steps).SelectMany(n => new[] { $"emit ran({-n})", $"emit ran({n})" }),
            node.Transcript.Where(line => line.StartsWith("emit", StringComparison.Ordinal))
        );
    }

    // A dead instance in a snapshot would keep the chunks that it names on disk.
    [Fact]
    public void A_snapshot_holds_no_dead_instance()
    {
        var node = new ObservedNode(Program, "n0");
        for (var n = 1; n <= 3; n++)
            node.Core.Deliver(Program.Say("n1", "n0", $"Step({n})"), cited: false);
        Assert.True(node.Run());
        Assert.Equal(6, node.Instances);

        node.Core.SaveSnapshot();
        Assert.Equal(3, node.Instances);
    }
}
