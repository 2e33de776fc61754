using Mommie.Replication.Directories;
using Mommie.Replication.Execution;
using Mommie.Replication.Hosting;
using Mommie.Replication.Messages;
using Mommie.Replication.Testing.Judging;
using Mommie.Replication.Testing.Worlds;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Testing.Scenarios;

/// <summary>A replica's machine, with a service manager that starts its host again whenever that has ended.</summary>
internal sealed class SimulatedHost
{
    private static readonly TimeSpan QuickestRestart = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan SlowestRestart = TimeSpan.FromSeconds(4);

    private readonly Cluster cluster;
    private Task supervisor = Task.CompletedTask;
    private bool isWanted;
    private bool isStopping;
    private SimulatedProcess? terminated;

    public SimulatedHost(Cluster cluster, string name)
    {
        (this.cluster, Name, Location) = (cluster, name, Path.Combine(cluster.Keys, name));
        Machine = new(cluster.World, name, Location);
        Applied = cluster.Lineage.Empty;
    }

    public string Name { get; }

    public string Location { get; }

    public Machine Machine { get; }

    public SimulatedProcess? Process { get; private set; }

    /// <summary>Null unless it has started, and still runs.</summary>
    public ReplicaHost? Host { get; private set; }

    /// <summary>How many epochs its last start has replayed.</summary>
    public int EpochsAtStart { get; private set; }

    public bool IsOldBuild { get; set; }

    public bool IsByzantine { get; set; }

    /// <summary>Whether an old copy of its directory has been put back.</summary>
    public bool IsRolledBack { get; set; }

    /// <summary>The longest history that it has executed.</summary>
    public History Applied { get; private set; }

    /// <summary>Whether it runs a replica that serves the latest epoch.</summary>
    public bool IsServing =>
        Host?.Current is { HasFailed: false, View.Current.Record: { Phase: Epochs.Phase.Serving, Own.Id: var id } }
        && id == cluster.Epochs.Head.Id;

    /// <summary>Whether it has been told to stop, and has not exited yet. It may still be serving.</summary>
    public bool IsTerminating => terminated is { IsDead: false };

    private World World => cluster.World;

    /// <summary>Called by the script.</summary>
    public void Start()
    {
        isWanted = true;
        supervisor = supervisor.IsCompleted ? SuperviseAsync() : supervisor;
    }

    /// <summary>Kills it, and keeps it down until the next <see cref="Start"/>.</summary>
    public async Task ShutDownAsync()
    {
        isWanted = false;
        Process?.Kill(losesPower: false);
        await supervisor;
    }

    /// <summary>Stops the host in order, as SIGTERM does.</summary>
    public void Terminate()
    {
        if ((Process, Host) is ({ } process, { } host))
        {
            terminated = process;
            _ = process.Start(async () =>
            {
                await host.DisposeAsync();
                process.Queue(() => process.Kill(losesPower: false));
            });
        }
    }

    public void Erase()
    {
        (Applied, IsRolledBack) = (cluster.Lineage.Empty, false);
        Directory.Delete(Location, recursive: true);
    }

    public ICommandExecutor CreateMachine(SimulatedProcess process, Action<Tagged, History?, Answer> observe) =>
        new CommandExecutor<Tagged, Tagged>(
            new Witness(cluster.Setting.Create(Name, process), cluster.Lineage, IsOldBuild, observe),
            Tagged.Codec,
            Tagged.Codec,
            Name,
            process
        );

    private async Task SuperviseAsync()
    {
        while (isWanted)
        {
            var process = Process = World.Spawn(Machine);
            _ = process.Start(() => RunAsync(process));
            await process.Exited;
            await Clock.DelayAsync(isWanted ? cluster.Dice.Between(QuickestRestart, SlowestRestart) : default);
        }
    }

    private async Task RunAsync(SimulatedProcess process)
    {
        var refusals = Machine.Disk.Refusals;
        void Failed(string reason)
        {
            World.Log(Name, $"exits: {reason}");
            if (Machine.Disk.Refusals == refusals && !IsOldBuild && !IsRolledBack && !process.IsDead)
            {
                World.Report(
                    Advice.IsDivergence(reason) ? Advice.States : "stopped",
                    $"{Name} has stopped, and no injected fault explains it: {reason}"
                );
            }
        }

        try
        {
            var host = Open(process, Failed);
            EpochsAtStart = host.Replicas.Count;
            cluster.Epochs.Follow(host);
            process.Dying = () =>
            {
                Host = null;
                cluster.Epochs.Forget(host);
            };
            process.Tamper = stream => IsByzantine ? new LyingStream(stream, host, cluster) : stream;
            _ = WatchAsync(host);
            await host.StartAsync(CancellationToken.None);
            Host = host;
            cluster.Callers.RunAt(process, Name);

            // It can fail before its start has returned.
            if (isStopping)
            {
                Terminate();
            }
        }
        catch (Exception e)
            when (e is SettingException or LogException or IOException or NotSupportedException or InvalidDataException)
        {
            Failed(e.Message);
            process.Queue(() => process.Kill(losesPower: false));
        }
        catch (Exception e) when (!process.IsDead)
        {
            World.Report("crash", $"{Name} cannot start: {e}");
        }
    }

    private ReplicaHost Open(SimulatedProcess process, Action<string> failed)
    {
        (var options, isStopping) = (cluster.OptionsOf(Name), false);
        void Stop()
        {
            if (!isStopping && !process.IsDead)
            {
                isStopping = true;
                failed(Host?.Current?.Node.Completion.Exception?.InnerException?.Message ?? "see its log");
                Terminate();
            }
        }

        // The state is a singleton of the process, as if it were injected: a second state machine would share it with the first.
        ICommandExecutor? singleton = null;
        var busy = 0;
        void Executed(Tagged call, History? history, Answer answer)
        {
            busy += call.Number;
            Observe(process, call, history, answer);
        }

        var application = new HostedApplication(
            () => singleton ??= CreateMachine(process, Executed),
            options,
            process,
            setup => setup with { Logger = process },
            _ => Stop()
        );
        var host = new ReplicaHost(HostDirectory.For(options).Single(), application);
        host.Machine.Ownership.Unlocked = () =>
        {
            if (Interlocked.Exchange(ref busy, 0) is > 0 and var milliseconds)
            {
                process.Block(TimeSpan.FromMilliseconds(milliseconds));
            }
        };
        return host;
    }

    private void Observe(SimulatedProcess process, Tagged call, History? history, Answer answer)
    {
        if (!process.IsDead && history?.Length > Applied.Length)
        {
            Applied = history;
        }

        if (history is null)
        {
            cluster.Calls[call.Call].QueryRuns++;
        }
        else if (!process.IsDead)
        {
            cluster.Calls.NoteAnswer(Name, history, answer);
        }
    }

    private async Task WatchAsync(ReplicaHost host)
    {
        for (var woken = host.Wake.Next; ; woken = host.Wake.Next)
        {
            cluster.Epochs.Observe();
            cluster.Epochs.NoteVotes(host);
            await woken;
        }
    }
}
