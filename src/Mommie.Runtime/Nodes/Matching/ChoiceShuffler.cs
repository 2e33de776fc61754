namespace Mommie.Runtime.Nodes.Matching;

/// <summary>Varies the order in which a simulated node tries the values of a FOR.</summary>
/// <remarks>
/// The order is a function of the seed, the node's clock and the number of its firings at that instant. Nothing of it is saved,
/// yet a node that recovers makes the choices of its shadow: the log holds the clock, and both forget the count at a snapshot or
/// a restart step. Shrinking a run keeps the times of the remaining turns, and with them most choices.
/// </remarks>
/// <param name="seed">Decides every order.</param>
internal sealed class ChoiceShuffler(ulong seed)
{
    private (TimeSpan Time, long Firings)? instant;

    internal void Reset() => instant = null;

    /// <param name="values">The values, in the order of a real node.</param>
    /// <param name="site">Distinguishes the FORs of a node.</param>
    /// <param name="now">The node's clock.</param>
    /// <param name="firings">How many firings the node has had.</param>
    internal T[] Shuffle<T>(IEnumerable<T> values, int site, TimeSpan now, long firings)
    {
        if (instant?.Time != now)
        {
            instant = (now, firings);
        }

        var state = Mix(Mix(Mix(seed, site), now.Ticks), firings - instant.Value.Firings);
        var shuffled = values.ToArray();
        for (var i = shuffled.Length - 1; i > 0; i--)
        {
            var other = (int)(Mix(state, i) % (ulong)(i + 1));
            (shuffled[i], shuffled[other]) = (shuffled[other], shuffled[i]);
        }

        return shuffled;
    }

    private static ulong Mix(ulong state, long input) =>
        SplitMix64.Mix(unchecked(state + (SplitMix64.Step * (ulong)(input + 1))));
}
