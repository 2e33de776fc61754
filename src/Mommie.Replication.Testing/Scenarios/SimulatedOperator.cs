using Mommie.Replication.Epochs;
using Mommie.Replication.Operating;
using Mommie.Replication.Testing.Worlds;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Testing.Scenarios;

/// <summary>How a command ended.</summary>
/// <param name="Error">Null if it succeeded.</param>
/// <param name="Lines">What it printed.</param>
internal sealed record CommandOutcome(Exception? Error, IReadOnlyList<string> Lines);

/// <summary>Runs <c>mommie reconfigure</c>, and starts the hosts that it asks for.</summary>
internal sealed class SimulatedOperator(Cluster cluster)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(8);

    /// <summary>How long a proof takes; by default, a random time.</summary>
    public TimeSpan? ProofTime { get; init; }

    /// <param name="request">The change.</param>
    /// <param name="protocol">That of the next epoch; null to keep it.</param>
    /// <param name="interruptsAfter">When the operator kills the command.</param>
    public Task<CommandOutcome> ChangeAsync(
        ChangeRequest request,
        ReplicationProtocol? protocol = null,
        TimeSpan? interruptsAfter = null
    )
    {
        var words = request
            .Add.Select(word => $"--add {word}")
            .Concat(request.Replace.Select(word => $"--replace {word}"))
            .Concat(request.Remove.Select(word => $"--remove {word}"))
            .Concat(request.Absent.Select(word => $"--absent {word}"))
            .Concat(request.RotatesCredentials ? ["--rotate-keys"] : [])
            .Concat(protocol is null ? [] : [$"--protocol {protocol}"]);
        return RunAsync(string.Join(' ', words), protocol, interruptsAfter, change =>
            change.RunAsync(request with { ChangesDeployment = protocol is not null }, default)
        );
    }

    public Task<CommandOutcome> CancelAsync() =>
        RunAsync("--cancel", null, null, change => change.CancelAsync(default));

    private async Task<CommandOutcome> RunAsync(
        string words,
        ReplicationProtocol? protocol,
        TimeSpan? interruptsAfter,
        Func<ServiceChange, Task> work
    )
    {
        var (world, terminal) = (cluster.World, new Terminal(cluster, protocol, ProofTime));
        world.Log("operator", $"reconfigure {words}");
        try
        {
            await cluster.OperateAsync(
                client => work(new(client, cluster.Keys, terminal)),
                process => world.After(interruptsAfter ?? Patience, () => process.Kill(losesPower: false))
            );
            return new(null, terminal.Lines);
        }
        catch (Exception e)
            when (e
                    is ReconfigurationException
                        or TimeoutException
                        or ChangeRefusedException
                        or CommandRejectedException
                        or CallRefusedException
                        or OperationCanceledException
            )
        {
            world.Log("operator", $"fails: {e.Message}");
            if (e is OperationCanceledException && interruptsAfter is null)
            {
                world.Report("hang", $"`reconfigure {words}` has not ended after {Patience}");
            }

            return new(e, terminal.Lines);
        }
    }

    private sealed class Terminal(Cluster cluster, ReplicationProtocol? protocol, TimeSpan? proofTime) : IChangeHost
    {
        private static readonly TimeSpan QuickestProof = TimeSpan.FromMilliseconds(1);
        private static readonly TimeSpan SlowestProof = TimeSpan.FromSeconds(2);

        private string? waiting;

        public List<string> Lines { get; } = [];

        public (Plan Plan, DeploymentSource Source)? Prove(
            Plan current,
            DeploymentSource? source,
            IReadOnlyList<Candidate> members
        )
        {
            var family = protocol ?? Protocols.ServiceProtocol.Of(current).Family;
            if (
                family == ReplicationProtocol.Pbft
                    ? members.Count != 4
                    : members.Count is < 3 or > ProvedPlans.MostReplicas
            )
            {
                throw new ChangeRefusedException(
                    "MOM8001",
                    "",
                    $"{family} cannot run on {members.Count} replicas",
                    null
                );
            }

            ((SimulatedProcess)Simulated.Process!).Block(
                proofTime ?? cluster.Dice.Between(QuickestProof, SlowestProof)
            );
            var hasShortLog = cluster.Has(Troubles.SmallLimits) && cluster.Dice.Chance(0.7);
            return (ProvedPlans.For(family, members, hasShortLog), new($"{family}", IsEncrypted: false));
        }

        public void Say(string line)
        {
            Lines.Add(line);
            cluster.World.Log("operator", line);
            if (line.Split(' ') is ["start", "the", "host", "of", var name, ..])
            {
                cluster.World.After(default, cluster[name].Start);
            }
        }

        public void Wait(string text)
        {
            if (text != waiting)
            {
                cluster.World.Log("operator", waiting = text);
            }
        }
    }
}
