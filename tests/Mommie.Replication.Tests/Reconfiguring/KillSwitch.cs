using System.Diagnostics;
using System.Globalization;
using Mommie.Replication.Epochs;
using Mommie.Replication.Hosting;

namespace Mommie.Replication.Tests.Reconfiguring;

/// <summary>The points in a handover at which a test can kill processes.</summary>
public enum HandoverStep
{
    Proposed,
    Staging,
    Pinned,
    Importing,
    Frozen,
    Loaded,
    Sealed,
    Opened,
}

/// <summary>Runs in a replica's process. The first replica to reach a step kills the test's processes that a file lists.</summary>
internal static class KillSwitch
{
    public static string FileOf(string keys, HandoverStep step) => $"{keys}.{step}";

    public static async Task WatchAsync(ReplicaHost host, string keys)
    {
        while (true)
        {
            var woken = host.Wake.Next;
            var records = host.Replicas.Select(replica => replica.View.Current.Record).ToList();
            foreach (
                var step in Enum.GetValues<HandoverStep>().Where(step => records.Exists(record => IsAt(record, step)))
            )
            {
                Fire(FileOf(keys, step));
            }

            await woken;
        }
    }

    private static bool IsAt(EpochRecord record, HandoverStep step) =>
        step switch
        {
            HandoverStep.Proposed => record.Departure is not null,
            HandoverStep.Staging => record.Arrival is not null,
            HandoverStep.Pinned => record.Departure?.Step > 0,
            HandoverStep.Importing => record.Arrival?.Target is not null,
            HandoverStep.Frozen => record.Phase is Phase.Frozen or Phase.Sealed,
            HandoverStep.Loaded => record.Arrival
                is { IsLoaded: true, Target.Kind: Mommie.Replication.Epochs.FactKind.Frozen },
            HandoverStep.Sealed => record.Phase == Phase.Sealed,
            // A test waits for this step in its second handover.
            _ => record.Origin is not null && record.Own.Number > 1,
        };

    private static void Fire(string file)
    {
        try
        {
            File.Move(file, file + ".fired", overwrite: true);
        }
        catch (FileNotFoundException)
        {
            return;
        }

        var victims = File.ReadAllLines(file + ".fired").Select(line => int.Parse(line, CultureInfo.InvariantCulture));
        foreach (var id in victims.OrderBy(id => id == Environment.ProcessId))
        {
            using var victim = Process.GetProcessById(id);
            victim.Kill();
        }
    }
}
