using System.Text.Json;
using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>The simulator tests clusters of 22 replicas: calls are answered, and deployments attacked.</summary>
public sealed class LargeClusterTests
{
    [Theory]
    [Long]
    [InlineData("HotStuff", "JolteonService")]
    [InlineData("Simplex", "SimplexService")]
    public void Without_faults_every_call_is_answered(string folder, string program)
    {
        var report = Simulate(folder, program, "--no-faults", "--runs", "1");
        Assert.InRange(Count(report, "calls"), 10, long.MaxValue);
        Assert.Equal(Count(report, "calls"), Count(report, "answered"));
    }

    // Runs of the length that suits four replicas answer one call in 100,000 steps.
    [Fact]
    [Long]
    public void With_faults_runs_are_long_enough_to_answer_calls()
    {
        var report = Simulate("HotStuff", "JolteonService", "--steps", "40000");
        Assert.InRange(Count(report, "answered"), 3, Count(report, "calls"));
    }

    // A single run can use up all the steps, so the attacker cannot wait for a later one.
    [Theory]
    [InlineData("HMAC-SHA256", 0, "nothing is violated")]
    [InlineData("Plain", 1, "MOM6022")]
    public void Without_invariants_the_first_run_attacks_the_deployment(string mechanism, int code, string text)
    {
        using var scratch = new Scratch();
        var program = scratch.Write(
            "Census.mommie",
            """
            PROGRAM Census
            ROLE Replica R;
            RECORD Present { Int round; }
            NODE Replica IN R {
              VAR Bool heard <- FALSE;
              INIT @@{ PUBLISH [ME, R, NOONE] Present(0); @@}
              TRANSITION Hear WHEN [q R == 1, ME, NOONE] Present p @@{ heard <- TRUE; @@}
            }
            """
        );
        var deployment = scratch.Write(
            "census.deploy",
            $"DEPLOYMENT census FOR Census\n[Authentication] * -> * : {mechanism};\n"
        );
        string[] options = ["--members", "R=22", "--allow-unproved", "--no-invariants", "--runs", "1"];
        var run = Tool.Run(["simulate", program, "--deployment", deployment, .. options]);
        Assert.True((int)run.Code == code, run.Output + run.Error);
        Assert.Contains(text, run.Output + run.Error);
    }

    private static long Count(JsonElement report, string name) => report.GetProperty(name).GetInt64();

    private static JsonElement Simulate(string folder, string program, params string[] options)
    {
        var run = Tool.Run([
            "simulate",
            Repository.PathOf("specs", folder, program + ".mommie"),
            "--deployment",
            Repository.PathOf("specs", folder, "large.deploy"),
            "--format",
            "json",
            .. options,
        ]);
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        return JsonSerializer.Deserialize<JsonElement>(run.Output);
    }
}
