using Mommie.Replication.Testing;
using Xunit;

namespace Service1.Tests;

public sealed class SimulationTests
{
    // Add each new kind of command here. A failure names its seed: `new SimulationOptions { Seed = … }` repeats that run.
    [Fact]
    public void No_value_is_lost_when_replicas_crash_and_keys_change() =>
        ServiceSimulation.Run(
            () => new KeyValueStore(),
            command: random => (Command)new Put(Key(random), $"value {random.Next()}"),
            query: random => new Get(Key(random))
        );

    // Commit types.json. It shows whether a replica would refuse to start with your next build.
    [Fact]
    public void Stored_types_change_only_with_a_new_version() => StoredTypes.Check(() => new KeyValueStore());

    private static string Key(Random random) => $"key {random.Next(20)}";
}
