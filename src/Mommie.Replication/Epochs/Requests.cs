namespace Mommie.Replication.Epochs;

/// <summary>What a replica's host is asked over TLS. The server name of the connection selects the epoch.</summary>
internal enum Request : byte
{
    /// <summary>A <see cref="Epochs.Hello"/>. Answer: the index of the valid signature, and whether the host has lanes.</summary>
    Hello,

    /// <summary>An envelope, from an admitted caller. Answer: the replicas'.</summary>
    Submit,

    /// <summary>The digest of an envelope, from an admitted caller. Answer: the digest of this replica's answer.</summary>
    Vouch,

    /// <summary>Chunk ids, from an admitted member of the successor. Answer: for each, whether it is a branch, and its page.</summary>
    Chunks,

    /// <summary>The hash of the last <see cref="HostStatus"/>. Answer: the status, once it differs or after a while.</summary>
    Watch,

    /// <summary>The number of an epoch. Answer: an <see cref="Introduction"/> with the links after it.</summary>
    Chain,

    /// <summary>An <see cref="Introduction"/>.</summary>
    Introduce,

    /// <summary>A signed <see cref="CardRequest"/>. Answer: a <see cref="Epochs.Card"/>.</summary>
    Card,

    /// <summary>Answer: the epoch's <see cref="Epochs.Blueprint"/>.</summary>
    Blueprint,

    /// <summary>An <see cref="EnlistRequest"/>. Answer: an <see cref="Enlistment"/>.</summary>
    Enlist,

    /// <summary>A <see cref="Messages.CallBatch"/> of queries, from an admitted caller. Answer: this replica's answers.</summary>
    Query,
}

/// <summary>Authenticates a connection.</summary>
/// <param name="Name">A caller, or a member of the proposed successor.</param>
/// <param name="IsMember">Which of the two.</param>
/// <param name="Signatures">Of <see cref="MemberKeys.HelloText"/>, one for each key.</param>
internal sealed record Hello(string Name, bool IsMember, IReadOnlyList<byte[]> Signatures);

/// <summary>What a host tells anybody. Only its facts are signed, and only those are relied on for safety.</summary>
/// <param name="Number">The number of the latest epoch in its chain.</param>
/// <param name="Epochs">The ids of the epochs in which it runs a replica.</param>
/// <param name="Facts">Each with its own vote.</param>
internal sealed record HostStatus(int Number, IReadOnlyList<string> Epochs, IReadOnlyList<Certificate> Facts);

/// <summary>Links of the chain, and perhaps an epoch that the receiver has made a card for.</summary>
internal sealed record Introduction(IReadOnlyList<ChainLink> Links, Proposal? Proposal = null);

/// <summary>Asks a replica of an older service for the keys with which it will sign and serve TLS.</summary>
internal sealed record EnlistRequest(byte[] Nonce);

/// <summary>Those keys, with a proof by the keys that the replica shares with the operator.</summary>
internal sealed record Enlistment(byte[] SigningKey, string TlsPin, byte[] Proof);
