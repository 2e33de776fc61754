using Mommie.Api;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.HandWritten;

/// <summary>A generated node reports every receipt and firing to the assertions of its hand-written bodies.</summary>
public sealed class NodeTriggerTests
{
    private const string Text = """
        PROGRAM Votes
        ROLE Peer P;
        RECORD Aye { Int n; }
        NODE Peer IN P {
          VAR Int commit <- 0;
          VAR Int calls <- 0;
          INPUT say(Int n);
          TRANSITION Say ON say(n) @@{ calls <- calls + 1; PUBLISH [ME, P, NOONE] Aye(n); @@}
          TRANSITION Win WHEN [P >= 2, ME, NOONE] Aye a @@{ commit <- a.n; RETIRE [_, _, _] Aye {{ n == a.n; }}; @@}
        }
        """;

    private const string Bodies = """
        namespace Votes;

        public sealed partial class PeerWin
        {
            partial void Body(IPeer node, Aye a) => node.Commit = a.N;
        }
        """;

    [Fact]
    public void A_short_quorum_in_the_matching_code_stops_the_node()
    {
        var correct = new Cluster(Load(Text)).Call("p1", "say(1)").Call("p2", "say(1)");
        Assert.Equal("1", correct["p1", "commit"]);

        // The matcher is that of the lowered program, and the body spec gets its quorum back.
        var lowered = Load(Text.Replace("P >= 2", "P >= 1"), code => code.Replace("() => 1L,", "() => 2L,"));
        var stop = Assert.Throws<NodeStoppedException>(() => new Cluster(lowered).Call("p1", "say(1)"));
        Assert.Contains("1 of the 2 issuers needed: {p1}", stop.Message);
    }

    [Fact]
    public void A_variable_that_the_application_assigns_is_reported_at_the_next_checked_firing()
    {
        var cluster = new Cluster(Load(Text)).Call("p1", "say(1)");
        cluster.Nodes["p1"].GetType().GetProperty("Calls")!.SetValue(cluster.Nodes["p1"], 7L);
        cluster.Call("p1", "say(2)");
        var stop = Assert.Throws<NodeStoppedException>(() => cluster.Call("p2", "say(1)"));
        var found = Assert.Single(Assert.IsType<BodyAssertionException>(stop.InnerException).Differences);
        Assert.Equal(("calls", "1 (after Say)", "7"), (found.Subject, found.Expected, found.Actual));
    }

    private static Generated Load(string text, Func<string, string>? edit = null)
    {
        var files = NodeGenerator.Generate(new("test.mommie", text), null, ["Peer.Win"]).Files;
        var edited = files.Select(file => new EmittedFile(file.Name, edit?.Invoke(file.Text) ?? file.Text));
        return Generated.OfFiles([.. edited, new("Bodies.cs", Bodies)], "P=p1 p2 p3", "", "d");
    }
}
