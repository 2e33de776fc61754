namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// A node's permanent wait lists. Each sweeps itself as it grows, but one that rarely grows would keep a few retired
/// statements of any size in memory. So all are swept when enough bytes have been retired.
/// </summary>
internal sealed class WaitLists
{
    private const int MinBytes = 256 << 10;
    private const int BytesPerPlace = 64;

    private readonly List<Waiting> lists = [];
    private readonly List<Func<MatchElement, Match>> makers = [];
    private long bytesUntilSweep = MinBytes;

    internal void Register(Waiting list) => lists.Add(list);

    /// <summary>Lets the matches of a transition become dormant.</summary>
    /// <returns>The number under which they are made anew.</returns>
    internal int Register(Func<MatchElement, Match> make)
    {
        makers.Add(make);
        return makers.Count - 1;
    }

    internal Match Recreate(int transition, MatchElement statement)
    {
        var match = makers[transition](statement);
        match.Bind([statement]);
        match.HasSlept = true;
        return match;
    }

    internal void Clear() => lists.ForEach(list => list.Clear());

    // A Merkle root stands for content of any size.
    internal void NoteRetired(int length, bool mayContainRoot) => bytesUntilSweep -= mayContainRoot ? MinBytes : length;

    internal void SweepIfDue()
    {
        if (bytesUntilSweep <= 0)
        {
            bytesUntilSweep = MinBytes + (BytesPerPlace * lists.Sum(list => (long)list.Sweep()));
        }
    }
}
