namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Interns objects for as long as something else holds them. Nobody can tell a collected object from its successor.</summary>
internal sealed class WeakPool
{
    private const int FirstSweep = 64;

    private readonly Lock gate = new();
    private Dictionary<string, WeakReference> entries = [];
    private int nextSweep = FirstSweep;

    public object GetOrAdd(string key, Func<object> create)
    {
        lock (gate)
        {
            if (entries.GetValueOrDefault(key)?.Target is { } known)
            {
                return known;
            }
        }

        // Outside the lock, since it runs the application's code and uses other pools.
        var created = create();
        lock (gate)
        {
            if (entries.Count >= nextSweep)
            {
                entries = entries.Where(entry => entry.Value.IsAlive).ToDictionary();
                nextSweep = Math.Max(FirstSweep, 2 * entries.Count);
            }

            var winner = entries.GetValueOrDefault(key)?.Target ?? created;
            entries[key] = new(winner);
            return winner;
        }
    }
}
