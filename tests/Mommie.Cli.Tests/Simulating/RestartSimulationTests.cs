using System.Text.Json;
using Mommie.Api;
using Mommie.Cli.Tests.Executable;
using Mommie.Cluster;
using Mommie.Cluster.Programs;
using Mommie.Runtime.Hosting;
using Mommie.Simulation;
using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>Simulated nodes that flush only for their STABLE variables, and take the restart step after a crash.</summary>
[Integration]
public sealed class RestartSimulationTests : IDisposable
{
    private static readonly string Deployment = Repository.PathOf("tests", "cases", "node", "tickets.deploy");
    private static readonly string Program = File.ReadAllText(
        Repository.PathOf("tests", "cases", "node", "Tickets.mommie")
    );

    private readonly Scratch scratch = new();

    [Fact]
    [Long]
    public void Stable_variables_and_renewed_promises_survive_power_failures()
    {
        var run = Simulate(scratch.Write("Tickets.mommie", Program));
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        using var json = JsonDocument.Parse(run.Output);
        Assert.InRange(json.RootElement.GetProperty("restarts").GetInt64(), 50, long.MaxValue);
    }

    [Fact]
    public void A_volatile_counter_is_caught_and_its_restart_replayed()
    {
        var program = scratch.Write(
            "Tickets.mommie",
            Program.Replace("STABLE VAR Int issued", "VAR Int issued", StringComparison.Ordinal)
        );
        var trace = scratch.PathOf("run.jsonl");
        var run = Simulate(program, "--trace", trace);
        Assert.True(run.Code == ExitCode.Refuted, run.Output + run.Error);
        Assert.Contains("\"kind\":\"restart\"", File.ReadAllText(trace));
        var replay = Tool.Run("replay", program, trace);
        Assert.True(replay.Code == ExitCode.Ok, replay.Output + replay.Error);
    }

    [Fact]
    [Long]
    public void A_volatile_counter_is_safe_if_another_clause_bounds_its_restarts()
    {
        var bounded = Program
            .Replace("STABLE VAR Int issued", "VAR Int issued", StringComparison.Ordinal)
            .Replace("ROLE Dispenser D;", "ROLE Site S; ROLE Dispenser D SUBSET OF S;", StringComparison.Ordinal)
            .Replace("D RESTART;", "S RESTART; D RESTART AT MOST 0;", StringComparison.Ordinal);
        var run = Simulate(scratch.Write("Tickets.mommie", bounded));
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
    }

    [Fact]
    public void A_node_that_releases_its_effects_before_the_flush_is_caught()
    {
        var source = new SourceText("Tickets.mommie", Program);
        var files = NodeGenerator
            .GenerateSimulated(source)
            .Files.Select(file => new EmittedFile(
                file.Name,
                file.Text.Replace("NodeCore.MayDiffer(savedIssued, Issued)", "false", StringComparison.Ordinal)
            ))
            .ToList();
        var path = ProgramCompiler.Compile("Tickets", files, _ => null, scratch.PathOf(""), typeof(Judge).Assembly);
        var options = new PreparationOptions
        {
            FirstAddress = null,
            Plan = new()
            {
                Simulated = true,
                Members = new Dictionary<string, int> { ["C"] = 2 },
            },
        };
        var cancel = TestContext.Current.CancellationToken;
        var plan = Preparation
            .Prepare(source, new(Deployment, File.ReadAllText(Deployment)), options, new Progress<Progress>(), cancel)
            .Plan!;
        var system = new SimulatedSystem(LoadedProgram.Load(path, false).Program, plan, new(null, []), [])
        {
            LogMode = LogMode.Group,
        };
        Assert.Equal("AUTHENTIC", Simulator.Run(system, 1, 20_000, _ => { }, cancel).Failure?.Violation.Name);
    }

    public void Dispose() => scratch.Dispose();

    private static Outcome Simulate(string program, params string[] options) =>
        Tool.Run([
            "simulate",
            program,
            "--deployment",
            Deployment,
            "--members",
            "C=2,D=1",
            "--log-mode",
            "group",
            "--steps",
            "20000",
            "--seed",
            "1",
            "--format",
            "json",
            .. options,
        ]);
}
