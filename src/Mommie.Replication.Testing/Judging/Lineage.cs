namespace Mommie.Replication.Testing.Judging;

/// <summary>The format and application version of a service between two upgrades.</summary>
internal readonly record struct Stage(int Format, int Version);

/// <summary>A sequence of executed calls, as a node in the tree of all that any replica has executed.</summary>
/// <param name="Number">Names it in snapshots and answers.</param>
/// <param name="Parent">The sequence without its last call; null for the empty one.</param>
/// <param name="Call">The id of that call.</param>
/// <param name="Stage">The stage in which it was executed.</param>
internal sealed record History(int Number, History? Parent, long Call, Stage Stage)
{
    public int Length { get; } = Parent?.Length + 1 ?? 0;

    public bool Equals(History? other) => ReferenceEquals(this, other);

    public override int GetHashCode() => Number;

    /// <summary>Its prefixes, from the empty one to itself.</summary>
    public List<History> Prefixes()
    {
        var prefixes = new List<History>(Length + 1);
        for (var prefix = this; prefix is not null; prefix = prefix.Parent)
        {
            prefixes.Add(prefix);
        }

        prefixes.Reverse();
        return prefixes;
    }

    public History CommonPrefix(History other) =>
        Prefixes().Zip(other.Prefixes()).Last(pair => pair.First == pair.Second).First;

    public override string ToString() => $"{Length} calls";
}

/// <summary>All histories of one run. Equal sequences are one object, so replicas that agree store the same number.</summary>
internal sealed class Lineage
{
    private readonly List<History> all = [new(0, null, 0, default)];
    private readonly Dictionary<(int Parent, long Call, Stage Stage), History> extensions = [];

    public History Empty => all[0];

    /// <summary>Null if no replica has had a history of that number.</summary>
    public History? Find(int number) => all.ElementAtOrDefault(number);

    public History Extend(History history, long call, Stage stage)
    {
        if (!extensions.TryGetValue((history.Number, call, stage), out var longer))
        {
            all.Add(extensions[(history.Number, call, stage)] = longer = new(all.Count, history, call, stage));
        }

        return longer;
    }
}
