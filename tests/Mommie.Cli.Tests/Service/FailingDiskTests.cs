using System.Diagnostics;
using Xunit;

namespace Mommie.Cli.Tests.Service;

/// <summary>Real processes whose fsync, write or lock call fails.</summary>
[Integration]
public sealed class FailingDiskTests : IAsyncDisposable
{
    private const string Compiler = "/usr/bin/cc";

    private readonly RelayCluster cluster = new();

    public ValueTask DisposeAsync() => cluster.DisposeAsync();

    [Theory]
    [InlineData("fsync 5 /log", "fsync of .*log failed")]
    [LongData("write 28 /log", "No space left on device")]
    [LongData("write 27 /log", "File too large")]
    public async Task A_running_node_stops_and_has_sent_nothing_that_depended_on_it(string fault, string reason)
    {
        var node = Spawn();
        await cluster.StartAsync("s2");
        await RelayCluster.UntilAsync(() => cluster.IsReady("s1"));
        using var caller = cluster.Connect("s1");
        using var peer = cluster.Connect("s2");
        Assert.Equal("s1 said(before)", await caller.AskAsync("s1 say before"));
        Assert.Equal("s2 said(before)", await peer.ReadAsync());

        cluster.Files.Write("trigger", fault);
        // A flush in the background may fail first, and then the connection is reset.
        var answer = caller.AskAsync("s1 say lost");
        Assert.True(await Record.ExceptionAsync(() => answer) is IOException || await answer is null);
        await ExpectEndAsync(node, ExitCode.Refuted, reason);

        await cluster.StartAsync("s1");
        using var later = cluster.Connect("s1");
        await later.AskAsync("s1 say after");
        Assert.Equal("s2 said(after)", await peer.ReadAsync());
    }

    [Theory]
    [Long]
    [InlineData("flock 37 /log", "flock of .*log failed")]
    [InlineData("fsync 5 /started", "fsync of .*started failed")]
    [InlineData("fsync 5 /s1", "fsync of .*s1 failed")]
    public async Task A_node_does_not_start_and_its_keys_stay_usable(string fault, string reason)
    {
        cluster.Files.Write("trigger", fault);
        await ExpectEndAsync(Spawn(), ExitCode.Input, reason);
        Assert.Equal(ExitCode.Ok, cluster.Shell("s1", "", "--volatile").Code);
        // The empty log of the failed start does not pass for the history of that run.
        Assert.Contains("without a log", cluster.Shell("s1", "").Output);
    }

    private static async Task ExpectEndAsync(Process node, ExitCode code, string reason)
    {
        Assert.Matches(reason, await node.StandardOutput.ReadToEndAsync().WaitAsync(RelayCluster.Patience));
        await node.WaitForExitAsync();
        Assert.Equal((int)code, node.ExitCode);
    }

    private Process Spawn()
    {
        Assert.SkipUnless(
            OperatingSystem.IsLinux() && File.Exists(Compiler),
            "The LD_PRELOAD shim needs Linux and cc."
        );
        var (source, shim) = (
            Repository.PathOf("tests", "cases", "node", "failing-disk.c"),
            cluster.Files.PathOf("shim.so")
        );
        using var cc = Process.Start(
            Compiler,
            ["-shared", "-fPIC", $"-DTRIGGER=\"{cluster.Files.PathOf("trigger")}\"", "-o", shim, source]
        );
        cc.WaitForExit();
        Assert.Equal(0, cc.ExitCode);
        return cluster.Spawn("s1", $"export LD_PRELOAD='{shim}'");
    }
}
