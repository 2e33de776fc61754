using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>Nodes drop dead statements and fired instances, and nothing else.</summary>
public sealed class CollectionTests
{
    private const string Counter = """
        PROGRAM Counter
        ROLE T N;
        RECORD Ask { Int n; }
        NODE T IN N {
          VAR MAP<T, Int> last <- MAP{ i: 0 | i IN N };
          INPUT ask(Int n);
          OUTPUT served(Int n);
          TRANSITION Send ON ask(n) @@{ PUBLISH [ME, N, NOONE] Ask(n); @@}
          TRANSITION Serve WHEN [p N == 1, ME, NOONE] Ask a WHERE a.n > last[p] && a.n <= last[p] + 10
          @@{ last[p] <- a.n; EMIT served(a.n); @@}
        }
        """;

    private static Generated Program => Generated.Of(Counter, "N=n1 n2");

    [Fact]
    public void Memory_is_flat_without_any_RETIRE_and_a_resent_statement_is_refused()
    {
        var node = Started(Program);
        Assert.All(Serve(node, 1, 2_000), intake => Assert.Equal(Intake.Held, intake));
        Assert.InRange(node.Core.Counters.Held + node.Instances, 0, 64);
        Assert.Equal(2_000, node.Core.Counters.Held + node.Released.Count);
        Assert.InRange(node.Core.QuotaUsage().Values.Sum(), 0, 32 * 1024);

        node.Transcript.Clear();
        Assert.All(Serve(node, 1, 1_900), intake => Assert.Equal(Intake.NotNeeded, intake));
        Assert.Empty(node.Transcript);
    }

    [Fact]
    public void Collection_does_not_end_the_duty_to_deliver()
    {
        var node = Started(Program);
        for (var n = 1L; n <= 200; n++)
        {
            node.Core.Call(new("ask", [n]));
            node.Run();
        }

        Assert.InRange(node.Core.Counters.Held, 0, 32);
        Assert.DoesNotContain(node.Transcript, line => line.StartsWith("retire", StringComparison.Ordinal));
    }

    [Fact]
    public void A_quota_smaller_than_the_sweep_interval_does_not_stall_its_issuer()
    {
        var node = Started(Program);
        node.Core.Revise(Program.Setting.Durations, budgetPerIssuer: 2_000);
        Assert.All(Serve(node, 1, 100), intake => Assert.Equal(Intake.Held, intake));
    }

    [Fact]
    public void A_large_sweep_under_pressure_waits_for_a_deadline_that_the_host_sees()
    {
        var program = Program;
        var node = Started(program);
        node.Core.Revise(program.Setting.Durations, budgetPerIssuer: 2_000 * 600);
        for (var n = 1_000; n < 3_000; n++)
            node.Core.Deliver(program.Say("n2", "n1", $"Ask({n})"), cited: false);
        Serve(node, 1, 2);
        Assert.Single(node.Released);
        node.Core.Advance(node.Core.NextDeadline!.Value);
        node.Run();
        Assert.Equal(2, node.Released.Count);
        Assert.Null(node.Core.NextDeadline);
    }

    [Fact]
    public void Nothing_is_collected_while_an_old_log_is_replayed()
    {
        var node = Started(Program);
        node.Core.Rules = new(2);
        Serve(node, 1, 200);
        Assert.Equal([Intake.Held], Serve(node, 0, 0));
        Assert.Empty(node.Released);

        node.Core.Rules = ReplayRules.Current;
        Serve(node, 201, 201);
        Assert.Equal(0, node.Core.Counters.Held);
    }

    [Fact]
    public void A_hand_written_body_that_lowers_a_watermark_stops_the_node_even_without_assertions()
    {
        const string bodies = """
            namespace Counter;
            public sealed partial class TServe
            {
                partial void Body(IT node, Mommie.Runtime.Principal p, Ask a) => node.Last = node.Last.Set(p, a.N == 5 ? 0 : a.N);
            }
            """;
        var program = Generated.Of(Counter, "N=n1 n2", bodies: bodies, byHand: "T.Serve");
        var host = new ObservedNode(program, "n1");
        var unasserted = new NodeSetting
        {
            Principals = program.Setting.Principals,
            Members = program.Setting.Members,
            Constants = program.Setting.Constants,
            Durations = program.Setting.Durations,
            Assertions = Assertions.Off,
        };
        var core = program.Program.Create(unasserted, new("n1"), null, host);
        core.Start(TimeSpan.Zero);
        core.Deliver(program.Say("n2", "n1", "Ask(4)"), cited: false);
        core.Run();
        core.Deliver(program.Say("n2", "n1", "Ask(5)"), cited: false);
        Assert.Contains(
            "Serve lowered or removed an entry of last",
            Assert.Throws<NodeStoppedException>(() => core.Run()).Message
        );
    }

    private static ObservedNode Started(Generated program)
    {
        var node = new ObservedNode(program, "n1");
        node.Run();
        return node;
    }

    private static List<Intake> Serve(ObservedNode node, int first, int last)
    {
        var program = Program;
        var intakes = new List<Intake>();
        for (var n = first; n <= last; n++)
        {
            intakes.Add(node.Core.Deliver(program.Say("n2", "n1", $"Ask({n})"), cited: false));
            node.Run();
        }

        return intakes;
    }
}
