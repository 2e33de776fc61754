using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Replication.Testing.Worlds;
using Mommie.Runtime.Modules.Platform;
using Mommie.Simulation;

namespace Mommie.Replication.Testing.Scenarios;

/// <summary>Injects faults that pass: at random times, and at the steps of a handover, which random times would mostly miss.</summary>
internal sealed class Nemesis
{
    private static readonly TimeSpan Instant = TimeSpan.FromMicroseconds(20);
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan LongestFault = TimeSpan.FromSeconds(12);

    private readonly Cluster cluster;
    private readonly Dice dice;
    private readonly World world;
    private readonly List<Action> faults;
    private readonly List<Action> cures = [];
    private int budget;
    private Machine? firstToJump;

    public Nemesis(Cluster cluster)
    {
        (this.cluster, world, dice) = (cluster, cluster.World, cluster.World.Dice.Other(3));
        (Troubles Kind, Action Inject)[] all =
        [
            (Troubles.Restarts, Restart),
            (Troubles.Crashes, Crash),
            (Troubles.Crashes, CrashAll),
            (Troubles.Pauses, Pause),
            (Troubles.Partitions, Partition),
            (Troubles.Partitions, Jitter),
            (Troubles.SlowDisks, SlowDown),
            (Troubles.FullDisks, Fill),
            (Troubles.ClockJumps, Jump),
            (Troubles.Echoes, Echo),
        ];
        faults = [.. all.Where(fault => cluster.Has(fault.Kind)).Select(fault => fault.Inject)];
        cluster.Epochs.Stepped += Strike;
    }

    /// <summary>Whether the successor of the next freeze is cut off for good.</summary>
    public bool KillsSuccessor { get; set; }

    private TimeSpan Duration => dice.Between(Moment, LongestFault);

    private SimulatedHost Victim => dice.Of(cluster.Hosts);

    /// <summary>Allows a few faults, until <see cref="Calm"/>.</summary>
    public void Storm()
    {
        budget = dice.Next(2, 9);
        for (var i = dice.Next(1, 4); i > 0; i--)
        {
            world.After(dice.Between(Moment, LongestFault / 4), Inject);
        }
    }

    public void Calm()
    {
        (budget, KillsSuccessor) = (-1, false);
        cures.ToList().ForEach(cure => cure());
        foreach (var process in Processes())
        {
            process.Reprieve();
        }
    }

    /// <summary>Ends what <see cref="KillsSuccessor"/> has done.</summary>
    public void ReviveSuccessor()
    {
        world.Network.DeadRoute = null;
        world.Network.Retransmit();
    }

    private List<SimulatedProcess> Processes() =>
        [.. cluster.Hosts.Select(host => host.Process).OfType<SimulatedProcess>().Concat(cluster.Callers.Processes)];

    private void Strike(Fact fact)
    {
        if (KillsSuccessor && fact.Kind == FactKind.Frozen)
        {
            world.Log("fault", "the successor's nodes cannot reach each other");
            (KillsSuccessor, world.Network.DeadRoute) = (
                false,
                FrontDoor.RouteOf(fact.Successor[..cluster.Epochs.Head.Tag.Length])
            );
        }
        else if (fact.Kind == FactKind.Sealed)
        {
            ReviveSuccessor();
        }

        if (dice.Chance(0.3))
        {
            world.After(dice.Between(Instant, Moment), Inject);
        }
    }

    private void Inject()
    {
        if (faults.Count > 0 && budget > 0)
        {
            budget--;
            cluster.Callers.Stir();
            world.After(dice.Between(Instant, Moment), () => (budget >= 0 ? dice.Of(faults) : null)?.Invoke());
        }
    }

    private void Lasting(string text, Action cure)
    {
        var duration = Duration;
        world.Log("fault", FormattableString.Invariant($"{text} for {duration.TotalSeconds:0.000} s"));
        Action once = null!;
        once = () => (cures.Remove(once) ? cure + cluster.Callers.Stir : null)?.Invoke();
        cures.Add(once);
        world.After(duration, once);
    }

