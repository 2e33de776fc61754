namespace Mommie.Replication.Testing.Worlds;

/// <summary>What outlasts a process: a name on the network, a wall clock and a disk.</summary>
internal sealed class Machine(World world, string name, string? directory = null)
{
    public string Name => name;

    /// <summary>How far its wall clock is ahead.</summary>
    public TimeSpan ClockLead { get; set; }

    public VirtualDisk Disk { get; } = new(directory, new(world.Dice.Next()));
}
