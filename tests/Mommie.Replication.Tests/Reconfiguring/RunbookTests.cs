using System.Diagnostics;
using System.Text.RegularExpressions;
using Mommie.Runtime.Modules.Logs;
using Xunit;

namespace Mommie.Replication.Tests.Reconfiguring;

/// <summary>Runs the transcripts of the runbooks in operating.md at a service in this process, whose hosts stand in for the units.</summary>
[Integration]
public sealed partial class RunbookTests : IDisposable
{
    private static readonly Dictionary<string, string> Transcripts = Transcript()
        .Matches(File.ReadAllText(Path.Combine(Repository.Root, "docs", "operating.md")))
        .ToDictionary(found => found.Groups[1].Value, found => found.Groups[2].Value);

    private readonly Scratch scratch = new();

    public static IEnumerable<TheoryDataRow> Runbooks =>
        TestTier.Rows(Transcripts.Keys, "Runbooks", "Revoke a credential");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Runbooks))]
    public async Task A_runbook_does_what_its_transcript_shows_and_keeps_the_data(string runbook)
    {
        await using var service = LocalService.Create(scratch["keys"], ReplicationProtocol.Raft);
        await PrepareAsync(runbook, service);
        var addresses = new Dictionary<string, string>();
        var transcript = ExampleAddress()
            .Replace(Transcripts[runbook].Replace("\\\n", "", StringComparison.Ordinal), example =>
                addresses[example.Value] = addresses.GetValueOrDefault(example.Value) ?? Scratch.FreeAddress()
            );
        foreach (
            var step in ("\n" + transcript.TrimEnd())
                .Split("\n$ ", StringSplitOptions.RemoveEmptyEntries)
                .Select(text => text.Split('\n', 2))
        )
        {
            var output = await RunAsync(step[0].Split(' ', StringSplitOptions.RemoveEmptyEntries), service);
            var expected = Regex
                .Escape(step.ElementAtOrDefault(1) ?? "")
                .Replace(@"\.\.\.", ".*", StringComparison.Ordinal);
            Assert.True(
                Regex.IsMatch(output.TrimEnd(), $@"\A{expected}\z", RegexOptions.Singleline),
                $"{step[0]}\n{output}"
            );
        }

        await using var restored = Directory.Exists(scratch["keys2"]) ? new LocalService(scratch["keys2"]) : null;
        await (restored?.StartAsync<TestMachine>() ?? Task.CompletedTask);
        await using var client = (restored ?? service).Connect();
        Assert.Equal("kept", await client.InvokeAsync(new("get", "a"), Cancel));
    }

    public void Dispose() => scratch.Dispose();

    [GeneratedRegex(
        @"^##+ ([^\n]+)\n(?:(?!\n#).)*?<!-- not run: RunbookTests[^\n]*\n```console\n(.*?)```",
        RegexOptions.Multiline | RegexOptions.Singleline
    )]
    private static partial Regex Transcript();

    [GeneratedRegex(@"192\.0\.2\.\d+:\d+")]
    private static partial Regex ExampleAddress();

    private async Task PrepareAsync(string runbook, LocalService service)
    {
        await service.StartAsync<TestMachine>("r1", "r2");
        await (
            runbook == "A diverged replica"
                ? service.StartAsync<TrimmingTestMachine>("r3")
                : service.StartAsync<TestMachine>("r3")
        );
        await using var client = service.Connect();
        for (var i = 0; i < 20; i++)
        {
            await client.InvokeAsync(new("note", "b", " padded "), Cancel);
        }

        switch (runbook)
        {
            case "A diverged replica":
                await service
                    .NodeOf("r3")
                    .Completion.WaitAsync(TimeSpan.FromSeconds(60), Cancel)
                    .ConfigureAwait(
                        ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
                    );
                break;
            case "A rescue":
                await service.ReconfigureAsync([]);
                await service.StopAsync("r2");
                break;
        }

        await client.InvokeAsync(new("put", "a", "kept"), Cancel);
        await (runbook is "A rescue" or "A wrong skip" ? service.LoggedEverywhereAsync() : Task.CompletedTask);
        await (
            runbook switch
            {
                "A rescue" => KillAsync(service, "r1", "r3"),
                "A wrong skip" => SkipWronglyAsync(service),
                _ => Task.CompletedTask,
            }
        );
    }

    private static async Task KillAsync(LocalService service, params string[] names)
    {
        foreach (var name in names)
        {
            await service.KillAsync(name);
        }
    }

    private async Task SkipWronglyAsync(LocalService service)
    {
        await KillAsync(service, "r1", "r2", "r3");
        await Tool.MommieAsync("skip", "--keys", scratch["keys"], "--position", "20");
        await Assert.ThrowsAsync<LogException>(() => service.StartAsync<TestMachine>("r1"));
    }

    private async Task<string> RunAsync(string[] words, LocalService service)
    {
        switch (words)
        {
            case ["systemctl", var verb, .. var units]:
                var names = Array.ConvertAll(units, unit => unit["shop-".Length..]);
                await (verb == "stop" ? service.StopAsync(names) : service.StartAsync<TestMachine>(names));
                return "";
            case ["rm", "-r", var path]:
                Directory.Delete(scratch[path], recursive: true);
                return "";
            case ["cat", var path]:
                return await File.ReadAllTextAsync(scratch[path], Cancel);
            default:
                Assert.Equal("mommie", words[0]);
                return await MommieAsync(words[1..], service);
        }
    }

    // The output is redirected, and must all the same name a host before the command waits for it.
    private async Task<string> MommieAsync(string[] arguments, LocalService service)
    {
        var start = new ProcessStartInfo("dotnet", [Tool.PathOf("mommie.dll"), .. arguments])
        {
            RedirectStandardOutput = true,
            WorkingDirectory = scratch[""],
        };
        using var process = Process.Start(start)!;
        var output = "";
        while (await process.StandardOutput.ReadLineAsync(Cancel) is { } line)
        {
            output += line + "\n";
            await (
                line.Split(' ') is ["start", "the", "host", "of", var name, ..]
                    ? service.StartAsync<TestMachine>(name)
                    : Task.CompletedTask
            );
        }

        await process.WaitForExitAsync(Cancel);
        Assert.True(process.ExitCode != 0 == output.Contains(" error MOM", StringComparison.Ordinal), output);
        return output;
    }
}
