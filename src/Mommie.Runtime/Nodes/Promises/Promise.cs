using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes.Promises;

/// <summary>One execution of a PUBLISH whose UNTIL has not held yet.</summary>
internal abstract class Promise(WireStatement statement)
{
    internal WireStatement Statement => statement;

    /// <summary>What it is charged against the quota of open promises.</summary>
    internal long Bytes { get; set; }

    internal abstract IUntilSite Site { get; }

    /// <summary>Whether another promise of the same statement has the same UNTIL.</summary>
    internal abstract bool Repeats(Promise other);

    /// <summary>Takes it out of its site's index.</summary>
    internal abstract void Remove();

    /// <summary>Writes what <see cref="IUntilSite.Load"/> reads.</summary>
    internal abstract void Write(WireWriter writer);
}

/// <summary>An UNTIL of the program, whatever its types.</summary>
internal interface IUntilSite
{
    /// <summary>The number of the record type that it waits for.</summary>
    int AwaitedType { get; }

    /// <summary>Counts a statement towards the promises that it matches.</summary>
    /// <returns>Whether it was new to any.</returns>
    bool Observe(WireStatement statement);

    /// <summary>Reads a promise from a snapshot, and adds it to the index; null if it is malformed.</summary>
    Promise? Load(WireStatement statement, ref WireReader reader);
}
