using System.Runtime.CompilerServices;
using Mommie.Runtime.Nodes;
using Mommie.Testing;
using Xunit;

namespace Mommie.Nodes.Tests.Matching;

/// <summary>A match that waits long is dropped with its decoded record, and that changes nothing that the node does.</summary>
[Integration]
public sealed class DormancyTests
{
    private const int Steps = 5_000;

    private static readonly Generated Program = Generated.Of(
        """
        PROGRAM Dormancy
        ROLE Node N;
        RECORD Ask { Int n; SET<Int> tags; }
        RECORD Done { Int n; }
        DURATION d;
        NODE Node IN N {
          VAR Int view <- 0;
          VAR Bool open <- TRUE;
          VAR MAP<Node, Int> last <- MAP{ c: 0 | c IN N };
          INPUT turn();
          INPUT toggle();
          INPUT move(Node c, Int n);
          INPUT ask(Int n);
          INPUT drop(Int n);
          OUTPUT seen(Int what, Int n);
          TRANSITION Turn ON turn() @@{ view <- view + 1; @@}
          TRANSITION Toggle ON toggle() @@{ open <- !open; @@}
          TRANSITION Move ON move(c, n) @@{ last[c] <- n; @@}
          TRANSITION Own ON ask(n) @@{ PUBLISH [ME, N, NOONE] Ask(n, { 2, 1 }); @@}
          TRANSITION Drop ON drop(n) @@{ RETIRE [_, ME, NOONE] Ask a {{ WHERE a.n % 16 == n; }}; @@}
          TRANSITION Serve WHEN [_, ME, NOONE] Ask a FOR Int v IN { view } WHERE a.n % 5 == v % 5
          @@{ FOREACH (t IN a.tags) { EMIT seen(t, a.n); } @@}
          TRANSITION Both WHEN [_, ME, NOONE] Ask a WHERE !open && view % 2 == 1 || a.n == 0 @@{ EMIT seen(3, a.n); @@}
          TRANSITION Pass WHEN [c N == 1, ME, NOONE] Ask a WHERE a.n <= last[c]
          @@{ PUBLISH [ME, N, NOONE] Done(a.n) CITING [c, _, NOONE] Ask {{ a; }}; @@}
          TRANSITION Late WHEN [_, ME, NOONE] Ask a WHERE open && a.n % 3 == 0 AFTER d @@{ EMIT seen(4, a.n); @@}
        }
        """,
        "N=n0 n1 n2"
    );

    [Fact]
    [Campaign(Campaigns.Nodes)]
    public void Dormant_matches_change_no_firing_timer_or_snapshot() => Seeded.Each(2, Compare, first: 0);

    [Fact]
    public void The_record_of_a_statement_that_waits_long_is_freed_and_decoded_again_once()
    {
        var node = new SingleNode(Program, "n0");
        node.Hear("n1", "Ask(11, {8})");
        var record = LastRecord(node.Core);
        for (var n = 2; n < 2_000; n++)
        {
            node.Hear("n1", $"Ask({(15 * n) + 2}, {{}})");
        }

        GC.Collect();
        Assert.False(record.IsAlive);
        Assert.Equal(["seen(8, 11)"], node.Call("turn()").Outputs);

        node.Call("turn()").Call("turn()");
        var before = GC.GetAllocatedBytesForCurrentThread();
        node.Call("turn()");
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 2_000 * 100);
    }

    private static void Compare(int seed)
    {
        var (sleeping, plain) = (new ObservedNode(Program, "n0"), new ObservedNode(Program, "n0"));
        (plain.Core.HoldsOneByOne, plain.Core.Witness, sleeping.Core.Witness) = (true, null, null);
        var random = new Random(seed);
        for (var step = 0; step < Steps; step++)
        {
            var input = Input(random, step);
            foreach (var core in new[] { plain.Core, sleeping.Core })
            {
                core.Advance(TimeSpan.FromMilliseconds(step / 2.0));
                input(core);
                while (core.Run()) { }
            }

            Assert.Equal(plain.Core.NextDeadline, sleeping.Core.NextDeadline);
        }

        Assert.Equal(plain.Transcript, sleeping.Transcript);
        Assert.Equal(plain.Released, sleeping.Released);
        Assert.Equal(plain.Core.SaveSnapshot(), sleeping.Core.SaveSnapshot());
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference LastRecord(NodeCore core) => new(core.FindTable(0)!.Statements.Last().Record);

    private static Action<NodeCore> Input(Random random, int step)
    {
        var (n, issuer) = (random.Next(Steps), $"n{random.Next(1, 3)}");
        return random.Next(3_000) switch
        {
            < 3 => Call("turn()"),
            < 7 => Call("toggle()"),
            < 12 => Call($"move({issuer}, {random.Next(step + 1) / 2})"),
            < 14 => Call($"drop({n % 16})"),
            < 200 => Call($"ask({n})"),
            _ => core => core.Deliver(Program.Say(issuer, "n0 n1 n2", $"Ask({n}, {{1}})"), cited: false),
        };

        static Action<NodeCore> Call(string call) => core => core.Call(core.Parse(call, out _)!);
    }
}
