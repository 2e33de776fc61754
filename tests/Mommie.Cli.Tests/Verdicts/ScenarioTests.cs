using Mommie.Api;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>SCENARIO, START and <c>explore</c>.</summary>
public sealed class ScenarioTests
{
    private const string Counter = """
        PROGRAM Counter
        ROLE Peer P;
        FAULTS { P RESTART; P CRASH AT MOST 1; }
        RECORD Tick { Int n; }
        NODE Peer IN P {
          STABLE VAR Int count <- 0;
          VAR Int heard <- -1;
          INPUT add(Int k);
          INIT @@{ heard <- 0; @@}
          TRANSITION Add ON add(k) @@{ count <- count + k; PUBLISH [ME, P MINUS { ME }, NOONE] Tick(count); @@}
          TRANSITION Hear WHEN [p P == 1, ME, NOONE] Tick t WHERE t.n > heard @@{ heard <- t.n; @@}
        }

        """;

    private const string Items = "P = { a, b }; INPUT add AT MOST 2; INT 0 .. 1; RESTARTS AT MOST 1;";
    private const string Plain = $"INVARIANT Trivial : TRUE\nMODEL m {{ {Items} }}\n";

    [Theory]
    [InlineData("a.add(1);", 2)]
    [InlineData("a.INIT; a.Add WHERE k == 0; EXPECT a.count == 0;", 2)]
    [InlineData("...; b.Hear WHERE t.n == 2;", 5)]
    [InlineData("a.add(1); RESTART a; EXPECT a.count == 1 && a.heard == -1;", 3)]
    [InlineData("a.add(1); CRASH a; b.Hear;", 5)]
    [InlineData("...; a.Add; EXPECT a.count == 2;", 3)]
    public void A_match_is_a_shortest_run_that_replays(string steps, int length)
    {
        var program = $"{Counter}{Plain}SCENARIO s IN m {{ {steps} }}";
        var report = Verification.Verify(program);
        var run = Assert.Single(report.Models[0].Reachable).Witness!;
        Assert.Equal((Verdict.Ok, length), (report.Verdict, run.TraceLength));
        Assert.True(RestartTests.Replays(program, run));
        Assert.Equal(Planner.ProgramHash(new("P", Counter)), Planner.ProgramHash(new("P", program)));
    }

