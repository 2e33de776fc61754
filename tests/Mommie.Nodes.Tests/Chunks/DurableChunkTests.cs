using System.Net;
using System.Net.Sockets;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Logs;
using Mommie.Tests;
using Xunit;

namespace Mommie.Nodes.Tests.Chunks;

/// <summary>Two nodes with real directories, connected over loopback.</summary>
/// <remarks>They run alone, since a neighbour that compiles programs starves the thread pool, and a node then never catches up.</remarks>
[Collection(nameof(DurableChunkTests))]
[CollectionDefinition(nameof(DurableChunkTests), DisableParallelization = true)]
[Integration]
public sealed class DurableChunkTests : IAsyncDisposable
{
    private readonly string root = Directory.CreateTempSubdirectory("mommie-chunks-").FullName;
    private readonly Dictionary<string, Socket> sockets = new() { ["a"] = Bind(), ["b"] = Bind() };
    private readonly List<NodeHost> hosts = [];

    public DurableChunkTests()
    {
        var ports = sockets.ToDictionary(s => s.Key, s => ((IPEndPoint)s.Value.LocalEndPoint!).Port);
        Assert.Null(KeyDirectories.Create(Mirror.PlanFor(ports), Keys));
    }

    private string Keys => Path.Combine(root, "keys");

    [Theory]
    [Long]
    [InlineData(1000)]
    [InlineData((256 << 20) / Mirror.PageBytes)]
    public async Task A_node_that_missed_everything_catches_up_under_load_and_its_disk_stays_bounded(int pages)
    {
        var limits = new HostLimits { LogBytes = 16 << 10 };
        var a = await StartAsync("a", Keys, limits);
        await CallAsync(a, $"change(0, {pages})");
        var b = await StartAsync("b", Keys, limits);
        var random = new Random(5);
        var (checkpoints, caughtUp) = (1, 0);
        await UntilAsync(async () =>
        {
            await CallAsync(a, $"change({random.Next(pages - 100)}, 100)");
            caughtUp += ++checkpoints - await AppliedAsync(b) < 5 ? 1 : 0;
            return caughtUp > pages / 25;
        });

        await UntilAsync(async () => await AppliedAsync(b) == checkpoints);
        var state = (await a.StatusAsync()).ApplicationState;
        await b.DisposeAsync();
        await a.DisposeAsync();

        b = await StartAsync("b", Keys, limits);
        Assert.Equal(state, (await b.StatusAsync()).ApplicationState);

        // That snapshot also names the checkpoints whose retirement was not flushed yet. The next names only the state.
        await b.DisposeAsync();
        await StartAsync("b", Keys, limits);
        await UntilAsync(() => Task.FromResult(PackBytes("b") < 2.1 * pages * Mirror.PageBytes));
    }

    [Fact]
    public async Task Recovery_from_the_log_alone_finds_all_content_and_refuses_to_start_without_it()
    {
        var limits = new HostLimits { LogBytes = 1L << 30 };
        var a = await StartAsync("a", Keys, limits);
        var b = await StartAsync("b", Keys, limits);
        await CallAsync(a, "change(0, 100)");
        await CallAsync(a, $"send(1, {{{Mirror.Blob(1, 9000)}, {Mirror.Blob(2, 500_000)}}})");
        await UntilAsync(async () => (await b.StatusAsync()).Core.Held == 2 && (await a.StatusAsync()).Owed == 0);
        var before = await b.StatusAsync();
        var (crashed, corrupt) = (await CopyAsync("crashed"), await CopyAsync("corrupt"));
        await a.DisposeAsync();
        await b.DisposeAsync();

        await using (var recovered = await StartAsync("b", crashed, limits))
        {
            var after = await recovered.StatusAsync();
            Assert.Equal((before.ApplicationState, 2), (after.ApplicationState, after.Core.Held));
        }

        var pack = Directory.GetFiles(Path.Combine(corrupt, "b", "chunks")).Single();
        var bytes = await File.ReadAllBytesAsync(pack, TestContext.Current.CancellationToken);
        bytes[100] ^= 1;
        await File.WriteAllBytesAsync(pack, bytes, TestContext.Current.CancellationToken);
        var refusal = await Assert.ThrowsAsync<LogException>(() => StartAsync("b", corrupt, limits));
        Assert.Contains("is corrupt", refusal.Message);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var host in hosts)
            await host.DisposeAsync();
        foreach (var socket in sockets.Values)
            socket.Dispose();
        Directory.Delete(root, recursive: true);
    }

    private static Socket Bind()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket;
    }

    private static Task CallAsync(NodeHost host, string text) =>
        host.CallAsync(host.Parse(text, out _)!, TestContext.Current.CancellationToken);

    private static async Task<int> AppliedAsync(NodeHost host) =>
        int.Parse((await host.StatusAsync()).Variables.Single(v => v.Name == "applied").Value);

    private static async Task UntilAsync(Func<Task<bool>> holds)
    {
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(10));
        while (!await holds())
            await Task.Delay(20, patience.Token);
    }

    private long PackBytes(string name) =>
        new DirectoryInfo(Path.Combine(Keys, name, "chunks")).GetFiles().Sum(file => file.Length);

    // What a crash would leave. The running node has its files locked, which cp does not mind.
    private async Task<string> CopyAsync(string name)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows does not let others read the files of a running node");
        using var copy = System.Diagnostics.Process.Start("cp", ["-Rp", Keys, Path.Combine(root, name)]);
        await copy.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.Equal(0, copy.ExitCode);
        return Path.Combine(root, name);
    }

    // A restarted node gets a new port, so it runs without its peer.
    private async Task<NodeHost> StartAsync(string name, string keys, HostLimits limits)
    {
        var options = new NodeHostOptions
        {
            Directory = keys,
            Self = name,
            LogMode = LogMode.Group,
            Limits = limits,
        };
        var setup = NodeSetup.Open(Mirror.Program, options, Mirror.NewApplication());
        var host = new NodeHost(setup with { Socket = sockets.Remove(name, out var socket) ? socket : Bind() });
        hosts.Add(host);
        await host.StartAsync();
        return host;
    }
}
