using Mommie.Replication.Testing;
using Mommie.Runtime.Wire;
using Xunit;

namespace Mommie.Replication.Tests.Simulating;

/// <summary>The call that applications make.</summary>
public sealed class ServiceSimulationTests
{
    private static readonly SimulationOptions Brief = new() { Runs = 1, Calls = 40 };

    [Fact]
    [Long]
    public void A_correct_state_machine_passes() =>
        ServiceSimulation.Run(() => new Totals(), random => random.Next(-2, 100), _ => 0, Brief);

    [Fact]
    [Long]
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
        Assert.Matches(
            @"^seed 7: \w+'s command \d+ \(\d+\) is the first call whose answers differ, in application version 1:\n  r.*: \d+\n  r.*: \d+\n\nCheck that Snapshot",
            message
        );
        Assert.Equal(message, Failure());
    }

    // By seed, a replica cannot replay its log, or all go on with different states.
    [Theory]
    [Integration]
    [InlineData(ReplicationProtocol.Raft, 1)]
    [InlineData(ReplicationProtocol.Pbft, 1)]
    [LongData(ReplicationProtocol.Raft, 10)]
    [LongData(ReplicationProtocol.Pbft, 10)]
    public void A_state_machine_that_is_not_deterministic_fails_with_advice_for_its_developer(
        ReplicationProtocol protocol,
        int seeds
    )
    {
        foreach (var seed in Enumerable.Range(1, seeds))
        {
            var message = FailureOf(() => new Erratic(), Brief with { Seed = seed, Protocol = protocol });
            Assert.Contains("random numbers", message);

            // A new host that "waits for `mommie reconfigure`" is an event, and no instruction for an operator.
            Assert.DoesNotMatch(@"(?<!waits at \S+ for `)mommie reconfigure|Start the build", message);
        }
    }

    [Fact]
    [Long]
    public void Every_application_version_is_run_in_turn()
    {
        var versions = new List<int>();
        ServiceSimulation.Run(() => new Growing(versions.Add), random => random.Next(100), _ => 0, Brief);
        Assert.Equal([1, 2, 3], versions.Distinct());
    }

    [Fact]
    public void A_member_that_is_used_before_its_version_fails() =>
        Assert.Contains(
            "which application version 1 cannot store",
            FailureOf(() => new Growing(_ => { }, countsFrom: 1))
        );

    [Fact]
    public void A_shared_dictionary_fails_with_its_name() =>
        Assert.Contains("shares Sharing.Tables, a PagedDictionary", FailureOf(() => new Sharing()));

    [Fact]
    [Long]
    public void A_value_that_cannot_be_stored_fails_with_its_name() =>
        Assert.Contains(
            nameof(Hooks.Next),
            Assert
                .Throws<SimulationFailedException>(() =>
                    ServiceSimulation.Run(() => new Hooked(), random => random.Next(5), options: Brief)
                )
                .Message
        );

    private static string FailureOf(Func<IStateMachine<int, int>> create, SimulationOptions? options = null) =>
        Assert
            .Throws<SimulationFailedException>(() => ServiceSimulation.Run(create, _ => 1, options: options ?? Brief))
            .Message;

    private sealed class Tally
    {
        public int Sum { get; set; }

        [Versioned(AddedIn = 2)]
        public int Count { get; set; }
    }

    private sealed class Growing(Action<int> ran, int countsFrom = 2) : StateMachine<Tally, int, int>(new())
    {
        public override int LatestVersion => 3;

        public override int Apply(int command)
        {
            ran(Version);
            State.Sum += command;
            State.Count += Version >= countsFrom && command > 0 ? 1 : 0;
            return Query(0);
        }

        public override int Query(int query) => (State.Sum * Version) + State.Count;
    }

    private sealed class Sharing : IStateMachine<int, int>
    {
        private static readonly List<PagedDictionary<int, int>> Tables = [new()];

        public int Apply(int command) => Tables[0][command] = command;

        public IReadOnlyList<Page> Snapshot() => Tables[0].Snapshot();

        public void Restore(IReadOnlyList<Page> pages) => Tables[0].Restore(pages);
    }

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
