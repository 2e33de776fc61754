using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Durability;

/// <summary>A node whose restarts any clause bounds stays fully durable.</summary>
public sealed class BoundedRestartTests
{
    private const string Deployment = """
        [Constants]
        k = 1;
        [Principals]
        w1 : Worker; l1 : Lead;
        [Authentication]
        * <-> * : HMAC-SHA256;
        """;

    private const string Counter = """
        STABLE VAR Int kept <- 0;
        VAR Int count <- 0;
        INPUT tick();
        TRANSITION Tick ON tick() @@{ kept <- kept + 1; count <- count + 1; PUBLISH [ME, W, NOONE] Ticked(count); @@}
        """;

    private const string Bounded = "W RESTART; L RESTART AT MOST 0;";

    [Theory]
    [InlineData(Bounded, "Worker IN W", "w1", false)]
    [InlineData(Bounded, "Worker IN W", "l1", true)]
    [InlineData(Bounded, "Lead IN L", "l1", true)]
    [InlineData("W RESTART; L RESTART AT MOST k;", "Worker IN W", "l1", true)]
    [InlineData("W RESTART AT MOST 1; L RESTART;", "Lead IN L", "l1", true)]
    [InlineData("W RESTART; L AMNESIA AT MOST 0;", "Worker IN W", "l1", false)]
    public void Only_unbounded_members_lose_volatile_variables(string faults, string node, string name, bool isDurable)
    {
        var program = ProgramWith(faults, node);
        using var cluster = new StoredCluster(program, Deployment, Compile(program, text => text));
        Assert.Equal(!isDurable, cluster.Start(name).IsRelaxed);
        cluster.Call(name, "tick()");
        cluster.Start(name);
        Assert.Equal(("1", isDurable ? "1" : "0"), (cluster.Value(name, "kept"), cluster.Value(name, "count")));
    }

    [Theory]
    [InlineData(false, "0")]
    [InlineData(true, "1")]
    public void A_log_with_restart_steps_of_a_bounded_node_opens(bool stopsInOrder, string count)
    {
        var program = ProgramWith(Bounded, "Worker IN W");
        var earlier = Compile(program, text => Regex.Replace(text, @".*(ExemptFromRestarts|ExemptSets).*", ""));
        using var cluster = new StoredCluster(program, Deployment, earlier);
        Assert.True(cluster.Start("l1").IsRelaxed);
        cluster.Call("l1", "tick()");
        cluster.Start("l1");
        cluster.Call("l1", "tick()");
        if (stopsInOrder)
            cluster.Stop("l1");

        cluster.Peers.Program = Compile(program, text => text);
        Assert.False(cluster.Start("l1").IsRelaxed);
        Assert.Equal(("2", count), (cluster.Value("l1", "kept"), cluster.Value("l1", "count")));

        cluster.Call("l1", "tick()");
        var before = cluster.Peers["l1"].Core.Variables();
        Assert.Equal(before, cluster.Start("l1").Core.Variables());
    }

    private static string ProgramWith(string faults, string node) =>
        $$"""
            PROGRAM Crew
            ROLE Worker W;
            ROLE Lead L SUBSET OF W;
            CONST Int k;
            FAULTS { {{faults}} }
            RECORD Ticked { Int count; }
            NODE {{node}} { {{Counter}} }
            """;

    private static NodeProgram Compile(string program, Func<string, string> edit)
    {
        var files = NodeGenerator.GenerateWhole(new SourceText("test.mommie", program)).Files;
        return Generated
            .OfFiles([.. files.Select(f => new EmittedFile(f.Name, edit(f.Text)))], "W=w1 l1;L=l1", "k=1", "d")
            .Program;
    }
}
