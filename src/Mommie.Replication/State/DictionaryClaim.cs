using System.Runtime.CompilerServices;

namespace Mommie.Replication.State;

/// <summary>Reserves the dictionaries in a state machine's snapshot for one replica of the process, until it is disposed.</summary>
/// <remarks>A snapshot reaches exactly the state. A walk through fields would miss statics, and stray into injected services.</remarks>
internal sealed class DictionaryClaim(string replica) : IDisposable
{
    private static readonly ConditionalWeakTable<object, DictionaryClaim> Claims = [];
    private static readonly Lock Gate = new();

    [ThreadStatic]
    private static DictionaryClaim? taking;

    private volatile string? holder = replica;
    private (object Dictionary, string Replica)? conflict;

    /// <summary>Begins a dictionary's snapshot. A conflict ends the snapshot here, as the other replica may be writing.</summary>
    public static void Note(object dictionary)
    {
        if (taking is not { } claim)
        {
            return;
        }

        lock (Gate)
        {
            if (Claims.TryGetValue(dictionary, out var known) && known != claim && known.holder is { } other)
            {
                claim.conflict = (dictionary, other);
                throw new InvalidOperationException($"the dictionary belongs to {other}");
            }

            Claims.AddOrUpdate(dictionary, claim);
        }
    }

    /// <returns>A dictionary that another replica has reserved; null if there is none.</returns>
    public (object Dictionary, string Replica)? Take(Action snapshot)
    {
        (taking, conflict) = (this, null);
        try
        {
            snapshot();
        }
        catch (Exception)
        {
            // Any other failure is reported when the replica needs a snapshot.
        }

        taking = null;
        return conflict;
    }

    public void Dispose() => holder = null;
}
