using Microsoft.Extensions.Hosting;
using Mommie.Replication;

namespace KeyValueStore;

/// <summary>One replica, in a process of its own.</summary>
internal static class Replica
{
    public static async Task<int> RunAsync(Line line, string name)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new());
        builder.UseStoreDefaults(line);
        StoreKeys.Check(line);
        builder.Services.AddReplica<KeyValueMachine, Command, Lookup>(new() { Keys = line.Keys, Replica = name });
        using var host = builder.Build();
        await host.StartAsync();
        Console.WriteLine($"{name} is ready");
        await host.WaitForShutdownAsync();
        return Environment.ExitCode;
    }
}
