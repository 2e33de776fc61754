using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Xunit;

namespace KeyValueStore.Tests;

/// <summary>A store as its README starts it: a process for each replica, and one for the gateway.</summary>
internal sealed partial class RunningStore : IAsyncDisposable
{
    private static readonly TimeSpan StartTime = TimeSpan.FromMinutes(2);

    private readonly Scratch scratch = new();
    private readonly Dictionary<string, int> processes = [];
    private readonly List<Process> started = [];

    public HttpClient Http { get; private set; } = new();

    public IEnumerable<string> Names => [.. processes.Keys];

    /// <summary>The build of the store that the next start runs.</summary>
    public string Assembly { get; set; } = "KeyValueStore.dll";

    public string? Token { get; set; }

    public string Keys => scratch["keys"];

    public Task MakeTextbookKeysAsync() =>
        Tool.MommieAsync(
            "keys",
            Path.Combine("specs", "Pbft", "Pbft.mommie"),
            "--deployment",
            Path.Combine("specs", "Pbft", "mixed.deploy"),
            "--members",
            "C=8",
            "--addresses",
            Scratch.FreeAddress(),
            "-o",
            Keys
        );

    /// <summary>Runs <c>store start</c> until the store answers.</summary>
    public async Task StartAsync(params string[] options)
    {
        var start = Tool.StartWithToken(
            Token,
            Assembly,
            ["start", "--keys", Keys, "--http", "http://127.0.0.1:0", .. options]
        );
        started.Add(start);
        while (await ReadLineAsync(start) is { } line)
        {
            if (ProcessLine().Match(line) is { Success: true } process)
            {
                processes[process.Groups[1].Value] = int.Parse(
                    process.Groups[2].ValueSpan,
                    CultureInfo.InvariantCulture
                );
            }
            else if (AnswersLine().Match(line) is { Success: true } answers)
            {
                Http.Dispose();
                Http = new() { BaseAddress = new(answers.Groups[1].Value) };
                _ = start.StandardOutput.ReadToEndAsync();
                return;
            }
        }

        Assert.Fail("the store has ended");
    }

    /// <summary>Ends a process as a failure would: it is told nothing.</summary>
    public void Kill(string name)
    {
        processes.Remove(name, out var id);
        using var process = Process.GetProcessById(id);
        process.Kill();
    }

    /// <summary>Kills every process, and waits until their files and ports are free.</summary>
    public async Task KillAllAsync()
    {
        foreach (var name in Names)
        {
            Kill(name);
        }

        await started[^1].WaitForExitAsync().WaitAsync(StartTime);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in started)
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync();
            process.Dispose();
        }

        Http.Dispose();
        scratch.Dispose();
    }

    private static Task<string?> ReadLineAsync(Process process) =>
        process.StandardOutput.ReadLineAsync().WaitAsync(StartTime, TestContext.Current.CancellationToken);

    [GeneratedRegex(@"\A(.+) is process (\d+)\z")]
    private static partial Regex ProcessLine();

    [GeneratedRegex(@"\A(\S+) answers, ")]
    private static partial Regex AnswersLine();
}
