using static Mommie.Runtime.SplitMix64;

namespace Mommie.Simulation;

/// <summary>
/// Numbers that a seed decides, on every machine and with every version of .NET (SplitMix64). What one part of a run draws
/// changes nothing for the others: each has dice of its own.
/// </summary>
internal sealed class Dice(ulong seed)
{
    private readonly ulong origin = seed;
    private ulong state = seed;

    /// <summary>Other dice: the same for the same seed and number.</summary>
    internal Dice Other(int number) => new(Mix(unchecked(origin ^ (Step * (ulong)(number + 1)))));

    /// <summary>A swarm weight: a power of two that the seed and the name decide, so that a new name changes no other weight.</summary>
    internal int Weight(string name, int mostDoublings) =>
        1 << name.Aggregate(this, (own, letter) => own.Other(letter)).Next(mostDoublings + 1);

    /// <summary>Any number of 64 bits.</summary>
    internal ulong Next() => Mix(state = unchecked(state + Step));

    /// <summary>A number from 0 to one less than the limit.</summary>
    internal int Next(int limit) => (int)(Next() % (ulong)limit);

    /// <summary>A number from a first one to one less than the limit.</summary>
    internal int Next(int first, int limit) => first + Next(limit - first);

    /// <summary>A number from 0 to less than 1.</summary>
    internal double Share() => (Next() >> 11) * (1.0 / (1UL << 53));

    /// <summary>Whether something happens that happens so often.</summary>
    internal bool Chance(double share) => Share() < share;

    /// <summary>One of several.</summary>
    internal T Of<T>(IReadOnlyList<T> items) => items[Next(items.Count)];

    /// <summary>A time between two, with as many short ones as long ones of ten times the length.</summary>
    internal TimeSpan Between(TimeSpan shortest, TimeSpan longest) => shortest * Math.Pow(longest / shortest, Share());

    /// <summary>Some of several, at most so many, in their order.</summary>
    internal List<T> Some<T>(IReadOnlyList<T> items, int count)
    {
        var left = items.ToList();
        while (left.Count > count)
        {
            left.RemoveAt(Next(left.Count));
        }

        return left;
    }
}
