using Mommie.Api;
using Mommie.Nodes.Tests.BodyTests;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Deadlines;

/// <summary>Hand-written bodies that set DEADLINEs, and the traces of their passing.</summary>
public sealed class DeadlineBodyTests
{
    private const string Text = """
        PROGRAM Renewing
        ROLE T N;
        DURATION term;
        DURATION guard;
        ASSUME term < guard;
        NODE T IN N {
          DEADLINE mine;
          DEADLINE theirs;
          INPUT renew(Int n);
          INPUT give();
          TRANSITION Renew ON renew(n) @@{ IF (n > 0) { mine <- term; } @@}
          TRANSITION Give ON give() @@{ theirs <- guard; @@}
        }
        MODEL m { N = { n1 }; INT 0 .. 1; }
        """;

    private const string Body = """
        namespace Renewing;
        public partial class TRenew
        {
            partial void Body(IT node, long n)
            {
                if (CONDITION)
                    node.Mine = DeadlineState.running_term;
            }
        }
        """;

    private static readonly Lazy<Generated> ByHand = new(() =>
        Generated.Of(Text, "N=n1", "", "term guard", Body.Replace("CONDITION", "n is 1 or -1"), "T.Renew")
    );

    private static readonly Lazy<Suite> Tests = new(() => Suite.Of(Text));

    [Fact]
    public void A_hand_written_body_moves_the_expiry()
    {
        var node = new SingleNode(ByHand.Value, "n1").Call("renew(1)").At(0.5).Call("renew(1)").At(1.4);
        Assert.Equal("running_term", node.Core.Value("mine")!.ToString());
        Assert.Equal("passed", node.At(1.5).Core.Value("mine")!.ToString());
    }

    [Theory]
    [InlineData("renew(2)", @"(?s)\(set again\).*\(unchanged\)")]
    [InlineData("renew(-1)", @"(?s)\(unchanged\).*\(set again\)")]
    public void A_missing_or_extra_renewal_stops_the_node(string call, string report)
    {
        var node = new SingleNode(ByHand.Value, "n1").Call("renew(1)");
        Assert.Matches(report, Assert.Throws<NodeStoppedException>(() => node.Call(call)).Message);
    }

    [Theory]
    [Long]
    [InlineData("n > 0", false)]
    [InlineData("n > 0 && node.Mine == DeadlineState.passed", true)]
    public void Generated_tests_catch_a_missing_renewal(string condition, bool fails)
    {
        var outcomes = Tests.Value.Run(Suite.Parse(Body.Replace("CONDITION", condition)));
        Assert.Equal(fails, outcomes.Single(outcome => outcome.Name == "T_Renew").Failure is not null);
        Assert.DoesNotContain(outcomes, outcome => outcome.Name.Contains("passes"));
    }

    [Fact]
    public void A_passing_cannot_be_written_by_hand() =>
        Assert.Contains(
            NodeGenerator.Generate(new SourceText("test.mommie", Text), null, ["T.mine_passes"]).Diagnostics,
            diagnostic => diagnostic.Code == "MOM5103"
        );

    [Fact]
    public void Replay_accepts_passings_in_any_order()
    {
        var trace = new NodeTrace(new("Renewing", "test.mommie", Text, "m", []));
        var core = (NodeCore)
            ByHand.Value.Program.Create(ByHand.Value.Setting, new("n1"), null, new SingleNode(ByHand.Value, "n1"));
        core.Witness = trace;
        core.Revise(new Dictionary<string, TimeSpan> { ["term"] = new(20), ["guard"] = new(10) }, long.MaxValue);
        core.Start(TimeSpan.Zero);
        core.Call(core.Parse("renew(1)", out _)!);
        core.Call(core.Parse("give()", out _)!);
        core.Run();
        core.Advance(new(20));
        core.Run();

        using var lines = new StringWriter();
        trace.WriteTo(lines);
        Assert.Matches("(?s)Renew\".*Give\".*theirs_passes.*mine_passes", lines.ToString());
        var report = Traces.Replay(new("test.mommie", Text), new("test.trace", lines.ToString()));
        Assert.True(report.Accepted, string.Join('\n', report.Diagnostics.Select(d => d.Message)));
    }
}
