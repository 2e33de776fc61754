using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Operating;
using Mommie.Replication.Protocols;
using Mommie.Replication.Testing.Judging;
using Mommie.Replication.Testing.Worlds;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Platform;
using Mommie.Simulation;

namespace Mommie.Replication.Testing.Scenarios;

/// <summary>A simulated service: its keys, hosts and callers, and the ledgers that judge them. It is made and used by a script.</summary>
internal sealed class Cluster
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan RestartTime = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan RaiseTime = TimeSpan.FromSeconds(1);

    private readonly SortedDictionary<string, SimulatedHost> hosts = new(StringComparer.Ordinal);
    private readonly HostLimits limits;

    // The highest format of the build with which hosts start.
    private int installedFormat;

    public Cluster(World world, Setting setting, Troubles troubles)
    {
        (World, Setting, Troubles, Dice) = (world, setting, troubles, world.Dice.Other(2));
        Keys = Path.Combine(world.Root, "keys");
        limits = new() { LogBytes = Simulated.Limit("log", new HostLimits().LogBytes, 8 << 10) };
        Format = installedFormat = Has(Troubles.OldFormat) ? ServiceFormat.Portable : ServiceFormat.Latest;
        Stages = [new(Format, 1)];
        Deal(setting.Protocol ?? (Dice.Chance(0.5) ? ReplicationProtocol.Raft : ReplicationProtocol.Pbft));
        Epochs = new(world, Chain.Load(Path.Combine(Keys, "c1"))!.First);
        Calls = new(world, Lineage);
        Callers = new(this);
        Divergence = new(world);
        world.Diverged = NoteDivergence;
    }

    public World World { get; }

    public Setting Setting { get; }

    public Troubles Troubles { get; }

    public Dice Dice { get; }

    public string Keys { get; }

    public int Format { get; private set; }

    /// <summary>Where the service began, and where each upgrade has taken it.</summary>
    public List<Stage> Stages { get; }

    public int Version => Stages[^1].Version;

    public int LatestVersion { get; private set; }

    public Lineage Lineage { get; } = new();

    public EpochLedger Epochs { get; }

    public CallLedger Calls { get; }

    public Callers Callers { get; }

    public DivergenceWatch Divergence { get; }

    public ReplicationProtocol Protocol =>
        Epochs.Head.Witnesses > 1 ? ReplicationProtocol.Pbft : ReplicationProtocol.Raft;

    public IReadOnlyList<SimulatedHost> Hosts => [.. hosts.Values];

    /// <summary>The hosts of the latest epoch.</summary>
    public IReadOnlyList<SimulatedHost> Members => [.. Epochs.Head.Members.Select(member => this[member.Name])];

    public SimulatedHost this[string name] =>
        hosts.TryGetValue(name, out var host) ? host : hosts[name] = new(this, name);

    public static string AddressOf(string name) => $"{name}.test:7101";

    /// <summary>Whether a condition came to hold in time.</summary>
    public static async Task<bool> UntilAsync(Func<bool> condition, TimeSpan patience)
    {
        for (var start = Clock.Timestamp; !condition() && Clock.Since(start) < patience; )
        {
            await Clock.DelayAsync(Poll);
        }

        return condition();
    }

    public bool Has(Troubles trouble) => Troubles.HasFlag(trouble);

    public ReplicationOptions OptionsOf(string name) =>
        new()
        {
            Keys = Path.Combine(Keys, name),
            Replica = hosts.ContainsKey(name) ? name : null,
            Limits = limits,
            ReportedFormat = installedFormat,
            StartsInLatestVersion = Setting.StartsInLatestVersion,
        };

    /// <summary>Starts the first hosts, and moves the service to <see cref="Setting.FirstVersion"/>.</summary>
    public async Task StartAsync()
    {
        Members.ToList().ForEach(host => host.Start());
        LatestVersion = Setting.Create("script", NullLogger.Instance).LatestVersion;
        for (var version = 2; Setting.StartsInLatestVersion && version <= LatestVersion; version++)
        {
            Stages.Add(Stages[^1] with { Version = version });
        }

        while (Version < Setting.FirstVersion)
        {
            await RaiseVersionAsync();
        }
    }

    public async Task RaiseVersionAsync()
    {
        World.Log("operator", $"upgrade to application version {Version + 1}");
        await UpgradeAsync(client => client.UpgradeAsync(Version + 1, default));
        Stages.Add(Stages[^1] with { Version = Version + 1 });
    }

    /// <summary>Installs a build with the latest format, and raises the service to that.</summary>
    public async Task RaiseFormatAsync()
    {
        installedFormat = ServiceFormat.Latest;
        foreach (var host in Dice.Chance(0.5) ? Members : [])
        {
            World.Log("operator", $"restarts {host.Name} with a build of format {installedFormat}");
            host.Terminate();
            await UntilAsync(() => !host.IsTerminating && host.IsServing, RestartTime);
        }

        // The hosts take the step themselves, unless a member is missing or has not restarted, or a handover is under way.
        if (!await UntilAsync(() => Members.Any(HasLatestFormat), RaiseTime))
        {
            World.Log("operator", $"upgrade --service-format {installedFormat} --force");
            await UpgradeAsync(client => client.RaiseFormatAsync(isForced: true, default));
        }

        Stages.Add(Stages[^1] with { Format = Format = installedFormat });

        static bool HasLatestFormat(SimulatedHost host) =>
            host.Host?.Current?.View.Current.Format == ServiceFormat.Latest;
    }

    /// <summary>Runs a command of the operator in a process of its own.</summary>
    /// <param name="work">The command.</param>
    /// <param name="started">Is given the process. If that is killed, the task is cancelled.</param>
    public async Task OperateAsync(Func<OperatorClient, Task> work, Action<SimulatedProcess>? started = null)
    {
        var process = World.Spawn(new(World, "operator"));
        started?.Invoke(process);
        var running = process.Start(async () =>
        {
            await using var client = new OperatorClient(new() { Keys = Keys, Timeout = TimeSpan.FromSeconds(30) });
            await work(client);
        });
        await Task.WhenAny(running, process.Exited);
        process.Kill(losesPower: false);
        await (running.IsCompleted ? running : throw new OperationCanceledException("the command was interrupted"));
    }

    public async Task RemoveAsync(SimulatedHost host)
    {
        await host.ShutDownAsync();
        hosts.Remove(host.Name);
        if (Directory.Exists(host.Location))
        {
            host.Erase();
        }
    }

    private async Task UpgradeAsync(Func<OperatorClient, Task> upgrade)
    {
        try
        {
            await OperateAsync(upgrade);
        }
        catch (Exception e) when (e is CommandRejectedException or ChangeRefusedException)
        {
            World.Report(Advice.Upgrade, $"the upgrade is refused: {e.Message}");
        }
    }

    // An old build or an old directory is an injected fault, and may explain a difference.
    private void NoteDivergence(string text)
    {
        if (!hosts.Values.Any(host => host.IsOldBuild || host.IsRolledBack))
        {
            Divergence.Note(text);
        }
    }

    private void Deal(ReplicationProtocol protocol)
    {
        var addresses = ServiceProtocol.Replicas(ServiceProtocol.Of(protocol).DefaultPlan()).Select(AddressOf);
        ServiceKeys.Create(Keys, protocol, [.. addresses], Format, isEncrypted: false);
        World.Log("script", $"{protocol} in format {Format}, with {Troubles}");
    }
}
