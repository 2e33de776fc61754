using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Testing.Judging;
using Mommie.Replication.Testing.Worlds;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Testing.Scenarios;

/// <summary>What one seed has done and found.</summary>
internal sealed record RunReport(
    ulong Seed,
    int Handovers,
    int Abandoned,
    int Calls,
    long Events,
    uint Digest,
    IReadOnlyList<Violation> Violations,
    IReadOnlyList<string> Lines
)
{
    /// <inheritdoc cref="DivergenceWatch.First"/>
    public string? Divergence { get; init; }

    /// <summary>The first violation, after the lines that led to it.</summary>
    public string Describe() =>
        Violations is [var first, ..]
            ? Advice.WithoutRunbook(
                $"seed {Seed}: {first.Text}\n\n"
                    + (Advice.For(first.Kind, Divergence) is { } advice ? $"{advice}\n\n" : "")
                    + $"The last events, with their simulated time in seconds:\n{string.Join('\n', first.History)}"
            )
            : $"seed {Seed}: {Handovers} handovers and {Calls} calls";
}

/// <summary>One run: rounds of faults during a change of the service, each followed by a calm in which everything must recover.</summary>
internal sealed class Scenario(Cluster cluster)
{
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan Interlude = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan RecoveryTime = TimeSpan.FromMinutes(2);

    private readonly Nemesis nemesis = new(cluster);
    private readonly SimulatedOperator commands = new(cluster);
    private readonly SimulatedCaller probe = cluster.Callers.Probe();

    // How many calls were answered before the present application version.
    private int earlierCalls;

    private World World => cluster.World;

    // Each application version gets an equal share.
    private bool HasEnoughCalls =>
        (cluster.Calls.Answered - earlierCalls) * cluster.LatestVersion >= cluster.Setting.Calls;

    public static RunReport Run(Setting setting, ulong seed, CancellationToken cancellation = default) =>
        Run(setting, seed, cluster => new Scenario(cluster).RunAsync(), cancellation);

    /// <summary>Runs a script on a new service. Unless it has found something, the service is then closed and its calls are judged.</summary>
    public static RunReport Run(
        Setting setting,
        ulong seed,
        Func<Cluster, Task> script,
        CancellationToken cancellation = default
    )
    {
        var swarm = new Simulation.Dice(seed).Other(0);
        var troubles = Enum.GetValues<Troubles>()
            .Where(kind => kind != Troubles.All && setting.Possible.HasFlag(kind) && swarm.Chance(ShareOf(kind)))
            .Aggregate(setting.Certain, (all, kind) => all | kind);
        using var world = new World(seed)
        {
            ShrinksLimits = troubles.HasFlag(Troubles.SmallLimits),
            ShortensWaits = troubles.HasFlag(Troubles.Impatience),
        };
        Cluster? cluster = null;
        world.Run(
            async () =>
            {
                try
                {
                    cluster = new(world, setting, troubles);
                    await cluster.StartAsync();
                    await script(cluster);
                    await CloseAsync(cluster);
                    cluster.Divergence.Check();
                }
                catch (TimeoutException e)
                {
                    world.Report("stuck", $"fault injection has ended, but {e.Message}");
                }
            },
            cancellation
        );
        return new(
            seed,
            cluster!.Epochs.Handovers,
            cluster.Epochs.Abandoned,
            cluster.Calls.Answered,
            world.Events,
            world.Digest,
            world.Violations,
            world.Lines
        )
        {
            Divergence = cluster.Divergence.First,
        };
    }

    private static double ShareOf(Troubles kind) =>
        kind switch
        {
            Troubles.OldFormat => 0.35,
            Troubles.Impatience => 0.95,
            _ => 0.6,
        };

    // A final backup gives the history that every answer must be part of.
    private static async Task CloseAsync(Cluster cluster)
    {
        cluster.Callers.IsActive = false;
        var path = Path.Combine(cluster.World.Root, "final.backup");
        await cluster.OperateAsync(client => client.BackupAsync(path, isFinal: true, default));
        var (final, pages) = Witness.Split(Witness.OwnPages(BackupFile.Read(path).Pages), cluster.Lineage);
        cluster.Calls.Check(
            final,
            pages,
            new(() => cluster.Setting.Create("reference", NullLogger.Instance), cluster.Stages)
        );
    }

    private async Task RunAsync()
    {
        cluster.Callers.Start();
        var (changes, drills) = (new Changes(cluster, commands, nemesis), new Drills(cluster, probe));
        for (var round = 0; round < cluster.Setting.Rounds || IsShort(round); round++)
        {
            if (round > 0 && cluster.Version < cluster.LatestVersion && HasEnoughCalls)
            {
                await cluster.RaiseVersionAsync();
                earlierCalls = cluster.Calls.Answered;
            }

            drills.Prepare();
            nemesis.Storm();
            cluster.Callers.Stir();
            await Clock.DelayAsync(cluster.Dice.Between(Moment, Interlude));
            while (
                await changes.AttemptAsync()
                && cluster.Has(Troubles.Changes)
                && cluster.Dice.Chance(cluster.Setting.Persistence)
            )
            {
                nemesis.Storm();
            }

            await Clock.DelayAsync(cluster.Dice.Between(Moment, Interlude));
            drills.Rescue();
            await RecoverAsync(changes);
            await drills.RunAsync();
            await changes.RepairAsync();
        }

        if (cluster.Format < ServiceFormat.Latest)
        {
            await cluster.RaiseFormatAsync();
        }
    }

    private bool IsShort(int round) =>
        round < 100 * cluster.LatestVersion
        && (cluster.Epochs.Handovers == 0 || !HasEnoughCalls || cluster.Version < cluster.LatestVersion);

    // Small disks and a dead successor outlast the first check: the service must go on in spite of them.
    private async Task RecoverAsync(Changes changes)
    {
        nemesis.Calm();
        World.Log("script", "fault injection ends");
        await ProgressAsync();
        await changes.SettleAsync();
        await ProgressAsync();
    }

    private async Task ProgressAsync()
    {
        var start = Clock.Timestamp;
        while (
            (await probe.CallAsync(cluster.Callers.NextCall(isQuery: false))).Error
                is OutcomeUnknownException
                    or Runtime.Hosting.CallRefusedException
        )
        {
            if (Clock.Since(start) > RecoveryTime)
            {
                throw new TimeoutException($"no call has been answered for {RecoveryTime}");
            }

            await Clock.DelayAsync(Moment);
        }
    }
}
