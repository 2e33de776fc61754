namespace Mommie.Simulation.Costing;

/// <summary>Cores that serve virtual processes first come, first served, each for as long as its work costs.</summary>
internal sealed class VirtualMachine(Prices prices)
{
    private readonly Queue<VirtualProcess> runnable = new();
    private int idleCores = prices.Cores;

    /// <summary>Virtual time.</summary>
    internal Scheduler Scheduler { get; } = new();

    /// <summary>What work costs.</summary>
    internal Prices Prices => prices;

    /// <summary>What is being counted; replace it to start again.</summary>
    internal Usage Usage { get; set; } = new();

    /// <summary>Gives a process the next free core.</summary>
    internal void Enqueue(VirtualProcess process)
    {
        runnable.Enqueue(process);
        Scheduler.After(TimeSpan.Zero, Dispatch);
    }

    private void Dispatch()
    {
        while (idleCores > 0 && runnable.TryDequeue(out var process))
        {
            idleCores--;
            var cost = process.Iterate();
            Usage.Cpu += cost;
            Scheduler.After(TimeSpan.FromMicroseconds(Math.Max(cost, 1)), () =>
            {
                idleCores++;
                process.Finish();
                Dispatch();
            });
        }
    }
}
