using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>A command that fits only some replicas' heaps is never reported as failed, and stops no service.</summary>
[Long]
public sealed class HeapLimitTests : IDisposable
{
    private readonly Scratch scratch = new();
    private readonly ConcurrentQueue<string> log = [];
    private readonly List<Process> processes = [];

    [Theory]
    [InlineData(256, 512, 512)]
    [InlineData(512, 512, 256)]
    [InlineData(256, 256, 256)]
    public async Task The_caller_gets_the_result_or_an_unknown_outcome(int leader, int second, int third)
    {
        ServiceKeys.Create(scratch["keys"], ReplicationProtocol.Raft, Scratch.FreeAddress());
        int[] limits = [leader, second, third];
        processes.AddRange(limits.Select((limit, i) => Start($"r{i + 1}", limit)));
        await using var client = new ReplicatedClient<int, int>(
            new() { Keys = scratch["keys"], Timeout = TimeSpan.FromMinutes(2) }
        );
        var cancellation = TestContext.Current.CancellationToken;
        Assert.Equal(1, await client.InvokeAsync(1, cancellation));
        await LoggedAsync("r1 leads");
        if (limits.Distinct().Count() == 1)
        {
            await Assert.ThrowsAsync<OutcomeUnknownException>(() => client.InvokeAsync(300, cancellation));
            Assert.Equal(2, await client.InvokeAsync(1, cancellation));
            Assert.DoesNotContain(log, line => line.Contains("heap limit"));
            return;
        }

        var small = $"r{Array.IndexOf(limits, 256) + 1}";
        await LoggedAsync($"{small} has a heap limit of 256 MiB, and r2 one of 512");
        await Task.Delay(1000, cancellation);
        Assert.Equal(2, await client.InvokeAsync(300, cancellation));
        Assert.Equal(3, await client.InvokeAsync(1, cancellation));
        await LoggedAsync($"{small} ran out of memory");
        Assert.DoesNotContain(log, line => line.Contains("has diverged"));
    }

    public void Dispose()
    {
        foreach (var process in processes)
        {
            process.Kill();
            process.WaitForExit();
            process.Dispose();
        }

        TestContext.Current.TestOutputHelper?.WriteLine(string.Join('\n', log));
        scratch.Dispose();
    }

    /// <summary>The body of a replica's process. The others hand their leadership on until r1 has it.</summary>
    internal static async Task<int> RunReplicaAsync(string name, string keys)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new());
        builder.Logging.AddSimpleConsole(console => console.SingleLine = true).SetMinimumLevel(LogLevel.Warning);
        builder.Services.AddReplica<Allocating, int, int>(new() { Keys = keys, Replica = name });
        using var host = builder.Build();
        await host.StartAsync();
        var leadership = (Leadership)host.Services.GetService(typeof(Leadership))!;
        for (; leadership.Leader != "r1"; await Task.Delay(200))
        {
            _ = leadership.IsLeader && await leadership.TransferAsync();
        }

        Console.WriteLine(leadership.IsLeader ? "r1 leads" : "");
        await host.WaitForShutdownAsync();
        return Environment.ExitCode;
    }

    private Process Start(string name, int mebibytes)
    {
        var process = Process.Start(
            new ProcessStartInfo("dotnet", [Tool.PathOf(Tool.TestAssembly), "allocating", name, scratch["keys"]])
            {
                RedirectStandardOutput = true,
                Environment = { ["DOTNET_GCHeapHardLimit"] = $"0x{mebibytes << 20:x}" },
            }
        )!;
        process.OutputDataReceived += (_, line) => log.Enqueue(line.Data ?? "");
        process.BeginOutputReadLine();
        return process;
    }

    private async Task LoggedAsync(string text)
    {
        for (var clock = Stopwatch.StartNew(); !log.Any(line => line.Contains(text)); await Task.Delay(100))
        {
            Assert.True(clock.Elapsed < TimeSpan.FromMinutes(1), $"no replica has logged '{text}'");
        }
    }

    private sealed class Allocating() : StateMachine<int, int, int>(0)
    {
        public override int Apply(int mebibytes) => State += Math.Sign(new byte[mebibytes << 20].Length);
    }
}
