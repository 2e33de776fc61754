using Mommie.Replication.Network;
using Mommie.Replication.Testing.Judging;
using Mommie.Replication.Testing.Worlds;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Testing.Scenarios;

/// <summary>One client in a simulated process, whose calls go into the ledger.</summary>
internal sealed class SimulatedCaller(Cluster cluster, SimulatedProcess process, string name, TimeSpan timeout)
{
    private ReplicatedClient<Tagged, Tagged>? client;

    public SimulatedProcess Process => process;

    /// <summary>Makes a call from any process.</summary>
    public async Task<Operation> CallAsync(
        (byte[] Payload, bool IsQuery) call,
        int milliseconds = 0,
        TimeSpan? cancelsAfter = null
    )
    {
        Operation? operation = null;
        await process.Start(() =>
        {
            client ??= new(cluster.OptionsOf(name) with { Timeout = timeout }, process, Tagged.Codec, Tagged.Codec);
            operation = cluster.Calls.Begin(this, name, call.IsQuery, call.Payload);
            return RunAsync(client, operation, milliseconds, cancelsAfter);
        });
        return operation!;
    }

    private async Task RunAsync(
        ReplicatedClient<Tagged, Tagged> client,
        Operation operation,
        int milliseconds,
        TimeSpan? cancelsAfter
    )
    {
        using var deadline = cancelsAfter is { } time ? new Deadline(time, default) : null;
        var (call, token) = (new Tagged(operation.Id, milliseconds, operation.Payload), deadline?.Token ?? default);
        var (machine, began) = (process.Machine, cluster.World.Now);
        try
        {
            operation.Result = await (
                operation.IsQuery ? client.QueryAsync(call, token) : client.InvokeAsync(call, token)
            );
        }
        catch (Exception e)
        {
            var hadWrongClock = machine.ClockLead != default || machine.ClockSetAt >= began;
            (operation.Error, operation.IsSettledByReads) = (e, e is OutcomeUnknownException && !hadWrongClock);
        }

        cluster.Calls.End(operation);
        cluster.Epochs.CheckCaller(name, client.Connection.Sessions.Chain);
    }
}

/// <summary>The load: callers in processes of their own, and in those of the hosts.</summary>
internal sealed class Callers(Cluster cluster)
{
    private static readonly string[] Names = ["c1", "c2"];
    private static readonly int[] TimeoutSeconds = [1, 3, 10];
    private static readonly TimeSpan QuickestThought = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan LongestThought = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan ProbeTime = TimeSpan.FromSeconds(10);

    private readonly Random random = new((int)cluster.Dice.Next());
    private readonly List<SimulatedProcess> processes = [];
    private readonly Signal stirred = new();
    private readonly double intensity = cluster.Setting.Calls > 0 ? 1 : cluster.Dice.Of([0.1, 0.1, 0.25, 0.25, 1]);
    private int burst;

    public IReadOnlyList<SimulatedProcess> Processes => processes.FindAll(process => !process.IsDead);

    /// <summary>Whether they call at all.</summary>
    public bool IsActive { get; set; }

    public (byte[] Payload, bool IsQuery) NextCall(bool? isQuery = null)
    {
        var call = cluster.Setting.NextCall(random);
        return isQuery is null || call.IsQuery == isQuery ? call : NextCall(isQuery);
    }

    /// <summary>Perhaps has them make a few calls at once.</summary>
    public void Stir()
    {
        if (cluster.Dice.Chance(intensity))
        {
            burst = cluster.Dice.Next(10);
            stirred.Pulse();
        }
    }

    public void Start()
    {
        cluster.Epochs.Stepped += _ => Stir();
        IsActive = true;
        Array.ForEach(Names, name => _ = SuperviseAsync(new(cluster.World, name)));
    }

    /// <summary>A further caller with default settings, which makes only the script's calls.</summary>
    public SimulatedCaller Probe(string name = "c3") =>
        new(cluster, cluster.World.Spawn(new(cluster.World, name)), name, ProbeTime);

    /// <summary>Starts the load of a process. Two calls are open at most, so that one can overtake another.</summary>
    public void RunAt(SimulatedProcess process, string name)
    {
        var caller = new SimulatedCaller(cluster, process, name, TimeSpan.FromSeconds(cluster.Dice.Of(TimeoutSeconds)));
        for (var i = cluster.Dice.Next(Names.Contains(name) ? 1 : 0, 3); i > 0; i--)
        {
            _ = process.Start(() => LoadAsync(caller));
        }
    }

    private async Task SuperviseAsync(Machine machine)
    {
        while (true)
        {
            var process = cluster.World.Spawn(machine);
            processes.Add(process);
            RunAt(process, machine.Name);
            await process.Exited;
        }
    }

    // Calls take most of a run's time, so they are dense only after something has happened.
    private Task ThinkAsync() =>
        burst-- > 0
            ? Clock.DelayAsync(cluster.Dice.Between(QuickestThought, LongestThought / 4))
            : Task.WhenAny(
                stirred.Next,
                Clock.DelayAsync(cluster.Dice.Between(LongestThought / 2, 12 * LongestThought))
            );

    private async Task LoadAsync(SimulatedCaller caller)
    {
        var dice = cluster.Dice;
        while (true)
        {
            await ThinkAsync();
            var isSlow = cluster.Has(Troubles.SlowCalls) && dice.Chance(0.004);
            var patience = dice.Chance(0.03) ? dice.Between(QuickestThought, LongestThought) : (TimeSpan?)null;
            try
            {
                await (
                    IsActive
                        ? caller.CallAsync(NextCall(), isSlow ? dice.Next(50, 1500) : 0, patience)
                        : Task.CompletedTask
                );
            }
            catch (SettingException)
            {
                // A host that has been removed may lack its credential.
            }
            catch (Exception e) when (!caller.Process.IsDead)
            {
                cluster.World.Report("exception", $"the workload cannot create a call: {e}");
            }
        }
    }
}
