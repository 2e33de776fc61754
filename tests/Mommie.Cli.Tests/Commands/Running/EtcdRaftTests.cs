using System.Diagnostics;
using Mommie.Cli.Tests.Deploying;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Running;

/// <summary>Runs samples/EtcdRaft, which installs Go and etcd's library from Debian if they are missing.</summary>
[Long]
public sealed class EtcdRaftTests
{
    // The script's exit code if it cannot install what it needs.
    private const int Unavailable = 69;
    private const string GoPath = "/usr/share/gocode";

    private static readonly string Program = Repository.PathOf("samples/EtcdRaft/EtcdRaft.mommie");

    [Fact]
    public async Task The_library_follows_the_program_and_exercises_every_transition() =>
        Assert.Contains("every transition was exercised", await RunAsync("--seeds", "4"));

    // run.sh always starts at seed 1, so this builds its driver and does what it does for one seed.
    [Fact]
    [Campaign(Campaigns.Commands)]
    public async Task It_follows_the_program_in_random_runs()
    {
        if (!Directory.Exists(Path.Combine(GoPath, "src/go.etcd.io/etcd/raft")))
            await RunAsync("--seeds", "4");
        using var place = new Scratch();
        var driver = place.PathOf("driver");
        string[] build =
        [
            "GO111MODULE=off",
            "GOFLAGS=",
            "CGO_ENABLED=0",
            $"GOPATH={GoPath}",
            "go",
            "build",
            "-o",
            driver,
        ];
        Assert.Equal((0, ""), ExternalCommand.Run(Repository.PathOf("samples/EtcdRaft/driver"), "env", build));
        foreach (var seed in Seeds.Draw(8, first: 5))
        {
            var (code, log) = ExternalCommand.Run(
                place.Root,
                driver,
                "-seed",
                $"{seed}",
                "-nodes",
                seed % 2 == 1 ? "3" : "5"
            );
            Assert.True(code == 0, $"seed {seed}: the driver exits with {code}");
            var replay = Tool.Run("replay", Program, place.Write("run.ndjson", log), "--invariants");
            Assert.True(replay.Code == ExitCode.Ok, $"seed {seed}: {replay.Output}{replay.Error}");
            Seeds.Judged();
        }
    }

    [Fact]
    public async Task Each_planted_bug_is_refused_at_the_first_event_that_shows_it() =>
        Assert.Equal(
            6,
            (await RunAsync("--bugs"))
                .Split('\n')
                .Count(line => line.Contains(": refused at line ", StringComparison.Ordinal))
        );

    [Fact]
    public void The_invariants_hold_in_the_MODELs() =>
        Assert.Equal(ExitCode.Ok, Tool.Run("verify", Program, "--strict").Code);

    private static async Task<string> RunAsync(params string[] arguments)
    {
        using var place = new Scratch();
        var tool = place.Write("mommie", $"#!/bin/sh\nexec dotnet '{ToolAssembly.Location}' \"$@\"\n");
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(tool, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        var start = new ProcessStartInfo("bash", [Repository.PathOf("samples/EtcdRaft/run.sh"), .. arguments])
        {
            Environment = { ["MOMMIE"] = tool },
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        var ending = TestContext.Current.CancellationToken;
        using var process = Process.Start(start)!;
        process.StandardInput.Close();
        var errors = process.StandardError.ReadToEndAsync(ending);
        var output = await process.StandardOutput.ReadToEndAsync(ending);
        await process.WaitForExitAsync(ending);
        Assert.SkipWhen(process.ExitCode == Unavailable, await errors);
        Assert.True(process.ExitCode == 0, output + await errors);
        return output;
    }
}
