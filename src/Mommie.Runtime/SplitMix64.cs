namespace Mommie.Runtime;

/// <summary>The parts of the generator SplitMix64, which gives the same numbers on every machine and version of .NET.</summary>
internal static class SplitMix64
{
    /// <summary>What the state advances by for each number.</summary>
    internal const ulong Step = 0x9E3779B97F4A7C15;

    /// <summary>The number for a state. Neighbouring states give unrelated numbers.</summary>
    internal static ulong Mix(ulong state)
    {
        unchecked
        {
            state = (state ^ (state >> 30)) * 0xBF58476D1CE4E5B9;
            state = (state ^ (state >> 27)) * 0x94D049BB133111EB;
            return state ^ (state >> 31);
        }
    }
}
