using KeyValueStore.Protocol;
using Microsoft.Extensions.Hosting;
using Mommie.Replication;
using Mommie.Runtime.Hosting;

namespace KeyValueStore;

/// <summary>One replica, in a process of its own.</summary>
internal static class Replica
{
    public static async Task<int> RunAsync(Line line, string name)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new());
        builder.UseStoreDefaults(line);
        if (StoreKeys.Read(line).IsTextbook)
        {
            var options = new NodeHostOptions
            {
                Directory = line.Keys,
                Self = name,
                LogMode = LogMode.Group,
            };
            builder.Services.AddMommieNode<PbftProgram>(options, _ => new Store());
        }
        else
        {
            builder.Services.AddReplica<KeyValueMachine, Command, Lookup>(new() { Keys = line.Keys, Replica = name });
        }

        using var host = builder.Build();
        await host.StartAsync();
        Console.WriteLine($"{name} is ready");
        await host.WaitForShutdownAsync();
        return Environment.ExitCode;
    }
}
