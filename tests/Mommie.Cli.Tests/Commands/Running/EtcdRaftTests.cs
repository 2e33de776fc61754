using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Running;

/// <summary>Runs samples/EtcdRaft, which installs Go and both libraries from Debian if they are missing.</summary>
[Long]
public sealed partial class EtcdRaftTests
{
    // The script's exit code if it cannot install what it needs.
    private const int Unavailable = 69;

    private static readonly string Program = Repository.PathOf("samples/EtcdRaft/EtcdRaft.mommie");

    [Fact]
    public async Task The_library_follows_the_program_and_exercises_every_transition() =>
        Assert.Contains("every transition was exercised", await RunAsync(0, "etcd", "--runs", "100"));

    [Fact]
    [Campaign(Campaigns.Commands)]
    public async Task It_follows_the_program_in_random_runs()
    {
        const int Runs = 20;
        foreach (var seed in Seeds.Draw(1, first: 10))
        {
            await RunAsync(0, "etcd", "--seed", $"{(long)seed * Runs % int.MaxValue}", "--runs", $"{Runs}");
            Seeds.Judged(2 * Runs);
        }
    }

    [Fact]
    public async Task Each_planted_bug_is_found_and_shrunk()
    {
        var moves = Shrunk()
            .Matches(await RunAsync(0, "bugs"))
            .Select(m => int.Parse(m.Groups[1].Value, CultureInfo.InvariantCulture))
            .ToList();
        Assert.Equal(6, moves.Count);
        Assert.All(moves, count => Assert.InRange(count, 1, 60));
    }

    [Fact]
    public async Task PySyncObj_is_refused_and_its_faults_show_without_MOMMIE()
    {
        Assert.Contains("term is STABLE, so a restart keeps it", await RunAsync(1, "pysyncobj"));
        Assert.Contains("error MOM4102", await RunAsync(1, "pysyncobj", "--without", "restarts"));
        Assert.Contains("two leaders", await RunAsync(0, "confirm"));
    }

    [Fact]
    public void The_invariants_hold_in_the_MODELs() =>
        Assert.Equal(ExitCode.Ok, Tool.Run("verify", Program, "--strict").Code);

    [GeneratedRegex(@"fails in (\d+) moves")]
    private static partial Regex Shrunk();

    private static async Task<string> RunAsync(int code, params string[] arguments)
    {
        using var place = new Scratch();
        var tool = place.Write("mommie", $"#!/bin/sh\nexec dotnet '{ToolAssembly.Location}' \"$@\"\n");
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(tool, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        var start = new ProcessStartInfo("bash", [Repository.PathOf("samples/EtcdRaft/run.sh"), .. arguments])
        {
            WorkingDirectory = place.Root,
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
        Assert.True(process.ExitCode == code, output + await errors);
        return output;
    }
}
