using Mommie.Runtime.Hosting.Delivery.Windows;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Delivery;

/// <summary>A statement of this node that has to reach its verifiers.</summary>
internal sealed class Publication(
    WireStatement statement,
    IReadOnlyList<WireStatement> citing,
    Outbox[] verifiers,
    long number,
    TimeSpan since
)
{
    // What an object with its bytes, sets and places in queues takes beside the bytes of the record.
    private const int Overhead = 256;

    /// <summary>The statement.</summary>
    public WireStatement Statement => statement;

    /// <summary>What has to arrive with it, as evidence.</summary>
    public IReadOnlyList<WireStatement> Citing => citing;

    /// <summary>The queues of its verifiers, without the node itself.</summary>
    public Outbox[] Verifiers => verifiers;

    /// <summary>Its place among all publications of the node.</summary>
    public long Number => number;

    /// <summary>When it was published.</summary>
    public TimeSpan Since => since;

    /// <summary>The memory that it takes itself.</summary>
    public long Size { get; } = SizeOf(statement) + (citing.Count * sizeof(long));

    /// <summary>The memory of the evidence that it pins, which may outlast the cited statements and their quotas.</summary>
    public long CitedBytes { get; } = citing.Count == 0 ? 0 : citing.Sum(SizeOf);

    /// <summary>What the statement takes of a verifier's windows. An attestation takes nothing.</summary>
    public Demand[] Demands { get; set; } = [];

    /// <summary>Whether its chunks are so large that a few such statements would fill a window.</summary>
    public bool IsBulky =>
        Array.Exists(Demands, demand => demand is { Resource.ChunkedType: not null, Share: > SendWindows.Size / 64 });

    /// <summary>What its citations take of them.</summary>
    public Demand[] CitedDemands { get; set; } = [];

    /// <summary>What it counts towards the retention buffer while it is there.</summary>
    public long KeptBytes { get; set; }

    /// <summary>How many verifiers have not acknowledged it.</summary>
    public int Owed { get; set; } = verifiers.Length;

    /// <summary>Whether the duty to deliver it holds: it is neither retired nor out of room.</summary>
    public bool IsLive { get; set; } = true;

    /// <summary>How often it was published without an UNTIL that the core evaluates. Its promise can end only at 0.</summary>
    public long Unwatched { get; set; } = 1;

    /// <summary>Whether its UNTIL has held. It stays live for the receivers whose line does not end at UNTIL.</summary>
    public bool HasEnded { get; set; }

    /// <summary>Those who attest it. An UNTIL never ends delivery to them, since other verifiers may wait for their attestations.</summary>
    public IReadOnlyList<Principal> Parties { get; init; } = [];

    /// <summary>Whether it attests another statement. No program can retire it, and a receiver that lacks it asks for it again.</summary>
    public required bool IsAttestation { get; init; }

    /// <summary>Whether it only repeats an attestation. It is neither saved nor retained: whoever misses it asks again.</summary>
    public bool IsRepetition { get; init; }

    /// <summary>Of an attestation: its latest repetition for each receiver; null if it has had none.</summary>
    public Dictionary<Outbox, Publication>? Repetitions { get; set; }

    /// <summary>Its place among those that nobody is owed; null while somebody is.</summary>
    public LinkedListNode<Publication>? Kept { get; set; }

    private static long SizeOf(WireStatement statement) => Overhead + statement.Record.Length;
}
