using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Mommie.Cluster.Loads;
using Xunit;

namespace Mommie.Cli.Tests.Service;

/// <summary><c>mommie node</c> with its callers, files and port.</summary>
[Integration]
public sealed class NodeServiceTests : IAsyncDisposable
{
    private readonly RelayCluster cluster = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => cluster.DisposeAsync();

    [Fact]
    public void An_orderly_end_repeats_no_answer()
    {
        foreach (var word in (string[])["a", "b", "c"])
            Assert.Equal(
                $"s1 said({word})\n",
                cluster.Shell("s1", $"s1 say {word}\nexpect s1 said {word}\nquit\n").Output
            );
    }

    [Fact]
    public async Task An_output_waits_for_a_caller_across_restarts_and_is_shown_once()
    {
        await cluster.StartAsync("s2");
        await cluster.StartAsync("s1");
        using (var first = cluster.Connect("s1"))
        {
            using (var peer = cluster.Connect("s2"))
            {
                await peer.AskAsync("s2 say connected");
                Assert.Null(await peer.AskAsync("quit"));
            }

            Assert.Equal("s1 said(connected)", await first.ReadAsync());
            await first.AskAsync("s1 say kept");
            // The connection closes when s2 has acknowledged.
            Assert.Null(await first.AskAsync("quit"));
        }

        await cluster.StopAsync();
        await cluster.StartAsync("s2");
        using (var caller = cluster.Connect("s2"))
        {
            Assert.Equal("s2 said(kept)", await caller.ReadAsync());
            Assert.Equal("s2 said(own)", await caller.AskAsync("s2 say own\nexpect s2 said own"));
            Assert.Null(await caller.AskAsync("quit"));
        }

        await cluster.StopAsync();
        Assert.Equal("", cluster.Shell("s2", "").Output);
    }

    [Fact]
    public async Task An_expect_that_timed_out_consumes_nothing()
    {
        var outputs = Channel.CreateUnbounded<string>();
        Assert.Null(await Player.NextAsync(outputs.Reader, TimeSpan.Zero, Cancel));
        outputs.Writer.TryWrite("next");
        Assert.Equal("next", await Player.NextAsync(outputs.Reader, TimeSpan.Zero, Cancel));
    }

    [Fact]
    public async Task A_large_call_is_refused_alone()
    {
        await cluster.StartAsync("s1");
        using var caller = cluster.Connect("s1");
        Assert.Contains("the limit is 2097152", await caller.AskAsync("s1 say " + new string('z', 3_000_000)));
        Assert.Contains("the line is refused", await caller.AskAsync("s1 say " + new string('z', 9_000_000)));
        // This line fills the read buffer exactly.
        Assert.Equal("s1 said(a)", await caller.AskAsync("s1 say a".PadRight(4095)));
    }

    [Fact]
    [Long]
    public async Task Idle_callers_exhaust_neither_threads_nor_file_descriptors()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "It needs ulimit and a long backlog.");
        var node = cluster.Spawn("s1", "ulimit -n 400");
        await RelayCluster.UntilAsync(() => cluster.IsReady("s1"));
        var callers = Enumerable.Range(0, 400).Select(_ => cluster.Connect("s1")).ToList();
        Assert.Contains("too many open files", await callers[^1].ReadAsync());
        Assert.Equal("s1 said(a)", await callers[80].AskAsync("s1 say a"));
        Assert.InRange(node.Threads.Count, 1, 60 + 3 * Environment.ProcessorCount);
        callers.ForEach(c => c.Dispose());

        // The next start replaces the socket that a killed node leaves.
        node.Kill();
        await node.WaitForExitAsync(Cancel);
        Assert.Equal(ExitCode.Ok, cluster.Shell("s1", "", "--socket", cluster.Files.PathOf("s1.socket")).Code);
    }

    [Theory]
    [InlineData("--socket", "notes")]
    [InlineData("--socket", "")]
    [InlineData("--ready", "notes")]
    public void A_file_of_the_user_stays(string option, string content)
    {
        var path = cluster.Files.Write("notes.txt", content);
        Assert.Equal(ExitCode.Input, cluster.Shell("s1", "", option, path).Code);
        Assert.Equal(content, File.ReadAllText(path));
    }

    [Theory]
    [InlineData("--socket")]
    [InlineData("--ready")]
    public void The_log_of_a_first_start_stays(string option)
    {
        Assert.Equal(ExitCode.Input, cluster.Shell("s1", "", option, cluster.Files.PathOf("keys", "s1", "log")).Code);
        Assert.Equal(ExitCode.Ok, cluster.Shell("s1", "").Code);
    }

    [Fact]
    public async Task A_second_start_leaves_the_first_alone()
    {
        await cluster.StartAsync("s1");
        Assert.Equal(ExitCode.Input, cluster.Shell("s1", "", "--ready", cluster.Files.PathOf("s1.ready")).Code);
        Assert.Equal(ExitCode.Input, cluster.Shell("s1", "", "--socket", cluster.Files.PathOf("s1.socket")).Code);
        Assert.Equal(ExitCode.Input, cluster.Shell("s1", "", "--volatile").Code);
        Assert.True(cluster.IsReady("s1"));
        using var caller = cluster.Connect("s1");
        Assert.Equal("s1 said(a)", await caller.AskAsync("s1 say a"));
    }

    [Fact]
    [Long]
    public async Task A_node_waits_for_its_port_and_is_not_ready_meanwhile()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "It needs sh.");
        cluster.Files.Write("s1.ready", "");
        using (var other = new TcpListener(IPEndPoint.Parse(cluster.Plan.Principals[0].Address!)))
        {
            other.Start();
            Assert.Contains("s1 waits for", await cluster.Spawn("s1").StandardError.ReadLineAsync(Cancel));
            Assert.False(cluster.IsReady("s1"));
        }

        await RelayCluster.UntilAsync(() => cluster.IsReady("s1"));
    }

    [Fact]
    public void A_trace_is_as_private_as_the_log()
    {
        foreach (var path in (string[])[cluster.Files.PathOf("new.jsonl"), cluster.Files.Write("old.jsonl", "{}")])
        {
            Assert.Equal(ExitCode.Ok, cluster.Shell("s1", "", "--trace", path).Code);
            if (!OperatingSystem.IsWindows())
                Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(path));
        }
    }
}
