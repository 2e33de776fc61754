using Mommie.Replication.Codecs;
using Mommie.Replication.Operating;
using Mommie.Replication.Testing.Worlds;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Platform;
using Mommie.Simulation;

namespace Mommie.Replication.Testing.Scenarios;

/// <summary>Chooses what the operator changes in each round, and what is wrong meanwhile. It then repairs the service by the manual.</summary>
internal sealed class Changes(Cluster cluster, SimulatedOperator commands, Nemesis nemesis)
{
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan Interlude = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan RecoveryTime = TimeSpan.FromMinutes(2);

    private readonly HashSet<string> lost = [];
    private SimulatedHost? absent;
    private SimulatedCaller? revoked;
    private int calms;
    private int made = ProvedPlans.MostReplicas;

    private Dice Dice => cluster.Dice;

    private World World => cluster.World;

    /// <returns>Whether the change was made, and has left nothing to repair.</returns>
    public async Task<bool> AttemptAsync()
    {
        var (request, protocol) = await ChooseAsync();
        await HinderAsync(request);
        if (
            absent is not null
            && !request.Remove.Contains(absent.Name)
            && (protocol ?? cluster.Protocol, cluster.Protocol)
                is not
                (ReplicationProtocol.Raft, ReplicationProtocol.Raft)
        )
        {
            request = request with { Absent = [absent.Name] };
        }

        var revocation = revoked is null && Happens(Troubles.Operators, 0.15) ? RevokeAsync() : Task.CompletedTask;
        var interruption = Happens(Troubles.Operators, 0.2) ? Dice.Between(Moment, Interlude) : (TimeSpan?)null;
        var rival = Happens(Troubles.Operators, 0.25) ? InterfereAsync() : Task.CompletedTask;
        var outcome = await commands.ChangeAsync(request, protocol, interruption);
        await Task.WhenAll(rival, revocation);
        return outcome.Error is null
            && absent is null
            && lost.Count == 0
            && cluster.Epochs.Head.Members.All(member => member.SigningKey is not null);
    }

    /// <summary>Ends the troubles that last, and any handover that is left.</summary>
    public async Task SettleAsync()
    {
        await commands.CancelAsync();
        calms++;
        nemesis.ReviveSuccessor();
        absent?.Start();
        foreach (var host in cluster.Hosts)
        {
            host.Machine.Disk.Slack = null;
        }

        var seated = cluster
            .Epochs.Head.Members.Where(member => member.SigningKey is not null)
            .Select(member => cluster[member.Name]);
        lost.ExceptWith([.. seated.Where(host => host.IsServing).Select(host => host.Name)]);
        bool IsMissing(SimulatedHost host) =>
            (!host.IsServing || host.IsTerminating) && !lost.Contains(host.Name) && !host.IsRolledBack;
        if (!await Cluster.UntilAsync(() => !seated.Any(IsMissing), RecoveryTime))
        {
            World.Report(
                "spare",
                $"{seated.First(IsMissing).Name} is a member, but runs no replica: the service tolerates fewer failures than before"
            );
        }

        if (revoked is not null)
        {
            await CheckRevokedAsync(revoked);
            revoked.Process.Kill(losesPower: false);
        }

        (absent, revoked) = (null, null);
    }

    /// <summary>Replaces the members that run no replica, and removes the machines of all others.</summary>
    public async Task RepairAsync()
    {
        foreach (var host in cluster.Hosts.Except(cluster.Members))
        {
            await cluster.RemoveAsync(host);
        }

        for (
            var attempt = 0;
            cluster.Members.Where(host => !host.IsServing).ToList() is { Count: > 0 } broken;
            attempt++
        )
        {
            foreach (var host in broken)
            {
                await cluster.RemoveAsync(host);
            }

            if ((await commands.ChangeAsync(new() { Replace = [.. broken.Select(host => host.Name)] })).Error is null)
            {
                await Cluster.UntilAsync(() => cluster.Members.All(host => host.IsServing), RecoveryTime);
            }
            else if (attempt > 2)
            {
                throw new TimeoutException($"{broken[0].Name} cannot be replaced");
            }
        }

        lost.Clear();
        if (cluster.Format < ServiceFormat.Latest && Dice.Chance(0.4))
        {
            await cluster.RaiseFormatAsync();
        }
    }

    private bool Happens(Troubles trouble, double share) => cluster.Has(trouble) && Dice.Chance(share);

    private List<string> NewReplicas(int count) =>
        [.. Enumerable.Range(0, count).Select(_ => $"r{++made}").Select(name => $"{name}={Cluster.AddressOf(name)}")];

