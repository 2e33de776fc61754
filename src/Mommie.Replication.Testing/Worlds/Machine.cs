namespace Mommie.Replication.Testing.Worlds;

/// <summary>What outlasts a process: a name on the network, a wall clock and a disk.</summary>
internal sealed class Machine(World world, string name, string? directory = null)
{
    public string Name => name;

    /// <summary>How far its wall clock is ahead.</summary>
    public TimeSpan ClockLead
    {
        get;
        set => (field, ClockSetAt) = (value, world.Now);
    }

    /// <summary>When its wall clock last jumped; null if it never has.</summary>
    public TimeSpan? ClockSetAt { get; private set; }

    public VirtualDisk Disk { get; } = new(directory, new(world.Dice.Next()));
}
