using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Mommie.Hosting.Tests.Connections;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The store's replicas and gateway as processes with default settings.</summary>
internal sealed class StoreProcesses : IDisposable
{
    public const string Gateway = "gateway";

    private const string StoreAssembly = "KeyValueStore.dll";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    private readonly string root = Directory.CreateTempSubdirectory("mommie-store-").FullName;
    private readonly Dictionary<string, Process> running = [];
    private readonly Dictionary<string, int> ports = [];
    private readonly List<FaultyProxy> proxies = [];
    private readonly List<string> log = [];
    private readonly string? preload;
    private readonly string gatewayAssembly;
    private volatile Func<string, string, bool> isCut = (_, _) => false;

    /// <summary>Makes keys and starts all processes. If it can be partitioned, each link passes through its own proxy. The store of an earlier release may make the keys and run them.</summary>
    public StoreProcesses(
        string protocol,
        bool canPartition,
        string? replicaAssembly = null,
        string? backup = null,
        string? preload = null,
        string? release = null
    )
    {
        this.preload = preload;
        gatewayAssembly = release ?? StoreAssembly;
        ReplicaAssembly = replicaAssembly ?? gatewayAssembly;
        var source = Repository.PathOf(
            "specs",
            "Services",
            protocol == "raft" ? "RaftService2.mommie" : "PbftService2.mommie"
        );
        string[] restore =
        [
            "keys",
            source,
            "--deployment",
            Repository.PathOf("specs", "Services", $"{protocol}2.deploy"),
            "--members",
            "C=5",
            "-o",
            Keys,
            "--restore",
        ];
        using (
            var keys = backup is null
                ? Spawn("keys", gatewayAssembly, "keys", "--protocol", protocol, "--keys", Keys)
                : Spawn("keys", "mommie.dll", [.. restore, backup])
        )
        {
            keys.WaitForExit();
            Assert.True(keys.ExitCode == 0, Log);
        }

        Replicas = [.. Directory.GetDirectories(Keys, "r*").Select(d => Path.GetFileName(d)).Order()];
        foreach (var name in All)
            ports[name] = UnusedPort();
        foreach (var directory in Directory.GetDirectories(Keys))
            AssignAddresses(directory, canPartition);
        foreach (var name in All)
            Start(name);
    }

    public IReadOnlyList<string> Replicas { get; }

    public IReadOnlyList<string> All => [.. Replicas, Gateway];

    public Uri Url => new($"http://127.0.0.1:{ports[Gateway]}");

    /// <summary>The processes that ended without being killed.</summary>
    public IEnumerable<string> Exited => running.Where(p => p.Value.HasExited).Select(p => p.Key);

    /// <summary>The last lines that the processes have written.</summary>
    public string Log
    {
        get
        {
            lock (log)
                return string.Join('\n', log.TakeLast(60));
        }
    }

    public string Keys => Path.Combine(root, "keys");

    /// <summary>The application that replicas run from their next start.</summary>
    public string ReplicaAssembly { get; set; }

    public int ProcessIdOf(string name) => running[name].Id;

    public long ResidentBytes(string name)
    {
        running[name].Refresh();
        return running[name].WorkingSet64;
    }

    public bool HasLogged(string text)
    {
        lock (log)
            return log.Exists(line => line.Contains(text));
    }

    public async Task WaitForGatewayAsync()
    {
        for (var clock = Stopwatch.StartNew(); !HasLogged($"{Url.Port} answers"); await Task.Delay(100))
            Assert.True(clock.Elapsed < Patience, Log);
    }

    /// <summary>What <c>mommie status</c> says, by node.</summary>
    public async Task<Dictionary<string, JsonNode>> StatusAsync()
    {
        using var status = Tool.Start("mommie.dll", "status", Keys, "--format", "json");
        var nodes = JsonNode.Parse(await status.StandardOutput.ReadToEndAsync())!["nodes"]!.AsArray();
        return nodes.ToDictionary(node => (string)node!["name"]!, node => node!);
    }

