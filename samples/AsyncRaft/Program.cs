using System.Globalization;
using AsyncRaft;
using AsyncRaft.Spec.Monitoring;
using Mommie.Runtime.Monitoring;

// AsyncRaft [BUG [RUNS [ROUNDS]]]: runs the servers under the monitor until a run fails.
var bug = Enum.Parse<Bug>(args.ElementAtOrDefault(0) ?? "None", ignoreCase: true);
var runs = int.Parse(args.ElementAtOrDefault(1) ?? "1", CultureInfo.InvariantCulture);
var rounds = int.Parse(args.ElementAtOrDefault(2) ?? "8", CultureInfo.InvariantCulture);
try
{
    for (var run = 0; run < runs; run++)
    {
        await using var cluster = new EtcdRaftMonitor(Scenario.Constants);
        await Scenario.RunAsync(cluster, bug, rounds);
        Console.WriteLine(cluster.AssertConforms());
    }

    return 0;
}
catch (ConformanceException e)
{
    Console.WriteLine(e.Message);
    return 1;
}
