using Mommie.Replication.Testing;
using Mommie.Replication.Testing.Scenarios;
using Xunit;
using Xunit.Sdk;

namespace Mommie.Replication.Tests.Simulating;

/// <summary>Runs a <see cref="TestMachine"/> service under every kind of fault, seed by seed.</summary>
internal static class SimulatedService
{
    public static Setting Setting { get; } =
        ServiceSimulation.SettingOf<TestCommand, string>(
            () => new ThirdRelease(),
            Command,
            random => new("get", Key(random))
        ) with
        {
            FirstVersion = 2,
        };

    private static IEnumerable<Troubles> Kinds =>
        Enum.GetValues<Troubles>().Where(kind => kind is not (Troubles.None or Troubles.All));

    /// <summary>Runs a seed. If it violates a promise, fails with a run that does so under as few kinds of fault as possible.</summary>
    public static RunReport Judge(Setting setting, int seed, Func<Cluster, Task>? script = null)
    {
        var cancel = TestContext.Current.CancellationToken;
        RunReport Run(Setting one) =>
            script is null ? Scenario.Run(one, (ulong)seed, cancel) : Scenario.Run(one, (ulong)seed, script, cancel);

        var run = Run(setting);
        if (run.Violations is not [var first, ..])
        {
            return run;
        }

        var needed = Shrink(TroublesOf(setting, seed), troubles =>
        {
            var smaller = Run(setting with { Possible = Troubles.None, Certain = troubles });
            var fails = smaller.Violations is [var other, ..] && other.Kind == first.Kind;
            run = fails ? smaller : run;
            return fails;
        });
        throw new XunitException($"with only the faults {needed}, {run.Describe()}");
    }

    /// <summary>Removes each kind of fault without which a run still fails.</summary>
    public static Troubles Shrink(Troubles troubles, Func<Troubles, bool> fails) =>
        Kinds
            .Where(kind => troubles.HasFlag(kind))
            .Aggregate(troubles, (kept, kind) => fails(kept & ~kind) ? kept & ~kind : kept);

    /// <summary>The command <c>simulate FIRST COUNT</c>: a line for each seed and violation, or with one seed, its whole log.</summary>
    public static int Print(int first, int count, bool isBusy)
    {
        var setting = isBusy ? Setting with { Certain = Troubles.Changes, Persistence = 0.95 } : Setting;
        var (handovers, abandoned, failures) = (0, 0, 0);
        foreach (var run in Enumerable.Range(first, count).Select(seed => Scenario.Run(setting, (ulong)seed)))
        {
            Console.WriteLine(string.Concat(count == 1 ? run.Lines.Select(line => line + "\n") : []) + Summary(run));
            run.Violations.ToList().ForEach(violation => Console.WriteLine($"  {violation.Kind}: {violation.Text}"));
            (handovers, failures) = (handovers + run.Handovers, failures + Math.Sign(run.Violations.Count));
            abandoned += run.Abandoned;
        }

        Console.WriteLine($"{handovers} handovers, {abandoned} more abandoned, {failures} of {count} seeds failed");
        return Math.Sign(failures);
    }

    public static string Summary(RunReport run) =>
        $"seed {run.Seed}: {run.Handovers} handovers, {run.Calls} calls, {run.Events} events, digest {run.Digest:x8}";

    // Those that the seed chooses from the possible ones.
    private static Troubles TroublesOf(Setting setting, int seed)
    {
        var chosen = Troubles.None;
        Scenario.Run(setting, (ulong)seed, cluster =>
        {
            chosen = cluster.Troubles;
            return Task.CompletedTask;
        });
        return chosen;
    }

    private static string Key(Random random) => $"k{random.Next(40)}";

    // Some values are large enough to be sent as chunks, and to need several rounds of a handover.
    private static TestCommand Command(Random random) =>
        random.Next(20) switch
        {
            0 => new("bug"),
            1 => new("unknown"),
            2 => new("put", Key(random), new('x', random.Next(12_000))),
            3 => new("version"),
            < 8 => new("count", "n" + Key(random)),
            < 11 => new("get", Key(random)),
            _ => new("put", Key(random), $"{random.Next()}"),
        };

    private sealed class ThirdRelease : TestMachine
    {
        public override int LatestVersion => 3;
    }
}
