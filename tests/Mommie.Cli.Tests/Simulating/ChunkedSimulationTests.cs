using System.Text.Json;
using System.Text.RegularExpressions;
using Mommie.Cli.Tests.Executable;
using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>Simulated runs in which every value of a TYPE is chunked.</summary>
[Integration]
public sealed class ChunkedSimulationTests
{
    [Fact]
    [Campaign(Campaigns.Simulate)]
    public void Restarts_and_faulty_chunks_violate_nothing() =>
        Seeded.Each(
            1,
            seed => Withstand("PrimaryBackup/PrimaryBackupRepaired", "audited", "Op Result", 8000, seed),
            first: 0
        );

    [Fact]
    [Long]
    [Campaign(Campaigns.Simulate)]
    public void Nor_do_they_if_checkpoints_are_chunked() =>
        Seeded.Each(1, seed => Withstand("Pbft/Pbft", "mixed", "Op Result AppState", 20_000, seed), first: 0);

    [Fact]
    [Long]
    public void A_violation_is_still_found_and_its_trace_replays()
    {
        const string Program = "PrimaryBackup/PrimaryBackupByzantine";
        using var scratch = new Scratch();
        var trace = scratch.PathOf("run.jsonl");
        var run = Simulate(
            scratch,
            Program,
            "byzantine",
            "Op Result",
            $"--steps 5000000 --check Agreement --trace {trace}"
        );
        Assert.True(run.Code == ExitCode.Refuted, run.Output + run.Error);

        var replay = Tool.Run("replay", Repository.PathOf("specs", Program + ".mommie"), trace);
        Assert.True(replay.Code == ExitCode.Ok, replay.Output + replay.Error);
    }

    private static void Withstand(string program, string deployment, string types, int steps, int seed)
    {
        using var scratch = new Scratch();
        var options = $"--steps {steps} --seed {SimulateTests.FirstRunOf(seed)} --log-mode group";
        var run = Simulate(scratch, program, deployment, types, options);
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        if (!Seeds.AreFixed)
            return;
        using var json = JsonDocument.Parse(run.Output);
        Assert.True(json.RootElement.GetProperty("firings").GetInt64() > steps / 50);
        Assert.True(json.RootElement.GetProperty("restarts").GetInt64() > 0);
        Assert.True(json.RootElement.GetProperty("snapshots").GetInt64() > 0);
    }

    private static Outcome Simulate(Scratch scratch, string program, string deployment, string types, string options)
    {
        var (folder, name) = (program.Split('/')[0], program.Split('/')[1]);
        var text = File.ReadAllText(Repository.PathOf("specs", folder, deployment + ".deploy"));
        var lines = string.Concat(types.Split(' ').Select(type => $"  {type} : Chunked(SHA-256);\n"));
        return Tool.Run([
            "simulate",
            Repository.PathOf("specs", program + ".mommie"),
            "--deployment",
            scratch.Write("d.deploy", Regex.Replace(text, @"FOR \w+", $"FOR {name}") + "\n[References]\n" + lines),
            "--allow-unproved",
            "--format",
            "json",
            .. options.Split(' '),
        ]);
    }
}
