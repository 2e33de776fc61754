using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Replication.Directories;
using Mommie.Replication.Execution;
using Mommie.Replication.Operating;
using Mommie.Replication.Testing.Judging;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Testing.Scenarios;

/// <summary>Of any two survivors, the one that the manual chooses must have every write that the other has applied.</summary>
internal sealed class RescueCheck(Cluster cluster)
{
    public void Run()
    {
        var survivors = cluster
            .Hosts.Where(host => !host.IsOldBuild && Directory.Exists(host.Location))
            .Select(Rescue)
            .OfType<Survivor>()
            .ToList();
        var wrong =
            from chosen in survivors
            from other in survivors
            let applied = other.Host.Applied.CommonPrefix(other.History)
            where chosen.Rank.IsAtLeast(other.Rank) && chosen.History.CommonPrefix(applied) != applied
            select $"a rescue from {chosen.Host.Name} (rank {chosen.Rank}, {chosen.History}) would lose calls: {other.Host.Name} (rank {other.Rank}) ranks no higher, but has applied {applied}";
        wrong.Take(1).ToList().ForEach(text => cluster.World.Report("rescue", text));
    }

    // Null if there is no backup to be had from it.
    private Survivor? Rescue(SimulatedHost host)
    {
        var scratch = Path.Combine(cluster.World.Root, "rescue");
        var (copy, path) = (Path.Combine(scratch, host.Name), Path.Combine(scratch, "backup"));
        var process = cluster.World.Spawn(new(cluster.World, "rescuer"));
        Survivor? survivor = null;
        host.Machine.Disk.CopyTo(copy);
        process.Dispatch(() =>
        {
            try
            {
                var report = ReplicaRescuer.Write(copy, path, Protocols.ServiceProtocol.Of, default);
                var runner = new MachineRunner(
                    () => host.CreateMachine(process, (_, _, _) => { }),
                    report.Header.Format,
                    host.Name,
                    NullLogger.Instance
                );
                new ReplicatedState(runner, host.Name, "", NullLogger.Instance)
                {
                    Origin = () => BackupFile.Read(path),
                }.LoadOrigin();
                survivor = new(
                    host,
                    report.Rank,
                    Witness.Split(Witness.OwnPages(runner.Snapshot()), cluster.Lineage).History
                );
            }
            catch (Exception e) when (e is SettingException or LogException)
            {
                cluster.World.Log("rescuer", $"{host.Name}: {e.Message}");
            }
        });
        process.Kill(losesPower: false);
        Directory.Delete(scratch, recursive: true);
        return survivor;
    }

    private sealed record Survivor(SimulatedHost Host, Rank Rank, History History);
}
