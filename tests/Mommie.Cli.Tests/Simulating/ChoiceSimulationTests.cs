using System.Text.Json;
using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>Simulated nodes vary the value that a FOR takes.</summary>
[Integration]
public sealed class ChoiceSimulationTests : IDisposable
{
    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [Long]
    [InlineData("none")]
    [InlineData("group")]
    public void A_violation_that_needs_other_values_is_found_reproduced_shrunk_and_replayed(string logMode)
    {
        var program = Program("", "!(p.last == 3 && p.before == 2)");
        var trace = scratch.PathOf("run.jsonl");
        var run = Simulate(program, "--log-mode", logMode, "--trace", trace);
        Assert.True(run.Code == ExitCode.Refuted, run.Output + run.Error);
        var steps = File.ReadAllLines(trace);
        Assert.InRange(steps.Count(step => step.Contains("\"Roll\"", StringComparison.Ordinal)), 2, 4);

        var replay = Tool.Run("replay", program, trace);
        Assert.True(replay.Code == ExitCode.Ok, replay.Output + replay.Error);
        Assert.Contains("all valid", replay.Output);

        using var json = JsonDocument.Parse(run.Output);
        var seed = json.RootElement.GetProperty("failure").GetProperty("seed").ToString();
        Simulate(program, "--log-mode", logMode, "--trace", trace, "--seed", seed);
        Assert.Equal(steps, File.ReadAllLines(trace));
    }

    [Theory]
    [Long]
    [InlineData("")]
    [InlineData("FAULTS { P RESTART; }")]
    public void A_node_that_recovers_chooses_as_its_shadow_does(string faults)
    {
        var run = Simulate(Program(faults, "p.last <= 3"), "--log-mode", "group");
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        using var json = JsonDocument.Parse(run.Output);
        Assert.InRange(json.RootElement.GetProperty("restarts").GetInt64(), 20, long.MaxValue);
        Assert.InRange(json.RootElement.GetProperty("snapshots").GetInt64(), 5, long.MaxValue);
    }

    private string Program(string faults, string invariant) =>
        scratch.Write(
            "Dice.mommie",
            $$"""
            PROGRAM Dice
            ROLE Player P;
            {{faults}}
            NODE Player IN P {
              STABLE VAR Int threes <- 0;
              VAR Int before <- 0;
              VAR Int last <- 0;
              INPUT roll(); OUTPUT rolled(Int face);
              TRANSITION Roll ON roll() FOR Int face IN 1 .. 3
              @@{ before <- last; last <- face; IF (face == 3) { threes <- threes + 1; } EMIT rolled(face); @@}
            }
            INVARIANT NoStraight : FORALL p IN P : {{invariant}}
            """
        );

    private Outcome Simulate(string program, params string[] options)
    {
        var deployment = scratch.Write(
            "dice.deploy",
            "DEPLOYMENT dice FOR Dice\n[Authentication] * -> * : HMAC-SHA256;\n"
        );
        return Tool.Run([
            "simulate",
            program,
            "--deployment",
            deployment,
            "--allow-unproved",
            "--steps",
            "20000",
            "--format",
            "json",
            .. options,
        ]);
    }
}
