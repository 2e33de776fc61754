using Mommie.Replication.Tests.Applications;

namespace Mommie.Replication.Tests;

/// <summary>Two builds of some generated machines, and a script with the right answers for each.</summary>
internal sealed class MachineCampaign : IDisposable
{
    private const int Commands = 16;

    private static readonly string[] Processes = ["ann", "bob", "cy"];

    private readonly ApplicationBuilds builds = new();
    private readonly string first;
    private readonly string next;
    private List<MachineScript> scripts;

    /// <param name="seed">Selects the commands.</param>
    /// <param name="machines">The machines.</param>
    /// <param name="oldest">The oldest library on which they will run.</param>
    public MachineCampaign(int seed, List<GeneratedMachine> machines, Library? oldest = null)
    {
        var (source, random) = (RandomMachines.SourceOf(machines), new Random(seed));
        oldest ??= Library.Current;
        (first, next) = (builds.Compile(source, oldest), builds.Compile(source, oldest, "NEXT"));
        using var model = builds.Start("model", first, Library.Current);
        scripts = machines.ConvertAll(machine => NewScript(seed, machine, model, random));
    }

    /// <summary>Runs each script in three new processes, of which the last has the second build.</summary>
    public List<MachineTrial> Run(int format, Library? library = null, bool upgrades = false)
    {
        library ??= Library.Current;
        using var steady = builds.Start(Processes[0], first, library);
        using var restarted = builds.Start(Processes[1], first, library);
        using var rebuilt = builds.Start(Processes[2], next, library);
        return scripts.ConvertAll(script => MachineTrial.Run(script, [steady, restarted, rebuilt], format, upgrades));
    }

    /// <summary>From now on, every caller ignores an upgrade.</summary>
    public void KeepCallersOld() =>
        scripts = scripts.ConvertAll(script =>
            script with
            {
                Steps = script.Steps.ConvertAll(step => step with { IsOldCaller = true }),
            }
        );

    public void Dispose() => builds.Dispose();

    private static MachineScript NewScript(int seed, GeneratedMachine machine, ApplicationProcess model, Random random)
    {
        var (restart, upgrade, rebuild) = (random.Next(7), random.Next(7, 10), random.Next(10, 13));
        var steps = new List<ScriptStep>();
        model.Select(machine.Name);
        for (var step = 0; step < Commands; step++)
        {
            var caller =
                step < rebuild ? random.Next(2)
                : machine.CanMixBuilds ? random.Next(3)
                : 2;
            var n = random.Next(1000);
            steps.Add(
                new(n, caller, random.Next(4) == 0, model.Model(n, Processes[caller], build: caller < 2 ? 1 : 2))
            );
        }

        return new(seed, machine, steps, restart, random.Next(restart + 1, Commands), upgrade, rebuild);
    }
}

/// <summary>The commands for a machine, and the steps before which something happens to its replicas.</summary>
/// <param name="Seed">That of the campaign.</param>
/// <param name="Machine">The machine.</param>
/// <param name="Steps">The commands.</param>
/// <param name="Restart">A second replica starts from a snapshot.</param>
/// <param name="Reload">The newest replica restores a snapshot into its live machine.</param>
/// <param name="Upgrade">The service moves to format 5, if the run asks for that.</param>
/// <param name="Rebuild">A replica of the second build starts from a snapshot.</param>
internal sealed record MachineScript(
    int Seed,
    GeneratedMachine Machine,
    List<ScriptStep> Steps,
    int Restart,
    int Reload,
    int Upgrade,
    int Rebuild
);

/// <summary>A command, the process that sends it, whether that ignores an upgrade, and what it must show.</summary>
internal sealed record ScriptStep(int N, int Caller, bool IsOldCaller, string Expected);