    private void Restart()
    {
        var host = Victim;
        world.Log("fault", $"{host.Name} is shut down cleanly");
        host.Terminate();
    }

    private void Crash() => Crash(dice.Of(Processes()));

    private void CrashAll() =>
        dice.Some(cluster.Hosts, dice.Next(1, cluster.Hosts.Count + 1)).ForEach(host => Crash(host.Process));

    private void Crash(SimulatedProcess? process)
    {
        if (process is null)
        {
            return;
        }

        var losesPower = dice.Chance(0.5);
        world.Log("fault", $"{process.Machine.Name} {(losesPower ? "loses power" : "is killed")}");
        if (dice.Chance(0.5))
        {
            process.Kill(losesPower);
        }
        else
        {
            process.KillAtSync(dice.Next(dice.Chance(0.5) ? 4 : 40), losesPower);
        }
    }

    private void Pause()
    {
        var (process, duration) = (dice.Of(Processes()), Duration);
        world.Log(
            "fault",
            FormattableString.Invariant($"{process.Machine.Name} is paused for {duration.TotalSeconds:0.000} s")
        );
        process.Pause(duration);
    }

    // Callers may stay in touch with both sides, and a cut may be one-way.
    private void Partition()
    {
        var names = Processes().Select(process => process.Machine.Name).Append("operator").Distinct().ToList();
        var side = dice.Some(names, dice.Next(1, 4));
        var others = (dice.Chance(0.5) ? names : cluster.Hosts.Select(host => host.Name)).Except(side).ToList();
        var cuts = side.SelectMany(_ => others, (from, to) => (from, to)).ToList();
        cuts.AddRange(dice.Chance(0.8) ? cuts.ConvertAll(cut => (cut.to, cut.from)) : []);
        world.Network.Cuts.UnionWith(cuts);
        Lasting($"{string.Join(", ", side)} cannot reach {string.Join(", ", others)}", () =>
        {
            world.Network.Cuts.ExceptWith(cuts);
            world.Network.Retransmit();
        });
    }

    private void Jitter()
    {
        var host = Victim;
        world.Network.Reset(host.Machine);
        world.Network.Spikes = 0.05;
        Lasting($"connections of {host.Name} are reset, and some packets are delayed", () => world.Network.Spikes = 0);
    }

    private void SlowDown()
    {
        var machine = Victim.Machine;
        machine.Disk.Slowdown = dice.Next(10, 1000);
        Lasting($"the disk of {machine.Name} is slow", () => machine.Disk.Slowdown = 1);
    }

    private void Fill()
    {
        var machine = Victim.Machine;
        machine.Disk.IsFull = true;
        Lasting($"the disk of {machine.Name} is full", () => machine.Disk.IsFull = false);
    }

    private void Jump()
    {
        var machine = dice.Of(Processes()).Machine;
        machine.ClockLead = dice.Between(TimeSpan.FromSeconds(1), TimeSpan.FromDays(2)) * (dice.Chance(0.7) ? 1 : -1);
        cluster.Calls.HasClockJumps |= machine != (firstToJump ??= machine) || machine.ClockLead < LongestFault;
        Lasting($"the clock of {machine.Name} is off by {machine.ClockLead}", () => machine.ClockLead = default);
    }

    // Any host may present a certificate at any later time.
    private void Echo()
    {
        var recent = cluster.Epochs.Votes.TakeLast(60).ToList();
        var signers = recent.Select(vote => vote.Fact.Epoch).Distinct().Select(cluster.Epochs.Find).OfType<Epoch>();
        var certificates = signers.SelectMany(epoch => Certificate.Collect(recent, epoch, _ => true)).ToList();
        if (Victim is not { Host: { } host, Process: { } process })
        {
            return;
        }

        world.Log("fault", $"{host.Name} presents old certificates");
        foreach (var (certificate, replica) in certificates.SelectMany(_ => host.Replicas, (c, r) => (c, r)))
        {
            _ = process.Start(async () =>
            {
                await Clock.DelayAsync(dice.Between(Instant, 10 * Moment));
                await replica.OrderAsync(new(CallKind.Certificate, ServiceJson.Write(certificate)), default);
            });
        }
    }
}