    private async Task<(ChangeRequest, ReplicationProtocol?)> ChooseAsync()
    {
        var (members, isRaft) = (cluster.Members, cluster.Protocol == ReplicationProtocol.Raft);
        List<string> Some(int count) => Dice.Some(members, count).ConvertAll(host => host.Name);
        switch (cluster.Has(Troubles.Changes) ? Dice.Next(7) : 0)
        {
            case 1:
                return (new() { RotatesCredentials = true }, null);
            case 2:
                var victim = Dice.Of(members);
                World.Log("fault", $"{victim.Name} loses its disk");
                await cluster.RemoveAsync(victim);
                lost.Add(victim.Name);
                return (new() { Replace = [victim.Name] }, null);
            case 3:
                return (new() { Add = NewReplicas(1), Remove = Some(1) }, null);
            case 4 when isRaft:
                return (
                    members.Count == 3 ? new() { Add = NewReplicas(Dice.Next(1, 3)) } : new() { Remove = Some(1) },
                    null
                );
            case 5 when isRaft && cluster.Setting.Protocol is null:
                return (
                    new() { Add = NewReplicas(members.Count == 3 ? 1 : 0), Remove = Some(members.Count == 5 ? 1 : 0) },
                    ReplicationProtocol.Pbft
                );
            case 5 when cluster.Setting.Protocol is null:
                return (new() { Remove = Some(Dice.Next(2)) }, ReplicationProtocol.Raft);
            default:
                return (new(), null);
        }
    }

    private async Task HinderAsync(ChangeRequest request)
    {
        if (request.Add is [var word, ..] && Happens(Troubles.OldBuilds, 0.3))
        {
            cluster[word.Split('=')[0]].IsOldBuild = true;
            World.Log("fault", $"{word} has an old build");
        }
        else if (lost.Count == 0 && Happens(Troubles.Absences, 0.1))
        {
            absent = Dice.Of(cluster.Members);
            World.Log("fault", $"{absent.Name} is down for repair");
            await absent.ShutDownAsync();
        }
        else if (Happens(Troubles.SmallDisks, 0.1))
        {
            _ = ShrinkDisksAsync();
        }

        nemesis.KillsSuccessor = Happens(Troubles.DeadSuccessors, 0.06);
        if (Happens(Troubles.Byzantine, 1) && !cluster.Hosts.Any(host => host.IsByzantine))
        {
            Dice.Of(cluster.Members).IsByzantine = true;
        }
    }

    // Either before the operator's check for space, or once the next epoch has started.
    private async Task ShrinkDisksAsync()
    {
        var (hosts, began) = (cluster.Hosts, calms);
        var isDue =
            Dice.Chance(0.3)
            || await Cluster.UntilAsync(() => hosts.Any(host => host.Host?.Slots.Count > 1), Interlude);
        if (isDue && calms == began)
        {
            var bytes = 1L << Dice.Next(12, 24);
            World.Log("fault", $"the disks have {bytes} bytes for the next epoch");
            hosts.ToList().ForEach(host => host.Machine.Disk.Slack = (bytes, cluster.Epochs.IsChosen));
        }
    }

    // A credential is added, used and revoked while the rest of the round goes on. It is tried again after the next handover.
    private async Task RevokeAsync()
    {
        var name = $"web{++made}";
        if ((await commands.ChangeAsync(new() { Add = [name] })).Error is not null)
        {
            return;
        }

        var caller = cluster.Callers.Probe(name);
        if ((await caller.CallAsync(cluster.Callers.NextCall())).Error is CallRefusedException refusal)
        {
            World.Report("credential", $"{name} has been added, but {refusal.Message}");
        }

        await Clock.DelayAsync(Dice.Between(Moment, Interlude));
        if ((await commands.ChangeAsync(new() { Remove = [name] })).Error is null)
        {
            await CheckRevokedAsync(revoked = caller);
        }
        else
        {
            caller.Process.Kill(losesPower: false);
        }
    }

    private async Task CheckRevokedAsync(SimulatedCaller caller)
    {
        if (
            await caller.CallAsync(cluster.Callers.NextCall()) is
            { Error: not (CallRefusedException or OutcomeUnknownException) } call
        )
        {
            World.Report("credential", $"{call} was answered after its credential had been revoked");
        }
    }

    private async Task InterfereAsync()
    {
        await Clock.DelayAsync(Dice.Between(Moment, Interlude));
        await (
            Dice.Chance(0.5)
                ? commands.CancelAsync()
                : commands.ChangeAsync(new(), interruptsAfter: lost.Count > 0 ? 10 * Interlude : null)
        );
    }
}
