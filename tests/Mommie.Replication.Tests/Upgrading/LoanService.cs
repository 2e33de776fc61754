using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Three Raft replicas of <see cref="LoanMachine"/>, each in its own process, so that their statics can differ.</summary>
internal sealed class LoanService : IDisposable
{
    private readonly Scratch scratch = new();
    private readonly Dictionary<string, Process> running = [];
    private readonly string remote;

    public LoanService(int format)
    {
        ServiceKeys.Create(Keys, ReplicationProtocol.Raft, [Scratch.FreeAddress()], format, isEncrypted: true);
        remote = scratch.CopyOf(Path.Combine(Keys, "c5"));
    }

    public string Keys => scratch["keys"];

    public ConcurrentQueue<string> Log { get; } = [];

    /// <summary>The body of a replica's process.</summary>
    public static async Task<int> RunReplicaAsync(string name, string keys)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new());
        builder.Logging.AddSimpleConsole(console => console.SingleLine = true);
        builder.Services.AddReplica<LoanMachine, LoanMachine.Order, string>(new() { Keys = keys, Replica = name });
        await builder.Build().RunAsync();
        return Environment.ExitCode;
    }

    /// <summary>The arguments of an upgrade from a directory that has only the operator's credential.</summary>
    public string[] Upgrade(params string[] options) => ["upgrade", "--keys", remote, .. options];

    public ReplicatedClient<LoanMachine.Order, string> Connect() =>
        new(new() { Keys = Keys, Timeout = TimeSpan.FromSeconds(90) });

    public Task StartAllAsync() => Task.WhenAll(ServiceKeys.ReplicasIn(Keys).Select(name => StartAsync(name)));

    public Task StartAsync(string name, string branch = "north")
    {
        var start = new ProcessStartInfo("dotnet", [Tool.PathOf(Tool.TestAssembly), "loans", name, Keys])
        {
            RedirectStandardOutput = true,
            Environment = { [LoanMachine.BranchVariable] = branch },
        };
        var process = running[name] = Process.Start(start)!;
        var id = process.Id;
        process.OutputDataReceived += (_, line) => Log.Enqueue($"{line.Data} [{id}]");
        process.BeginOutputReadLine();
        return LoggedAsync("Application started", $"[{id}]");
    }

    /// <summary>Stops replicas in order, so that each writes a snapshot.</summary>
    public async Task StopAsync(params string[] names)
    {
        foreach (var name in names)
        {
            await Tool.RunAsync("sh", "-c", $"kill {running[name].Id}");
            await running[name].WaitForExitAsync(TestContext.Current.CancellationToken);
            running.Remove(name, out var process);
            process!.Dispose();
        }
    }

    /// <summary>Waits for a line that has all of these parts.</summary>
    public async Task LoggedAsync(params string[] parts)
    {
        for (var clock = Stopwatch.StartNew(); !Log.Any(line => parts.All(line.Contains)); await Task.Delay(100))
        {
            Assert.True(clock.Elapsed < TimeSpan.FromMinutes(2), $"no replica has logged '{parts[0]}'");
        }
    }

    public void Dispose()
    {
        foreach (var process in running.Values)
        {
            process.Kill();
            process.WaitForExit();
            process.Dispose();
        }

        TestContext.Current.TestOutputHelper?.WriteLine(string.Join('\n', Log));
        scratch.Dispose();
    }
}