    [Theory]
    [InlineData("a.add(0); b.Hear;", "WHERE t.n > heard is false")]
    [InlineData("a.add(1); b.Hear WHERE t.n == 2;", "t.n == 2 is false wherever it is enabled")]
    [InlineData(
        "a.add(1); a.add(1); a.add(1);",
        "this step: add is called twice at most at each node (to widen: INPUT add AT MOST n;)"
    )]
    [InlineData("RESTART a; RESTART a;", "allows no further restart")]
    [InlineData("...; EXPECT a.count == 3;", "a.count == 3 is false")]
    public void A_mismatch_names_its_cause(string steps, string cause)
    {
        var run = Tool.RunWith($"{Counter}{Plain}SCENARIO s IN m {{ {steps} }}", "verify", "-");
        Assert.Equal(ExitCode.Refuted, run.Code);
        Assert.Contains(cause, run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a.add(0);", "INVARIANT I : FORALL p IN P : p.count < 2", ModelVerdict.Violated)]
    [InlineData("a.add(0); b.add(0);", "INVARIANT I : FORALL p IN P : p.count < 2", ModelVerdict.Holds)]
    [InlineData(
        "a.add(1); b.add(1);",
        "INVARIANT I : FORALL p IN P, q IN P : p.count == q.count",
        ModelVerdict.Violated
    )]
    [InlineData("a.add(1);", "PROPERTY I : EXISTS p IN P : EVENTUALLY p.count > 0", ModelVerdict.Holds)]
    [InlineData("a.add(0);", "PROPERTY I : EXISTS p IN P : EVENTUALLY p.count > 0", ModelVerdict.Violated)]
    [InlineData("a.add(1);", "PROPERTY I : EXISTS p IN P : ALWAYS p.heard >= 0", ModelVerdict.Violated)]
    public void A_search_with_START_covers_the_prefix_and_what_follows(string steps, string claim, ModelVerdict verdict)
    {
        var program = $"{Counter}{claim}\nMODEL m {{ {Items} START s; }}\nSCENARIO s IN m {{ {steps} }}";
        var model = Verification.Verify(program).Models[0];
        Assert.Equal(verdict, model.Verdict);
        if (model.Violated is { } run)
            Assert.True(RestartTests.Replays(program, run));
    }

    [Fact]
    public void A_START_without_a_match_fails()
    {
        var program = $"{Counter}{Plain}MODEL n {{ P = {{ a, b }}; START s; }}\nSCENARIO s IN m {{ a.Add; a.Add; }}";
        Assert.Equal(ExitCode.Ok, Tool.RunWith(program, "verify", "-", "--model", "m").Code);
        Assert.Equal(ExitCode.Refuted, Tool.RunWith(program, "verify", "-", "--model", "n").Code);
    }

    [Fact]
    public void RaftService_without_its_figure_8_rule_is_refuted()
    {
        var program = Service("RaftService").Replace(" && termAt(i) == term\n", "\n", StringComparison.Ordinal);
        var run = Tool.RunWith(program, "verify", "-", "--model", "figure8");
        Assert.Contains("LeaderCompleteness is violated", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    [Long]
    public void A_Byzantine_primary_strands_a_client_of_PbftService()
    {
        const string stranded = """

            PROPERTY Served FAIR forwardTimeout, requestTimeout, newViewTimeout, checkpointTimeout, backlogTimeout :
              FORALL c IN HONEST(C) : c.open != NIL LEADSTO c.open == NIL || EXISTS r IN HONEST(R) : r.view > 0
            MODEL stranded {
              C = { c1 }; R = { r1, r2, r3, r4 }; f = 1; FAULTY = { r1 }; Op = { a };
              batchSize = 1; pipeline = 1; period = 3; window = 3; maxBackoff = 1;
              SEQ AT MOST 1; EXTERN FREE; INPUT submit AT MOST 2; BOUND view == 0;
              START behind; CHECK Served;
            }
            SCENARIO behind IN stranded {
              c1.submit(a);
              r2.AcceptProposal WHERE p.batch == SEQ{Request(c1, 1, a)};
              r4.AcceptProposal WHERE p.batch[0].stamp == 0;
              r3.Second; r3.Prepared; r2.Prepared; r2.Execute;
              c1.Accept; c1.submit(a);
            }
            """;
        var run = Tool.RunWith(Service("PbftService") + stranded, "verify", "-", "--model", "stranded");
        Assert.Contains("Served is violated", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void An_explored_run_prints_as_a_scenario_that_matches_it()
    {
        var file = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName() + ".mommie");
        File.WriteAllText(file, $"{Counter}{Plain}SCENARIO s IN m {{ a.add(1); }}");
        try
        {
            var run = Tool.RunWith(
                "b.INIT\nRESTART a\nundo\nb.Hear\neval b.heard + 41\nscenario t\n",
                "explore",
                file,
                "--scenario",
                "s"
            );
            Assert.Equal(ExitCode.Ok, run.Code);
            Assert.Contains("\n42\n", run.Output, StringComparison.Ordinal);
            var printed = run.Output[run.Output.IndexOf("SCENARIO", StringComparison.Ordinal)..];
            Assert.Equal("SCENARIO t IN m {\n  a.INIT;\n  a.Add WHERE k == 1;\n  b.INIT;\n  b.Hear;\n}\n", printed);
            Assert.Equal(4, Verification.Verify(Counter + Plain + printed).Models[0].Reachable[0].Witness?.TraceLength);
            Assert.Equal(2, (int)Tool.RunWith("b.Hear\n", "explore", file).Code);
        }
        finally
        {
            File.Delete(file);
        }
    }

    private static string Service(string name) =>
        File.ReadAllText(Repository.PathOf("specs", "Services", name + ".mommie"));
}
