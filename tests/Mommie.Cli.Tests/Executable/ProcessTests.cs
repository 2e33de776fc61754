using System.Diagnostics;
using Xunit;

namespace Mommie.Cli.Tests.Executable;

/// <summary>The executable itself: what the tests in process cannot see.</summary>
[Integration]
public sealed class ProcessTests
{
    [Fact]
    public async Task Version_is_one_line()
    {
        var (code, output, _) = await Start("--version");
        Assert.Equal(0, code);
        Assert.Matches(@"\A\d+\.\d+\.\d+\n\z", output);
    }

    [Fact]
    public async Task A_usage_error_ends_with_2_and_is_told_on_standard_error()
    {
        var (code, output, error) = await Start("frobnicate");
        Assert.Equal(2, code);
        Assert.Equal("", output);
        Assert.StartsWith("mommie: error MOM8001: ", error);
    }

    [Fact]
    public async Task A_reader_that_goes_away_is_no_failure()
    {
        using var process = Process.Start(
            new ProcessStartInfo("sh")
            {
                ArgumentList = { "-c", $"dotnet '{Dll}' explain --markdown | head -n 1" },
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        var error = process.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        Assert.Equal(
            "# Diagnostics\n",
            await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken)
        );
        Assert.Equal("", await error);
    }

    [Fact]
    [Long]
    public async Task A_run_leaves_nothing_behind()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "There is no shell.");
        using var scratch = new Scratch();
        var specs = Repository.PathOf("specs", "PrimaryBackup");
        var (code, output, error) = await Shell(
            $"TMPDIR='{scratch.Root}' dotnet '{Dll}' run '{specs}/PrimaryBackup.mommie' "
                + $"--deployment '{specs}/lan.deploy' --clients 1 --requests 10"
        );
        Assert.True(code == 0, output + error);
        // What the runtime keeps for debuggers goes with the process, or with the next one.
        Assert.DoesNotContain(Directory.GetFileSystemEntries(scratch.Root).Select(Path.GetFileName), name =>
            name!.StartsWith("mommie", StringComparison.Ordinal)
        );
    }

    [Theory]
    [Long]
    [InlineData("--help")]
    [InlineData("--version")]
    [InlineData("explain MOM8001")]
    [InlineData("explain --markdown")]
    [InlineData("explain --format sarif")]
    [InlineData("frobnicate --format json")]
    public async Task Output_that_is_lost_is_an_error(string words)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "There is no /dev/full.");
        foreach (var (where, why) in new[] { (">/dev/full", "No space left on device"), (">&-", "it is closed") })
        {
            var (code, _, error) = await Shell($"dotnet '{Dll}' {words} {where}");
            Assert.Equal((2, $"mommie: error MOM8004: standard output cannot be written: {why}\n"), (code, error));
        }
    }

    [Fact]
    public async Task Messages_that_nobody_can_get_change_no_exit_code()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "There is no /dev/full.");
        foreach (var where in new[] { "2>/dev/full", "2>&-" })
        {
            Assert.Equal(2, (await Shell($"dotnet '{Dll}' frobnicate {where}")).Code);
            Assert.Equal(0, (await Shell($"dotnet '{Dll}' explain {where}")).Code);
        }
    }

    [Fact]
    public async Task A_reader_that_goes_away_changes_no_exit_code()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "There is no shell.");
        var (_, _, error) = await Shell($"{{ dotnet '{Dll}' explain --markdown; echo $? >&2; }} | head -n 1");
        Assert.Equal("0\n", error);
    }

    [Theory]
    [Long]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(15)]
    public async Task A_signal_asks_for_what_was_established(int signal)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no such signals.");
        using var scratch = new Scratch();
        var checkpoint = scratch.PathOf("kept");
        var program = scratch.Write("Large.mommie", Programs.Large);
        // Before the search has begun there is nothing to keep, and how long that takes depends on the machine.
        for (var wait = 2000; !File.Exists(checkpoint); wait *= 2)
        {
            Assert.True(wait < 60_000);
            using var process = MomentTests.Start("verify", program, "--model", "large", "--checkpoint", checkpoint);
            var output = process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
            await Task.Delay(wait, TestContext.Current.CancellationToken);
            if (MomentTests.Ignores(process.Id, signal))
            {
                process.Kill();
                Assert.Skip("The tests were started with this signal ignored.");
            }

            Assert.Equal(0, MomentTests.Send(process.Id, signal));
            await process.WaitForExitAsync(TestContext.Current.CancellationToken);
            Assert.Equal((int)ExitCode.Undecided, process.ExitCode);
            Assert.EndsWith("Large: undecided\n", await output);
        }
    }

    [Theory]
    [InlineData("emit-asserts")]
    [InlineData("emit-tla")]
    [InlineData("generate")]
    [InlineData("emit-deploy")]
    [InlineData("verify")]
    [InlineData("gate")]
    [InlineData("gate --update")]
    [InlineData("mechanisms")]
    [InlineData("fmt")]
    [InlineData("tlc --export")]
    public void Every_verb_gives_up_when_it_is_asked_to(string words)
    {
        using var interrupt = new CancellationTokenSource();
        interrupt.Cancel();
        using var scratch = new Scratch();
        var program = scratch.Write("c.mommie", Programs.Counter(Programs.Holding));
        var directory = scratch.PathOf("made");
        var deployment = words == "emit-deploy" ? scratch.Write("lan.deploy", Programs.Proved) : "";
        string[] args = words switch
        {
            "mechanisms" => [words],
            "verify" or "fmt" => [words, program],
            "emit-deploy" => [words, program, "--deployment", deployment, "--target", "compose", "-o", directory],
            "gate" or "gate --update" => [.. words.Split(' '), scratch.Root],
            "tlc --export" => ["tlc", program, "--export", directory],
            _ => [words, program, "-o", directory],
        };
        if (words == "gate")
            Assert.Equal(ExitCode.Ok, Tool.Run("gate", "--update", scratch.Root).Code);
        var before = Directory.GetFileSystemEntries(scratch.Root);
        var outcome = Tool.RunIn(new Terminal { Interrupted = interrupt.Token }, args);
        Assert.Equal((ExitCode.Undecided, ""), (outcome.Code, outcome.Error));
        Assert.Contains("MOM8009", outcome.Output);
        Assert.Equal(before, Directory.GetFileSystemEntries(scratch.Root));
    }

    [Fact]
    public void Signals_of_one_wish_are_one()
    {
        var interrupt = new Interrupt();
        Assert.True(interrupt.Take(5000));
        Assert.True(interrupt.Token.IsCancellationRequested);
        Assert.True(interrupt.Take(5001));
        Assert.True(interrupt.Take(6999));
        Assert.False(interrupt.Take(7000));
    }

    private static async Task<(int Code, string Output, string Error)> Shell(string command)
    {
        using var process = Process.Start(
            new ProcessStartInfo("sh")
            {
                ArgumentList = { "-c", command },
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        var error = process.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        var output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        return (process.ExitCode, output, await error);
    }

    private static string Dll => ToolAssembly.Location;

    private static async Task<(int Code, string Output, string Error)> Start(params string[] args)
    {
        var start = new ProcessStartInfo("dotnet") { RedirectStandardOutput = true, RedirectStandardError = true };
        start.ArgumentList.Add(Dll);
        foreach (var arg in args)
            start.ArgumentList.Add(arg);
        using var process = Process.Start(start)!;
        var error = process.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        var output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        return (process.ExitCode, output, await error);
    }
}
