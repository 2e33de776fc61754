using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using Xunit;

namespace Mommie.Cli.Tests.Executable;

/// <summary>The tool is ended at random moments, and nothing is lost.</summary>
[Integration]
public sealed class MomentTests : IDisposable
{
    private const int HangUp = 1;
    private const int Kill = 9;
    private const int Terminate = 15;

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    [Campaign(Campaigns.Commands)]
    public async Task Two_signals_of_one_wish_leave_the_report_whole()
    {
        Skip();
        var program = scratch.Write("Large.mommie", Programs.Large);
        await Seeded.EachAsync(1, SignalAsync, first: 0);

        async Task SignalAsync(int seed)
        {
            using var process = Start("verify", program, "--format", "json");
            var output = process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
            var error = process.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
            var moment = 300 + new Random(seed).Next(3000);
            await Task.Delay(moment, TestContext.Current.CancellationToken);
            await ListensAsync(process.Id);
            Assert.Equal(0, Send(process.Id, Terminate));
            await Task.Delay(50, TestContext.Current.CancellationToken);
            _ = Send(process.Id, Terminate);
            await process.WaitForExitAsync(TestContext.Current.CancellationToken);

            var text = await output;
            Assert.True(
                process.ExitCode == (int)ExitCode.Undecided && text != "",
                $"{moment} ms: {process.ExitCode} {text} {await error}"
            );
            using var report = JsonDocument.Parse(text);
            Assert.Equal("undecided", report.RootElement.GetProperty("verdict").GetString());
        }
    }

    [Fact]
    [Campaign(Campaigns.Commands)]
    public async Task A_program_that_is_formatted_is_the_old_or_the_new_one()
    {
        Skip();
        var old = new StringBuilder("PROGRAM Wide\n");
        for (var i = 0; i < 20_000; i++)
            old.Append($"CONST   Int  c{i} ;\n");
        var program = scratch.Write("Wide.mommie", old.ToString());

        var clock = Stopwatch.StartNew();
        using (var whole = Start("fmt", program))
            await whole.WaitForExitAsync(TestContext.Current.CancellationToken);
        var time = (int)clock.ElapsedMilliseconds;
        var formatted = File.ReadAllText(program);
        Assert.NotEqual(old.ToString(), formatted);

        await Seeded.EachAsync(1, KillAsync, first: 0);

        async Task KillAsync(int seed)
        {
            File.WriteAllText(program, old.ToString());
            using var process = Start("fmt", program);
            await Task.Delay(new Random(seed).Next(time / 2, time + 50), TestContext.Current.CancellationToken);
            _ = Send(process.Id, Kill);
            await process.WaitForExitAsync(TestContext.Current.CancellationToken);
            var now = File.ReadAllText(program);
            Assert.True(now == formatted || now == old.ToString(), $"{now.Length} characters are neither");
        }
    }

    // On a machine with much else to do the runtime may not have started by then, and nothing of ours has.
    private static async Task ListensAsync(int process)
    {
        // Below nohup the first signal is ignored, and says nothing.
        var ignored = Ignores(process, HangUp);
        for (var left = ignored ? 400 : 6000; left > 0 && (ignored || !Has(process, "SigCgt:", HangUp)); left--)
            await Task.Delay(5, TestContext.Current.CancellationToken);
    }

    /// <summary>Whether a process was started with the signal ignored: below nohup, or behind a shell's <c>&amp;</c>.</summary>
    internal static bool Ignores(int process, int signal) => Has(process, "SigIgn:", signal);

    private static bool Has(int process, string line, int signal) =>
        File.Exists($"/proc/{process}/status")
        && File.ReadLines($"/proc/{process}/status").FirstOrDefault(l => l.StartsWith(line)) is { } mask
        && (Convert.ToUInt64(mask[line.Length..].Trim(), 16) >> (signal - 1) & 1) != 0;

    private static void Skip() => Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no such signals.");

    internal static Process Start(params string[] args)
    {
        var start = new ProcessStartInfo("dotnet") { RedirectStandardOutput = true, RedirectStandardError = true };
        start.Environment["MOMMIE_PROGRESS"] = "0";
        start.ArgumentList.Add(ToolAssembly.Location);
        foreach (var arg in args)
            start.ArgumentList.Add(arg);
        return Process.Start(start)!;
    }

    [DllImport("libc", EntryPoint = "kill")]
    internal static extern int Send(int process, int signal);
}