    /// <summary>Waits until a replica has applied what the others had at the previous look.</summary>
    public async Task<TimeSpan> CatchUpAsync(string replica)
    {
        var clock = Stopwatch.StartNew();
        for (var target = long.MaxValue; ; await Task.Delay(500))
        {
            var status = await StatusAsync();
            var applied = status.ToDictionary(
                node => node.Key,
                node => (long?)node.Value["progress"]?["applied"] ?? -1
            );
            if (applied[replica] >= target)
                return clock.Elapsed;
            target = Math.Max(1, applied.Values.Max());
            Assert.True(clock.Elapsed < Patience, $"{replica} is at {applied[replica]} of {target}\n{Log}");
        }
    }

    public void Start(string name) =>
        running[name] =
            name == Gateway
                ? Spawn(name, gatewayAssembly, "gateway", "--keys", Keys, "--http", Url.ToString())
                : Spawn(name, ReplicaAssembly, "replica", name, "--keys", Keys);

    /// <summary>Sends SIGTERM, and expects an orderly stop.</summary>
    public async Task StopAsync(string name)
    {
        Signal(name, "TERM");
        await running[name].WaitForExitAsync().WaitAsync(Patience);
        running.Remove(name, out var process);
        using (process)
            Assert.True(process!.ExitCode == 0, Log);
    }

    /// <summary>Sends SIGKILL to all of them before it waits for any.</summary>
    public void Kill(IReadOnlyList<string> names)
    {
        foreach (var name in names)
            running[name].Kill();
        foreach (var name in names)
        {
            running.Remove(name, out var process);
            process!.WaitForExit();
            process.Dispose();
        }
    }

    public void Signal(string name, string signal)
    {
        var id = running[name].Id.ToString(CultureInfo.InvariantCulture);
        using var kill = Process.Start("sh", ["-c", "kill -s \"$0\" \"$1\"", signal, id]);
        kill.WaitForExit();
    }

    /// <summary>Discards all traffic between the processes for which <paramref name="cut"/> holds, in either order.</summary>
    public void Partition(Func<string, string, bool> cut) => isCut = (a, b) => cut(a, b) || cut(b, a);

    public void Dispose()
    {
        Kill([.. running.Keys]);
        proxies.ForEach(proxy => proxy.Dispose());
        Directory.Delete(root, recursive: true);
    }

    // Below the ephemeral range, so that no outgoing connection takes the port while its process is down.
    private int UnusedPort()
    {
        while (true)
        {
            var port = Random.Shared.Next(10_000, 20_000);
            using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            try
            {
                socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
                if (!ports.ContainsValue(port))
                    return port;
            }
            catch (SocketException e) when (e.SocketErrorCode == SocketError.AddressAlreadyInUse)
            {
                // Try another.
            }
        }
    }

    private void AssignAddresses(string directory, bool throughProxies)
    {
        var self = Replicas.FirstOrDefault(r => r == Path.GetFileName(directory)) ?? Gateway;
        var path = Path.Combine(directory, "plan.json");
        var plan = JsonNode.Parse(File.ReadAllText(path))!;
        foreach (var principal in plan["principals"]!.AsArray())
        {
            var name = (string)principal!["name"]!;
            principal["address"] =
                !Replicas.Contains(name) ? null
                : throughProxies && name != self ? Proxy(self, name)
                : $"127.0.0.1:{ports[name]}";
        }

        File.WriteAllText(path, plan.ToJsonString());
    }

    private string Proxy(string from, string to)
    {
        proxies.Add(new(ports[to], (bytes, _) => isCut(from, to) ? [] : bytes));
        return proxies[^1].Address;
    }

    private Process Spawn(string name, string assembly, params string[] arguments)
    {
        var start = new ProcessStartInfo("dotnet", [Tool.PathOf(assembly), .. arguments])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        if (preload is not null)
            start.Environment["LD_PRELOAD"] = preload;
        var process = Process.Start(start)!;
        process.OutputDataReceived += Record;
        process.ErrorDataReceived += Record;
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return process;

        void Record(object sender, DataReceivedEventArgs line)
        {
            lock (log)
                log.Add($"{name}: {line.Data}");
        }
    }
}
