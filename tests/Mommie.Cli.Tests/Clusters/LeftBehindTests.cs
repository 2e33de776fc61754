using System.Diagnostics;
using Mommie.Cli.Tests.Executable;
using Xunit;

namespace Mommie.Cli.Tests.Clusters;

/// <summary>However a run ends, its processes end, too: those that are stopped at that moment, and network namespaces.</summary>
[Collection("runs")]
[Long]
public sealed class LeftBehindTests
{
    private const int Kill = 9;
    private const int Terminate = 15;

    [Theory]
    [InlineData(Terminate)]
    [InlineData(Kill)]
    public async Task Nothing_is_left_of_a_run_that_is_ended(int signal)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "looks into /proc");
        string[] apart = Environment.IsPrivilegedProcess && File.Exists("/usr/sbin/ip") ? ["--netns"] : [];
        using var run = MomentTests.Start([
            "run",
            Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackup.mommie"),
            "--deployment",
            Repository.PathOf("specs", "PrimaryBackup", "lan.deploy"),
            "--seconds",
            "100",
            "--stop",
            "r2@100ms+90s",
            .. apart,
        ]);
        _ = run.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        _ = run.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        await UntilAsync(() => run.HasExited || Children(run.Id).Any(c => c.State == 'T'));
        Assert.False(run.HasExited);
        var children = Children(run.Id).Select(c => c.Id).ToList();
        Assert.True(children.Count >= 6, $"{children.Count} processes");
        Assert.Equal(apart.Length > 0, Namespaces(run.Id).Any());

        Assert.Equal(0, MomentTests.Send(run.Id, signal));
        await run.WaitForExitAsync(TestContext.Current.CancellationToken);
        await UntilAsync(() => !children.Exists(IsThere) && !Namespaces(run.Id).Any());
    }

    private static IEnumerable<string> Namespaces(int run) =>
        Directory.Exists("/run/netns") ? Directory.EnumerateFiles("/run/netns", $"mommie-{run}*") : [];

    private static bool IsThere(int process) => Stat(process) is { State: not 'Z' };

    private static IEnumerable<(int Id, char State)> Children(int parent) =>
        from directory in Directory.EnumerateDirectories("/proc")
        let id = int.TryParse(Path.GetFileName(directory), out var n) ? n : 0
        where id > 0
        let stat = Stat(id)
        where stat?.Parent == parent
        select (id, stat.Value.State);

    private static (char State, int Parent)? Stat(int process)
    {
        try
        {
            var text = File.ReadAllText($"/proc/{process}/stat");
            var fields = text[(text.LastIndexOf(')') + 2)..].Split(' ');
            return (fields[0][0], int.Parse(fields[1]));
        }
        catch (IOException)
        {
            return null;
        }
    }

    private static async Task UntilAsync(Func<bool> holds)
    {
        var patience = Stopwatch.StartNew();
        while (!holds())
        {
            Assert.True(patience.Elapsed < TimeSpan.FromMinutes(2), "it did not come to that");
            await Task.Delay(50, TestContext.Current.CancellationToken);
        }
    }
}
