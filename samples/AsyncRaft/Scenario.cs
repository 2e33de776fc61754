using AsyncRaft.Spec;
using AsyncRaft.Spec.Monitoring;
using Mommie.Runtime;

namespace AsyncRaft;

/// <summary>Five servers under partitions, with clients that propose commands concurrently.</summary>
internal static class Scenario
{
    private static readonly string[] Ids = ["s1", "s2", "s3", "s4", "s5"];

    internal static EtcdRaftConstants Constants { get; } =
        new() { S = [.. Ids.Select(id => new Principal(id))], Batch = RaftServer.Batch };

    /// <summary>Runs the servers for so many partitions, and reports what they do to the monitor.</summary>
    internal static async Task RunAsync(EtcdRaftMonitor cluster, Bug bug, int rounds)
    {
        // The program's leader begins its term with an empty entry, and this one does not.
        cluster.Allow("Lead.log");
        var network = new FaultyNetwork();
        Dictionary<string, (RaftServer Server, ServerWatch Watch)> nodes = [];
        foreach (var id in Ids)
        {
            var watch = cluster.Server(new(id), state: () => Translation.Of(nodes[id].Server));
            var transport = new WatchedTransport(network.Connect(id), watch);
            nodes[id] = (new(id, [.. Ids.Except([id])], transport, bug), watch);
        }

        using var stop = new CancellationTokenSource();
        var running = Task.WhenAll(nodes.Values.Select(node => node.Server.RunAsync(stop.Token)));
        for (var round = 0; round < rounds; round++)
        {
            await Task.Delay(100);
            await Parallel.ForAsync(0, 3, (client, _) =>
            {
                foreach (var (server, watch) in nodes.Values)
                {
                    var command = $"{round}.{client}";
                    var call = watch.CallPropose(new Text(command));
                    if (!server.Propose(command))
                        call.Rejected();
                }

                return ValueTask.CompletedTask;
            });
            network.Partition([.. Ids.Shuffle().Take(Random.Shared.Next(3))]);
        }

        await stop.CancelAsync();
        await running;
    }
}
