namespace Mommie.Runtime.Hosting.Durability;

/// <summary>A section of a snapshot.</summary>
internal enum SectionKind : byte
{
    /// <summary>The core, with its clock and the application's state.</summary>
    Core = 1,

    /// <summary>The history of runs, and the watermarks of peers.</summary>
    Rollback = 2,

    /// <summary>Unanswered calls and undelivered OUTPUTs.</summary>
    Calls = 3,

    /// <summary>Evidence, attestations, publications, and effects that wait for the disk.</summary>
    Delivery = 4,

    /// <summary>The chunks that the snapshot refers to.</summary>
    Chunks = 5,

    /// <summary>The revision of the plan.</summary>
    Revisions = 6,

    /// <summary>Whether a node that may RESTART has stopped in order.</summary>
    Lives = 7,

    /// <summary>The tickets of attestations.</summary>
    Tickets = 8,

    /// <summary>Present if the searches for quorums are pruned.</summary>
    Pruning = 9,

    /// <summary>That the node refuses TRUSTED parties in values, and whether its state has one from before.</summary>
    Outsiders = 10,

    /// <summary>Present if hand-written bodies follow their body specs.</summary>
    BodySpecs = 11,

    /// <summary>Which roles may cite which types.</summary>
    Ledger = 12,
}

/// <summary>State of the host with a section of its own in snapshots, and perhaps WAL entries. Called on the event loop.</summary>
internal interface IDurablePart
{
    /// <summary>Its section; null if it only has entries.</summary>
    SectionKind? Section { get; }

    /// <summary>Bytes written outside the WAL since the last <see cref="Save"/>; they bring the next snapshot forward.</summary>
    long BytesSinceSnapshot => 0;

    /// <summary>Writes its section, after those of the core and the host. The snapshot may still fail.</summary>
    void Save(SnapshotWriter writer) { }

    /// <summary>Reads its section to the end, before the core is loaded. Not called if the snapshot has none.</summary>
    void Load(SnapshotReader reader) { }

    /// <summary>Replays an entry written by <see cref="DurableCore.Log"/>.</summary>
    /// <returns>False if the kind is not its own.</returns>
    bool Replay(EntryKind kind, ReadOnlySpan<byte> payload) => false;

    /// <summary>The core is as its WAL left it: nothing has been appended, and no restart step taken. An exception refuses the start.</summary>
    void Replayed() { }

    /// <summary>The WAL has been replayed. At the first start, the core starts next.</summary>
    void Recovered() { }

    /// <summary>Makes durable what the last <see cref="Save"/> refers to. The snapshot is written afterwards.</summary>
    Task FlushAsync() => Task.CompletedTask;

    /// <summary>The snapshot of the last <see cref="Save"/> is durable, and the entries before it are gone.</summary>
    void Compacted() { }
}
