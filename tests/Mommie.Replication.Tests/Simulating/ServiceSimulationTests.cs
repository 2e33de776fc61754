using Mommie.Replication;
using Mommie.Replication.Testing;
using Mommie.Runtime.Wire;
using Xunit;

namespace KeyValueStore.Tests.Simulating;

/// <summary>The call that applications make.</summary>
public sealed class ServiceSimulationTests
{
    private static readonly SimulationOptions Brief = new() { Runs = 1, Calls = 40 };

    [Fact]
    public void A_correct_state_machine_passes() =>
        ServiceSimulation.Run(() => new Totals(), random => random.Next(-2, 100), _ => 0, Brief);

    [Fact]
    public void A_member_that_snapshots_forget_fails_with_a_seed_that_repeats_it()
    {
        string Failure() =>
            Assert
                .Throws<SimulationFailedException>(() =>
                    ServiceSimulation.Run(
                        () => new Forgetful(),
                        random => random.Next(100),
                        options: Brief with
                        {
                            Seed = 7,
                        }
                    )
                )
                .Message;
        var message = Failure();
        Assert.StartsWith("seed 7: ", message);
        Assert.Equal(message, Failure());
    }

    [Fact]
    public void A_state_machine_that_is_not_deterministic_fails() =>
        Assert.Throws<SimulationFailedException>(() =>
            ServiceSimulation.Run(() => new Erratic(), _ => 1, options: Brief)
        );

    [Fact]
    public void A_value_that_cannot_be_stored_fails_with_its_name() =>
        Assert.Contains(
            nameof(Hooks.Next),
            Assert
                .Throws<SimulationFailedException>(() =>
                    ServiceSimulation.Run(() => new Hooked(), random => random.Next(5), options: Brief)
                )
                .Message
        );

    private sealed class Totals() : StateMachine<List<long>, int, long>([])
    {
        public override long Apply(int command)
        {
            State.Add(command >= 0 ? command : throw new CommandRejectedException("it is negative"));
            return State.Sum();
        }

        public override long Query(int query) => State.Sum();
    }

    private sealed class Forgetful : IStateMachine<int, long>
    {
        private long total;

        public long Apply(int command) => total += command;

        public IReadOnlyList<Page> Snapshot() => [new(new byte[1])];

        public void Restore(IReadOnlyList<Page> pages) { }
    }

    private sealed class Erratic() : StateMachine<Guid, int, int>(default)
    {
        public override int Apply(int command)
        {
            State = Guid.NewGuid();
            return command;
        }
    }

    private sealed class Hooks
    {
        public Func<int>? Next { get; set; }
    }

    private sealed class Hooked() : StateMachine<Hooks, int, int>(new())
    {
        public override int Apply(int command)
        {
            State.Next = command == 0 ? () => command : null;
            return command;
        }
    }
}
