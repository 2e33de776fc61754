using System.Text.Json;
using System.Text.RegularExpressions;
using Mommie.Cli.Tests.Executable;
using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>Simulated runs in which every value of a TYPE is chunked.</summary>
public sealed class ChunkedSimulationTests
{
    [Theory]
    [InlineData("PrimaryBackup/PrimaryBackupRepaired", "audited", "Op Result")]
    [InlineData("Pbft/Pbft", "mixed", "Op Result AppState")]
    public void Restarts_and_faulty_chunks_violate_nothing(string program, string deployment, string types)
    {
        TestTier.Sample(deployment, "audited");
        var steps = TestTier.Size(8000, 200_000);
        using var scratch = new Scratch();
        var run = Simulate(scratch, program, deployment, types, $"--steps {steps} --log-mode group");

        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        using var json = JsonDocument.Parse(run.Output);
        Assert.True(json.RootElement.GetProperty("firings").GetInt64() > steps / 50);
        Assert.True(json.RootElement.GetProperty("restarts").GetInt64() > 0);
        Assert.True(json.RootElement.GetProperty("snapshots").GetInt64() > 0);
    }

    [Fact]
    public void A_violation_is_still_found_and_its_trace_replays()
    {
        TestTier.SkipUnlessLong("the search takes some hundred thousand steps");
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
