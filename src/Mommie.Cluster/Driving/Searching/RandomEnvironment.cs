using Mommie.Api;
using Mommie.Simulation;

namespace Mommie.Cluster.Driving;

/// <summary>The faults that <c>drive</c> injects.</summary>
[Flags]
internal enum DriveFaults
{
    None = 0,
    Losses = 1,
    Duplicates = 2,
    Partitions = 4,
    Restarts = 8,
    All = Losses | Duplicates | Partitions | Restarts,
}

/// <summary>
/// Chooses the moves of one run. With the same weights in every run, timeouts would swamp all of them or be rare in all. So each run has
/// weights of its own, as in swarm testing and in the model checker's walks (docs/adr/0093-walks.md), and some lack a fault altogether.
/// </summary>
/// <param name="model">Supplies the arguments of calls.</param>
/// <param name="faults">The faults that may be injected.</param>
/// <param name="swarm">Decides the weights. It is never advanced, so another run can have the same.</param>
/// <param name="dice">Decides each move.</param>
internal sealed class RandomEnvironment(DrivenModel model, DriveFaults faults, Dice swarm, Dice dice)
{
    private readonly int deliveries = 64 * swarm.Weight("deliveries", 2);
    private readonly int ticks = 2 * swarm.Weight("ticks", 4);
    private readonly int restarts = Fault(faults, DriveFaults.Restarts, swarm, 3);
    private readonly int partitions = Fault(faults, DriveFaults.Partitions, swarm, 3);
    private readonly double lossRate = 0.04 * Fault(faults, DriveFaults.Losses, swarm, 3);
    private readonly double duplicateRate = 0.04 * Fault(faults, DriveFaults.Duplicates, swarm, 2);

    // How often the next message is any that is ready. Otherwise it is the oldest, or in some runs the newest, so that others arrive very late.
    private readonly double disorder = swarm.Weight("disorder", 3) / 8.0;
    private readonly bool prefersNewest = swarm.Weight("newest", 2) == 1;

    // A partition either loses the messages that it cuts off, or delays them until it heals.
    private readonly bool partitionsLose = faults.HasFlag(DriveFaults.Losses) && swarm.Weight("cuts", 1) == 1;
    private HashSet<string> cutOff = [];

    // Nodes with timers usually ignore ticks, which would then take most of the moves. Some runs keep them, for nodes that use both.
    private readonly bool avoidsTicks = swarm.Weight("avoids ticks", 3) > 1;
    private bool hasSeenTimer;

    /// <summary>Makes moves until the run has this many, or has ended.</summary>
    internal void Play(DrivenRun run, int moves, CancellationToken cancel)
    {
        while (run.Count < moves && !run.HasEnded)
        {
            cancel.ThrowIfCancellationRequested();
            var choices = Choices(run).ToList();
            var rest = dice.Next(choices.Sum(choice => choice.Weight));
            choices.First(choice => (rest -= choice.Weight) < 0).Take();
        }
    }

    /// <summary>0 for a fault that is off, as it is in one run out of <paramref name="mostDoublings"/> + 1.</summary>
    private static int Fault(DriveFaults allowed, DriveFaults fault, Dice swarm, int mostDoublings) =>
        allowed.HasFlag(fault) ? swarm.Weight(fault.ToString(), mostDoublings) / 2 : 0;

    private IEnumerable<(int Weight, Action Take)> Choices(DrivenRun run)
    {
        var ready = run.Network.Ready().FindAll(m => !IsCutOff(m) || (partitionsLose && run.Network.MayLose(m)));
        if (ready.Count > 0)
            yield return (deliveries, () => Deliver(run, ready));
        yield return (partitions, () => Partition(run));

        // One node stands for all, so the share of deliveries does not depend on their number.
        var node = dice.Of(run.Nodes);
        var name = node.NodeName;
        hasSeenTimer |= run.TimersOf(name).Count > 0;
        yield return (hasSeenTimer && avoidsTicks ? 1 : ticks, () => run.TryMake(new(MoveKind.Tick, name)));
        yield return (restarts, () => run.TryMake(new(MoveKind.Restart, name)));
        foreach (var timer in run.TimersOf(name))
            yield return (swarm.Weight($"timer {timer}", 4), () => run.TryMake(new(MoveKind.Timeout, name, timer)));
        foreach (var input in node.InputNames)
            yield return (swarm.Weight($"call {input}", 5), () =>
                run.TryMake(new(MoveKind.Call, name, input, model.Arguments(name, input, dice.Next)))
            );
    }

    private bool IsCutOff(Message message) => cutOff.Contains(message.From) != cutOff.Contains(message.To);

    private void Partition(DrivenRun run) =>
        cutOff = dice.Chance(1 / 3.0) ? [] : [.. run.Nodes.Select(node => node.NodeName).Where(_ => dice.Chance(0.5))];

    private void Deliver(DrivenRun run, List<Message> ready)
    {
        var message =
            dice.Chance(disorder) ? dice.Of(ready)
            : prefersNewest ? ready[^1]
            : ready[0];
        if (run.Network.MayLose(message) && (IsCutOff(message) || dice.Chance(lossRate)))
        {
            run.Network.Remove(message);
            return;
        }

        run.TryMake(Move.Delivering(message));
        if (run.Network.MayRepeat(message) && dice.Chance(duplicateRate))
            run.Network.Duplicate(message);
    }
}
