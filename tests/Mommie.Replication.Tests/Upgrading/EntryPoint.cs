using KeyValueStore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Hosting;
using Mommie.Replication.Tests.Reconfiguring;
using Xunit.MicrosoftTestingPlatform;
using Xunit.Runner.InProc.SystemConsole;

namespace Mommie.Replication.Tests;

/// <summary>Runs the tests, a simulation, a benchmark, or a replica of <see cref="StoreVersion2"/> with the command line of the store's own.</summary>
internal static class EntryPoint
{
    private static async Task<int> Main(string[] args) =>
        args switch
        {
            ["replica", var name, "--keys", var keys] => await RunReplicaAsync(name, keys),
            ["loans", var name, var keys] => await LoanService.RunReplicaAsync(name, keys),
            ["allocating", var name, var keys] => await HeapLimitTests.RunReplicaAsync(name, keys),
            ["heap", var live, var garbage] => HeapVerdictTests.PrintVerdict(
                int.Parse(live, null),
                int.Parse(garbage, null)
            ),
            ["simulate", var first, var count, .. var options] when options is [] or ["--busy"] =>
                Simulating.SimulatedService.Print(
                    int.Parse(first, null),
                    int.Parse(count, null),
                    isBusy: options is not []
                ),
            ["bench", .. var arguments] => await Benchmarks.RunAsync(arguments),
            // The rest is what xunit would generate. IDEs pass these options.
            _ when args.Any(arg => arg is "-automated" or "@@") => await ConsoleRunner.Run(args),
            _ => await TestPlatformTestFramework.RunAsync(args, SelfRegisteredExtensions.AddSelfRegisteredExtensions),
        };

    private static async Task<int> RunReplicaAsync(string name, string keys)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new());
        builder.Logging.AddSimpleConsole(console => console.SingleLine = true).SetMinimumLevel(LogLevel.Warning);
        StoreCodec
            .AddTo(builder.Services)
            .AddReplica<StoreVersion2, Command, Lookup>(new() { Keys = keys, Replica = name });
        var host = builder.Build();
        _ = KillSwitch.WatchAsync(host.Services.GetServices<IHostedService>().OfType<ReplicaHost>().Single(), keys);
        await host.RunAsync();
        return Environment.ExitCode;
    }
}
